namespace Gossip.Topology;

/// <summary>Where a node is: longitude and latitude in degrees, or a point of some drawing, whose y grows upwards. NaN where that is not known.</summary>
/// <param name="X">The longitude, or x.</param>
/// <param name="Y">The latitude, or y.</param>
/// <param name="IsOnEarth">Whether it has a longitude and a latitude.</param>
public readonly record struct Place(double X, double Y, bool IsOnEarth)
{
    private const double Radius = 6371;

    /// <summary>A place that nobody knows.</summary>
    public static readonly Place Unknown = new(double.NaN, double.NaN, false);

    /// <summary>Whether it is one.</summary>
    public bool IsKnown => double.IsFinite(X) && double.IsFinite(Y);

    /// <summary>How far two places are apart: in kilometres on earth, else in the units of the drawing.</summary>
    public double Distance(Place other) => IsOnEarth ? Kilometres(other) : double.Hypot(X - other.X, Y - other.Y);

    /// <summary>The great circle between two places on earth, in kilometres; NaN for others.</summary>
    public double Kilometres(Place other)
    {
        if (!IsOnEarth || !other.IsOnEarth) return double.NaN;
        double up = Half(Y - other.Y), along = Half(X - other.X);
        return 2 * Radius * Math.Asin(Math.Min(1, Math.Sqrt(up + Math.Cos(Y * Math.PI / 180) * Math.Cos(other.Y * Math.PI / 180) * along)));

        static double Half(double degrees) => Math.Pow(Math.Sin(degrees * Math.PI / 360), 2);
    }
}

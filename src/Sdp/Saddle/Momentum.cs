namespace Gossip.Sdp.Saddle;

/// <summary>Heavy-ball steps with a length for each variable: one that swings takes shorter steps for a while.</summary>
internal sealed class Momentum(int count)
{
    private const double Step = 0.2, Kept = 0.7, Fastest = 0.2;

    /// <summary>A force that changes its sign by more than this is a swing.</summary>
    private const double Swing = 0.02;

    private const double Shorter = 0.7, Longer = 1.03, Shortest = 0.02;

    private readonly double[] _velocity = new double[count], _force = new double[count], _length = [.. Enumerable.Repeat(1.0, count)];

    /// <summary>The mean length of steps, at most 1.</summary>
    public double Pace => _length.Average();

    /// <summary>The share by which variable k changes under a force.</summary>
    public double Push(int k, double force)
    {
        bool swings = force * _force[k] < 0 && Math.Abs(force - _force[k]) > Swing;
        (_length[k], _force[k]) = (swings ? Math.Max(Shortest, Shorter * _length[k]) : Math.Min(1, Longer * _length[k]), force);
        return _velocity[k] = Math.Clamp(Kept * _velocity[k] + Step * _length[k] * force, -Fastest, Fastest);
    }

    public void Halt(int k) => _velocity[k] = 0;
}

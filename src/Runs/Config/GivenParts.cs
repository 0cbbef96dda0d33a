using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;

namespace Gossip.Runs.Config;

/// <summary>What the program that hosts some nodes brings in the place of <c>problem.data</c>, <c>command</c> and <c>module</c>.</summary>
internal sealed record GivenParts
{
    /// <summary>The table of each own node, in the order of their numbers; null reads files.</summary>
    public IReadOnlyList<GivenRows>? Rows { get; init; }

    /// <summary>The objective of each own node, in the order of their numbers; null for those of the experiment.</summary>
    public IReadOnlyList<GivenObjective>? Objectives { get; init; }

    /// <summary>Makes the network. Its type is left open here, so that other runs never load TorchSharp.</summary>
    public Delegate? Module { get; init; }

    /// <summary>The loss of the network's outputs and the targets.</summary>
    public Delegate? Loss { get; init; }
}

/// <summary>A caller's objective. It stays the caller's, so the end of a run does not dispose of it.</summary>
internal sealed class GivenObjective : IUserObjective
{
    private readonly IObjective _own;
    private bool _hasValues;

    /// <exception cref="InputException">Its constants cannot be true.</exception>
    public GivenObjective(IObjective own, string place)
    {
        (_own, Place, Dimension, Mu, L) = (own, place, own.Dimension, own.Mu, own.L);
        if (Dimension < 1)
            throw InputException.At(place, $"the dimension {Dimension}", "1 or more");
        if (!(double.IsFinite(Mu) && Mu >= 0 && L >= Mu && L > 0))
            throw InputException.At(place, $"Mu {Mu} and L {L}", "0 ≤ Mu ≤ L and L > 0; where they are unknown, 0 and infinity");
    }

    /// <summary>What messages call it.</summary>
    public string Place { get; }

    public int Dimension { get; }

    public double Mu { get; }

    public double L { get; }

    /// <summary>An objective without values answers NaN everywhere. One that has values must not.</summary>
    public double Value(ReadOnlySpan<double> x)
    {
        double value = OwnValue(x);
        if (double.IsNaN(value) && _hasValues && IsWithin(x, IUserObjective.Moderate))
            throw NotFinite("value", x);
        return value;
    }

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        OwnGradient(x, draw, gradient);
        if (!IsWithin(gradient, double.MaxValue) && IsWithin(x, IUserObjective.FarOut))
            throw NotFinite("gradient", x);
    }

    public double ProbeValue(ReadOnlySpan<double> x)
    {
        try
        {
            return OwnValue(x);
        }
        catch (RunFailedException)
        {
            return double.NaN;
        }
    }

    public void ProbeGradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        try
        {
            OwnGradient(x, draw, gradient);
        }
        catch (RunFailedException)
        {
            gradient.Fill(double.NaN);
        }
    }

    /// <summary>Refuses this objective unless it has a dimension, and keeps within the constants that the steps of all nodes follow.</summary>
    public GivenObjective Fitting(int dimension, double mu, double l, string whose)
    {
        if (Dimension != dimension)
            throw InputException.At(Place, $"the dimension {Dimension}", $"{dimension}, as {whose}");
        return Mu < mu * (1 - 1e-9) || L > l * (1 + 1e-9)
            ? throw InputException.At(
                Place,
                $"Mu {Mu} and L {L}",
                $"at least {mu} and at most {l}, as {whose}; or set problem.mu and problem.l"
            )
            : this;
    }

    private static bool IsWithin(ReadOnlySpan<double> numbers, double size) => !numbers.ContainsAnyExceptInRange(-size, size);

    private double OwnValue(ReadOnlySpan<double> x)
    {
        try
        {
            double value = _own.Value(x);
            _hasValues |= !double.IsNaN(value);
            return value;
        }
        catch (Exception cause)
        {
            throw Failure("value", cause);
        }
    }

    /// <summary>An objective may add to the gradient, or write beyond its dimension: it finds zeros, and the padding is cleared again.</summary>
    private void OwnGradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        gradient.Clear();
        try
        {
            _own.Gradient(x, draw, gradient);
        }
        catch (Exception cause)
        {
            throw Failure("gradient", cause);
        }
        gradient[Dimension..].Clear();
    }

    private RunFailedException NotFinite(string what, ReadOnlySpan<double> x) =>
        new(
            FormattableString.Invariant($"{Place}: its {what} is not finite, at a point with numbers up to {x.ToArray().Max(Math.Abs):G3}")
        );

    private RunFailedException Failure(string what, Exception cause) =>
        new($"{Place}: its {what} failed: {cause.GetType().Name}: {cause.Message.ReplaceLineEndings(" ")}", cause);
}

using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Experiments.Config;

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

    /// <summary>A hash that tells other rows and objectives from these; null where there are none.</summary>
    public string? Hash()
    {
        byte[] parts = [.. Rows?.SelectMany(rows => rows.Hash()) ?? [], .. Objectives?.SelectMany(f => f.Sample()) ?? []];
        return parts.Length == 0 ? null : Convert.ToHexStringLower(SHA256.HashData(parts));
    }
}

/// <summary>A caller's objective. It stays the caller's, so the end of a run does not dispose of it.</summary>
internal sealed class GivenObjective : IObjective
{
    private readonly IObjective _own;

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

    public double Value(ReadOnlySpan<double> x)
    {
        try
        {
            return _own.Value(x);
        }
        catch (Exception cause)
        {
            throw Failure("value", cause);
        }
    }

    /// <summary>An objective may add to the gradient, or write beyond its dimension: it finds zeros, and the padding is cleared again.</summary>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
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

    /// <summary>Its values at two fixed points, rounded, since the last bits may follow the order of a parallel sum.</summary>
    public byte[] Sample()
    {
        double[] x = new double[Padding.Of(Dimension)];
        double atZero = Value(x);
        for (int k = 0; k < Dimension; k++)
            x[k] = Math.Sin(1 + k) / 10;
        return Encoding.UTF8.GetBytes(FormattableString.Invariant($"{atZero:E8} {Value(x):E8}\n"));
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

    private RunFailedException Failure(string what, Exception cause) =>
        new($"{Place}: its {what} failed: {cause.GetType().Name}: {cause.Message.ReplaceLineEndings(" ")}");
}

using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Messages;

namespace Gossip.Methods.Linear;

/// <summary>
/// A gossip method as a value. A node holds R vectors of length d, its rows, stacked as an R × d matrix; every method
/// of this family is linear in them, so a few small matrices say all of it:
/// <list type="bullet">
/// <item>between events rows flow: <c>rows ← F(Δt)·rows</c>;</item>
/// <item>a gradient event: <c>rows ← G·rows + g ⊗ ∇f(x)</c> with the estimate <c>x = aᵀ·rows</c> before the event;</item>
/// <item>an exchange of nodes i and j: <c>rows ← E·rows + e ⊗ w</c> with <c>w = mᵢ − mⱼ</c> at i and −w at j, where the
/// message is <c>m = cᵀ·rows</c>.</item>
/// </list>
/// Runtimes execute this record and predictions are computed from it, so the two cannot drift apart.
/// </summary>
public sealed record LinearMethod
{
    /// <summary>The name an experiment file knows it by.</summary>
    public required string Name { get; init; }

    /// <summary>The rows' names in order, such as <c>x, x_tilde</c>; R is their number.</summary>
    public required ImmutableArray<string> Rows { get; init; }

    /// <summary>F(Δt), R × R.</summary>
    public required Flow Flow { get; init; }

    /// <summary>G, R × R: what a gradient event does to the rows apart from the gradient itself.</summary>
    public required double[,] GradientMatrix { get; init; }

    /// <summary>g, length R: how much of ∇f(x) each row takes.</summary>
    public required ImmutableArray<double> GradientGain { get; init; }

    /// <summary>E, R × R: what an exchange does to the rows apart from w; null for the identity.</summary>
    public double[,]? ExchangeMatrix { get; init; }

    /// <summary>e, length R: how much of w = mᵢ − mⱼ each row of node i takes.</summary>
    public required ImmutableArray<double> ExchangeGain { get; init; }

    /// <summary>c, length R: the message m = cᵀ·rows that a node sends.</summary>
    public required ImmutableArray<double> Message { get; init; }

    /// <summary>a, length R: the estimate x = aᵀ·rows of the optimum.</summary>
    public required ImmutableArray<double> Estimate { get; init; }

    /// <summary>The start from a point x₀ alone: rows = s ⊗ x₀.</summary>
    public required ImmutableArray<double> ColdStart { get; init; }

    /// <summary>The start from a point and its gradient: rows = s ⊗ x₀ + u ⊗ ∇f(x₀); this is s.</summary>
    public required ImmutableArray<double> WarmStart { get; init; }

    /// <summary>The u of <see cref="WarmStart"/>.</summary>
    public required ImmutableArray<double> WarmStartGradient { get; init; }

    /// <summary>
    /// Whether nodes hold dual vectors: the message is then ∇f(cᵀ·rows) and the estimate ∇f(aᵀ·rows), where f is the objective that
    /// the runtime is given, the conjugate of the node's own. An exchange is a gradient at both of its ends.
    /// </summary>
    public bool IsDual { get; init; }

    /// <summary>s(t): a gradient event at time t changes the rows by s times as much; null for constant steps.</summary>
    public StepSchedule? Schedule { get; init; }

    /// <summary>How the ends of an edge agree on w in few bits; null where they send their messages whole.</summary>
    public Compression? Compression { get; init; }

    /// <summary>Lies, and their clipping; null for none.</summary>
    public Trust.Distrust? Distrust { get; init; }

    /// <summary>The stages that come before this method, in order; none for most. They take its schedule, compression and distrust.</summary>
    public ImmutableArray<MethodStage> Stages { get; init; } = [];

    /// <summary>The rows that belong to a common point, from which a cluster starts when its members change; null for a method without dual rows.</summary>
    internal RestState? Rest { get; init; }

    /// <summary>What changes its constants as it runs; null where they stay.</summary>
    internal Adaptation? Adaptation { get; init; }

    /// <summary>The delays that it bears.</summary>
    internal DelayTolerance Delays { get; init; } = DelayTolerance.Usual;

    /// <summary>Whether there are gradient events at all.</summary>
    public bool TakesGradients => GradientGain.Any(g => g != 0);

    /// <summary>This method, if all its parts fit its rows.</summary>
    /// <exception cref="InputException">one does not</exception>
    public LinearMethod Checked()
    {
        Shape shape = new(Name, Rows.Length);
        shape.Require(nameof(GradientGain), GradientGain);
        shape.Require(nameof(ExchangeGain), ExchangeGain);
        shape.Require(nameof(Message), Message);
        shape.Require(nameof(Estimate), Estimate);
        shape.Require(nameof(ColdStart), ColdStart);
        shape.Require(nameof(WarmStart), WarmStart);
        shape.Require(nameof(WarmStartGradient), WarmStartGradient);
        RequireSquare(nameof(GradientMatrix), GradientMatrix);
        if (ExchangeMatrix is not null) RequireSquare(nameof(ExchangeMatrix), ExchangeMatrix);
        foreach ((int row, int column) in Flow.Pattern) shape.RequireRow(nameof(Flow), Math.Max(row, column));
        return this;
    }

    /// <summary>This method with further rows, which begin at <paramref name="start"/>·x₀ and take part in nothing yet.</summary>
    public LinearMethod WithRows(string[] names, double[] start)
    {
        double[] zeros = new double[names.Length];
        return this with
        {
            Rows = [.. Rows, .. names],
            GradientMatrix = Widened(GradientMatrix, Rows.Length + names.Length),
            ExchangeMatrix = ExchangeMatrix is null ? null : Widened(ExchangeMatrix, Rows.Length + names.Length),
            GradientGain = [.. GradientGain, .. zeros],
            ExchangeGain = [.. ExchangeGain, .. zeros],
            Message = [.. Message, .. zeros],
            Estimate = [.. Estimate, .. zeros],
            ColdStart = [.. ColdStart, .. start],
            WarmStart = [.. WarmStart, .. start],
            WarmStartGradient = [.. WarmStartGradient, .. zeros],
            Rest = null,
        };
    }

    private double[,] Widened(double[,] matrix, int size)
    {
        double[,] wide = new double[size, size];
        for (int r = 0; r < size; r++)
            for (int c = 0; c < size; c++) wide[r, c] = Math.Max(r, c) < Rows.Length ? matrix[r, c] : r == c ? 1 : 0;
        return wide;
    }

    private void RequireSquare(string part, double[,] matrix)
    {
        (int down, int across) = (matrix.GetLength(0), matrix.GetLength(1));
        if (down != Rows.Length || across != Rows.Length)
            throw new InputException($"{Name}: {part} has {down} × {across} numbers, expected {Rows.Length} × {Rows.Length}, as there are {Rows.Length} rows");
    }
}

using Gossip.Core;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>The rows of all nodes between two rounds.</summary>
internal sealed unsafe class RoundState : StateVectors
{
    private RoundState(RoundRunDefinition definition) : base(definition.Method.Rows, definition.Method.Estimate, definition.Dimension, StrideOf(definition.Dimension), definition.Nodes)
    {
    }

    /// <summary>The start at time 0, rows = s ⊗ x₀, and what the method draws.</summary>
    /// <param name="definition">What is going to run.</param>
    /// <param name="points">x₀ of each node, each of length d; zero for all when null.</param>
    public static RoundState Start(RoundRunDefinition definition, IReadOnlyList<double[]>? points = null)
    {
        if (points is not null && (points.Count != definition.Nodes || points.Any(p => p.Length != definition.Dimension)))
            throw new ArgumentException($"a start needs {definition.Nodes} points of length {definition.Dimension}");
        RoundState state = new(definition);
        for (int i = 0; points is not null && i < state.Nodes; i++)
            for (int r = 0; r < state.RowCount; r++)
                for (int c = 0; c < state.Dimension; c++) state.Rows(i)[r * state.Stride + c] = definition.Method.Start[r] * points[i][c];
        if (definition.Method.Drawn.Any(number => number > 0)) state.Draw(definition);
        return state;
    }

    private void Draw(RoundRunDefinition definition)
    {
        for (int i = 0; i < Nodes; i++)
        {
            Draws draws = new CounterStream(definition.Seed, RandomStreamId.Start, i).From();
            double[][] vectors = [.. Enumerable.Range(0, definition.Method.Drawn.Max()).Select(_ => new double[Dimension])];
            foreach (double[] vector in vectors)
                for (int c = 0; c < Dimension; c++) vector[c] = draws.Normal();
            for (int r = 0; r < RowCount; r++)
                for (int c = 0; c < Dimension && definition.Method.Drawn[r] > 0; c++) Rows(i)[r * Stride + c] += vectors[definition.Method.Drawn[r] - 1][c];
        }
    }

    /// <summary>The padded length, moved off multiples of 4096 bytes, where rows would compete for the same cache sets.</summary>
    private static int StrideOf(int dimension)
    {
        int padded = Padding.Of(dimension);
        return padded % 512 == 0 ? padded + Padding.Lanes : padded;
    }
}

using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Papers;

/// <summary>
/// A policy to learn. An agent starts in the first cell of a corridor, and in each cell chooses the right with the chance σ(x_cell).
/// A row holds the cells' rewards, and as its target the chance that a step goes the other way. The loss is the negative expected return.
/// </summary>
[Choice("corridor", "the negative return of a policy over 15 steps in a corridor; a row has the cells' rewards, then the chance to slip")]
internal sealed record Corridor : NonlinearLoss
{
    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) =>
        data.Targets.All(slip => slip is >= 0 and <= 1)
            ? new Episodes(data.Features, data.Targets, l2)
            : throw InputException.At("problem.target", "a number outside [0, 1]", "the chance to slip, for loss: corridor");
}

/// <summary>
/// The episodes in some corridors, as the rows of a sum: a row's number fixes its corridor and its random numbers. So a batch
/// gives REINFORCE's gradient, −∇Φ with Φ = Σₜ Gₜ log π(aₜ|sₜ) and the rewards to go Gₜ. The value and the whole gradient are exact.
/// </summary>
internal sealed class Episodes(double[] rewards, double[] slips, double l2) : IFiniteSum, INamedParameters
{
    /// <summary>The steps of an episode.</summary>
    private const int Horizon = 15;

    public int Dimension { get; } = rewards.Length / slips.Length;

    /// <summary>So many that episodes hardly ever repeat.</summary>
    public int Rows => 1 << 24;

    public double L2 => l2;

    public double Mu => 0;

    public double L => double.PositiveInfinity;

    public IReadOnlyList<NamedArray> Parameters => [new("logits", [Dimension])];

    public bool IsSingle => false;

    public double Value(ReadOnlySpan<double> x) => Expect(x, new double[Dimension]);

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Expect(x, gradient);

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        Span<Move> moves = stackalloc Move[Horizon];
        foreach (int row in rows)
        {
            Play(x, row, moves);
            foreach (Move move in moves)
                gradient[move.Cell] -= scale * move.RewardsToGo * move.Score;
        }
    }

    /// <summary>
    /// Adds scale·Hv for the unbiased estimate H = −∇Φ ∇log pᵀ − ∇²Φ of one episode, whose chance is p (Fatkhullin et al., 2023).
    /// </summary>
    public void AddHessianProduct(ReadOnlySpan<double> x, int row, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        Span<Move> moves = stackalloc Move[Horizon];
        Play(x, row, moves);
        double scoreAlong = 0;
        foreach (Move move in moves)
            scoreAlong += move.Score * v[move.Cell];
        foreach (Move move in moves)
            result[move.Cell] -= scale * move.RewardsToGo * (move.Score * scoreAlong - Slope(x[move.Cell]) * v[move.Cell]);
        for (int cell = 0; cell < Dimension; cell++)
            result[cell] += scale * l2 * v[cell];
    }

    private static double Chance(double logit) => (1 + Math.Tanh(logit / 2)) / 2;

    /// <summary>The derivative of <see cref="Chance"/>.</summary>
    private static double Slope(double logit) => Chance(logit) * Chance(-logit);

    private int Next(int cell, bool goesRight) => Math.Clamp(cell + (goesRight ? 1 : -1), 0, Dimension - 1);

    private void Play(ReadOnlySpan<double> x, int row, Span<Move> moves)
    {
        int corridor = row % slips.Length;
        Draws draws = new CounterStream(CounterStream.Mix((ulong)row)).From();
        for (int t = 0, cell = 0; t < Horizon; t++)
        {
            double chance = Chance(x[cell]);
            bool choosesRight = draws.Uniform() < chance;
            int next = Next(cell, choosesRight != (draws.Uniform() < slips[corridor]));
            moves[t] = new(cell, (choosesRight ? 1 : 0) - chance, rewards[corridor * Dimension + next]);
            cell = next;
        }
        for (int t = Horizon - 2; t >= 0; t--)
            moves[t].RewardsToGo += moves[t + 1].RewardsToGo;
    }

    /// <summary>Returns the loss and writes its gradient, by dynamic programming.</summary>
    private double Expect(ReadOnlySpan<double> x, Span<double> gradient)
    {
        double loss = 0;
        gradient.Clear();
        for (int cell = 0; cell < Dimension; cell++)
        {
            loss += l2 / 2 * x[cell] * x[cell];
            gradient[cell] = l2 * x[cell];
        }
        for (int corridor = 0; corridor < slips.Length; corridor++)
        {
            double[] ofStart = ExpectFromStart(x, corridor);
            loss -= ofStart[^1] / slips.Length;
            for (int cell = 0; cell < Dimension; cell++)
                gradient[cell] -= ofStart[cell] / slips.Length;
        }
        return loss;
    }

    /// <summary>The derivatives of the expected return in one corridor, followed by that return.</summary>
    private double[] ExpectFromStart(ReadOnlySpan<double> x, int corridor)
    {
        double grip = 1 - 2 * slips[corridor];
        double[][] ahead = [.. Enumerable.Range(0, Dimension).Select(_ => new double[Dimension + 1])];
        for (int t = 0; t < Horizon; t++)
        {
            for (int cell = 0; cell < Dimension; cell++)
                ahead[cell][^1] += rewards[corridor * Dimension + cell];
            double[][] before = new double[Dimension][];
            for (int cell = 0; cell < Dimension; cell++)
            {
                double[] left = ahead[Next(cell, goesRight: false)];
                double[] right = ahead[Next(cell, goesRight: true)];
                double toRight = slips[corridor] + grip * Chance(x[cell]);
                before[cell] = [.. left.Zip(right, (a, b) => a + toRight * (b - a))];
                before[cell][cell] += grip * Slope(x[cell]) * (right[^1] - left[^1]);
            }
            ahead = before;
        }
        return ahead[0];
    }

    /// <summary>One step of an episode. Its score is the derivative of log π(a|s) in the logit of its cell.</summary>
    private record struct Move(int Cell, double Score, double RewardsToGo);
}

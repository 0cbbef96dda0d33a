using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Methods.Federated;

/// <summary>How a direction becomes a step of a client's model. Vectors are padded to whole registers of eight.</summary>
public abstract record LocalOptimizer
{
    /// <summary>Vectors of state beside the model; all zero before the first step.</summary>
    public abstract int Rows { get; }

    /// <summary>Whether a step is as long as η whatever the length of the gradient.</summary>
    public virtual bool IsNormalised => false;

    /// <summary>How many times as far as plain steps so many of them go, along a gradient that does not change.</summary>
    /// <param name="steps">Steps of a local round.</param>
    /// <param name="keepsState">Whether the state is that of many rounds.</param>
    public virtual double Reach(int steps, bool keepsState) => 1;

    /// <summary>
    /// Takes a step: changes <paramref name="x"/> and <paramref name="rows"/>, allocates nothing. NaN in <paramref name="g"/> must reach x, not throw:
    /// then the run ends as diverged. Where g and the state are 0, as in the padding, x stays.
    /// </summary>
    /// <param name="rate">η_l.</param>
    /// <param name="step">The number of the step since the state was zero, from 1 on.</param>
    /// <param name="x">The model.</param>
    /// <param name="g">The direction, uphill.</param>
    /// <param name="rows">The state, row after row, each as long as x.</param>
    public abstract void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows);

    /// <summary>The same step, for an optimizer that needs to know more of it. Clients call this one.</summary>
    public virtual void Step(in LocalStep at, Span<double> x, ReadOnlySpan<double> g, Span<double> rows) => Step(at.Rate, at.Number, x, g, rows);

    /// <summary>Whether <see cref="Direction"/> is anything but the gradient at x. Then privacy and corrections are refused.</summary>
    public virtual bool HasOwnDirection => false;

    /// <summary>How many gradients a direction is counted as.</summary>
    public virtual int GradientsEach => 1;

    /// <summary>Writes the direction of the next step to <paramref name="g"/>; may change the state, and allocates nothing.</summary>
    public virtual void Direction(in LocalStep at, ReadOnlySpan<double> x, Span<double> g, Span<double> rows) => at.Objective.Gradient(x, at.Draw, g);

    /// <summary>What <see cref="Direction"/> misses in a client's objective, to complete "expected …"; null where it misses nothing.</summary>
    public virtual string? Misses(IObjective objective) => null;

    /// <summary>What does not go together with the other keys of <c>method.local</c>.</summary>
    public virtual IEnumerable<Mistake> Mistakes(LocalOptions local) => [];

    /// <summary>βᵗ by multiplication, with the same bits everywhere.</summary>
    protected static double Power(double beta, int t)
    {
        const int Few = 1000;
        if (t > Few) return Power(Power(beta, Few), t / Few) * Power(beta, t % Few);
        double power = 1;
        for (int k = 0; k < t; k++) power *= beta;
        return power;
    }
}

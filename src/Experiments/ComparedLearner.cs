using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;

namespace Gossip.Experiments;

/// <summary>What one of several learners came to.</summary>
/// <param name="Name">Its name among them, and that of its folder.</param>
/// <param name="Result">What it left; null where it could not go on.</param>
/// <param name="Error">Why it could not.</param>
internal sealed record ComparedLearner(string Name, RunResult? Result, string Error)
{
    /// <summary>Its mean loss; +∞ where it has none.</summary>
    public double Loss => Result?.Summary.Loss ?? double.PositiveInfinity;

    /// <summary>Its measurements.</summary>
    internal IReadOnlyList<Row> Points => Result?.Points ?? [];

    /// <summary>That of a run which has ended. Only a mistake in the input is an answer; other errors are thrown.</summary>
    internal static ComparedLearner Of(string name, Task<RunResult> run)
    {
        try
        {
            return new(name, run.GetAwaiter().GetResult(), "");
        }
        catch (InputException mistake)
        {
            return new(name, null, mistake.Message);
        }
    }
}

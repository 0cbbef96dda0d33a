using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Objectives;

namespace Gossip.Experiments.Running;

/// <summary>
/// Keeps measurements and reference points cheap beside the training, unless the user asks for them. Work is counted in multiplications and
/// never timed, so the same file gives the same run. Stored runs of earlier releases keep what they had.
/// </summary>
internal static class SideWork
{
    /// <summary>A second or two of work, which a reference point may always take. Measurements may always take half of it.</summary>
    public const double Allowance = 2e9;

    /// <summary>Measurements and the optimum may each take this share of the training: a quarter together.</summary>
    private const double Share = 1 / 8.0;

    /// <summary>A measurement of a few milliseconds is taken in every unit of time.</summary>
    private const double SmallMeasurement = 1e7;

    /// <summary>The multiplications that take as long as the loss of one prediction, with its exponential and logarithm.</summary>
    private const double OfLoss = 300;

    /// <summary>The multiplications of a node's own updates and exchanges in a unit of time, for each parameter.</summary>
    private const double OfState = 30;

    /// <summary>Up to this dimension, the search for the optimum factorises Hessians.</summary>
    private const int Factorised = 1000;

    /// <summary>
    /// The experiment with a <c>record.every</c> and a <c>record.optimum</c> that its linear model can afford, and a note for each. They also
    /// go into its resolved file.
    /// </summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">The objectives of all its nodes.</param>
    /// <param name="gradients">The gradients of a node in a unit of time.</param>
    public static Experiment Limited(Experiment experiment, Problem problem, double gradients = 1)
    {
        IRowHessians[] nodes = [.. problem.Objectives.Select(Minibatch.WholeOf).OfType<IRowHessians>()];
        if (nodes.Length < problem.Nodes || experiment.Reading == ReadingRules.First || experiment.Runtime.IsReal)
            return experiment;
        double training = gradients * nodes.Sum(f => OfGradient(f, experiment.Problem.Batch)) + OfState * nodes.Length * problem.Dimension;
        double time = experiment.Stop.Time ?? StopSettings.Default.Time!.Value;
        if (IsOptimumOptional(experiment, problem) && OfOptimum(nodes) > Math.Max(Allowance, Share * training * time))
            experiment = WithoutOptimum(experiment);
        double measurement = nodes.Concat(problem.Test is IRowHessians test ? [test] : []).Sum(OfMeasurement);
        double every = Rounded(measurement / Math.Max(Allowance / 2 / time, Share * training));
        bool isOpen = experiment.Record.Every == 1 && !experiment.Source.Has("record.every");
        return isOpen && measurement > SmallMeasurement && every > 1 ? Measuring(experiment, every) : experiment;
    }

    private static bool IsOptimumOptional(Experiment experiment, Problem problem) =>
        Problems.KnowsOptimum(experiment, problem)
        && !experiment.Source.Has("record.optimum")
        && !experiment.Source.Has("stop.error")
        && experiment.Stop.Goals?.Keys.Any(name => name is "suboptimality" || name.EndsWith("distance", StringComparison.Ordinal)) != true;

    /// <summary>Dense least squares multiply by their Gram matrix where that is smaller than their rows.</summary>
    private static double OfGradient(IRowHessians f, int? batch) =>
        batch is { } rows ? 2.0 * rows * (f.NumbersRead - f.Dimension) / f.Rows
        : f is { IsQuadratic: true, Features: not null } ? Math.Min(2.0 * f.NumbersRead, (double)f.Dimension * f.Width)
        : 2.0 * f.NumbersRead;

    private static double OfMeasurement(IRowHessians f) => 3.0 * f.NumbersRead + OfLoss * f.Rows * f.Outputs;

    /// <summary>Newton's method takes a Hessian and some 100 products with it, or 400 products alone. A product reads the rows three times.</summary>
    private static double OfOptimum(IRowHessians[] nodes)
    {
        double d = nodes[0].Dimension;
        double product = nodes.Sum(f => 3.0 * f.NumbersRead);
        double hessian = nodes.Sum(f => Math.Pow(f.NumbersRead, 2) / f.Rows);
        return d <= Factorised ? hessian + d * d * d / 3 + 100 * product : 400 * product;
    }

    /// <summary>The least of 1, 2, 5, 10, 20, … that is at least a time.</summary>
    private static double Rounded(double time)
    {
        double power = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, time))));
        return Array.Find([power, 2 * power, 5 * power, 10 * power], round => round >= time);
    }

    private static Experiment WithoutOptimum(Experiment experiment)
    {
        experiment.Source.Root.Child("record").Fill("optimum", RecordSettings.Never);
        const string Note =
            "the error is not measured: finding the optimum would take too long beside the training; record.optimum: always finds it";
        return experiment with
        {
            Record = experiment.Record with { Optimum = RecordSettings.Never },
            Choices = [.. experiment.Choices, Note],
        };
    }

    private static Experiment Measuring(Experiment experiment, double every)
    {
        experiment.Source.Root.Child("record").Fill("every", Key.Text(every));
        string note = string.Create(
            CultureInfo.InvariantCulture,
            $"measurements are {every} units of time apart, to keep them cheap beside the training; record.every sets another distance"
        );
        return experiment with { Record = experiment.Record with { Every = every }, Choices = [.. experiment.Choices, note] };
    }
}

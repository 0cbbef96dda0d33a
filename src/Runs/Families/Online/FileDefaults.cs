using Gossip.Core;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// Chooses the learner where <c>sea-omd</c> reads a file, and nothing is said of its domain or steps. No fixed ball suits all tables, so it
/// is the learner of live lines. Private runs keep the ball, since that learner looks at the rows.
/// </summary>
internal static class FileDefaults
{
    /// <summary>Rows that may drift keep their full steps on clocks, except in this last fraction of the rounds.</summary>
    private const double LateFading = 0.25;

    /// <summary>The experiment with that default, which also goes into its resolved file.</summary>
    public static Experiment Applied(Experiment experiment)
    {
        if (DefaultOf(experiment) is not { } growing)
            return experiment;
        Section section = experiment.Source.Root.Child("method");
        section.Fill("domain", Catalogue.NameOf(growing.Domain));
        section.Fill("map", Key.Text(growing.Map));
        return experiment with { Method = growing };
    }

    /// <summary>Whether the steps of that learner on a graph go by the size of the targets.</summary>
    public static bool NeedsTargetScale(Experiment experiment) => experiment.Problem.Stream?.OfRows is Huber or { Labels: Labels.Counts };

    /// <summary>What the user should know of a file that the learner of live lines reads, a sentence each.</summary>
    public static IEnumerable<string> Notes(Experiment experiment) =>
        LiveDefaults.LearnsFile(experiment) && experiment.Problem.Device is not (null or DeviceChoice.Cpu)
            ? ["sea-omd learns row by row on the CPU; it uses problem.device only with a method.domain"]
            : [];

    /// <summary>The learner of live lines for the rows of a file.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="table">The rows that are here.</param>
    /// <param name="merge">Gives the sums of all nodes.</param>
    /// <param name="start">The coefficients of the start; empty for none.</param>
    /// <param name="sites">The other processes; null where there are none.</param>
    /// <exception cref="InputException">A number is too large for that learner.</exception>
    public static TableMethod LiveLearner(Experiment experiment, TableReader table, Merge merge, double[] start, ISites? sites)
    {
        RequireSmallNumbers(table.Table);
        StreamSettings stream = experiment.Problem.Stream!;
        SeaOmd method = (SeaOmd)experiment.Method;
        bool isShared = experiment.Graph.Specs.Count > 0;
        if (isShared && experiment.Purpose != Config.Purposes.Paper)
            WildCells.Refuse(table.Table);
        // A node that has not seen a target yet would pull its neighbours' intercepts towards 0.
        bool needsMean = isShared && experiment.Problem.Bias && stream.OfRows!.FollowsShifts;
        bool cannotDrift = stream is { Order: "random", LabelShiftPeriods: 0, FeatureRotation: 0 };
        ISites? asked = merge.Told is null ? null : sites;
        TableCoding coding = TableCodings.Of(table, isShared, isTurned: stream.FeatureRotation > 0, merge, asked, start);
        return new()
        {
            Name = method.Name,
            Domain = method.Domain,
            Coding = stream.CountUnit is { } unit ? coding.InCountsOf(unit) : coding,
            Loss = table.Loss,
            Labels = stream.OfRows!.Labels,
            Options = method,
            StartsAtMean = needsMean || StartingPoints.AreAtMean(experiment),
            IsShared = isShared,
            ExpectsDrift = !cannotDrift,
            Fading =
                cannotDrift ? 1
                : method.Pace == LearnerSchedule.Asynchronous ? LateFading
                : 0,
            TargetScale = isShared && NeedsTargetScale(experiment) ? AgreedScale(table, stream, sites) : null,
        };
    }

    /// <summary>The box for the rows of a file. Around the mean of numeric targets, its first radii count in their deviations.</summary>
    public static GrowingMethod Fitted(GrowingMethod method, Experiment experiment, TableReader table)
    {
        double[] radii = table.UnitCoefficients();
        if (table.Features.TargetShifts.Count == 0 && !StartingPoints.AreAtMean(experiment))
            return method with { FirstRadii = radii };
        int width = table.Table.Width;
        double[] centre = new double[radii.Length];
        foreach ((int output, ColumnSums target) in table.Targets.Index())
        {
            centre[(output + 1) * width - 1] = target.Mean;
            foreach (ref double radius in radii.AsSpan(output * width, width))
                radius *= target.Squares > 0 ? target.Deviation : 1;
        }
        return method with { FirstRadii = radii, Centre = centre };
    }

    /// <summary>Records the first box. It has no keys, since a <c>method.domain</c> replaces it.</summary>
    public static void Record(GrowingMethod method, DerivedValues derived)
    {
        derived.Add("box.first-radii", method.FirstRadii ?? []);
        derived.Add("box.centre", method.Centre);
    }

    /// <summary>The method in all space; null where the file asks for another.</summary>
    private static SeaOmd? DefaultOf(Experiment experiment)
    {
        if (experiment is not { Method: SeaOmd method, Problem.Stream.File: not null, Privacy: null })
            return null;
        bool suits = LiveDefaults.SuitsSharing(method) && LiveDefaults.IsPlain(experiment, method);
        return suits ? method with { Domain = new AllSpace(), Map = Distance.Diagonal } : null;
    }

    /// <summary>
    /// The largest scale of all processes; null where their numbers are constant. Each is rounded to a power of 2, so that it tells
    /// other sites little of single rows.
    /// </summary>
    private static double? AgreedScale(TableReader table, StreamSettings stream, ISites? sites)
    {
        double scale =
            stream.OfRows!.Labels == Labels.Counts
                ? Math.Max(1, table.Table.Targets.DefaultIfEmpty().Average() / (stream.CountUnit ?? 1))
                : Spread.Of(table.Table.Targets, centre: table.Features.HasBias ? null : 0) ?? 0;
        double rounded = Math.Pow(2, Math.Round(Math.Log2(scale)));
        double agreed = sites?.Max("scale of the targets", () => rounded) ?? rounded;
        return agreed > 0 ? agreed : null;
    }

    private static void RequireSmallNumbers(Table table)
    {
        const double Largest = SparseLearner.LargestNumber;
        Func<int, ReadOnlySpan<double>> entriesOf = table.EntryReader();
        for (int row = 0; row < table.Rows; row++)
        {
            if (IsTooLarge(entriesOf(row)) || IsTooLarge(table.Target(row)))
                throw InputException.At(table.Place(row), $"a number beyond ±{Key.Text(Largest)}", "smaller units, or a method.domain");
        }

        static bool IsTooLarge(ReadOnlySpan<double> numbers)
        {
            bool areSmall = true;
            foreach (double number in numbers)
                areSmall &= Math.Abs(number) <= Largest;
            return !areSmall;
        }
    }
}

using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Serving;

/// <summary>One learner that serves, or that hashes the features of its lines. It keeps no rows, so it is measured by its loss and not by regret.</summary>
internal sealed class ServiceSetup : Setup
{
    private readonly SetupOptions _options;

    private ServiceSetup(Experiment experiment, SetupOptions options)
        : base(experiment, "round,loss,recent_loss,recent_accuracy")
    {
        (Model, _options) = (new(experiment), options);
        // A stored service may use few of its slots, and must open.
        Warnings = Model.LackOfRoom(learners: 1) is { } lack
            ? [.. Model.Notes, options.Folder is null ? throw lack : lack.Message]
            : Model.Notes;
        Service = Model.Service(node: 0, TimeProvider.System, options.Stop);
        Service.Reader.Notice = line => Notice?.Invoke(line);
    }

    public ServiceModel Model { get; }

    public LearnerService Service { get; }

    public override IReadOnlyList<string> Warnings { get; }

    public override Fingerprint Fingerprint { get; } = new("", "", "", "");

    internal override RunWords Words => new("round", "loss", "rounds", "node");

    internal override int Nodes => 1;

    internal override int Dimension => Service.Dimension;

    internal override double Every => Experiment.Record.EveryRounds ?? 100;

    internal override RunDescription Description => new Telling(Experiment);

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    public static new ServiceSetup Of(Experiment experiment, SetupOptions options)
    {
        SupportTable.RequireAnywhere(experiment);
        if (experiment.Graph.Specs.Count > 0)
            throw experiment.Refusal("graph", ServiceRules.OwnProcesses);
        return experiment.Serves && !options.SendsRequests ? throw NotServed(experiment) : new(experiment, options);
    }

    /// <summary>The mistake of a caller that takes no requests.</summary>
    public static InputException NotServed(Experiment experiment) =>
        experiment.Refusal("problem.stream.input", "stdin or tcp: only 'gossip run', 'gossip node', 'gossip join' and GossipNode serve");

    internal override Runnable Begin(IProcesses? processes = null)
    {
        LineSource? lines = Experiment.Serves ? null : _options.Lines ?? OnlineSetup.LinesOf(Experiment.Problem.Stream!, _options.Log);
        return new ServiceRun(this, lines);
    }

    internal override TrainedModel LinearModel(ReadOnlySpan<double> x) => Service.Model();

    private sealed class Telling(Experiment experiment) : RunDescription
    {
        public override string Ending(Outcome run, Summary summary) => LearnerReport.Told(run, summary);

        public override string Subtitle(Summary summary) => $"{experiment.Problem.Stream!.Loss} losses of live rows, by {summary.Method}";

        public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) =>
            [.. Tiles(run.Last), new("weights", Display.Count(summary.Dimension))];

        public override RunFigures Figures(Outcome run, Summary summary)
        {
            Curve[] curves =
            [
                new("mean loss", "error", run.Shown.Of("loss")),
                new("recent loss", "suboptimality", run.Shown.Of("recent_loss")),
            ];
            return new(run.Shown)
            {
                Tiles = [.. Tiles(run.Last)],
                Heading = "Loss of the predictions",
                Explanation =
                    "Each row was predicted before the learner saw its label. The recent loss is that of about the last thousand rows.",
                Panels = [new("Loss", "rounds", run.Shown.Of("round"), curves, IAxis.Covering(curves[0].Values, curves[1].Values))],
                Table = [("round", "round"), ("mean loss", "loss"), ("recent loss", "recent_loss"), ("recent accuracy", "recent_accuracy")],
            };
        }

        public override IEnumerable<string> Doubts(Outcome run, Summary summary) =>
            summary.SkippedLines > 0 ? [$"{summary.SkippedLines} invalid lines were skipped"] : [];

        private static IEnumerable<ReportEntry> Tiles(Row last) =>
            new[] { ("mean loss", last["loss"]), ("recent loss", last["recent_loss"]), ("recent accuracy", last["recent_accuracy"]) }
                .Where(figure => !double.IsNaN(figure.Item2))
                .Select(figure => new ReportEntry(figure.Item1, Display.Number(figure.Item2)))
                .Append(new("rounds", Display.Count(last.Count("round"))));
    }
}

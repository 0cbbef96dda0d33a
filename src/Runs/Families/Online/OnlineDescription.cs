using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>The sentences and pictures of a run of one online learner, or of learners on a graph.</summary>
internal sealed class OnlineDescription(OnlineSetup setup) : RunDescription
{
    private bool IsAlone => setup.Graph is null;

    public override string Ending(Outcome run, Summary summary)
    {
        string told = IsAlone ? LearnerReport.Told(run, summary) : NetworkReport.Told(run, summary);
        if (setup.RoundsOfPass is not { } pass || !(summary.Rounds > Math.Ceiling(pass)))
            return told;
        double first = run.Points.LastOrDefault(row => row.Count("rounds", "round") <= pass * setup.Nodes)?["loss"] ?? double.NaN;
        // A small node, or a rare class under a label shift, repeats its rows before a pass is over.
        bool wereAllNew = setup is { Nodes: 1, Experiment.Problem.Stream.LabelShiftPeriods: 0 };
        string whileNew = double.IsNaN(first) || !wereAllNew ? "" : $": the mean loss was {NumberFormat.Number(first)} while they were new";
        return $"{told}; rows came repeatedly, so new rows may cost more{whileNew}";
    }

    public override string Subtitle(Summary summary)
    {
        string nodes = IsAlone ? "" : $" on {summary.Nodes} nodes, {setup.Graph!.Schedule.Graphs[0].Graph.Name}";
        string variant = $"{Key.Text(setup.Options.Curvature)}, {Catalogue.NameOf(setup.Options.Domain)}";
        return $"{setup.Experiment.Problem.Stream!.Loss} losses{nodes}, by {summary.Method} ({variant})";
    }

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) =>
        IsAlone ? LearnerReport.Facts(setup, run, summary) : NetworkReport.Facts(setup, summary);

    public override RunFigures Figures(Outcome run, Summary summary) =>
        IsAlone ? LearnerReport.Figures(run.Shown, summary) : NetworkReport.Figures(run.Shown);

    public override IEnumerable<string> Doubts(Outcome run, Summary summary)
    {
        foreach (string doubt in IsAlone ? LearnerReport.Doubts(setup, run, summary) : [])
            yield return doubt;
        if (setup.LacksComparators)
            yield return "regret is left out: the search for the best fixed points has not ended; gossip run --resume with this folder adds it";
        else if (setup.Experiment is { Problem.Stream.Program: not null, Record.ComparedWith: null })
            yield return "regret is not measured, as that takes many evaluations of your program; record.comparators=10 turns it on";
    }
}

using Gossip.Experiments.Constraints;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Runs.Drawing;
using Gossip.Topology;

namespace Gossip.Runs.Reports;

/// <summary>Everything that the page of a finished run tells.</summary>
internal sealed record RunReport
{
    /// <summary>The experiment's name.</summary>
    public required string Title { get; init; }

    /// <summary>What was solved, with what, on what: one line. May be empty.</summary>
    public string Subtitle { get; init; } = "";

    /// <summary>How it ended, in one plain sentence.</summary>
    public required string Outcome { get; init; }

    /// <summary>Why it ended; colours the outcome.</summary>
    public StopReason Reason { get; init; } = StopReason.Time;

    /// <summary>Whether it came to its end with a far larger error than it began with.</summary>
    public bool IsWorse { get; init; }

    /// <summary>Whether it came to its end before its model was as good as asked.</summary>
    public bool MissesTarget { get; init; }

    /// <summary>Whether the model lacks rows that it needs.</summary>
    public bool IsPartial { get; init; }

    /// <summary>Whether the run failed.</summary>
    public bool Failed =>
        Reason is StopReason.Diverged or StopReason.LostQuorum || IsWorse || (IsPartial && !IsUnfinished) || Privacy?.Audit?.Holds == false;

    /// <summary>Whether somebody ended it before it was done.</summary>
    public bool IsUnfinished => Reason is StopReason.Interrupted or StopReason.StoppedByOperator;

    /// <summary>The table of facts, in order.</summary>
    public IReadOnlyList<ReportEntry> Facts { get; init; } = [];

    /// <summary>What is drawn of it; null where nothing was measured.</summary>
    internal RunFigures? Figures { get; init; }

    /// <summary>The confusion matrix; null for models without classes.</summary>
    internal ConfusionTable? Confusion { get; init; }

    /// <summary>Prices and outputs; null for other problems.</summary>
    internal Dispatch? Dispatch { get; init; }

    /// <summary>The statistics of a fit; null for other methods.</summary>
    internal FitFacts? Fit { get; init; }

    /// <summary>What a private run has spent; null for others.</summary>
    internal PrivacyFacts? Privacy { get; init; }

    /// <summary>Who sees what.</summary>
    internal IReadOnlyList<ReportEntry> Disclosure { get; init; } = [];

    /// <summary>The command that reproduces the run in the folder of the report; may be empty.</summary>
    public string Command { get; init; } = "";

    /// <summary>The graph with the rates it ran at.</summary>
    public RatedGraph? Graph { get; init; }

    /// <summary>|xᵢ − x*|² of each node at the end; colours the nodes.</summary>
    public IReadOnlyList<double>? NodeErrors { get; init; }

    /// <summary>The resolved experiment, as written beside the report.</summary>
    public string ExperimentYaml { get; init; } = "";

    /// <summary>What the reader should know before trusting the numbers.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}

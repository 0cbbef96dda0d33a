using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Running;

/// <summary>The sentences and pictures by which a family of methods tells of a finished run.</summary>
internal abstract class RunDescription
{
    /// <summary>How the run ended, in a sentence without its subject.</summary>
    public abstract string Ending(Outcome run, Summary summary);

    /// <summary>The problem, the nodes and the method, in one line.</summary>
    public abstract string Subtitle(Summary summary);

    /// <summary>The facts that only this family has.</summary>
    public abstract IEnumerable<ReportEntry> Facts(Outcome run, Summary summary);

    /// <summary>The pictures of the report.</summary>
    public abstract RunFigures Figures(Outcome run, Summary summary);

    /// <summary>Warnings that only the end of the run has shown, a sentence each.</summary>
    public virtual IEnumerable<string> Doubts(Outcome run, Summary summary) => [];

    /// <summary>Who saw what of the rows; null where the experiment alone tells that.</summary>
    public virtual IEnumerable<ReportEntry>? Disclosures(Summary summary) => null;
}

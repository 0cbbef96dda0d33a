using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>The part of a <see cref="Site"/> that exists once its nodes are built: their training, and the output of the result.</summary>
internal sealed class SiteWork : ISiteContext
{
    private readonly Site _site;
    private readonly SiteRequest _request;
    private readonly ProcessHost? _host;
    private readonly double _beganAt;
    private bool _hasOutput;

    /// <param name="site">The site.</param>
    /// <param name="setup">Its nodes.</param>
    /// <param name="host">Their host; null for methods that need none, and for a study that is over.</param>
    public SiteWork(Site site, Setup setup, ProcessHost? host)
    {
        (_site, _request, Setup, _host, _beganAt) = (site, site.Request, setup, host, site.Now);
        setup.Study = site.Id;
        Run = setup.AtSite(this);
        SettingsHash = StudyDigest.OfEnd(site.Experiment, Run.MustMatch);
    }

    public Setup Setup { get; }

    public ISiteRun Run { get; }

    /// <summary>A hash of all that the members must have in common to train.</summary>
    public string SettingsHash { get; }

    /// <summary>Whether the nodes have clocks.</summary>
    public bool IsHosted => _host is not null;

    /// <summary>The result that the members have agreed on; null before the end.</summary>
    public byte[]? Agreed { get; private set; }

    /// <summary>Says that the result is a stored one; null where this start has trained.</summary>
    public string? Stored { get; set; }

    /// <summary>The summary that was written; null before the end, and where the site has no folder.</summary>
    public Summary? Summary { get; private set; }

    public SiteState State => _site.State;

    public SumLane Lane => _site.Lane;

    public ProcessHost Host => _host!;

    public RunFolder? Folder => _site.Folder;

    public bool Continues => _site.Continues;

    public bool Ends => _request.Ends;

    public void Notice(string line) => _request.Notice(line);

    public void Progress(string line) => _request.Progress(line);

    public void Show(Row row, double[] model)
    {
        Progress progress = new(Setup.Words, row.Time, row["loss"], row["gradients"] / (_site.Now - _beganAt), Remaining: null);
        _request.Measured?.Invoke(new(Setup, progress, model));
    }

    public void BeginOutput()
    {
        if (_hasOutput)
            return;
        _hasOutput = true;
        _site.History?.Store(RunPhase.Training);
        if (Folder is not null && !_request.WithParent)
            RunOutput.Prepare(Setup, Folder, Output(), isNew: !Continues, keepsNodes: true);
    }

    public async Task Write(byte[] result)
    {
        Progress("writing the results");
        BeginOutput();
        if (_request.WithParent)
            AtomicFile.WriteBytes(Folder![SiteRequest.ResultFile], to => to.Write(result));
        else if (Folder is { } folder)
            Summary = await Task.Run(() => Setup.Conclude(result, folder, Output()));
        if (!_request.WithParent)
            _site.History?.Store(
                (Summary?.StopReason ?? Setup.OutcomeOf(result).Reason) == StopReason.Diverged ? RunPhase.Diverged : RunPhase.Finished,
                result
            );
        Agreed = result;
        Progress("waiting until the other sites have their results");
    }

    private RunOptions Output() => new() { Folder = _request.Out!, Notice = note => Notice($"note: {note}") };
}

/// <summary>The common model at one measurement.</summary>
/// <param name="Setup">The site's nodes.</param>
/// <param name="Progress">The time and the loss.</param>
/// <param name="Parameters">The model's d numbers; empty where the method has none before its end.</param>
internal sealed record SiteSight(Setup Setup, Progress Progress, double[] Parameters)
{
    public TrainedModel? Model =>
        Parameters.Length > 0 && Array.TrueForAll(Parameters, double.IsFinite) ? Setup.LinearModel(Parameters) : null;
}

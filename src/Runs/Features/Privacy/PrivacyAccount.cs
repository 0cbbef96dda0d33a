using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Objectives.Privacy;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Features.Privacy;

/// <summary>The privacy of a run: the noise of each node, how many releases it may make, and how many it has made.</summary>
internal sealed class PrivacyAccount(Experiment experiment, int nodes)
{
    /// <summary>The warning of a run that <see cref="IsOverdrawn"/>.</summary>
    public const string Overdrawn = "the privacy budget ran out before the end: the last steps of some nodes used no data";

    private readonly Dictionary<(double Q, double Planned), (Accountant, double)> _alike = [];
    private readonly (Accountant Accountant, double Limit)[] _nodes = new (Accountant, double)[nodes];
    private readonly double[] _planned = new double[nodes], _spent = new double[nodes];

    public PrivacySettings Settings => experiment.Privacy!;

    public int Nodes => nodes;

    /// <summary>What attacks one of its nodes; null in a usual run.</summary>
    public Audit? Audit { get; set; }

    /// <summary>Whether a run is to end where a node has reached its limit.</summary>
    public bool EndsRun => experiment.Stop.Asks("epsilon");

    /// <summary>Whether a node has no whole release left.</summary>
    public bool IsSpent => Enumerable.Range(0, nodes).Any(node => _spent[node] + 1 > Limit(node) + 1e-9);

    /// <summary>Whether a node has been denied a release.</summary>
    public bool IsOverdrawn => Enumerable.Range(0, nodes).Any(node => _spent[node] > Limit(node) + 1e-9);

    /// <summary>The node with the largest ε so far.</summary>
    public int Worst => Enumerable.Range(0, nodes).MaxBy(Epsilon);

    /// <summary>The nodes that have their noise; in a process of a cluster, its own.</summary>
    public IEnumerable<int> Opened => Enumerable.Range(0, nodes).Where(node => this[node] is not null);

    /// <summary>The account of an experiment, which a process's ledger then reports from; null without privacy.</summary>
    public static PrivacyAccount? Of(Experiment experiment, int nodes, SetupOptions? options)
    {
        // a run that an earlier version began may continue, and its model then claims no epsilon
        if (options?.Ledger is { IsNew: true }) PrivacyRules.RefuseNewRun(experiment);
        PrivacyAccount? account = experiment.Privacy is null ? null : new(experiment, nodes);
        options?.Ledger?.Account = account;
        return account;
    }

    public Accountant this[int node] => _nodes[node].Accountant;

    /// <summary>Chooses the noise and the limit of a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="units">How many rows or clients it protects.</param>
    /// <param name="q">The probability of each in a release.</param>
    /// <param name="planned">Its releases until the end of the run; NaN where that has none.</param>
    /// <param name="first">The releases of its first step.</param>
    public Accountant Open(int node, int units, double q, double planned, double first = 1)
    {
        if (Settings.Delta * units >= 1) throw experiment.Refusal("privacy.delta", $"less than 1/{units}: with this one, a run could publish one of {units} {Settings.Protects}");
        _planned[node] = planned = Math.Max(first, planned);
        if (!_alike.TryGetValue((q, planned), out _nodes[node]))
        {
            Accountant accountant = Settings.Epsilon is { } ε ? Accountant.For(ε, q, planned, Settings.Delta) : new(q, Settings.Noise!.Value, Settings.Delta);
            double limit = Math.Min(Settings.Epsilon is null ? double.PositiveInfinity : planned, EndsRun ? accountant.Releases(experiment.Stop.Goals!["epsilon"]) : double.PositiveInfinity);
            _nodes[node] = _alike[(q, planned)] = limit >= first ? (accountant, limit)
                : throw experiment.Refusal("stop.epsilon", FormattableString.Invariant($"more than the {accountant.Epsilon(first):G3} of a single step, or more privacy.noise"));
        }
        return this[node];
    }

    public double Limit(int node) => _nodes[node].Limit;

    public double Planned(int node) => _planned[node];

    public double Releases(int node) => Math.Min(_spent[node], Limit(node));

    public double Epsilon(int node) => Epsilon(node, _spent[node]);

    /// <summary>ε of a node that has asked for so many releases.</summary>
    public double Epsilon(int node, double releases) => this[node].Epsilon(Math.Min(releases, Limit(node)));

    /// <summary>Takes how many releases each node has asked for by now.</summary>
    public PrivacyAccount Count(Func<int, double> releases)
    {
        for (int node = 0; node < nodes; node++) _spent[node] = releases(node);
        return this;
    }

    /// <summary>A measurement with the ε of the last count.</summary>
    public Row AddTo(Row row) => row.With("epsilon", Epsilon(Worst));
}

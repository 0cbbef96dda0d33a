using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Sdp;
using Gossip.Topology;
using Gossip.Torch;
using Gossip.Torch.Devices;

namespace Gossip.Peers;

/// <summary>An experiment whose networks train as peers, made ready. It keeps the rows and the start in float32, and lets the problem go.</summary>
internal sealed class PeerSetup : Setup
{
    /// <summary>The column of the batches' mean loss since the row before, in training mode.</summary>
    public const string TrainingLoss = MemberWords.TrainingLoss;

    private const string Measured =
        $"time,gradients,exchanges,consensus_distance,loss,accuracy,test_loss,test_accuracy,{TrainingLoss},bytes";

    private readonly IReadOnlyList<IObjective> _objectives;
    private readonly float[] _start;
    private TorchRows[] _rows;
    private TorchRows? _test;

    private PeerSetup(Experiment experiment, GraphParts parts)
        : base(experiment, Measured)
    {
        (_objectives, _test, Features) = (parts.Objectives, (TorchRows?)parts.Problem.Test, parts.Problem.Features);
        _rows = [.. _objectives.Select(Minibatch.WholeOf).Cast<TorchRows>()];
        _start = parts.Points is [var point, ..] ? [.. point.Take(Dimension).Select(number => (float)number)] : new float[Dimension];
        (Own, Schedule, Plans) = (parts.Own, parts.Schedule, parts.Optimal?.Plans ?? []);
        Speeds = SimulatedMachines.Speeds(experiment, Rated.Graph);
        Latencies = [.. EdgeTimes.OfMessages(experiment, parts.Graphs[0], 0)];
        TimesOfByte = [.. EdgeTimes.OfByte(experiment, parts.Graphs[0])];
        Warnings = [.. parts.Notes([], [], [])];
        Fingerprint = new(
            Runs.Running.Fingerprint.DataOf(parts.Problem, null),
            DigestOf(_start),
            Runs.Running.Fingerprint.Of(Schedule),
            ""
        );
        _rows[0].Network.Shed(_rows);
    }

    /// <summary>The nodes that were built.</summary>
    public IReadOnlyList<int> Own { get; }

    public TimeVaryingGraph Schedule { get; }

    public RatedGraph Rated => Schedule.Graphs[0];

    /// <summary>H: the steps in which a node is to exchange its whole model once, as a mean over the nodes.</summary>
    public double PlannedEvery => Nodes / (2 * Rated.TotalRate);

    /// <summary>The batches of the whole run.</summary>
    public double Batches => Nodes * Experiment.Stop.Time!.Value;

    /// <summary>The cards of this process, or the CPU.</summary>
    public IReadOnlyList<TorchSharp.torch.Device> Devices => _rows[0].Network.Devices;

    /// <summary>The steps of each node in a unit of virtual time.</summary>
    public IReadOnlyList<double> Speeds { get; }

    /// <summary>The virtual time that an empty message spends on each edge.</summary>
    public IReadOnlyList<double> Latencies { get; }

    /// <summary>The virtual time of a byte on each edge, where bandwidths were measured.</summary>
    public IReadOnlyList<double> TimesOfByte { get; }

    public override IReadOnlyList<Plan> Plans { get; }

    public override IReadOnlyList<string> Warnings { get; }

    public override Fingerprint Fingerprint { get; }

    internal override FeatureMap? Features { get; }

    internal override void FreeRows()
    {
        Array.ForEach(_rows, rows => rows.FreeRows());
        _test?.FreeRows();
    }

    internal override IReadOnlyList<string>? Classes => Features?.Classes is [_, ..] known ? known : null;

    internal override RunWords Words => new("time", "loss", "events", "node");

    internal override int Nodes => Schedule.Nodes;

    internal override int Dimension => _rows[0].Dimension;

    internal override RatedGraph Drawn => Rated;

    internal override RunDescription Description => new PeerDescription(this);

    /// <inheritdoc cref="GraphParts.Of"/>
    public static PeerSetup Of(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? own = null)
    {
        SupportTable.RequireAnywhere(experiment);
        return new(experiment, GraphParts.Of(experiment, options ?? new(), own));
    }

    public static string DigestOf(ReadOnlySpan<float> model) => Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(model)));

    /// <summary>A new model of the k-th built node, at the start.</summary>
    public PeerModel ModelOf(int k) => new(Experiment, Own[k], _objectives[k], ModuleOn(_rows[k].Device));

    /// <summary>Joins the rows of all nodes on the host, so that no card holds more than a batch of them.</summary>
    public void JoinRows()
    {
        _rows = [TorchRows.Joined(_rows)];
        _test = _test is null ? null : TorchRows.Joined([_test]);
    }

    /// <summary>A new model at the start, which draws its batches from the joined rows by a stream of its own.</summary>
    public PeerModel ModelOn(TorchSharp.torch.Device device, long stream)
    {
        IObjective rows = _objectives[0] is Minibatch some
            ? new Minibatch(_rows[0], some.Batch, new(Experiment.Seed, RandomStreamId.Minibatch, stream))
            : _rows[0];
        return new(Experiment, node: 0, rows, ModuleOn(device));
    }

    /// <summary>Scores a model on the rows of the built nodes.</summary>
    public PeerScore Score(PeerModel model, CancellationToken stop) =>
        PeerScore.Of(model.Module, _rows, _test, Experiment.Problem.HeldOut is not null, stop);

    /// <summary>A measurement, with the counts of now and of the measurement before.</summary>
    public Row RowOf(double time, PeerCounts now, PeerCounts before, params IEnumerable<(string, double)> measures) =>
        Columns.Row([
            ("time", time),
            ("gradients", now.Steps),
            ("exchanges", Math.Round(now.Exchanges)),
            ("bytes", now.Bytes),
            (TrainingLoss, now.Since(before).Loss / now.Since(before).Steps),
            .. measures,
        ]);

    /// <summary>Writes the files of a model's weights and statistics.</summary>
    public void Write(RunFolder folder, float[] numbers)
    {
        using PeerModel model = ModelOf(0);
        model.Write(numbers);
        double[] x = [.. numbers.Take(Dimension).Select(number => (double)number)];
        folder.WriteNetwork(_rows[0], model.Module.Constants(), x, Features);
    }

    internal override Runnable Begin(IProcesses? processes = null) => new PeerRun(this);

    internal override IMemberRun AsMember(IMemberContext site) => new MemberPeers(this, site);

    internal override Outcome OutcomeOf(byte[] result) => PeerResult.Parse(result).OutcomeOf(this);

    internal override IReadOnlyList<string> LackingIn(byte[] result) => AgreedResult.Unpack<PeerResult>(result, out _).Lacking;

    private TrainingModule ModuleOn(TorchSharp.torch.Device device) =>
        DeviceFaults.Guarded(device, () => new TrainingModule(_rows[0].Network, device, _start, StartingPoints.ParametersFile(Experiment)));
}

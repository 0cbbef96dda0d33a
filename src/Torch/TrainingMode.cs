using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>
/// Dropout and BatchNorm for methods that know only the parameters x. Dropout's masks follow from x and the batch. BatchNorm's statistics
/// follow from x and a sample of the training rows. So a gradient and a score depend on no earlier call, and a resumed run repeats.
/// </summary>
internal sealed class TrainingMode
{
    private const int SampleRows = 1024;

    private readonly Lock _gate = new();
    private readonly Network _network;
    private readonly TorchRows _sample;

    /// <summary>The buffers that training changes, with the values that a new module has.</summary>
    private readonly Dictionary<string, torch.Tensor> _first = [];

    /// <summary>The layers of BatchNorm that stay in evaluation mode.</summary>
    private readonly HashSet<string> _fixed;
    private readonly bool _draws;
    private (double[] X, Dictionary<string, torch.Tensor> Buffers) _fitted = ([], []);

    /// <summary>Tries a module in training mode, on rows from all over some tables.</summary>
    /// <param name="network">The network.</param>
    /// <param name="training">The tables.</param>
    /// <param name="keepsStatistics">
    /// Whether BatchNorm stays as it is. Where nodes differ, a node's own statistics would remove just what tells its rows from the others.
    /// </param>
    public TrainingMode(Network network, IReadOnlyList<Table> training, bool keepsStatistics)
    {
        _network = network;
        _sample = network.RowsOn(torch.CPU, SampleOf(training), l2: 0);
        using ThreadModule replica = network.MakeOn(torch.CPU);
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable noGradients = torch.no_grad();
        Dictionary<string, torch.Tensor> before = ModuleBuffers.Copies(replica, _ => true);
        _fixed = [.. before.Keys.Where(name => keepsStatistics && IsStatistic(name)).Select(LayerOf)];
        (torch.Tensor rows, torch.Tensor targets) = PartsOfSample(replica).First();
        Enter(replica);
        lock (ModuleModes.Generator)
        {
            torch.Tensor generator = torch.random.get_rng_state();
            Loss(replica, _sample, rows, targets);
            _draws = !generator.Equals(torch.random.get_rng_state());
        }
        foreach ((string name, torch.Tensor now) in ModuleBuffers.All(replica))
            if (!now.Equals(before[name]))
                _first[name] = before[name].DetachFromDisposeScope();
    }

    /// <summary>Whether BatchNorm trains, which it cannot on a single row.</summary>
    public bool HasStatistics => _first.Keys.Any(IsStatistic);

    public bool HasFixedLayers => _fixed.Count > 0;

    /// <summary>The loss of some rows in training mode. The module must be <see cref="Reset"/> after its gradient is taken.</summary>
    /// <exception cref="RunFailedException">The module fails in that mode.</exception>
    public torch.Tensor LossOf(ThreadModule replica, TorchRows objective, torch.Tensor rows, torch.Tensor targets)
    {
        Enter(replica);
        if (!_draws)
            return Loss(replica, objective, rows, targets);
        ulong seed = CounterStream.Mix(CounterStream.Mix(BitsOfSum(replica.Parts.X)) ^ BitsOfSum(rows));
        return ModuleModes.Seeded((long)(seed >> 2), replica.Device, () => Loss(replica, objective, rows, targets));
    }

    /// <summary>Gives a module that has the parameters x the statistics that belong to them.</summary>
    public void Fit(ThreadModule replica, ReadOnlySpan<double> x)
    {
        if (!HasStatistics)
            return;
        using Lock.Scope alone = _gate.EnterScope();
        x = x[..replica.Dimension];
        if (!x.SequenceEqual(_fitted.X))
        {
            foreach (torch.Tensor earlier in _fitted.Buffers.Values)
                earlier.Dispose();
            _fitted = (x.ToArray(), StatisticsOf(replica));
            Reset(replica);
        }
        ModuleBuffers.Write(replica, _fitted.Buffers);
    }

    /// <summary>Returns a module to evaluation mode, and to the buffers of a new one.</summary>
    public void Reset(ThreadModule replica)
    {
        replica.Parts.Module.eval();
        ModuleBuffers.Write(replica, _first);
    }

    private static bool IsStatistic(string name) => name.Split('.')[^1] is "running_mean" or "running_var";

    private static string LayerOf(string buffer) => buffer[..Math.Max(0, buffer.LastIndexOf('.'))];

    private static ulong BitsOfSum(torch.Tensor numbers) => BitConverter.DoubleToUInt64Bits(numbers.detach().sum().Download()[0]);

    private static torch.Tensor Loss(ThreadModule replica, TorchRows objective, torch.Tensor rows, torch.Tensor targets)
    {
        try
        {
            return objective.LossOf(replica, rows, targets);
        }
        catch (ExternalException error) when (DeviceFaults.Behind(error) is null)
        {
            throw ModuleModes.Failure(error, rows.shape[0]);
        }
    }

    /// <summary>Each table gives its share of rows. They are shuffled, since those of one node may vary too little.</summary>
    private static Table SampleOf(IReadOnlyList<Table> tables)
    {
        double share = Math.Min(1, (double)SampleRows / tables.Sum(table => (long)table.Rows));
        Table all = Data.Formats.HeldOut.Joined([.. tables.Select(table => Drawn(table, (int)Math.Ceiling(share * table.Rows)))]);
        return Drawn(all, all.Rows);

        static Table Drawn(Table table, int count) =>
            table.Take([.. Enumerable.Range(0, table.Rows).OrderBy(row => CounterStream.Mix((ulong)row)).Take(count)]);
    }

    private void Enter(ThreadModule replica)
    {
        replica.Train();
        if (!HasFixedLayers)
            return;
        foreach ((string name, torch.nn.Module layer) in replica.Parts.Module.named_modules())
            if (_fixed.Contains(name))
                layer.eval();
    }

    /// <summary>
    /// TorchScript fixes BatchNorm's momentum, so a pass turns a buffer b into w·b + (1 − w)·s. The sample's statistic s and the share w
    /// are unknown. One pass from 0 gives r = (1 − w)·s, and another from r gives (1 + w)·r. Together they tell w and s.
    /// </summary>
    private Dictionary<string, torch.Tensor> StatisticsOf(ThreadModule replica)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable noGradients = torch.no_grad();
        Dictionary<string, torch.Tensor> zeros = _first
            .Where(buffer => IsStatistic(buffer.Key))
            .ToDictionary(buffer => buffer.Key, buffer => torch.zeros_like(buffer.Value));
        Dictionary<string, torch.Tensor> once = AfterPass(replica, zeros);
        Dictionary<string, torch.Tensor> twice = AfterPass(replica, once);
        return once.ToDictionary(each => each.Key, each => Whole(each.Value, twice[each.Key]).cpu().DetachFromDisposeScope());

        static torch.Tensor Whole(torch.Tensor r, torch.Tensor next)
        {
            double size = r.abs().sum().Download()[0];
            double w = size > 0 ? next.abs().sum().Download()[0] / size - 1 : 0;
            return r.Times(1 / (1 - w));
        }
    }

    private Dictionary<string, torch.Tensor> AfterPass(ThreadModule replica, Dictionary<string, torch.Tensor> start)
    {
        ModuleBuffers.Write(replica, _first);
        ModuleBuffers.Write(replica, start);
        // Without a momentum, BatchNorm weighs its buffers by this count.
        foreach ((_, torch.Tensor count) in ModuleBuffers.All(replica).Where(buffer => IsCount(buffer.Name)))
            count.zero_();
        replica.Train();
        foreach ((int k, (torch.Tensor rows, torch.Tensor targets)) in PartsOfSample(replica).Index())
        {
            using DisposeScope scope = torch.NewDisposeScope();
            ModuleModes.Seeded(k, replica.Device, () => Loss(replica, _sample, rows.to(replica.Device), targets.to(replica.Device)));
        }
        return ModuleBuffers.Copies(replica, start.ContainsKey);

        static bool IsCount(string name) => name.Split('.')[^1] == "num_batches_tracked";
    }

    /// <summary>The sample in equal parts that fit into a pass, of at least two rows each.</summary>
    private IEnumerable<(torch.Tensor Rows, torch.Tensor Targets)> PartsOfSample(ThreadModule replica)
    {
        long parts = 1 + (_sample.Rows - 1) / Math.Max(4, _network.PassOn(replica.Device).Rows);
        return _sample.Data.Rows.tensor_split(parts).Zip(_sample.Data.Targets.tensor_split(parts));
    }
}

using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>What a network tries on a GPU before it trains there. It takes only a few rows.</summary>
internal sealed class NetworkTrials(Network network, NetworkOptions options, int features)
{
    /// <summary>The most of a node's rows that a check looks at.</summary>
    public const int MostRows = 16;

    private const int FewRows = 2;

    /// <summary>Rounding, TF32 and the bends of rectifiers stay far below this difference.</summary>
    private const double Tolerance = 0.1;

    private readonly ConcurrentDictionary<string, Lazy<string?>> _compared = new();

    /// <summary>Gives rows of a node with their targets, on the host.</summary>
    public delegate (torch.Tensor Rows, torch.Tensor Targets) OwnRows();

    /// <summary>Sets how GPUs compute, and tries the module on one of them. Returns what the user should know.</summary>
    public IReadOnlyList<string> Prepare(torch.Device device)
    {
        List<string> notes = [];
        Switches.SetArithmetic(options.AllowsTf32, options.IsDeterministic);
        // cuDNN refuses to go back through a recurrent layer in evaluation mode, which all modules are in.
        if (network.Parameters.Any(array => array.Name.Contains("weight_hh", StringComparison.Ordinal)))
            Switches.AvoidCudnn();
        if (options.IsDeterministic && UnrepeatableOperator(device) is { } name)
        {
            Switches.AllowUnrepeatableKernels();
            notes.Add(
                $"{device} has no repeatable kernel for {name}, and so takes none for attention: this run cannot be replayed exactly"
            );
        }
        ThreadModule replica = network.Borrow(device, network.Start);
        network.Check(replica, asInSteps: true);
        network.Return(replica);
        return notes;
    }

    /// <summary>Compares a device with the host, and takes a gradient there twice. Returns what the user should know.</summary>
    public IReadOnlyList<string> Examine(torch.Device device, OwnRows own)
    {
        List<string> notes = Compare(device, own) is { } doubt ? [doubt] : [];
        (torch.Tensor rows, torch.Tensor targets) = Choose(own, options.Batch ?? FewRows);
        if (!DeviceCheck.Repeats(network.RowsOf(rows, targets, device), network.Start))
            notes.Add(DeviceCheck.DoesNotRepeat(device));
        return notes;
    }

    /// <summary>Compares one gradient with the host's, once for each device. See <see cref="DeviceCheck.RefuseUnlessTrusted"/>.</summary>
    public string? Compare(torch.Device device, OwnRows own)
    {
        Lazy<string?> verdict = new(() => Differs(device, own) ? DeviceCheck.RefuseUnlessTrusted(device) : null);
        return _compared.GetOrAdd(device.ToString(), verdict).Value;
    }

    /// <summary>Times a gradient on the CPU and on a GPU.</summary>
    public SpeedTrial Time(torch.Device device)
    {
        int rows = Math.Min(options.Batch ?? network.PassOn(device).Rows, PassSize.Most);
        (TorchRows host, TorchRows tried) = (RowsOn(torch.CPU, rows), RowsOn(device, rows));
        (double[] x, int[] all) = (Core.Padding.Copy(network.Start), [.. Enumerable.Range(0, rows)]);
        double[] gradient = new double[x.Length];
        // The CPU need not have the kernels of the GPU's precision.
        host.HasFullPrecision = true;
        return SpeedTrial.Of(rows, some => Differentiate(host, some), some => Differentiate(tried, some));

        void Differentiate(TorchRows of, int some) => of.WriteRowGradients(x, all.AsSpan(0, some), 1, gradient);
    }

    private bool Differs(torch.Device device, OwnRows own)
    {
        (torch.Tensor rows, torch.Tensor targets) = Choose(own, FewRows);
        double[] expected = GradientOn(torch.CPU);
        // A module that draws random numbers in evaluation mode has no one gradient.
        return !DeviceCheck.Agree(GradientOn(device), expected, Tolerance) && GradientOn(torch.CPU).AsSpan().SequenceEqual(expected);

        double[] GradientOn(torch.Device where)
        {
            TorchRows objective = network.RowsOf(rows, targets, where);
            objective.HasFullPrecision = true;
            return DeviceCheck.Gradient(objective, network.Start);
        }
    }

    /// <summary>
    /// Some of a node's first rows, whose gradient is more than rounding. They are those that vary most, since a normalising layer
    /// magnifies the rounding of a blank row. Every second one gets a wrong class, since a trained module may fit all rows.
    /// </summary>
    private (torch.Tensor Rows, torch.Tensor Targets) Choose(OwnRows own, int most)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        (torch.Tensor all, torch.Tensor known) = own();
        int count = (int)Math.Min(all.shape[0], MostRows);
        torch.Tensor first = all.narrow(0, 0, count).reshape(count, -1);
        torch.Tensor ranges = first.amax([1]) - first.amin([1]);
        torch.Tensor chosen = ranges.topk(Math.Min(count, most)).indexes;
        torch.Tensor targets = known.index_select(0, chosen);
        if (!options.ReturnsLoss)
            targets = (targets + torch.arange(targets.shape[0]) % 2) % network.Classes;
        return (all.index_select(0, chosen).DetachFromDisposeScope(), targets.DetachFromDisposeScope());
    }

    /// <summary>The operator for which libtorch has no repeatable kernel, in any mode that the run takes; null where it has all.</summary>
    private string? UnrepeatableOperator(torch.Device device)
    {
        // Built-in models have none. Training mode changes a module's statistics, so this one is thrown away.
        if (network.Architecture is not null)
            return null;
        TorchRows rows = RowsOn(device, FewRows);
        using ThreadModule replica = network.MakeOn(device);
        using DisposeScope scope = torch.NewDisposeScope();
        try
        {
            rows.LossOf(replica, rows.Data.Rows, rows.Data.Targets).backward();
            if (!options.Trains)
                return null;
            replica.Train();
            lock (ModuleModes.Generator)
                rows.LossOf(replica, rows.Data.Rows, rows.Data.Targets).backward();
            return null;
        }
        catch (ExternalException error)
        {
            // Other errors come again in the checks that word them.
            return DeviceFaults.Behind(error) == DeviceFault.Unrepeatable ? Network.Words(error).Split(' ')[0] : null;
        }
    }

    /// <summary>Made-up rows, for the trials whose result does not depend on their numbers.</summary>
    private TorchRows RowsOn(torch.Device device, int rows)
    {
        // A module of the user's may read its features as indices.
        double[] numbers = network.Architecture is null ? new double[rows * features] : DeviceCheck.Normals(rows * features);
        int outputs = options.ReturnsLoss ? network.Classes : 1;
        Table table = new("a check of the device", new NumberedNames(features), numbers, new double[rows * outputs], outputs: outputs);
        return network.RowsOn(device, table, l2: 0);
    }
}

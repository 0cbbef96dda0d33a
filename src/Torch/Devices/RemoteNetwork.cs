using System.Text.Json;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>The work on some rows that the launcher of a cluster leaves to a process with a GPU.</summary>
internal enum NetworkWork
{
    /// <summary>The scores of each row, or the sum of the module's own losses.</summary>
    Outputs,

    /// <summary>The sum of the rows' gradients.</summary>
    Gradient,

    /// <summary>The sum of the rows' gradients, each shortened to a length.</summary>
    ClippedGradient,

    /// <summary>The gradient of the loss in the rows themselves.</summary>
    InputGradient,

    /// <summary>The product of the Hessian of the rows' mean loss with a vector; empty where libtorch has none.</summary>
    HessianProduct,
}

/// <summary>
/// A network in the launcher of a cluster, whose passes run in the processes that own the GPUs. The model and the rows travel with each
/// request, so any process can answer, and none keeps further rows on its card.
/// </summary>
internal sealed class RemoteNetwork(IDeviceProcesses processes, NetworkOptions options, int features, int classes)
{
    private readonly string _description = JsonSerializer.Serialize(Description.Of(options, features, classes));

    /// <summary>Has some work done, and returns its result on the host.</summary>
    /// <param name="work">The work.</param>
    /// <param name="node">The node whose process is preferred.</param>
    /// <param name="given">The parameters, the rows, their targets, and the length or the vector if the work has one.</param>
    public torch.Tensor Ask(NetworkWork work, int node, params torch.Tensor[] given)
    {
        return processes.Ask(DeviceRequest.Network, node, WriteRequest, Read);

        void WriteRequest(BinaryWriter to)
        {
            to.Write(_description);
            to.Write((int)work);
            to.Write(given.Length);
            Array.ForEach(given, tensor => Write(to, tensor));
        }
    }

    private static void Write(BinaryWriter to, torch.Tensor tensor)
    {
        using torch.Tensor host = tensor.detach().cpu().contiguous();
        to.Write((int)host.dtype);
        to.Write(host.shape.Length);
        Array.ForEach(host.shape, to.Write);
        if (host.numel() > 0)
            to.Write(host.bytes);
    }

    private static torch.Tensor Read(BinaryReader from)
    {
        torch.ScalarType type = (torch.ScalarType)from.ReadInt32();
        torch.Tensor tensor = torch.empty([.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadInt64())], type);
        if (tensor.numel() > 0)
            from.ReadExactly(tensor.bytes);
        return tensor;
    }

    /// <summary>The other end, in a process that owns a GPU.</summary>
    /// <param name="isPrepared">Whether the process has set up and checked its GPU for its own nodes already.</param>
    internal sealed class Server(bool isPrepared)
    {
        private readonly Dictionary<string, Network> _networks = [];

        /// <summary>Reads a request, and returns the work that answers it.</summary>
        public Func<Action<BinaryWriter>> Serve(BinaryReader from)
        {
            (string description, NetworkWork work) = (from.ReadString(), (NetworkWork)from.ReadInt32());
            Libtorch.WantsGpu = true;
            Libtorch.Require("problem.device");
            torch.Tensor[] given = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => Read(from))];
            return () =>
            {
                Network network = NetworkOf(description);
                network.CheckFirstDevice(() => (given[1], given[2]));
                using DisposeScope scope = torch.NewDisposeScope();
                Array.ForEach(given, tensor => scope.Attach(tensor));
                torch.Tensor result = Do(work, network.RowsOf(given[1], given[2]), given).DetachFromDisposeScope();
                return to =>
                {
                    using (result)
                        Write(to, result);
                };
            };
        }

        private static torch.Tensor Do(NetworkWork work, TorchRows rows, torch.Tensor[] given)
        {
            double[] x = Core.Padding.Copy(given[0].Download());
            if (work == NetworkWork.Outputs)
                return rows.AllOutputs(x);
            if (work == NetworkWork.InputGradient)
                return ((TorchObjective)rows).InputGradient(x, given[1], given[2]);
            double[] y = new double[x.Length];
            if (work == NetworkWork.Gradient)
                rows.WriteRowGradients(x, [], 1, y);
            else if (work == NetworkWork.ClippedGradient)
                rows.AddClipped(x, [.. Enumerable.Range(0, rows.Rows)], given[3].Download()[0], y);
            else if (!rows.TryAddHessianProduct(x, given[3].Download(), 1, y))
                return torch.empty(0);
            return DeviceMemory.Upload(y.AsSpan(0, rows.Dimension), rows.Network.Type, torch.CPU);
        }

        private Network NetworkOf(string text)
        {
            if (_networks.TryGetValue(text, out Network? known))
                return known;
            Description said = JsonSerializer.Deserialize<Description>(text)!;
            return _networks[text] = new(said.Options() with { IsPrepared = isPrepared }, said.Features, said.Classes);
        }
    }

    /// <summary>The options of a network that an experiment file can give.</summary>
    private sealed record Description(int Features, int Classes, string? Model, string? Script, bool ReturnsLoss, string Device)
    {
        public required IReadOnlyList<int> Hidden { get; init; }

        public IReadOnlyList<int>? Shape { get; init; }

        public int? Batch { get; init; }

        public bool IsSingle { get; init; }

        public bool AllowsTf32 { get; init; }

        public bool MixesPrecision { get; init; }

        public bool IsDeterministic { get; init; }

        public static Description Of(NetworkOptions o, int features, int classes) =>
            new(features, classes, o.Model, o.Script, o.ReturnsLoss, o.Device)
            {
                Hidden = o.Hidden,
                Shape = o.Shape,
                Batch = o.Batch,
                IsSingle = o.IsSingle,
                AllowsTf32 = o.AllowsTf32,
                MixesPrecision = o.MixesPrecision,
                IsDeterministic = o.IsDeterministic,
            };

        public NetworkOptions Options() =>
            new()
            {
                Model = Model,
                Script = Script,
                ReturnsLoss = ReturnsLoss,
                Device = Device,
                Hidden = Hidden,
                Shape = Shape,
                Batch = Batch,
                IsSingle = IsSingle,
                AllowsTf32 = AllowsTf32,
                MixesPrecision = MixesPrecision,
                IsDeterministic = IsDeterministic,
                Auto = new() { PrefersGpus = true },
                Place = key => $"problem.{key}",
            };
    }
}

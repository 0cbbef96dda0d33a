using System.Globalization;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>Which device each node computes on. Choosing opens no device.</summary>
internal sealed class Placement
{
    /// <summary>The word for all GPUs, or for the CPU where there is none or it is faster.</summary>
    public const string Auto = AutoChoice.Word;

    /// <summary>The GPUs, on which nodes take turns; none for the CPU, which needs no libtorch.</summary>
    private readonly IReadOnlyList<torch.Device> _gpus;

    private Placement(params IReadOnlyList<torch.Device> gpus) => _gpus = gpus;

    /// <summary>Whether all nodes compute on the CPU.</summary>
    public bool IsCpu => _gpus.Count == 0;

    /// <summary>Its GPUs, or the CPU.</summary>
    public IReadOnlyList<torch.Device> Devices => IsCpu ? [torch.CPU] : _gpus;

    /// <summary>The names of its devices.</summary>
    public IReadOnlyList<string> Names => IsCpu ? ["cpu"] : [.. _gpus.Select(gpu => gpu.ToString())];

    /// <summary>What <see cref="Auto"/> has chosen, in a sentence; nothing for other words.</summary>
    public IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>The cards of the nodes of a cluster's process; null for the CPU, and for a run that has all nodes.</summary>
    public CardLeases? Leases { get; private init; }

    /// <summary>What <see cref="Auto"/> has chosen, and which cards the nodes of a cluster's process have.</summary>
    public IEnumerable<string> AllNotes => Leases is null ? Notes : Notes.Append(Leases.Note);

    /// <summary>The device of a node.</summary>
    public torch.Device Of(int node) => IsCpu ? torch.CPU : Leases?.Of(node) ?? _gpus[node % _gpus.Count];

    /// <summary>The same devices, dealt out to the nodes of a cluster's process. Null stands for a run that has all nodes.</summary>
    public Placement DealtTo(IReadOnlyList<int>? own, KeptParts kept) =>
        IsCpu || own is not [_, ..] ? this : new(_gpus) { Notes = Notes, Leases = new(_gpus, own, kept) };

    /// <summary>What <see cref="Auto"/> stands for in a run, which a trial decides if there are GPUs; the same placement for other words.</summary>
    public Placement Faster(AutoChoice choice, int node, Func<SpeedTrial> trial)
    {
        if (Notes is not [var seen]) return this;
        choice.Made ??= IsCpu || choice.PrefersGpus ? (Word, seen) : Judge(trial());
        if (choice.Made.Value.Device != "cpu") return new(_gpus) { Notes = [choice.Made.Value.Note], Leases = Leases };
        Leases?.ReturnAll();
        return new() { Notes = [choice.Made.Value.Note] };

        (string, string) Judge(SpeedTrial times) => times.HostWins
            ? ("cpu", $"problem.device: auto computes on the CPU: {times.Words(NameOf(node))}")
            : (Word, $"{seen}: {times.Words(NameOf(node))}");
    }

    private string NameOf(int node) => Of(node).ToString();

    /// <summary>The value of <c>problem.device</c> that names these devices.</summary>
    public string Word => Names is [var only] ? only : "round-robin";

    /// <summary>
    /// Reads <c>cpu</c>, <c>auto</c>, <c>cuda</c>, <c>cuda:1</c>, <c>round-robin</c> or <c>mps</c>; refuses devices that are not there.
    /// A GPU that may only be late is a <see cref="RunFailedException"/>, so that a supervisor tries again.
    /// A process with a <see cref="LocalRank"/> takes one device, wherever the word leaves a choice.
    /// </summary>
    public static Placement Parse(string text, string place, bool needsFloat64 = false)
    {
        if (text == "cpu") return new();
        Libtorch.WantsGpu = true;
        if (text == Auto && (Libtorch.IsToBeFetched || !Libtorch.HasBinding || SystemLibraries.Lacking is not null)) return new() { Notes = ["problem.device: auto computes on the CPU, since no libtorch for CUDA is installed; see 'gossip doctor'"] };
        if (text == Auto && Libtorch.Failure is not null) return new() { Notes = ["problem.device: auto computes on the CPU, since libtorch for CUDA does not load; 'gossip doctor' has the cure"] };
        Libtorch.Require(place, text);
        return AmongLoaded(text, place, needsFloat64);
    }

    /// <summary>Not inlined: TorchSharp looks for libraries as soon as a method that names it is compiled.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Placement AmongLoaded(string text, string place, bool needsFloat64)
    {
        int count = torch.cuda.is_available() ? torch.cuda.device_count() : 0;
        torch.Device[] all = [.. Enumerable.Range(0, count).Select(index => new torch.Device(DeviceType.CUDA, index))];
        torch.Device[] apple = torch.mps_is_available() && !needsFloat64 ? [new(DeviceType.MPS)] : [];
        return text switch
        {
            Auto when (count > 0 ? LocalRank.Share(all) : apple) is var gpus =>
                new(gpus) { Notes = [gpus.Count > 0 ? $"problem.device: auto computes on {string.Join(", ", gpus)}" : $"problem.device: auto computes on the CPU, since {Seen(count)}"] },
            "mps" when needsFloat64 => throw InputException.At(place, "'mps'", "another device, or problem.dtype: float32; Apple's GPUs have no float64. 'gossip doctor' lists the devices"),
            "mps" => apple.Length > 0 ? new(apple) : throw InputException.At(place, "'mps'", "another device: mps needs a Mac with Apple silicon. 'gossip doctor' lists the devices"),
            "round-robin" when count > 0 => new(LocalRank.Share(all)),
            "cuda" when count > 0 => new(LocalRank.Share(all)[0]),
            _ when IndexIn(text) is { } index && index < count => new(all[index]),
            _ when count == 0 && (text is "cuda" or "round-robin" || IndexIn(text) is not null) && GpuMayAppear =>
                throw new RunFailedException($"{place}: no GPU is ready for '{text}'; {Seen(count)}"),
            _ => throw InputException.At(place, $"'{text}'", $"cpu, cuda:0, cuda:1, … or round-robin; {Seen(count)}. auto takes a GPU where there is one, and 'gossip doctor' checks them"),
        };
    }

    /// <summary>The 1 of <c>cuda:1</c>; null for other words.</summary>
    private static int? IndexIn(string text) =>
        text.StartsWith("cuda:", StringComparison.Ordinal) && int.TryParse(text.AsSpan(5), NumberStyles.None, CultureInfo.InvariantCulture, out int index) ? index : null;

    /// <summary>Whether another try may find a device where this one has found none.</summary>
    private static bool GpuMayAppear => Libtorch.HasCuda && !CudaRuntime.HasOldDriver && !CudaDevices.AreHidden;

    /// <summary>The devices that are there. Where there is none, it tells a build for the CPU from a missing driver.</summary>
    internal static string Seen(int count) => "libtorch sees " + count switch
    {
        0 when Libtorch.HasCuda && CudaRuntime.HasOldDriver => $"no CUDA device, as the driver, for CUDA {CudaRuntime.Driver}, is too old: {DeviceFault.OldDriver.Cure}",
        0 when Libtorch.HasCuda && CudaDevices.AreHidden => $"no CUDA device, as CUDA_VISIBLE_DEVICES hides them: {DeviceFault.Hidden.Cure}",
        0 when Libtorch.HasCuda && CudaRuntime.CountError is { } error => $"no CUDA device, as CUDA answers with error {error}: {DeviceFault.NotReady.Cure}",
        0 when Libtorch.HasCuda => $"no CUDA device, although it is built for CUDA: {DeviceFault.NotReady.Cure}",
        0 when !Libtorch.IsReplaceable => "no CUDA device, as this program is built with libtorch for the CPU: build it with -p:TorchBackend=cuda, or use an installed gossip",
        0 => "no CUDA device, as it is built for the CPU: run 'gossip install torch --cuda', or set GOSSIP_LIBTORCH",
        1 => "only cuda:0 here",
        _ => $"cuda:0 to cuda:{count - 1} here",
    };
}

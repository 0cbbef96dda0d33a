using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Torch.Tests;

/// <summary>The stand-in for CUDA, which standin/build.sh builds. Where it is there, this process and its children load it.</summary>
internal static unsafe class StandIn
{
    public const string Variable = "GOSSIP_LIBTORCH";

    /// <summary>The folder that looks like an installed PyTorch.</summary>
    public static string Folder { get; } = Repository.PathOf("tests/Torch/obj/standin/torch");

    public static bool IsBuilt => File.Exists(Library) && File.Exists(Path.Combine(Folder, "lib", "libtorch_cpu.so"));

    /// <summary>Those of this process.</summary>
    public static ref Counters Counters =>
        ref *((delegate* unmanaged<Counters*>)NativeLibrary.GetExport(NativeLibrary.Load(Library), "standin_counters"))();

    private static string Library => Path.Combine(Folder, "lib", "libtorch_cuda.so");

    public static void SkipIfMissing() => Assert.SkipUnless(IsBuilt, "no stand-in for CUDA: tests/Torch/standin/build.sh builds it");

    /// <summary>The counters of some work alone. Copies count as large from so many bytes on.</summary>
    public static Counters Count(long large, Action work)
    {
        ref Counters now = ref Counters;
        (now.TouchedFirst, now.TouchedSecond, now.Uploads, now.Downloads, now.Uploaded, now.Downloaded, now.Halves) = (0, 0, 0, 0, 0, 0, 0);
        now.Large = large;
        work();
        return now;
    }

    /// <summary>Leaves the first device so many free bytes. Tensors of earlier tests would make more room if they were collected later.</summary>
    public static void LeaveRoom(long bytes)
    {
        // A module's finalizer releases tensors that only a further round frees.
        for (int round = 0; round < 3; round++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }
        Counters.Capacity = Counters.HeldFirst + bytes;
    }

    /// <summary>Loads libtorch before any test can load another one.</summary>
    [ModuleInitializer]
    internal static void Choose()
    {
        if (!IsBuilt)
            return;
        Environment.SetEnvironmentVariable(Variable, Folder);
        _ = Libtorch.Failure;
    }
}

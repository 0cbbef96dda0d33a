using System.ComponentModel;
using System.Diagnostics;
using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>The CUDA devices that programs started from here can use, without a library of CUDA.</summary>
internal static class CudaDevices
{
    /// <summary>Their names in order, <c>cuda:0</c> first: those of <c>CUDA_VISIBLE_DEVICES</c>, or else as many as <c>nvidia-smi</c> lists.</summary>
    public static IReadOnlyList<string> All()
    {
        int count = Visible ?? List()?.Split('\n').Count(line => line.StartsWith("GPU ", StringComparison.Ordinal)) ?? 0;
        return [.. Enumerable.Range(0, count).Select(k => $"cuda:{k}")];
    }

    /// <summary>Whether <c>CUDA_VISIBLE_DEVICES</c> hides all devices.</summary>
    internal static bool AreHidden => Visible == 0;

    /// <summary>Whether devices may still appear where there are none: NVIDIA's tools are installed, and nothing hides the devices.</summary>
    internal static bool MayAppear => !AreHidden && List() is not null;

    /// <summary>How many devices <c>CUDA_VISIBLE_DEVICES</c> names; null without that variable.</summary>
    private static int? Visible =>
        Environment.GetEnvironmentVariable("CUDA_VISIBLE_DEVICES")?.Split(',', StringSplitOptions.TrimEntries).TakeWhile(device => device is not ("" or "-1")).Count();

    /// <summary>What <c>nvidia-smi</c> lists; null where it is not installed.</summary>
    private static string? List()
    {
        try
        {
            using Process process = ChildProcess.StartDeaf(new("nvidia-smi", ["--list-gpus"]) { RedirectStandardOutput = true });
            return process.StandardOutput.ReadToEnd();
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}

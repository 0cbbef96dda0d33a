using System.Runtime.InteropServices;

namespace Gossip.Torch.Tests;

/// <summary>The settings and counters of the stand-in for CUDA. standin/standin.cpp has the same layout, and explains them.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct Counters
{
    public long Devices;
    public long Capacity;
    public long Noise;
    public long Large;
    public long TouchedFirst;
    public long TouchedSecond;
    public long HeldFirst;
    public long HeldSecond;
    public long Uploads;
    public long Downloads;
    public long Uploaded;
    public long Downloaded;
    public long Halves;
    public long KernelNanoseconds;
    public long Tf32;
    public long Deterministic;
    public long Cudnn;
    public long Blocking;
    public long Generators;
    public long Zeros;
    public long PeakFirst;
    public long PeakSecond;
    public long Destroyed;
    public long ProductMicroseconds;
    public long Products;
    public long Hung;
    public long Crowded;

    /// <summary>The numbers of the devices that have been used, such as "0 1".</summary>
    public readonly string Touched => $"{(TouchedFirst > 0 ? "0" : "")} {(TouchedSecond > 0 ? "1" : "")}".Trim();
}

using System.Runtime.InteropServices;
using Gossip.Objectives.Programs;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>Turns the errors of libtorch into the lines of <see cref="DeviceFault"/>'s table.</summary>
internal static class DeviceFaults
{
    /// <summary>The fault behind an error; null where the table has none.</summary>
    public static DeviceFault? Behind(Exception error) => error is ExternalException ? DeviceFault.In(error.Message) : null;

    /// <summary>The error to throw instead of one of libtorch; null where the table has none.</summary>
    public static Exception? Of(Exception error, torch.Device device) => Behind(error)?.On(device.ToString());

    /// <summary>Does work on a device, and words its faults.</summary>
    public static T Guarded<T>(torch.Device device, Func<T> work)
    {
        try
        {
            return work();
        }
        catch (ExternalException error) when (Of(error, device) is { } fault)
        {
            throw fault;
        }
    }
}

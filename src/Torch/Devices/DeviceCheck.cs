using Gossip.Core;
using Gossip.Objectives;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>What users are told of a device before a run.</summary>
internal static class DeviceCheck
{
    /// <summary>Whether a gradient that is taken twice has the same bits.</summary>
    public static bool Repeats(IObjective objective, ReadOnlySpan<double> start)
    {
        double[] x = Core.Padding.Copy(start);
        (double[] first, double[] second) = (new double[x.Length], new double[x.Length]);
        objective.Gradient(x, 0, first);
        objective.Gradient(x, 0, second);
        return first.AsSpan().SequenceEqual(second);
    }

    public static string DoesNotRepeat(torch.Device device) =>
        $"{device} answers the same gradient with different last bits: this run cannot be repeated or replayed exactly";

    /// <summary>Some normal numbers, the same in every run.</summary>
    public static double[] Normals(int count, double scale = 1)
    {
        Draws draws = new CounterStream(1, RandomStreamId.Solver, count).From();
        double[] numbers = new double[count];
        for (int k = 0; k < count; k++)
            numbers[k] = scale * draws.Normal();
        return numbers;
    }
}

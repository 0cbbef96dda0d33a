using System.Diagnostics;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;

namespace Gossip.Benchmarks.Engine;

/// <summary>Gradients that a Python program serves, beside the same loop written in numpy: they take turns, and the fastest and the median turn are told.</summary>
internal static class Programs
{
    public static void Print(int rounds)
    {
        Console.WriteLine("\nGradients served by a Python program, beside the same loop inside it; times are the least and the median of all turns, in us");
        Console.WriteLine($"{"d",10}{"served",18}{"numpy alone",18}{"above",18}{"one copy",18}");
        foreach (int d in (int[])[100, 10_000, 1_000_000, 10_000_000])
        {
            using ObjectiveProgram program = new(new() { Command = [File.Exists("/usr/bin/python3") ? "/usr/bin/python3" : "python3", "program.py", $"{d}"], Folder = Path.GetFullPath("benchmarks/Engine"), Nodes = 1 }, [0]);
            IMeasured f = (IMeasured)program.Objectives[0];
            using AlignedBuffer memory = new(2L * Padding.Of(d));
            Span<double> x = memory.Slice(0, Padding.Of(d)), g = memory.Slice(x.Length, x.Length), copy = new double[1];
            List<double> served = [], alone = [], above = [], copies = [];
            int count = Math.Max(3, 200_000 / d);
            for (int turn = 0; turn < 20 * rounds; turn++)
            {
                long began = Stopwatch.GetTimestamp();
                for (int k = 0; k < count; k++) f.Gradient(x, k, g);
                served.Add(Stopwatch.GetElapsedTime(began).TotalSeconds / count);
                alone.Add(f.Measure(x, copy));
                above.Add(served[^1] - alone[^1]);
                copies.Add(copy[0]);
            }
            Console.WriteLine($"{d,10}{Text(served),18}{Text(alone),18}{Text(above),18}{Text(copies),18}");
        }
    }

    private static string Text(List<double> seconds) => $"{1e6 * seconds.Min():F1}, {1e6 * seconds.Order().ElementAt(seconds.Count / 2):F1}";
}

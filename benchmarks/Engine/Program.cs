using System.Diagnostics;
using Gossip.Benchmarks.Engine;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Nodes;
using Gossip.Nodes.Tests;
using Gossip.Nodes.Virtual;
using Gossip.Topology;

// Usage: Engine [rounds] [part ...]     parts: sequential growth gradients exchange coder actors processes memory counts rates federated server online programs
if (args is ["host", var hostGraph, var hostD, var hostM, var hostProcesses, var hostNumber, .. var seed])
{
    await Processes.Host(hostGraph, int.Parse(hostD), int.Parse(hostM), int.Parse(hostProcesses), int.Parse(hostNumber), seed.FirstOrDefault());
    return;
}
int rounds = args.Length > 0 && int.TryParse(args[0], out int given) ? given : 7;
string[] parts = [.. args.Where(a => !int.TryParse(a, out _))];
bool Wanted(string part) => parts.Length == 0 || parts.Contains(part);
string Millions(double rate) => rate >= 1e6 ? $"{rate / 1e6,7:F2} M/s" : $"{rate / 1e3,7:F1} k/s";

if (Wanted("sequential"))
{
    Console.WriteLine("Sequential runtime, one thread; 'plain' is a priority queue of clocks, dense matrices and separate passes");
    Console.WriteLine($"{"case",-46}{"events",14}{"ns/event",10}{"bytes/event",12}{"plain",14}{"ratio",8}");
    foreach ((string graph, int d, int m, string loss) in new[]
    {
        ("ring:16", 10, 100, "least-squares"), ("ring:16", 10, 100, "logistic"), ("grid:10x10", 10, 100, "least-squares"),
        ("grid:10x10", 10, 100, "logistic"), ("grid:10x10", 100, 100, "least-squares"), ("grid:10x10", 100, 100, "logistic"),
        ("exponential:1000", 10, 10, "least-squares"), ("exponential:100000", 10, 10, "least-squares"),
    })
    {
        RunDefinition definition = Cases.Make(graph, d, m, loss);
        using SequentialRuntime runtime = new(definition, definition.Start());
        using NodeStates start = definition.Start();
        PlainRuntime plain = new(definition, start);
        double unit = 2000.0 / (definition.Nodes + definition.Schedule.Graphs[0].TotalRate), time = 0;
        double[] rates = Meter.Rates(rounds, Meter.Of("ours", runtime, definition), new("plain", () =>
        {
            long before = plain.Events;
            plain.Advance(time += unit);
            return plain.Events - before;
        }));
        long events = runtime.Gradients + runtime.Exchanges, bytes = GC.GetAllocatedBytesForCurrentThread();
        runtime.Advance(runtime.Time + 1000 * unit);
        bytes = GC.GetAllocatedBytesForCurrentThread() - bytes;
        events = runtime.Gradients + runtime.Exchanges - events;
        Console.WriteLine($"{$"{graph}, d={d}, m={m}, {loss}",-46}{Millions(rates[0]),14}{1e9 / rates[0],10:F0}{(double)bytes / events,12:F4}{Millions(rates[1]),14}{rates[0] / rates[1],8:F1}");
    }
}

if (Wanted("growth")) Growth();
if (Wanted("gradients")) Gradients.Print(rounds);
if (Wanted("exchange")) Exchange();
if (Wanted("coder")) Coders.Print(rounds);
if (Wanted("actors")) Actors();
if (Wanted("processes")) Processes.Print(rounds);
if (Wanted("federated")) Federated.Print(rounds);
if (Wanted("server")) ServerUpdates.Print(rounds);
if (Wanted("online")) Online.Print(rounds);
if (Wanted("programs")) Programs.Print(rounds);
if (Wanted("memory")) Memory();
if (Wanted("counts")) Counts.Print(Directory.GetCurrentDirectory(), 5);
if (Wanted("counts")) Baselines.Print(Directory.GetCurrentDirectory(), 5);
if (Wanted("rates")) Rates.Print(Directory.GetCurrentDirectory(), 5);

unsafe void Exchange()
{
    const int D = 1_000_000;
    LinearKernel kernel = new(Gossip.Methods.Linear.Dadao.Create(1, 4, 3), D);
    using AlignedBuffer rows = new(2L * kernel.NodeSize), entries = new(8 * 20), from = new(12L * D), to = new(12L * D);
    kernel.Method.Flow.Evaluate(System.Runtime.Intrinsics.Vector512.Create(0.1), entries.Pointer);
    double[] rates = Meter.Rates(rounds,
        new("exchange", () =>
        {
            kernel.Exchange(rows.Pointer, entries.Pointer, rows.Pointer + kernel.NodeSize, entries.Pointer);
            return 2.0 * 12 * D * sizeof(double);
        }),
        new("copy", () =>
        {
            Buffer.MemoryCopy(from.Pointer, to.Pointer, 12L * D * sizeof(double), 12L * D * sizeof(double));
            return 2.0 * 12 * D * sizeof(double);
        }));
    Console.WriteLine($"\nExchange at d = 1,000,000, bytes read and written: {rates[0] / 1e9:F1} GB/s; memory copy {rates[1] / 1e9:F1} GB/s; ratio {rates[0] / rates[1]:F2}");
}

void Growth()
{
    Console.WriteLine("\nSwarms that grow, d = 10, m = 10, in seconds of the processor");
    foreach (string graph in (string[])["exponential:1000", "exponential:10000", "exponential:100000", "exponential:1000000", "torus:1000x1000"])
    {
        using Process process = Process.GetCurrentProcess();
        double Spent() { process.Refresh(); return process.TotalProcessorTime.TotalSeconds; }
        double began = Spent();
        TimeVaryingGraph schedule = Cases.Rated(graph);
        double rated = Spent() - began;
        RunDefinition definition = Cases.Make(schedule, 10, 10);
        using SequentialRuntime runtime = new(definition, definition.Start());
        double perTime = definition.Nodes + definition.Schedule.Graphs[0].TotalRate, events = Math.Max(1e6, 2 * definition.Nodes);
        runtime.Advance(events / perTime);
        began = Spent();
        runtime.Advance(4 * events / perTime);
        double speed = 3 * events / (Spent() - began);
        Console.WriteLine($"{graph}: {schedule.Union.Edges.Length} edges with rates in {rated:F1} s, {Millions(speed)}, {process.PeakWorkingSet64 / 1e9:F1} GB at most so far");
    }
}

void Actors()
{
    Console.WriteLine("\nActors beside the sequential runtime in the same run");
    Console.WriteLine($"{"case",-52}{"sequential",14}{"actors",14}{"ratio",8}");
    foreach ((string graph, int d, int m, int threads, int each) in new[]
    {
        ("grid:10x10", 10, 100, 2, 1), ("grid:10x10", 10, 100, 1, 1), ("grid:10x10", 1000, 100, 1, 1), ("grid:10x10", 1000, 100, 2, 1),
        ("torus:100x100", 10, 10, 2, 0), ("grid:10x10", 10, 100, 2, 0), ("torus:100x100", 10, 10, 2, 5000), ("grid:10x10", 10, 100, 2, 50),
    })
    {
        RunDefinition definition = Cases.Make(graph, d, m);
        using SequentialRuntime sequential = new(definition, definition.Start());
        using ActorRuntime actors = new(definition, definition.Start(), new(threads, each));
        double events = d >= 1000 ? 20_000 : 200_000;
        double[] rates = Meter.Rates(rounds, Meter.Of("sequential", sequential, definition, events), Meter.Of("actors", actors, definition, events));
        Console.WriteLine($"{$"{graph}, d={d}, {actors.Actors} actors, {threads} thread(s)",-52}{Millions(rates[0]),14}{Millions(rates[1]),14}{rates[1] / rates[0],8:F2}");
    }
}

void Memory()
{
    foreach ((string graph, int each) in new[] { ("torus:100x100", 1), ("exponential:100000", 0), ("torus:316x316", 1) })
    {
        RunDefinition definition = Cases.Make(graph, 10, 10);
        using ActorRuntime actors = new(definition, definition.Start(), new(0, each));
        Stopwatch watch = Stopwatch.StartNew();
        actors.Advance(20);
        long events = actors.Gradients + actors.Exchanges;
        using Process process = Process.GetCurrentProcess();
        Console.WriteLine($"\n{graph}, {actors.Actors} actors of {definition.Nodes / actors.Actors} node(s): {events} events in {watch.Elapsed.TotalSeconds:F1} s, {process.WorkingSet64 / 1e6:F0} MB resident, objectives and all");
        GC.Collect();
    }
}

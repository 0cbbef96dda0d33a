using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Runs.Families.Graphs;
using Gossip.Topology;

namespace Gossip.Runs.Running;

/// <summary>
/// What a run computes on, whatever the files were called: hashes of x* (which every row of data moves, or of the objectives where x* is not known), of the start,
/// of the rated graphs and of recorded clocks. Two setups with the same fingerprint and settings give the same bits.
/// </summary>
internal sealed record Fingerprint(string Data, string Start, string Graph, string Clocks)
{
    private const string Bounded = "bounded ";

    /// <summary>The fingerprint of a setup and its state at time 0.</summary>
    public static Fingerprint Of(GossipSetup setup, StateVectors start)
    {
        return new(
            setup.KnowsOptimum
                ? Hash(sha => sha.AppendData(MemoryMarshal.AsBytes(setup.Problem.Optimum.Point.AsSpan(0, setup.Problem.Dimension))))
                : DataOf(setup.Problem, setup.Points?[0]),
            start.Digest(),
            Of(setup.Schedule),
            setup.Recorded is not { } recorded ? "" : Hash(sha =>
            {
                foreach (RecordedEvent e in recorded.Events)
                {
                    sha.AppendData(BitConverter.GetBytes(e.Time));
                    sha.AppendData(BitConverter.GetBytes(e.I));
                    sha.AppendData(BitConverter.GetBytes(e.J));
                }
            }));
    }

    /// <summary>A hash of rated graphs.</summary>
    public static string Of(TimeVaryingGraph schedule) => (schedule.IsBounded ? Bounded : "") + Hash(sha =>
    {
        foreach (RatedGraph graph in schedule.Graphs)
        {
            sha.AppendData(MemoryMarshal.AsBytes(graph.Graph.Edges.AsSpan()));
            sha.AppendData(MemoryMarshal.AsBytes(graph.Rates.AsSpan()));
        }
        sha.AppendData(schedule.Rounds?.Digest() ?? []);
    });

    /// <summary>
    /// A hash of every objective where no optimum is known: of what it says of itself, or else of a value and a gradient, which
    /// every row of data moves.
    /// </summary>
    public static string DataOf(Problem problem, double[]? point) => Hash(sha =>
    {
        double[] x = LongVectors.New(Padding.Of(problem.Dimension)), gradient = LongVectors.New(x.Length);
        point?.CopyTo(x, 0);
        foreach (IObjective f in problem.Objectives)
        {
            IObjective whole = Minibatch.WholeOf(f);
            if (whole is IContentHashed { ContentHash: { } hash })
            {
                sha.AppendData(Encoding.ASCII.GetBytes(hash));
                continue;
            }
            whole.Gradient(x, 0, gradient);
            sha.AppendData(BitConverter.GetBytes(whole.Value(x)));
            sha.AppendData(MemoryMarshal.AsBytes(gradient.AsSpan()));
        }
        foreach (EarlierTask task in problem.Earlier.TakeLast(1)) sha.AppendData([.. Encoding.ASCII.GetBytes(DataOf(task.Problem, null)), .. MemoryMarshal.AsBytes(task.Model.AsSpan())]);
    });

    /// <summary>The key, or keys, whose files hold something else than in <paramref name="other"/>, or null where all are equal.</summary>
    public string? DifferingKey(Fingerprint other) =>
        Data != other.Data ? "problem.data"
        : Graph != other.Graph ? "graph or edge-rates"
        : Start != other.Start ? "start"
        : Clocks != other.Clocks ? "replay-events"
        : null;

    private static string Hash(Action<IncrementalHash> fill)
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        fill(sha);
        return Convert.ToHexStringLower(sha.GetHashAndReset());
    }
}

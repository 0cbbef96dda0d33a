using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

/// <summary>The random parts of a graph that changes: <c>graph.draws</c> and <c>graph.link-failure</c>.</summary>
internal static class GraphDraws
{
    /// <summary>The graphs that take turns, with all their links. A note says where turns that look random have the same graph.</summary>
    public static GraphFile[] Of(Experiment experiment, string place)
    {
        GraphSettings settings = experiment.Graph;
        IReadOnlyList<string> named = settings.Named;
        GraphReading reading = settings.Reading ?? GraphReading.Usual;
        bool isDrawnAnew = settings.Draws is not null;
        GraphFile[] firsts = [.. named.Select((_, turn) => Draw(turn, isDrawnAnew))];
        if (settings.Specs.Count > named.Count)
            Capacity.Require(
                firsts.Sum(file => (long)file.Graph.Edges.Length) * (settings.Specs.Count / named.Count),
                GraphFile.NumbersEach,
                place
            );
        GraphFile[] files =
        [
            .. settings.Specs.Select((_, turn) => isDrawnAnew && turn >= named.Count ? Draw(turn, true) : firsts[turn % named.Count]),
        ];
        if (Note() is { } note)
            files[0] = files[0] with { Notes = [.. files[0].Notes, note] };
        return files;

        GraphFile Draw(int turn, bool hasOwnSeed)
        {
            ulong seed = hasOwnSeed && turn > 0 ? StreamOf(experiment, turn).Bits(0) : experiment.Seed;
            return GraphSpec.Resolve(named[turn % named.Count], seed, experiment.Folder, place, reading, isPart: named.Count > 1);
        }

        string? Note()
        {
            if (isDrawnAnew)
            {
                bool areAlike = files.Index().All(file => HaveSameEdges(file.Item, firsts[file.Index % named.Count]));
                return areAlike && settings is { Draws: > 1, LinkFailure: null }
                    ? "graph.draws repeats the same graph; a random generator such as regular:16,3 or graph.link-failure would change it"
                    : null;
            }
            string? repeated = named
                .Index()
                .GroupBy(turn => turn.Item, turn => turn.Index)
                .FirstOrDefault(turns =>
                    turns.Count() > 1 && turns.Skip(1).Take(3).Any(turn => !HaveSameEdges(files[turn], Draw(turn, true)))
                )
                ?.Key;
            return repeated is null
                ? null
                : $"the schedule repeats {repeated}, which is the same graph in each turn; graph.draws draws it anew";
        }
    }

    /// <summary>
    /// The schedule without the links that are down. The others keep their rates. If χ₁χ₂ then exceeds <paramref name="product"/>,
    /// all rates rise by one factor, unless their total is given.
    /// </summary>
    public static TimeVaryingGraph WithFailures(Experiment experiment, TimeVaryingGraph intact, double product)
    {
        const string Key = "graph.link-failure";
        TimeVaryingGraph failing = new(intact.Graphs.Select((rated, turn) => Surviving(experiment, rated, turn)), intact.Every);
        if (!failing.Union.IsConnected())
            throw experiment.Refusal(Key, "a lower probability, or more graph.draws: some nodes are cut off in every draw");
        if (experiment.Profile.Is(Traits.NeedsConnected) && !failing.IsConnected)
            throw experiment.Refusal(Key, $"a lower probability: {experiment.Method.Name} needs a connected graph in every draw");
        if (!double.IsFinite(product) || experiment.Rates.TotalFor(failing.Nodes) is not null)
            return failing;
        double factor = Math.Sqrt(failing.Chi1 * failing.Chi2 / product);
        return factor > 1 ? new(failing.Graphs.Select(rated => rated.Scale(factor)), failing.Every) : failing;
    }

    private static RatedGraph Surviving(Experiment experiment, RatedGraph rated, int turn)
    {
        Graph graph = rated.Graph;
        CounterStream stream = StreamOf(experiment, turn);
        int[] up = [.. Enumerable.Range(0, graph.Edges.Length).Where(e => stream.Uniform(1 + e) >= experiment.Graph.LinkFailure)];
        Graph surviving = new(graph.Nodes, up.Select(e => graph.Edges[e]), graph.Name) { Names = graph.Names, Places = graph.Places };
        return new(surviving, [.. up.Select(e => rated.Rates[e])]);
    }

    /// <summary>Number 0 seeds the generator of a turn, and number 1 + e decides on its edge e. Generators use the ids from 0 up.</summary>
    private static CounterStream StreamOf(Experiment experiment, int turn) => new(experiment.Seed, RandomStreamId.Graph, ~turn);

    private static bool HaveSameEdges(GraphFile one, GraphFile other) => one.Graph.Edges.SequenceEqual(other.Graph.Edges);
}

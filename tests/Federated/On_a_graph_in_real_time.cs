using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Proximal;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Engines.Federated;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Federated.Tests;

/// <summary>Servers on a graph, whose messages are lost, doubled and reordered, and whose local rounds take any time.</summary>
public sealed class On_a_graph_in_real_time
{
    private static readonly LocalUpdate s_local = new() { Steps = 4, Rate = 0.05 };

    [Fact]
    public void Have_the_models_of_a_simulation_whatever_the_network_does() => Effort.Seeds(400, seed =>
        {
            WeightPolicy[] policies = [new UnbiasedWeights(), new IdenticalWeights(), new EstimatedWeights()];
            FederatedMethod method = FederatedMethod.FedFix(s_local with { Schedule = new(12, 0.5, 0) }, 0.3) with
            {
                Weights = policies[seed % 3],
                ServerRate = 0.7,
                Term = seed % 5 == 0 ? new Lasso(1).On(new(["a", "b"], ["a", "b"], 1, "", _ => [])) : null,
            };
            ClientDurations times = new([1, .9, .6, .5, .2], seed % 2 == 0 ? new FixedTime() : new ExponentialTime(), 0.2);
            Federation federation = On(((string[])["ring:5", "star:5", "path:5", "complete:5"])[seed % 4], method, times, seed);
            using SequentialFederation simulation = Toy.Run(federation);
            simulation.Advance(9);

            using Network network = new(federation);
            network.Run(until: 9);

            foreach (NeighbourhoodServer server in network.Servers)
                server.Model.ToArray().ShouldBe(simulation.State.States[server.Node].Model[..2].ToArray(), 1e-12);
            network.Servers.Sum(server => server.Client.Updates).ShouldBe(simulation.Updates);
        });

    [Fact]
    public void Go_on_without_dead_nodes_and_take_them_back() => Effort.Seeds(100, seed =>
        {
            // With equal curvatures, the mean of the models ends at the mean of the members' centres.
            using Network network = new(On("ring:5", FederatedMethod.FedFix(s_local, 1), ClientDurations.Spread(5, 0), seed, Toy.Equal));
            network.Run(until: 5);

            network.Kill(0, 2);
            network.Run(until: 120);
            network.Mean().ShouldBe(Toy.Mean([0, 1, 0, 1, 1]), 1e-8);

            network.Restart();
            network.Run(until: 240);
            network.Mean().ShouldBe(Toy.Mean([1, 1, 1, 1, 1]), 1e-8);
        });

    private static Federation On(string graph, FederatedMethod method, ClientDurations times, ulong seed, Toy? toy = null) =>
        Federation.ForHorizon(method, (toy ?? Toy.Different).Objectives, times, 12, seed, graph: GraphSpec.Parse(graph, 1));

    private sealed class Network : IMessageSender, IDisposable
    {
        private readonly Federation _federation;
        private readonly LocalRound _work;
        private readonly NeighbourhoodServer?[] _servers = new NeighbourhoodServer?[5];
        private readonly PriorityQueue<Action, double> _agenda = new();
        private Draws _draws;
        private double _now;

        public Network(Federation federation)
        {
            (_federation, _work) = (federation, new(federation));
            _draws = new CounterStream(federation.Seed, RandomStreamId.Solver, 5).From();
            Restart();
        }

        public IEnumerable<NeighbourhoodServer> Servers => _servers.OfType<NeighbourhoodServer>();

        public double[] Mean() => [.. Enumerable.Range(0, 2).Select(k => Servers.Average(server => server.Model[k]))];

        public void Run(double until)
        {
            for (double end = _now + 3000; Servers.Any(server => server.Time < until - 1e-9); _now += 0.02)
            {
                _now.ShouldBeLessThan(end, "the rounds stand still");
                while (_agenda.TryPeek(out _, out double at) && at <= _now)
                    _agenda.Dequeue()();
                foreach (NeighbourhoodServer server in Servers)
                    server.Advance(until + 1e-9, _now, mayWork: true);
            }
        }

        public void Kill(params int[] nodes)
        {
            foreach (int node in nodes)
            {
                _servers[node]!.Dispose();
                _servers[node] = null;
            }
            TellMembers();
        }

        /// <summary>Starts the missing nodes, with nothing.</summary>
        public void Restart()
        {
            for (int node = 0; node < 5; node++)
                _servers[node] ??= new(node, _federation, new(node, 0, 0, 0, []), this, Compute);
            TellMembers();
        }

        public void Send(in EdgeHeader header, ReadOnlySpan<double> vector)
        {
            (EdgeHeader sent, double[] numbers) = (header, vector.ToArray());
            for (int copies = (int)(0.8 + 1.4 * _draws.Uniform()); copies > 0; copies--)
                Within(0.1, () => _servers[sent.To]?.Receive(sent, numbers));
        }

        public void Round(Span<double> vector) { }

        public void Dispose()
        {
            _work.Dispose();
            foreach (NeighbourhoodServer server in Servers)
                server.Dispose();
        }

        /// <summary>Each node learns of the members at another moment.</summary>
        private void TellMembers()
        {
            Graph members = SurvivingSubgraph.Of(_federation.Graph!, node => _servers[node] is not null);
            foreach (NeighbourhoodServer server in Servers)
                Within(1, () => server.See(members));
        }

        private void Compute(RoundTask task) => Within(0.2, () =>
            {
                _work.Run(task.Client, task.Round, task.Time, task.Slot, []);
                _servers[task.Client]?.Client.Computed();
            });

        private void Within(double seconds, Action action) => _agenda.Enqueue(action, _now + seconds * _draws.Uniform());
    }
}

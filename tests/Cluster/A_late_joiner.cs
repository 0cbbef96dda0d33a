using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

public sealed class A_late_joiner
{
    [Theory]
    [InlineData("ad-psgd"), InlineData("a2cid2")]
    public Task Takes_the_model_of_a_neighbour_and_gives_nothing(string method) => World.Each(10, async world =>
        {
            string keys = $$"""
                problem: { loss: process, command: given, mu: 1, l: 1 }
                graph: complete:3
                method: { name: {{method}}, step-size: 0.5 }
                edge-rates: { local-steps: 2 }
                cluster: { min-time-scale: 0.02 }
                """;
            Experiment experiment = Experiment.Parse(Paper.Of(keys), Path.Combine(world.Folder, "late.yaml"));
            (await SeenBy("first", 0, 1)).ShouldBe(1, 1e-3);

            // Had its start counted, all would be at 2/3.
            (await SeenBy("late", 2)).ShouldBe(1, 1e-3);

            async Task<double> SeenBy(string name, params int[] nodes)
            {
                Model[] models = [.. nodes.Select(node => new Model(node))];
                world.Start(
                    experiment,
                    new()
                    {
                        Name = name,
                        Nodes = nodes,
                        Objectives = models,
                        IsEndless = true,
                    }
                );
                await world.Until(() => models[0].Seen is not null);
                return models[0].Seen!.Value;
            }
        });

    /// <summary>The others set the run up without it, and then train. A second wait, as for a return, would outlast the test.</summary>
    [Fact]
    public Task Is_awaited_only_once() => World.Each(10, async world =>
        {
            const string Keys = """
                problem: { loss: process, command: given }
                graph: complete:3
                stop: { time: 20 }
                cluster: { wait-to-start: 5, wait-for-return: 100000 }
                """;
            Experiment experiment = Experiment.Parse(Paper.Of(Keys), Path.Combine(world.Folder, "late.yaml"));

            await world.ShouldAllEndWithout("node 2", Start(0), Start(1));

            Process Start(int node) =>
                world.Start(
                    experiment,
                    new()
                    {
                        Name = $"p{node}",
                        Nodes = [node],
                        Objectives = [new Model(node)],
                        Folder = "out",
                    }
                );
        });

    /// <summary>The first two nodes learn x = 1 in 30 gradients. Later gradients are 0, as at the end of a schedule, and so are all of the third.</summary>
    private sealed class Model(int node) : IObjective
    {
        /// <summary>The first entry of the model at the 60th gradient.</summary>
        public double? Seen { get; private set; }

        public int Dimension => 4;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => x[..Dimension].ToArray().Average(entry => (entry - 1) * (entry - 1));

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            if (draw == 60)
                Seen = x[0];
            for (int k = 0; k < Dimension; k++)
                gradient[k] = draw < 30 && node < 2 ? x[k] - 1 : 0;
        }
    }
}

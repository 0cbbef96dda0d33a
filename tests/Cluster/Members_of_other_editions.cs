using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

/// <summary>Edition 6 has changed the start of a regression with an intercept, and edition 7 has not.</summary>
public sealed class Members_of_other_editions : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory, InlineData("dadao"), InlineData("newton"), InlineData("lbfgs")]
    public Task Leave_a_run_with_a_result_until_they_name_its_edition(string method) => World.Each(1, async world =>
        {
            Process earlier = Member(world, method, "earlier", "0-4", edition: 5);
            Process later = Member(world, method, "later", "5-7", edition: 7);

            (await later.Ends()).ShouldBe(2);
            later.Said.ShouldContain("reading: found '7', expected '5', as earlier has");

            await world.ShouldAllEndWell(earlier, Member(world, method, "mended", "5-7", edition: 5));
        });

    [Fact]
    public Task Train_together_where_the_run_is_the_same() =>
        World.Each(1, world =>
            world.ShouldAllEndWell(
                Member(world, "newton", "earlier", "0-4", edition: 6),
                Member(world, "newton", "later", "5-7", edition: 7)
            )
        );

    [Fact]
    public Task Get_a_warning_in_a_cluster_without_an_end() => World.Each(1, async world =>
        {
            Process earlier = world.Node(Read("dadao", edition: 5), "earlier", "0-4");
            Process later = world.Node(Read("dadao", edition: 7), "later", "5-7");

            await later.Tells("warning: .* has reading: [57] and .* has [57], which changes this run");
            await later.Measures();
            earlier.Code.ShouldBeNull();
        });

    private Process Member(World world, string method, string name, string nodes, int edition) =>
        world.Start(
            Read(method, edition),
            new()
            {
                Name = name,
                NodeText = nodes,
                Folder = "out",
            }
        );

    private Experiment Read(string method, int edition) =>
        _lab.Read(
            $"reading={edition}",
            $"method={method}",
            "problem={loss: least-squares, data: shards, l2: 1, standardise: true, bias: true}",
            "stop={time: 10}",
            "record={}"
        );
}

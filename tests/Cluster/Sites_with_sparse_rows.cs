using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Three processes with a third each of tests/data/sparse/rows.svm. Their files end at different columns.</summary>
public class Sites_with_sparse_rows
{
    [Fact]
    public Task Find_the_pooled_fit_of_scikit_learn() => World.Each(10, async world =>
        {
            Study sites = new(world) { Data = "rows.svm" };
            string[][] parts = [.. File.ReadLines(Repository.Data("sparse", "rows.svm")).Chunk(40)];
            foreach ((string name, string[] lines) in SiteFolders.Names.Zip(parts))
                File.WriteAllLines(sites[$"{name}/rows.svm"], lines);
            sites.Invite(
                """
                problem: { data: rows.svm, loss: logistic, l2: 0.1, standardise: true, bias: true }
                graph: complete:3
                method: { name: lbfgs, tolerance: 0.01 }
                """
            );

            // Most columns have a value in only a few rows.
            await world.ShouldAllEndWell(sites.JoinAll(new() { MinCount = 1 }));

            JsonNode fit = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["outputs"]![0]!;
            double[] found = [.. fit["coefficients"]!.AsObject().Select(each => (double)each.Value!), (double)fit["intercept"]!];
            IEnumerable<string> expected = File.ReadLines(Repository.Data("sparse", "fit.txt"));
            found.ShouldBe(expected.Select(line => double.Parse(line, CultureInfo.InvariantCulture)), 0.01);
        });
}

namespace Gossip.Cluster.Tests;

internal static class FiveSites
{
    public static readonly string[] Names = ["bern", "graz", "lyon", "oslo", "turin"];

    /// <summary>Deals the example's rows out to five sites on a ring, so that some neighbours both lack a port.</summary>
    public static void Write(Lab lab)
    {
        string[][] tables =
        [
            .. SiteFolders.Names.Select(name => File.ReadAllLines(Repository.PathOf($"examples/sites/tables/{name}.csv"))),
        ];
        string[] rows = [.. tables.SelectMany(table => table.Skip(1))];
        foreach ((int site, string name) in Names.Index())
            File.WriteAllLines(lab[$"{name}.csv"], rows.Where((_, row) => row % Names.Length == site).Prepend(tables[0][0]));
        lab.Write(
            "run.yaml",
            """
            problem: { data: tables, target: benign, loss: logistic, standardise: true, bias: true }
            graph: ring:5
            method: newton
            """
        );
    }
}

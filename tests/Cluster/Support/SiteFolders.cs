using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

/// <summary>The folders of three sites with a table each, and beside them the folder <c>tables</c> with all three.</summary>
internal abstract class SiteFolders
{
    public static readonly string[] Names = ["bern", "graz", "oslo"];

    private readonly string _folder;

    protected SiteFolders(string folder)
    {
        _folder = folder;
        Directory.CreateDirectory(this["tables"]);
        foreach (string name in Names)
        {
            string[] lines = File.ReadAllLines(Repository.PathOf($"examples/sites/tables/{name}.csv"));
            // The last site saves its columns in the opposite order.
            string table = string.Concat(
                lines.Select(line => (name == "oslo" ? string.Join(',', line.Split(',').Reverse()) : line) + "\n")
            );
            Directory.CreateDirectory(this[name]);
            File.WriteAllText(this[$"tables/{name}.csv"], table);
            File.WriteAllText(this[$"{name}/patients.csv"], table);
        }
    }

    /// <summary>The file in each site's folder that it joins with.</summary>
    public string Data { get; init; } = "patients.csv";

    /// <summary>The address of the first site.</summary>
    protected abstract string Seed { get; }

    public string this[string file] => Path.Combine(_folder, file);

    /// <summary>Runs a command inside this process, beside the tables of all sites.</summary>
    public void Run(string command, int code = 0)
    {
        Finished run = InProcess.Gossip(_folder, command.Split(' '));
        run.Code.ShouldBe(code, run.Error);
    }

    /// <summary>Writes an experiment, and gives each site the invitation to it.</summary>
    public void Invite(string experiment)
    {
        Paper.Write(this["run.yaml"], experiment);
        Run($"invite run.yaml --seeds {Seed} --out study.gossip");
        foreach (string name in Names)
            File.Copy(this["study.gossip"], this[$"{name}/study.gossip"], overwrite: true);
    }

    public JsonNode Json(string file) => JsonNode.Parse(File.ReadAllText(this[file]))!;

    /// <summary>The one text that some sites have as their model.</summary>
    public string TheModel(params string[] names) =>
        names.Select(name => File.ReadAllText(this[$"{name}/out/model.json"])).Distinct().ShouldHaveSingleItem();

    /// <summary>The parameters of a linear model for standardised features, in which errors are measured.</summary>
    public double[] Parameters(string folder)
    {
        JsonNode model = Json($"{folder}/model.json");
        JsonNode output = model["outputs"]![0]!;
        (JsonNode shifts, JsonNode factors) = (model["preparation"]!["subtracted"]!, model["preparation"]!["then_multiplied_by"]!);
        KeyValuePair<string, JsonNode?>[] coefficients = [.. output["coefficients"]!.AsObject()];
        double intercept = (double)output["intercept"]! + coefficients.Sum(each => (double)each.Value! * (double)shifts[each.Key]!);
        return [intercept, .. coefficients.Select(each => (double)each.Value! / (double)factors[each.Key]!)];
    }

    /// <summary>The squared distance between the models in two folders, relative to that of the second from the start.</summary>
    public double Distance(string folder, string other)
    {
        (double[] own, double[] whole) = (Parameters(folder), Parameters(other));
        return own.Zip(whole, (a, b) => (a - b) * (a - b)).Sum() / whole.Sum(x => x * x);
    }
}

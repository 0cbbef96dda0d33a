using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>The checks of the releases from the fifth on, which stored services, and nodes that were interrupted in real time.</summary>
public abstract class StoredRelease : IDisposable
{
    private readonly string _release;

    /// <summary>Copies what a release stored. No other class may use the seven ports from <paramref name="port"/> on.</summary>
    protected StoredRelease(string commit, int port)
    {
        _release = Repository.Data("releases", commit);
        Processes = new(Copy, port);
        Copy.CopyAll(_release);
    }

    protected Shell Copy { get; } = new();

    private protected StoredProcesses Processes { get; }

    public void Dispose()
    {
        Processes.Dispose();
        Copy.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>The options with which the stored service ran last.</summary>
    protected virtual string[] ServiceOptions => [];

    [FullFact]
    public void A_new_service_starts_from_the_stored_model()
    {
        JsonObject expected = new() { ["answers"] = JsonNode.Parse(Copy.Read("stored/service.asked.json"))!["answers"]!.DeepClone() };
        Copy.Write("expected.json", expected.ToJsonString());
        Processes.StartService("service", [.. ServiceOptions, "--set", "start.from=../stored/service/model.json", "--out", "started"]);
        StoredNumbers.FileShouldStay(Copy["expected.json"], RunClient("ask", "service"));
    }

    /// <summary>Takes a step of the release's client, and returns the file with its answers.</summary>
    protected abstract string RunClient(string action, string run, int node = 0);

    protected void ServiceShouldKeepItsRoutes()
    {
        Processes.StartService("service", "--out", "new");
        RunClient("teach", "service");
        RunClient("routes", "service");
    }

    /// <summary>The numbers of a user's own file may change with a rule or a default.</summary>
    protected void OwnFileShouldGiveAModel(string run, params string[] options)
    {
        Succeeds(["run", $"files/{run}.yaml", "--out", "again", .. options]);
        Copy.Read("again/model.json").ShouldNotBeEmpty();
    }

    /// <summary>With its upgrade step, a file of <c>gossip new</c> may take another way, but must end near its stored model.</summary>
    protected void OwnFileShouldGiveTheStoredModel(string run)
    {
        OwnFileShouldGiveAModel(run, "--set", "purpose=paper");
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}/model.json"], Copy["again/model.json"], 1e-2, 1e-5);
    }

    /// <summary>A result that is given again may be written in today's format.</summary>
    protected void ShouldHaveTheStoredModel(string run, string folder) =>
        StoredNumbers.FileShouldStay(Path.Combine(_release, "stored", run, "model.json"), Copy[$"{folder}/model.json"], 1e-12, 1e-15);

    protected void ServiceShouldGiveTheStoredScores(string table)
    {
        Succeeds("score", "stored/service/model.json", table, "--out", "scores.csv");
        StoredNumbers.FileShouldStay(Copy["stored/service/scores.expected.csv"], Copy["scores.csv"]);
    }

    protected void NodesShouldGoOnToTheOptimum(string run, double tolerance)
    {
        int[] nodes = [0, 1, 2];
        foreach (int node in nodes)
            Processes.StartNode(run, node, "--out", $"stored/{run}/{node}");
        ShouldHaveContinued($"stored/{run}/0", Processes.WaitForAll(0));
        nodes.Select(node => Copy.Read($"stored/{run}/{node}/model.json")).Distinct().ShouldHaveSingleItem();
        ShouldHaveTheLeastLoss($"stored/{run}/0", tolerance);
    }

    protected void ShouldHaveTheLeastLoss(string folder, double tolerance) =>
        Number($"{folder}/summary.json", "loss").ShouldBe(Number("stored/nodes.optimum.json", "loss"), tolerance);

    /// <summary>A run that began anew would reach the optimum too. So a notice must name a checkpoint, and measurements must stay.</summary>
    /// <param name="folder">The run's folder.</param>
    /// <param name="notices">What its processes have printed.</param>
    /// <param name="setAside">The subfolder that only a new beginning would make.</param>
    protected void ShouldHaveContinued(string folder, string notices, string setAside = "earlier")
    {
        notices.ShouldMatch("(?i)(resume|continue|found).*checkpoint");
        SecondMeasurement(Copy.Folder).ShouldBe(SecondMeasurement(_release));
        Directory.Exists(Copy[$"{folder}/{setAside}"]).ShouldBeFalse();

        string[] SecondMeasurement(string root) => File.ReadAllLines(Path.Combine(root, folder, "metrics.csv"))[2].Split(',')[..3];
    }

    protected double LossOverTheLeast(string run, string folder) =>
        Number($"{folder}/summary.json", "loss") / Number($"stored/{run}.optimum.json", "loss");

    protected double Number(string file, string key) => JsonNode.Parse(Copy.Read(file))![key]!.GetValue<double>();

    /// <summary>Returns the command's output.</summary>
    protected string Succeeds(params string[] arguments)
    {
        Finished finished = Copy.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out;
    }
}

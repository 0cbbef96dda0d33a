using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Sites go on with the invitations and folders of c2a6ad55. A checkpoint hashes its invitation, so their ports are fixed.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Studies_of_the_third_release : IDisposable
{
    private static readonly string[] s_sites = ["bern", "graz", "oslo"];

    private readonly Shell _shell = new();

    public Studies_of_the_third_release() => _shell.CopyAll(Repository.Data("releases", "c2a6ad55"));

    public static TheoryData<string> Studies => ["sites-newton", "sites-dadao"];

    public void Dispose() => _shell.Dispose();

    [Theory]
    [MemberData(nameof(Studies))]
    public void An_invitation_and_a_result_are_read(string study)
    {
        Succeeds("join", $"stored/{study}.gossip", "--data", "data/sites/oslo.csv", "--name", "oslo", "--dry-run");
        Succeeds("plot", $"stored/{study}/bern", "--out", "plot.svg");
        Succeeds("score", $"stored/{study}/bern", "data/sites/bern.csv", "--out", "scores.csv");
        StoredNumbers.FileShouldStay(_shell[$"stored/{study}/bern/scores.expected.csv"], _shell["scores.csv"]);
    }

    [FullTheory]
    [MemberData(nameof(Studies))]
    public void A_site_that_has_finished_writes_its_result_again_without_the_others(string study)
    {
        File.Delete(_shell[$"stored/{study}/graz/model.json"]);
        StoredSites.Join(_shell, study, $"stored/{study}", ["graz"]);
        StoredNumbers.FolderShouldStay(Repository.Data("releases", "c2a6ad55", "stored", study, "graz"), _shell[$"stored/{study}/graz"]);
    }

    /// <summary>A site refuses an unfinished checkpoint that it cannot take for its own.</summary>
    [FullTheory]
    [MemberData(nameof(Studies))]
    public void Interrupted_sites_end_with_one_model(string study)
    {
        string folder = $"stored/{study}-interrupted";
        StoredSites.Join(_shell, study, folder, s_sites);
        s_sites.Select(site => _shell.Read($"{folder}/{site}/model.json")).Distinct().Count().ShouldBe(1);
        if (study == "sites-newton")
            StoredNumbers.FileShouldStay(_shell[$"stored/{study}/bern/model.json"], _shell[$"{folder}/bern/model.json"]);
        // A run in real time does not repeat. It began with a loss of 0.693, and the stored one ended with 0.675.
        Loss(folder).ShouldBe(Loss($"stored/{study}"), 0.012);
    }

    private double Loss(string folder) => JsonNode.Parse(_shell.Read($"{folder}/bern/summary.json"))!["loss"]!.GetValue<double>();

    private void Succeeds(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
    }
}

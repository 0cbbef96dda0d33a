using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Sites go on with the invitations and folders of 8b1b222a, which brought several models in one study and tuned constants.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Studies_of_the_fourth_release : IDisposable
{
    private const string Models = "sites-models";

    private static readonly string[] s_sites = ["bern", "graz", "oslo"];
    private static readonly string[] s_models = ["crude", "survival"];
    private static readonly string[] s_guards = ["--min-count", "2"];
    private static readonly string s_release = Repository.Data("releases", "8b1b222a");

    private readonly Shell _shell = new();

    public Studies_of_the_fourth_release() => _shell.CopyAll(s_release);

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("formula")]
    [InlineData("cox")]
    [InlineData("tuned")]
    [InlineData("stale")]
    public void A_users_own_file_gives_a_model(string run)
    {
        Finished finished = _shell.Inside("run", $"files/{run}.yaml", "--out", "again");
        finished.Code.ShouldBe(0, finished.Error);
        _shell.Read("again/model.json").ShouldNotBeEmpty();
    }

    [Fact]
    public void A_model_of_a_site_gives_the_stored_scores()
    {
        string model = $"stored/{Models}/bern/survival";
        Finished finished = _shell.Inside("score", model, "data/sites/bern.csv", "--out", "scores.csv");
        finished.Code.ShouldBe(0, finished.Error);
        StoredNumbers.FileShouldStay(_shell[$"{model}/scores.expected.csv"], _shell["scores.csv"]);
    }

    [FullFact]
    public void A_site_that_has_finished_writes_its_models_again_without_the_others()
    {
        foreach (string model in s_models)
            File.Delete(_shell[$"stored/{Models}/graz/{model}/model.json"]);
        StoredSites.Join(_shell, Models, $"stored/{Models}", ["graz"], s_guards);
        ModelsShouldStay($"stored/{Models}/graz");
    }

    [FullFact]
    public void The_invitation_gives_the_stored_models_again()
    {
        StoredSites.Join(_shell, Models, "again", s_sites, s_guards);
        ModelsShouldStay("again/oslo");
    }

    [FullFact]
    public void Interrupted_sites_end_with_one_model()
    {
        const string Folder = "stored/sites-tuned-interrupted";
        StoredSites.Join(_shell, "sites-tuned", Folder, s_sites, s_guards);
        s_sites.Select(site => _shell.Read($"{Folder}/{site}/model.json")).Distinct().Count().ShouldBe(1);
        // A model of zeros has the loss log 2.
        JsonNode.Parse(_shell.Read($"{Folder}/bern/summary.json"))!["loss"]!.GetValue<double>().ShouldBeLessThan(Math.Log(2));
    }

    private void ModelsShouldStay(string folder)
    {
        foreach (string model in s_models)
            StoredNumbers.FileShouldStay(
                Path.Combine(s_release, "stored", Models, "bern", model, "model.json"),
                _shell[$"{folder}/{model}/model.json"]
            );
    }
}

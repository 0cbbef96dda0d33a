using System.Text;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Releases up to 0.8.0 read what was not UTF-8 as Windows-1252. Only what they have stored is still read so.</summary>
public sealed class Encodings_that_were_guessed : IDisposable
{
    private const string Text = "problem: { data: t.csv, loss: least-squares, l2: 0.1 }\ngraph: links.csv\nstop: { time: 6 }\n";
    private const string Stored = Text + "folder: .\ncluster: { float32: false }\nreading: 9\n";
    private const string Table = "town,x,y\nKöln,1,1\nBonn,2,3\nKöln,3,2\nBonn,4,5\n";

    private static readonly string[] s_keys = ["problem.encoding=windows-1252", "graph.encoding=windows-1252"];
    private readonly Bench _bench = new(Text);

    public Encodings_that_were_guessed()
    {
        File.WriteAllText(_bench["t.csv"], Table, Encoding.Latin1);
        File.WriteAllText(_bench["links.csv"], "source,target\nKöln,Bonn\n", Encoding.Latin1);
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Become_keys_of_a_stored_experiment_and_of_no_other()
    {
        Experiment stored = Experiment.Parse(Stored, _bench["stored.yaml"]);

        (stored.Problem.Encoding, stored.Graph.Reading!.Encoding).ShouldBe(("windows-1252", "windows-1252"));
        Runner.Run(stored, new() { Folder = _bench["again"], Predicts = false }).Summary.Digest.ShouldBe(_bench.Run(s_keys).Digest);
        Should.Throw<InputException>(() => _bench.Run(s_keys[1])).Message.ShouldContain("set problem.encoding");
    }

    [Fact]
    public void Are_not_guessed_for_another_table_or_beside_a_file_in_UTF_8()
    {
        File.Copy(_bench["t.csv"], _bench["other.csv"]);
        _bench.Write("test.csv", Table);

        Experiment.Parse(Stored, _bench["stored.yaml"], ["problem.data=other.csv"]).Problem.Encoding.ShouldBeNull();
        Experiment.Parse(Stored, _bench["stored.yaml"], ["problem.test=test.csv"]).Problem.Encoding.ShouldBeNull();
    }

    [Fact]
    public void Stay_with_a_run_that_goes_on_from_the_user_s_own_file()
    {
        using Setup setup = Setup.Of(_bench.Read(s_keys));
        IEnumerable<IdentityPart> parts = setup.Identity.Parts.Where(part => !part.Key.EndsWith(".encoding", StringComparison.Ordinal));
        RunIdentity stored = new([.. parts, new(PartKind.Setting, "reading", "9")]);

        Experiment kept = KeptDefaults.For(_bench.Read(), stored, notice: null)!;

        using Setup resumed = Setup.Of(kept);
        kept.Problem.Encoding.ShouldBe("windows-1252");
        resumed.Identity.DifferenceFrom(Runs.Stored.StoredIdentity.For(kept, stored)).ShouldBeNull();
    }

    [Fact]
    public void Hold_for_the_new_rows_of_a_stored_model_while_a_new_model_reads_UTF_8()
    {
        _bench.Run(s_keys);
        _bench.Write("utf8.csv", Table);
        string path = new RunFolder(_bench["out"])[RunFolder.Model];
        double[] expected = Features(path, "utf8.csv");
        Should.Throw<InputException>(() => Features(path, "t.csv")).Message.ShouldContain("the byte 0xF6");

        JsonNode model = JsonNode.Parse(File.ReadAllText(path))!;
        model["format"] = 6;
        model["preparation"]!["reading"] = 9;
        File.WriteAllText(path, model.ToJsonString());

        Features(path, "t.csv").ShouldBe(expected);
        Features(path, "utf8.csv").ShouldBe(expected);
        expected.Sum().ShouldBe(4 + 1 + 2 + 3 + 4);
    }

    [Fact]
    public void Are_refused_in_an_experiment_file()
    {
        File.WriteAllText(_bench["latin.yaml"], $"{Text}name: Köln", Encoding.Latin1);

        Should.Throw<InputException>(() => Experiment.Read(_bench["latin.yaml"])).Message.ShouldMatch("the byte 0xF6, .* as UTF-8$");
    }

    private double[] Features(string model, string file)
    {
        Objectives.Table rows = ModelRows.Read(_bench[file], TrainedModels.Read(model)).Rows;
        return [.. Enumerable.Range(0, 4).SelectMany(row => rows[row].ToArray())];
    }
}

using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Rows with y = 40a − 0.002b, whose columns differ in size by a factor of 10,000.</summary>
public sealed class Defaults_of_a_learner : IDisposable
{
    private const string Rows = "problem: { stream: { file: rows.csv, loss: least-squares } }\n";

    private readonly TempFolder _temp = new();
    private readonly List<string> _notes = [];

    public Defaults_of_a_learner()
    {
        IEnumerable<(double A, double B)> rows = Enumerable.Range(0, 2000).Select(r => (Math.Sin(r), 1e4 * Math.Cos(2.3 * r)));
        File.WriteAllLines(
            _temp["rows.csv"],
            rows.Select(row => FormattableString.Invariant($"{row.A},{row.B},{40 * row.A - 0.002 * row.B}")).Prepend("a,b,y")
        );
    }

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void Continue_from_a_saved_state_to_the_same_bits()
    {
        using Setup setup = Setup.Of(Experiment.Parse(Paper.Of(Rows + "method: sea-omd"), _temp["run.yaml"]));
        using MemoryStream state = new();
        using Runnable first = setup.Begin();
        first.Advance(30);
        first.Save(new BinaryWriter(state));
        first.Advance(60);
        state.Position = 0;
        using Runnable second = setup.Begin();
        second.Load(new BinaryReader(state));
        second.Advance(60);
        second.Digest.ShouldBe(first.Digest);
    }

    [Theory]
    [InlineData("method: ogd", "default domain, a ball of radius 1")]
    [InlineData("method: ogd\ngraph: ring:3", "default domain, a ball of radius 1")]
    [InlineData("method: { name: sea-omd, domain: { ball: 1 } }", "of the domain, a ball of radius 1")]
    [InlineData("method: { name: adagrad, domain: { box: [0, 100] } }", "of the domain, its box")]
    public void Name_a_domain_that_holds_the_model_back(string keys, string note)
    {
        Run(Rows + keys);
        _notes.ShouldHaveSingleItem().ShouldContain(note);
    }

    [Fact]
    public void Say_nothing_of_a_domain_with_room()
    {
        Run(Rows + "method: { name: adagrad, map: diagonal, domain: { ball: 1000 } }");
        _notes.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("record: { comparators: 1 }", true)]
    public void Leave_out_a_costly_comparator_unless_it_is_asked_for(string keys, bool isMeasured)
    {
        File.WriteAllLines(_temp["wide.svm"], Enumerable.Range(0, 600).Select(r => $"1 {r % 2 + 1}:1 2000:0"));
        RunResult run = Run(
            $"problem: {{ stream: {{ file: wide.svm, loss: least-squares }} }}\nmethod: {{ name: adagrad, domain: {{ ball: 5 }} }}\n{keys}"
        );
        run.Summary.Regret.HasValue.ShouldBe(isMeasured);
        _notes.Exists(note => note.StartsWith("regret is not measured", StringComparison.Ordinal)).ShouldBe(!isMeasured);
    }

    /// <summary>The best case of the paper: no drift, and hardly any noise. Only the means of the nodes differ.</summary>
    [Theory]
    [InlineData("sea-omd", "synchronous"), InlineData("sea-omd", "asynchronous"), InlineData("optimistic-ftrl", "synchronous")]
    public void Let_the_regret_of_unlike_nodes_grow_no_faster_than_the_root_of_the_rounds(string method, string schedule)
    {
        (RegretAfter(4500) / RegretAfter(500)).ShouldBeLessThan(3);

        double RegretAfter(int rounds) =>
            Run(
                $$"""
                problem: { stream: { kind: iid, loss: quadratic, sigma: 0.02, heterogeneity: 0.5 } }
                graph: ring:8
                method: { name: {{method}}, schedule: {{schedule}} }
                stop: { rounds: {{rounds}} }
                """
            ).Summary.Regret!.Value;
    }

    [Theory, InlineData("", true), InlineData(", optimism: none", false)]
    public void Say_that_compressed_messages_track_no_gradients(string keys, bool isSaid)
    {
        Run($"problem: {{ stream: {{ kind: iid }} }}\ngraph: ring:3\nmethod: {{ name: sea-omd{keys} }}\nmessages: float32");

        _notes.Exists(note => note.Contains("grows linearly", StringComparison.Ordinal)).ShouldBe(isSaid);
    }

    private RunResult Run(string text) =>
        Runner.Run(Experiment.Parse(Paper.Of(text), _temp["run.yaml"]), new() { Folder = _temp["out"], Notice = _notes.Add });
}

using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Tests.Drawn;

namespace Gossip.Experiments.Tests.Sweeps;

public sealed class A_cell_is_its_run : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("clocks"), InlineData("rounds"), InlineData("server"), InlineData("learners")]
    public void In_every_family_with_the_cache(string family)
    {
        int ran = 0;
        for (int seed = 0; ran < (Effort.IsLong ? 100 : 6); seed++)
        {
            Draft draft = Draw(family, seed);
            using TempFolder temp = new();
            List<string> notes = [];
            RunOptions options = new()
            {
                Folder = temp["whole"],
                Predicts = false,
                Notice = notes.Add,
            };
            try
            {
                Runner.Run(Experiment.Read(draft.WriteTo(temp.Path)), options);
            }
            catch (InputException) when (seed < 1000)
            {
                continue;
            }
            Trial.InSweep(temp["whole"], temp).ShouldBeNull(draft.Text.ToJsonString());
            foreach (string folder in (string[])["notes", "cached-notes"])
                notes.Except(NotesInSweep("drawn.yaml", temp, folder)).ShouldBeEmpty(draft.Text.ToJsonString());
            ran++;
        }
    }

    [Theory]
    [InlineData("problem: { stream: { kind: iid } }, graph: ring:4, method: { name: ogd, domain: { ball: 1 } }, stop: { rounds: 30 }")]
    [InlineData("problem: { data: DATA, loss: logistic, l2: 0.1, standardise: true }, graph: ring:4, method: newton")]
    [InlineData("problem: { data: DATA, loss: logistic, l2: 0.1, standardise: true }, graph: ring:4, method: lbfgs")]
    public void Also_for_learners_in_step_and_for_fits(string keys)
    {
        string text = $"{{ {keys.Replace("DATA", Repository.PathOf("examples/data/breast_cancer.csv"), StringComparison.Ordinal)} }}";
        Runner.Run(Experiment.Parse(Paper.Of(text), _temp["run.yaml"]), new() { Folder = _temp["whole"], Predicts = false });

        Trial.InSweep(_temp["whole"], _temp).ShouldBeNull();
    }

    [Fact]
    public void And_gives_each_of_its_notes_once_with_the_values_that_it_concerns()
    {
        Sweep sweep = SomeSweep.Of(
            $"experiment: {SomeSweep.Experiment}\nsweep: {{ graph: [ring:16, 'base:16,1'], method: [gossip, chebyshev-gossip] }}\nseeds: 2"
        );

        // the second sweep takes its cells from the cache
        foreach (string folder in (string[])[_temp["first"], _temp["second"]])
        {
            SweepSummary summary = SweepRunner.Run(sweep, new() { Folder = folder, Cache = _temp["cache"] });

            SweepSummary.Note note = summary.Notes.Where(each => each.Text.Contains("uses their union")).ShouldHaveSingleItem();
            note.Concerns.ShouldBe("graph base:16,1, method gossip");
            note.Values.ShouldHaveSingleItem()["method"].ShouldBe("gossip");
            foreach (string file in (string[])["report.html", "summary.json"])
                File.ReadAllText(Path.Combine(folder, file)).Split("uses their union").Length.ShouldBe(2, file);
            File.ReadLines(Path.Combine(folder, "results.csv")).Count(line => line.Contains("uses their union")).ShouldBe(2);
        }
    }

    [Theory]
    [InlineData("graph: null"), InlineData("graph: ring:4")]
    public void And_tells_that_the_domain_holds_a_learner_back(string graph)
    {
        string stream = $"{{ file: {Repository.PathOf("examples/data/breast_cancer.csv")}, loss: logistic }}";
        Paper.Write(_temp["run.yaml"], $"{{ problem: {{ stream: {stream}, standardise: true }}, method: ogd, {graph} }}");

        NotesInSweep("run.yaml", _temp).ShouldContain(note => note.Contains("on the edge of the default domain"));
    }

    [Fact]
    public void And_gives_the_warnings_of_its_report()
    {
        File.WriteAllText(_temp["q.csv"], "1,3\n1,4\n1,5\n");
        const string Text = """
            experiment: { problem: { loss: quadratic, data: q.csv }, graph: ring:3, method: d-sgd, stop: { time: 5 } }
            sweep: { method.step-size: [0.5, 2.2, 2.3] }
            """;

        SweepSummary summary = SomeSweep.Run(Sweep.Parse(Paper.Of(Text), _temp["sweep.yaml"]), _temp["out"]);

        summary.Notes.ShouldContain(note => note.Kind == "warning" && note.Concerns.StartsWith("method.step-size 2.2 or 2.3"));
    }

    /// <summary>
    /// A node of a star meets 15 others in a round. Base-2 pairs 16 nodes, and MATCHA uses each matching once in 32 rounds.
    /// </summary>
    [Fact]
    public void And_shows_the_load_of_the_busiest_node_and_the_budget_that_MATCHA_spent()
    {
        string graphs = "[star:16, ring:16, 'base:16,1', 'matcha:0.005,hypercube:4']";
        Sweep sweep = SomeSweep.Of(
            $"experiment: {SomeSweep.Experiment}\nsweep: {{ graph: {graphs} }}",
            "method=d-sgd",
            "stop={ time: 32 }"
        );

        SweepSummary summary = SomeSweep.Run(sweep, _temp["out"]);

        summary.Groups.Select(group => group.BusiestNode).ShouldBe([15, 2, 1, 4 / 32.0]);
        summary.Notes.ShouldContain(note => note.Text.Contains("spends a budget of 0.031") && note.Text.Contains("sends 3.1 %"));
        File.ReadAllText(_temp["out/report.html"]).ShouldContain("load of the busiest node");
    }

    /// <summary>It has a cache of its own, since a resolved file words its advice on keys that it has written down otherwise.</summary>
    private static string[] NotesInSweep(string file, TempFolder temp, string folder = "notes")
    {
        Sweep sweep = Sweep.Parse(Paper.Of($"experiment: {file}\nseeds: 1"), temp["notes.yaml"]);
        SweepOptions options = new() { Folder = temp[folder], Cache = temp["cache-of-notes"] };
        return [.. SweepRunner.Run(sweep, options).Notes.Select(note => note.Text)];
    }

    private static Draft Draw(string family, int seed)
    {
        Draft draft = new(new(seed));
        if (family == "clocks")
            OnGraphs.DrawEvents(draft);
        else if (family == "rounds")
            OnGraphs.DrawRounds(draft);
        else if (family == "server")
            WithServer.Draw(draft);
        else
            OfLearners.Draw(draft);
        return draft;
    }
}

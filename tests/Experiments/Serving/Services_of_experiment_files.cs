using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Serving;

namespace Gossip.Experiments.Tests.Serving;

/// <summary>Services that are made from files: with more classes than before, with clocks on their links, and with little memory.</summary>
public sealed class Services_of_experiment_files
{
    private const string Three = "loss: softmax, labels: [books, shoes, tools]";
    private const string Four = "loss: softmax, labels: [books, shoes, tools, toys]";
    private const string Name = "cafe\u0301";
    private const string Composed = """{"x": {"caf\u00e9": "cr\u00e8me"}""";
    private const string Decomposed = """{"x": {"cafe\u0301": "cre\u0300me"}""";

    private static readonly string[] s_labels = ["books", "shoes", "tools", "toys"];

    private readonly Random _random = new(1);

    [Fact]
    public void Append_a_class_in_a_rolling_update_and_keep_their_odds_and_ids()
    {
        using SimulatedService run = Replicas(3, Three);
        Teach(run, node: 0, classes: 3);
        run.Request(0, isLabelled: false, RowOf(3) + """, "id": "late"}""");
        double[] before = Chances(run, 2, kind: 1);

        Replace(run, 2, Four);
        double[] after = Chances(run, 2, kind: 1);
        after[3].ShouldBeLessThan(0.01);
        after[..3].Select(chance => chance / (1 - after[3])).ShouldBe(before, 1e-12);
        run.Request(2, isLabelled: true, """{"id": "late", "y": "toys"}""")[0]["accepted"].ShouldNotBeNull();
        Teach(run, node: 2, classes: 4);
        run[2].Figures.MeanLoss.ShouldBeLessThan(0.5);

        // The old replicas learn on, and neither side undoes the other's work.
        Teach(run, node: 0, classes: 3);
        run[2].Weights.Rows.ShouldBe(1201);
        Chances(run, 2, kind: 3)[3].ShouldBeGreaterThan(0.8);
        Replace(run, 1, Four);
        Replace(run, 0, Four, keepsDisk: false);
        foreach (int kind in Enumerable.Range(0, 4))
        {
            Chances(run, 2, kind)[kind].ShouldBeGreaterThan(0.8);
            run.Ready.Select(node => Chances(run, node, kind)[kind]).Distinct().ShouldHaveSingleItem();
        }
    }

    [Fact]
    public void Refuse_labels_in_another_order_from_their_checkpoint_and_from_other_replicas()
    {
        const string Swapped = "loss: softmax, labels: [books, shoes, toys, tools]";
        using SimulatedService run = Replicas(2, Three);
        Teach(run, node: 0, classes: 3);
        Should.Throw<InputException>(() => Replace(run, 1, Swapped)).Message.ShouldContain("new classes go to the end of the list");
        run.Start(2, FileOf(Swapped));
        Should.Throw<InputException>(() => run.Run(2)).Message.ShouldContain("other labels than node 0 has");
    }

    [Fact]
    public void Start_from_a_model_that_lacks_the_last_class()
    {
        using SimulatedService run = Replicas(1, Three);
        Teach(run, node: 0, classes: 3);
        double[] before = Chances(run, 0, kind: 2);
        string model = Path.Combine(run.Disk(0), "model.json");
        File.WriteAllText(model, ModelFile.ToJson(run[0].Model()));
        run.Kill(0);
        run.Start(1, FileOf(Four, $"start: {{ from: '{model}' }}"));
        double[] after = Chances(run, 1, kind: 2);
        after[3].ShouldBeLessThan(0.01);
        after[..3].Select(chance => chance / (1 - after[3])).ShouldBe(before, 1e-9);
    }

    [Fact]
    public void Take_composed_and_decomposed_accents_for_one_name_text_and_label()
    {
        using SimulatedService run = Replicas(1, "loss: logistic, labels: [no, s\u00ed]");
        run.Request(0, isLabelled: true, Decomposed + """, "y": "si\u0301"}""")[0]["accepted"].ShouldNotBeNull();
        run.Run(0.1);
        string[] answers = Answers(run, 0, Composed + "}", Decomposed + "}", """{"x": {}}""");
        answers[0].ShouldBe(answers[1]);
        answers[0].ShouldNotBe(answers[2]);
    }

    /// <summary>The checkpoint of release 0.4.0 has another mark, and lacks the byte after the generation.</summary>
    [Fact]
    public void Keep_the_spellings_apart_that_an_earlier_release_has_learned_also_at_a_new_replica()
    {
        using SimulatedService run = Replicas(1, "loss: logistic");
        run[0].Reader.KeepsSpelling = true;
        run.Request(0, isLabelled: true, Decomposed + """, "y": 1}""", Composed + """, "y": 0}""");
        using MemoryStream saved = new();
        run[0].Save(new(saved), whole: true);
        string[] before = Answers(run, 0, Composed + "}", Decomposed + "}");
        before[0].ShouldNotBe(before[1]);
        List<byte> earlier = [.. saved.ToArray()];
        earlier[earlier[0]] = (byte)'2';
        earlier.RemoveAt(1 + earlier[0] + 1 + run[0].Kind.Length + sizeof(int));

        run[0].Reader.KeepsSpelling = false;
        run[0].Load([new(new MemoryStream([.. earlier]))], "saved");
        run.Start(1, FileOf("loss: logistic"));
        run.Run(3);
        run.Kill(0);
        Replace(run, 1, "loss: logistic");
        Answers(run, 1, Composed + "}", Decomposed + "}").ShouldBe(before);
    }

    /// <summary>The texts look the same, and a table that trains would unite them all.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Export_a_model_that_tells_the_same_spellings_apart_in_files_and_as_a_start(bool keepsSpelling)
    {
        const string Stream = "loss: logistic, labels: [no, si\u0301]";
        string[] texts = ["cr\u00e8me a", "cre\u0300me a", "cr\u00e8me\u00a0a", "cr\u00e8me \uff41", " cr\u00e8me a "];
        string[] rows = [.. texts.Select(text => $$"""{"x": {"{{Name}}": "{{text}}"}""")];
        using SimulatedService run = Replicas(1, Stream);
        run[0].Reader.KeepsSpelling = keepsSpelling;
        run.Request(0, isLabelled: true, rows.Select((row, k) => row + (k % 2 == 0 ? """, "y": "no"}""" : """, "y": "si\u0301"}""")));
        run.Run(3);
        double[] served = Served(0);
        served.Distinct().Count().ShouldBe(keepsSpelling ? 5 : 4);

        Scored(run, [.. texts.Select(text => $"\"{text}\"")]).ShouldBe(served, 1e-12);
        run.Kill(0);
        run.Start(1, FileOf(Stream, $"start: {{ from: '{Path.Combine(run.Disk(0), "model.json")}' }}"));
        Served(1).ShouldBe(served, 1e-12);

        double[] Served(int node) => [.. run.Request(node, isLabelled: false, rows.Select(row => row + "}")).Select(ChanceOfSecond)];
    }

    [Fact]
    public void Export_a_model_that_finds_a_listed_name_and_a_label_with_decomposed_accents()
    {
        using SimulatedService run = Replicas(1, $"loss: logistic, labels: [no, si\u0301], features: [{Name}]");
        run.Request(0, isLabelled: true, Enumerable.Range(0, 9).Select(a => $$"""{"x": {"{{Name}}": {{a}}}, "y": "no"}"""));
        run.Run(3);
        double served = ChanceOfSecond(run.Request(0, isLabelled: false, $$"""{"x": {"{{Name}}": 2} }""")[0]);
        Scored(run, "2").ShouldBe([served], 1e-12);
    }

    /// <summary>A Poisson clock ticks about n ± √n times, and 1/e of its waits are longer than their mean.</summary>
    [Theory]
    [InlineData("edge-rates: { total: 0.05 }")]
    [InlineData("edge-rates: { total: 2 }\ncluster: { time-scale: 4 }")]
    public void Send_their_changes_at_the_ticks_of_a_Poisson_clock(string keys)
    {
        using SimulatedService run = new(0, new(2, [new(0, 1)]));
        run.Start(0, FileOf("loss: least-squares, features: 1", keys));
        run.Start(1, FileOf("loss: least-squares, features: 1", keys));
        run.Run(1);
        List<double> ticks = [run.Now];
        for (long heard = 0; run.Now < 300; heard = run[1].Weights.Rows)
        {
            run.Teach(0, slope: 2, rows: 1);
            run.Run(SimulatedService.Tick);
            if (run[1].Weights.Rows > heard)
                ticks.Add(run.Now);
        }
        ticks.Count.ShouldBeInRange(150 - 40, 150 + 40);
        ticks.Zip(ticks.Skip(1)).Average(pair => pair.Second - pair.First > 2 ? 1.0 : 0).ShouldBe(1 / Math.E, 0.12);
    }

    /// <summary>
    /// Each of 100 steps changes 3,000 texts, so a link rests for half a second. That between the first two replicas is cut.
    /// </summary>
    [Fact]
    public void Collect_the_changes_of_a_busy_replica_and_still_relay_them()
    {
        using SimulatedService run = Replicas(3, "loss: logistic, hash-bits: 12");
        run.Cables = (one, other) => new(Lost: (one, other) == (0, 1) ? 1 : 0);
        LiveLine row = new([.. Enumerable.Range(0, 3000).Select(Feature.Text)], [1], 1, null, null);
        HashSet<long> heard = [];
        for (int step = 0; step < 100; step++)
        {
            run[0].Labels.Accept([row], null);
            run.Run(SimulatedService.Tick);
            heard.Add(run[2].Weights.Rows);
        }
        heard.Count.ShouldBeInRange(9, 12);
        run.Run(8);
        run[1].Weights.Rows.ShouldBe(100);
    }

    [Fact]
    public void Relay_nothing_of_a_generation_that_has_ended()
    {
        using SimulatedService run = Replicas(3, "loss: logistic");
        run[0].Labels.Accept([new([.. Enumerable.Range(0, 3000).Select(Feature.Text)], [1], 1, null, null)], null);
        run.Run(1);
        run.Kill(0);
        run.Start(0, FileOf("loss: logistic, generation: 1", "start: { from: origin }"));
        run.Run(10);
        run.Ready.Select(node => run[node].Weights.Rows).ShouldBe([0, 0, 0]);
    }

    [Fact]
    public void Refuse_a_table_that_cannot_fit_and_name_one_that_can()
    {
        const long Memory = 384 << 20;
        InputException refusal = new ServiceModel(FileOf("loss: logistic, hash-bits: 22")).LackOfRoom(1, Memory).ShouldNotBeNull();
        refusal.Message.ShouldContain("288 MiB, expected at most 96 MiB, a quarter of the memory: more memory, or hash-bits: 20");
        new ServiceModel(FileOf("loss: logistic, hash-bits: 20")).LackOfRoom(1, Memory).ShouldBeNull();
    }

    private static Experiment FileOf(string stream, string more = "") =>
        Experiment.Parse(
            Paper.Of($"problem: {{ stream: {{ input: http, {stream} }}, bias: true }}\nmethod: sea-omd\ngraph: complete:2\n{more}"),
            "service.yaml"
        );

    private static SimulatedService Replicas(int count, string stream)
    {
        SimulatedService run = new(0) { Replicas = count };
        for (int node = 0; node < count; node++)
            run.Start(node, FileOf(stream));
        run.Run(1);
        return run;
    }

    private static void Replace(SimulatedService run, int node, string stream, bool keepsDisk = true)
    {
        run.Stop(node);
        run.Run(1);
        if (!keepsDisk)
            Directory.Delete(run.Disk(node), recursive: true);
        run.Start(node, FileOf(stream));
        run.Run(4);
    }

    private static string[] Answers(SimulatedService run, int node, params string[] lines) =>
        [.. run.Request(node, isLabelled: false, lines).Select(answer => answer.ToJsonString())];

    private static double ChanceOfSecond(JsonNode answer) => answer["probabilities"]![1]!.GetValue<double>();

    /// <summary>Exports the model of node 0, and returns its probabilities for a file with one column of features.</summary>
    private static double[] Scored(SimulatedService run, params string[] cells)
    {
        (string export, string table) = (Path.Combine(run.Disk(0), "model.json"), Path.Combine(run.Disk(0), "rows.csv"));
        File.WriteAllText(export, ModelFile.ToJson(run[0].Model()));
        File.WriteAllLines(table, [$"{Name},y", .. cells.Select(cell => $"{cell},si\u0301")]);
        TrainedModel model = ModelFile.Read(export);
        return [.. model.Predict(ModelRows.Read(table, model).Rows).Select(scores => 1 / (1 + Math.Exp(-scores[0])))];
    }

    private static string RowOf(int kind, double noise = 0) =>
        FormattableString.Invariant($$"""{"x": {"size": {{kind + noise}}, "shop": "s{{kind}}"}""");

    private static double[] Chances(SimulatedService run, int node, int kind)
    {
        JsonObject chances = run.Request(node, isLabelled: false, RowOf(kind) + "}")[0]["probabilities"]!.AsObject();
        return [.. chances.Select(each => each.Value!.GetValue<double>())];
    }

    private void Teach(SimulatedService run, int node, int classes)
    {
        IEnumerable<int> kinds = Enumerable.Range(0, 400).Select(_ => _random.Next(classes));
        run.Request(node, isLabelled: true, kinds.Select(kind => RowOf(kind, _random.NextDouble()) + $$""", "y": "{{s_labels[kind]}}"}"""));
        run.Run(3);
    }
}

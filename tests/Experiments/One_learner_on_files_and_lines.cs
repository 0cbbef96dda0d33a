using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Plain <c>sea-omd</c> on drawn tables of numbers in any units, texts and gaps, whose true law is known.</summary>
public sealed class One_learner_on_files_and_lines : IDisposable
{
    private readonly Bench _bench = new("method: sea-omd");

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Effort.Of(3, 60))];

    public void Dispose() => _bench.Dispose();

    [Theory, MemberData(nameof(Seeds))]
    public void Has_the_same_losses_and_beats_the_running_mean(int seed)
    {
        Law law = new(seed);
        Row[] rows = law.Draw(1000);
        Write("rows.csv", rows);
        bool standardises = seed % 2 == 0;

        _bench.Run(law.OnFile("rows.csv"), $"problem.standardise={standardises}", "record.predictions=true");
        double[] ofFile = _bench.Column("predictions.csv", "loss");
        double[] ofLines = LossesOfLines(law, rows);

        // With standardise, a regression predicts the mean target for its first row, which no live learner knows.
        int first = standardises ? 1 : 0;
        ofFile[first..].ShouldBe(ofLines[first..], 1e-6 * ofLines[1..].Average());
        ofFile[1..].Sum().ShouldBeLessThan(law.LossOfRunningMean(rows));
    }

    /// <summary>
    /// The model after some rows must predict the next one as the learner does, if that row has faulty numbers and gaps. Earlier faults
    /// move the mean that fills the gaps far beyond the learner's range.
    /// </summary>
    [Theory, MemberData(nameof(Seeds))]
    public void Saves_a_model_that_predicts_as_it_does(int seed)
    {
        Law law = new(seed);
        Row[] rows = law.Draw(601);
        string[] numbers = [.. rows[0].X.Keys.Where(name => name[0] == 'x')];
        foreach ((int k, string name) in numbers.Index())
        {
            rows[100 + k].X[name] = 1e12;
            rows[200 + k].X[name] = null;
            rows[^1].X[name] =
                (seed + k) % 3 == 0 ? null
                : k % 2 == 0 ? 1e9
                : -1e9;
        }
        Write("rows.csv", rows);
        Write("next.csv", rows[^1..]);
        string[] keys = [law.OnFile("rows.csv"), $"problem.standardise={seed % 2 == 0}"];
        _bench.Run([.. keys, "record.predictions=true"]);
        double ofLearner = _bench.Column("predictions.csv", "loss")[^1];

        _bench.Run([.. keys, "stop.rounds=600"]);
        TrainingResult inMemory = Trainer.Run(_bench.Read([.. keys, "stop.rounds=600"]), stop: TestContext.Current.CancellationToken);

        LossOf(ModelFile.Read(_bench["out/model.json"]), "next.csv").ShouldBe(ofLearner, 1e-4 * (1 + ofLearner));
        LossOf(inMemory.Model!, "next.csv").ShouldBe(ofLearner, 1e-4 * (1 + ofLearner));
    }

    [Fact]
    public void Is_not_called_far_from_a_fit_of_faulty_numbers()
    {
        Dice dice = new(1);
        IEnumerable<string> rows =
            from r in Enumerable.Range(0, 4000)
            let a = dice.Normal()
            select $"{Key.Text(r % 1000 == 500 ? 5503 : 1016 + 8 * a)},{Key.Text(a + 2 * dice.Normal())}";
        _bench.Write("rows.csv", string.Join('\n', rows.Prepend("pressure,y")));

        Summary run = RunFirst("rows.csv", "");

        run.Advice.ShouldBeNull();
        File.ReadAllText(_bench["out/model.json"]).ShouldContain("cut_to");
    }

    [Fact]
    public void Fills_new_gaps_with_a_mean_that_no_faulty_number_has_spoilt()
    {
        Dice dice = new(1);
        IEnumerable<string> rows =
            from r in Enumerable.Range(0, 4000)
            let a = dice.Normal()
            select $"{Key.Text(r % 1000 == 500 ? 1e7 : 1016 + 8 * a)},{Key.Text(a + dice.Normal())}";
        _bench.Write("rows.csv", string.Join('\n', rows.Prepend("pressure,y")));

        RunFirst("rows.csv", "");

        ModelFile.Read(_bench["out/model.json"]).Features.SpareFills["pressure"].ShouldBe(1016, tolerance: 2);
    }

    /// <summary>So few rows lack some texts of the start, and may have constant columns.</summary>
    [Theory, MemberData(nameof(Seeds))]
    public void Never_wrecks_a_good_start(int seed)
    {
        Law law = new(seed);
        Write("year.csv", law.Draw(3000));
        Write("today.csv", law.Draw(seed % 2 == 0 ? 25 : 100));
        Write("later.csv", law.Draw(1000));
        string[] keys = [$"problem.standardise={seed % 4 < 2}", .. seed % 5 == 0 ? ["graph=ring:3"] : Array.Empty<string>()];
        Runner.Run(_bench.Read([law.OnFile("year.csv"), .. keys]), new() { Folder = _bench["year"] });

        _bench.Run([law.OnFile("today.csv"), .. keys, "start.from=year/model.json"]);

        TrainedModel before = ModelFile.Read(_bench["year/model.json"]);
        TrainedModel after = ModelFile.Read(_bench["out/model.json"]);
        before.Features.Columns.Except(after.Features.Columns).ShouldBeEmpty();
        LossOf(after, "later.csv").ShouldBeLessThan(1.2 * LossOf(before, "later.csv"));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Keeps_the_weights_that_new_rows_have_no_use_for(bool standardises)
    {
        string[] keys = ["problem={ stream: { loss: least-squares }, bias: true }", $"problem.standardise={standardises}"];
        IEnumerable<string> year = Enumerable.Range(0, 3000).Select(r => $"{r % 7},{"abc"[r % 3]},{2 * (r % 7) + 10 * (r % 3)}");
        _bench.Write("year.csv", string.Join('\n', year.Prepend("size,kind,y")));
        _bench.Write("today.csv", "size,kind,y\n4,a,8\n4,c,28\n4,a,8");
        _bench.Write("later.csv", "size,kind\n0,b\n6,b\n1,c");
        Runner.Run(_bench.Read([.. keys, "problem.stream.file=year.csv"]), new() { Folder = _bench["year"] });

        _bench.Run([.. keys, "problem.stream.file=today.csv", "start.from=year/model.json"]);

        TrainedModel model = ModelFile.Read(_bench["out/model.json"]);
        model.Predict(ModelRows.Read(_bench["later.csv"], model).Rows).Select(scores => scores[0]).ShouldBe([10, 22, 22], 1e-3);
    }

    [Fact]
    public void Refuses_a_start_whose_texts_have_become_numbers_until_they_are_codes()
    {
        const string Problem = "problem={ stream: { loss: least-squares }, bias: true }";
        IEnumerable<string> year = Enumerable.Repeat("100,1\n200,5\nA1,9", 1000);
        _bench.Write("year.csv", string.Join('\n', year.Prepend("zip,y")));
        _bench.Write("today.csv", "zip,y\n100,1\n200,5");
        Runner.Run(_bench.Read(Problem, "problem.stream.file=year.csv", "problem.codes=zip"), new() { Folder = _bench["year"] });
        string[] keys = [Problem, "problem.stream.file=today.csv", "start.from=year/model.json"];

        Should.Throw<InputException>(() => _bench.Run(keys)).Message.ShouldEndWith("problem.codes: zip");
        _bench.Run([.. keys, "problem.codes=zip"]);

        LossOf(ModelFile.Read(_bench["out/model.json"]), "year.csv").ShouldBeLessThan(1e-3);
    }

    /// <summary>The paper's best case: no drift, and hardly any noise. Each node has a range of targets of its own.</summary>
    [Theory, InlineData("synchronous"), InlineData("asynchronous")]
    public void Lets_the_regret_of_unlike_nodes_grow_no_faster_than_the_root_of_the_rounds(string schedule)
    {
        Dice dice = new(1);
        IEnumerable<string> rows =
            from _ in Enumerable.Range(0, 1000)
            let a = dice.Normal()
            let b = dice.Normal()
            select string.Join(',', Key.Text(a), Key.Text(b), Key.Text(2 * a - b + 0.05 * dice.Normal()));
        _bench.Write("rows.csv", string.Join('\n', rows.Prepend("a,b,y")));
        string[] keys =
        [
            "problem={ stream: { file: rows.csv, loss: least-squares, order: random }, bias: true, split: sorted }",
            "graph=ring:4",
            $"method.schedule={schedule}",
            "record.comparators=1",
        ];

        (RegretAfter(4500) / RegretAfter(500)).ShouldBeLessThan(3);

        double RegretAfter(int rounds) => _bench.Run([.. keys, $"stop.rounds={rounds}"]).Regret!.Value;
    }

    [Theory, InlineData("auto", "loss"), InlineData("regret", "regret"), InlineData("dynamic-regret", "dynamic-regret")]
    public void Is_ranked_beside_other_learners_in_a_sweep(string asked, string measure)
    {
        _bench.Write("rows.csv", string.Join('\n', Enumerable.Range(0, 300).Select(r => $"{r % 7},{2 * (r % 7)}").Prepend("a,y")));
        string text = $$"""
            experiment: { problem: { stream: { file: rows.csv, loss: least-squares } } }
            sweep: { method.name: [sea-omd, adagrad, ogd] }
            measure: {{asked}}
            """;

        SweepRunner.Run(Sweep.Parse(Paper.Of(text), _bench["sweep.yaml"]), new() { Folder = _bench["sweep"] }).Failed.ShouldBeEmpty();

        JsonNode summary = JsonNode.Parse(File.ReadAllText(_bench["sweep/summary.json"]))!;
        summary["ranking"]!.AsArray().Count.ShouldBe(3);
        summary["groups"]!.AsArray().ShouldAllBe(group => (string)group!["measure"]! == measure);
    }

    /// <summary>Each node has a range of targets, or a class, of its own.</summary>
    [Theory]
    [InlineData(1, "synchronous"), LongData(2, "synchronous"), LongData(3, "synchronous")]
    [LongData(1, "asynchronous"), InlineData(2, "asynchronous"), LongData(3, "asynchronous")]
    public void Learns_as_well_on_a_graph_of_unlike_nodes(int seed, string schedule)
    {
        Law law = new(seed);
        Write("rows.csv", law.Draw(4000));
        Write("later.csv", law.Draw(1000));
        _bench.Run(law.OnFile("rows.csv"));
        double alone = LossOf(ModelFile.Read(_bench["out/model.json"]), "later.csv");

        string[] graph = ["graph=ring:4", "problem.split=sorted", $"method.schedule={schedule}"];
        _bench.Run([law.OnFile("rows.csv"), .. graph, "problem.stream.order=random", "problem.stream.passes=3"]);

        LossOf(ModelFile.Read(_bench["out/model.json"]), "later.csv").ShouldBeLessThan(1.05 * alone);
    }

    /// <summary>Sorted by their targets, the nodes differ in how often they meet each text. A warning would tell of a bias.</summary>
    [Theory, InlineData("logistic"), InlineData("least-squares")]
    public void Reaches_the_pooled_fit_from_a_first_experiment_on_a_sorted_ring(string loss)
    {
        WriteCities("rows.csv", 2000, loss);

        RunFirst("rows.csv", "ring:4", "problem.split=sorted").Advice.ShouldBeNull();
    }

    /// <summary>The targets of Huber's loss are in units of 100 deltas, and one in fifty is absurd. These go to one node.</summary>
    [Theory]
    [InlineData("least-squares", 0.002), InlineData("poisson", 0.002), InlineData("squared-hinge", 0.001), InlineData("huber", 0.5)]
    public void Weighs_the_nodes_of_a_sorted_ring_alike_with_any_loss(string loss, double mostExcess)
    {
        WriteCities("rows.csv", 2000, loss);
        _bench.Run($"problem={{ data: rows.csv, loss: {loss}, bias: true, l2: 1e-9 }}", "method=lbfgs", "graph=complete:2");
        double pooled = LossOf(ModelFile.Read(_bench["out/model.json"]), "rows.csv");

        string stream = $"{{ file: rows.csv, loss: {loss}, order: random, passes: 10 }}";
        _bench.Run($"problem={{ stream: {stream}, bias: true, split: sorted }}", "graph=ring:4");

        LossOf(ModelFile.Read(_bench["out/model.json"]), "rows.csv").ShouldBe(pooled, mostExcess);
    }

    /// <summary>No log-linear model gives these counts. Poisson's fit has the same sums by a and by b.</summary>
    [Fact]
    public void Reaches_the_fit_of_counts_that_follow_no_model()
    {
        _bench.Write("cells.csv", "a,b,y\n0,0,10\n0,1,10\n1,0,10\n1,1,1000\n");
        _bench.Write("rows.csv", "a,b,y\n" + string.Concat(Enumerable.Repeat("0,0,10\n0,1,10\n1,0,10\n1,1,1000\n", 200)));

        _bench.Run("problem={ stream: { file: rows.csv, loss: poisson, order: random, passes: 20 }, bias: true }", "graph=ring:4");

        TrainedModel model = ModelFile.Read(_bench["out/model.json"]);
        IEnumerable<double> counts = model.Predict(ModelRows.Read(_bench["cells.csv"], model).Rows).Select(scores => Math.Exp(scores[0]));
        counts.ShouldBe([20.0 * 20 / 1030, 20.0 * 1010 / 1030, 20.0 * 1010 / 1030, 1010.0 * 1010 / 1030], 5);
    }

    /// <summary>A few of 1,000 words are frequent, and most come once or twice.</summary>
    [Fact]
    public void Does_not_overfit_a_wide_file_in_a_first_experiment()
    {
        Dice dice = new(1);
        double[] effects = [.. Enumerable.Range(0, 1001).Select(_ => dice.Normal())];
        _bench.Write("rows.svm", Lines());
        _bench.Write("later.svm", Lines());

        RunFirst("rows.svm", "").Advice.ShouldBeNull();
        double ofFirst = LossOf(ModelFile.Read(_bench["out/model.json"]), "later.svm");
        RunFirst("rows.svm", "", "problem.stream.passes=10");

        ofFirst.ShouldBeLessThan(0.95 * LossOf(ModelFile.Read(_bench["out/model.json"]), "later.svm"));

        string Lines() => string.Join('\n', Enumerable.Range(0, 500).Select(_ => Line()));

        string Line()
        {
            int[] words = [.. Enumerable.Range(0, 8).Select(_ => (int)dice.Scale(1, 999)).Append(1000).Distinct().Order()];
            double score = words.Sum(word => effects[word]) - effects[1000] + 1.7 * dice.Normal();
            return string.Join(' ', words.Select(word => $"{word}:1").Prepend(score > 0 ? "1" : "0"));
        }
    }

    [Theory, InlineData("logistic"), InlineData("least-squares")]
    public void Learns_the_few_rows_of_a_first_experiment_once_after_a_start(string loss)
    {
        WriteCities("year.csv", 2000, loss);
        WriteCities("today.csv", 40, loss);
        WriteCities("later.csv", 1000, loss);
        Runner.Run(_bench.Read($"problem={{ stream: {{ file: year.csv, loss: {loss} }}, bias: true }}"), new() { Folder = _bench["year"] });

        Summary today = RunFirst("today.csv", "", "start.from=year/model.json");

        today.Rounds.ShouldBe(40);
        today.Advice.ShouldBeNull();
        double before = LossOf(ModelFile.Read(_bench["year/model.json"]), "later.csv");
        LossOf(ModelFile.Read(_bench["out/model.json"]), "later.csv").ShouldBeLessThan(1.05 * before);
    }

    [Theory, InlineData(1), InlineData(2)]
    public void Says_that_repeated_rows_flatter_its_loss_and_may_harm_a_start(int passes)
    {
        _bench.Write("rows.csv", string.Join('\n', Enumerable.Range(0, 30).Select(r => $"{r % 7},{2 * (r % 7)}").Prepend("a,y")));
        const string Problem = "problem={ stream: { file: rows.csv, loss: least-squares } }";
        Runner.Run(_bench.Read(Problem), new() { Folder = _bench["year"] });
        Experiment again = _bench.Read(Problem, $"problem.stream.passes={passes}", "start.from=year/model.json");

        Runner.Run(again, new() { Folder = _bench["out"] });

        string report = File.ReadAllText(_bench["out/report.html"]);
        report.Contains("rows came repeatedly").ShouldBe(passes > 1);
        report.Contains("while they were new").ShouldBe(passes > 1);
        report.Contains("may harm the model of start.from").ShouldBe(passes > 1);
    }

    [Theory, InlineData("indicator", "and marked by an indicator: a (1)"), InlineData("mean", "and count as data: a (1)")]
    public void Is_told_what_becomes_of_its_gaps(string missing, string note)
    {
        _bench.Write("rows.csv", "a,y\n1,2\n,3\n2,5");

        using Setup setup = Setup.Of(_bench.Read($"problem={{ stream: {{ file: rows.csv, loss: least-squares }}, missing: {missing} }}"));

        setup.Warnings.ShouldContain(warning => warning.Contains(note));
    }

    /// <summary>So many texts make the table a compressed one, whose zeros the learner skips.</summary>
    [Fact]
    public void Has_the_same_losses_on_compressed_rows()
    {
        Dice dice = new(1);
        Row[] rows =
        [
            .. from r in Enumerable.Range(0, 1600)
            let a = r % 11 == 10 ? null : (object)(double)(r % 3)
            select new Row(new() { ["a"] = a, ["kind"] = $"t{r % 320}" }, r % 3 + r % 320 / 100.0 + dice.Normal()),
        ];
        Write("rows.csv", rows);
        Law law = new(3);

        _bench.Run(law.OnFile("rows.csv"), "problem.categories=320", "record.predictions=true");
        double[] ofFile = _bench.Column("predictions.csv", "loss");

        ofFile.ShouldBe(LossesOfLines(law, rows), 1e-6);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("graph=ring:3")]
    [InlineData("graph=ring:3", "method.schedule=asynchronous")]
    public void Goes_on_from_a_saved_state_to_the_same_bits(params string[] keys)
    {
        Law law = new(1);
        Write("rows.csv", law.Draw(900));
        using MemoryStream state = new();
        using Setup ofWhole = Setup.Of(_bench.Read([law.OnFile("rows.csv"), .. keys]));
        using Setup ofParts = Setup.Of(_bench.Read([law.OnFile("rows.csv"), .. keys]));
        using Runnable whole = ofWhole.Begin();
        using Runnable first = ofParts.Begin();
        using Runnable second = ofParts.Begin();
        first.Advance(150);
        first.Save(new BinaryWriter(state));
        state.Position = 0;

        second.Load(new BinaryReader(state));
        second.Advance(250);
        whole.Advance(250);

        second.Digest.ShouldBe(whole.Digest);
    }

    [Theory, InlineData("seed=1"), InlineData("graph=ring:3")]
    public void Measures_its_regret_where_that_is_cheap(string key)
    {
        _bench.Write("rows.csv", string.Join('\n', Enumerable.Range(0, 300).Select(r => $"{r % 7},{2 * (r % 7)}").Prepend("a,y")));
        string[] keys = ["problem={ stream: { file: rows.csv, loss: least-squares } }", key];

        Summary asked = _bench.Run(keys);

        // The best fixed point pays nothing.
        asked.Regret!.Value.ShouldBeInRange(0.5 * asked.Rounds!.Value * asked.Loss!.Value, 2 * asked.Rounds.Value * asked.Loss.Value);
    }

    [Theory, InlineData("seed=1"), InlineData("graph=ring:3")]
    public void Writes_null_and_a_note_for_a_costly_regret(string key)
    {
        _bench.Write("rows.svm", string.Join('\n', Enumerable.Range(0, 600).Select(r => $"{r % 2} {1 + 9 * r}:1")));

        _bench.Run("problem={ stream: { file: rows.svm, loss: logistic } }", key).Regret.ShouldBeNull();

        JsonObject summary = JsonNode.Parse(File.ReadAllText(_bench["out/summary.json"]))!.AsObject();
        summary.Where(each => each.Value is null).Select(each => each.Key).ShouldContain("regret");
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("regret is not measured");
    }

    /// <summary>Rows have some of 1,000 words, whose effects range from none to strong. Even seeds have three classes.</summary>
    [Theory, MemberData(nameof(Seeds))]
    public void Never_loses_to_the_base_rate_on_wide_rows(int seed)
    {
        Dice dice = new(seed);
        int classes = seed % 2 == 0 ? 3 : 2;
        double strength = ((double[])[0, 0.1, 0.4])[seed % 3];
        double[] effects = [.. Enumerable.Range(0, 1001).Select(_ => strength * dice.Normal())];
        int width = dice.Between(20, 60);
        int[] known = WriteWords("rows.svm");
        int[] later = WriteWords("later.svm");

        Summary run = RunFirst("rows.svm", "", classes > 2 ? ["problem.loss=softmax"] : []);

        double[] shares = [.. Enumerable.Range(0, classes).Select(label => (double)known.Count(label) / known.Length)];
        run.Loss!.Value.ShouldBeLessThan(1.02 * known.Average(label => -Math.Log(shares[label])));
        double ofModel = LossOf(ModelFile.Read(_bench["out/model.json"]), "later.svm");
        ofModel.ShouldBeLessThan((strength > 0.2 ? 0.95 : 1.02) * later.Average(label => -Math.Log(shares[label])));

        int[] WriteWords(string file)
        {
            (int Label, int[] Words)[] rows = [.. Enumerable.Range(0, 2000).Select(_ => Draw())];
            _bench.Write(file, string.Join('\n', rows.Select(row => $"{row.Label} {string.Join(":1 ", row.Words)}:1")));
            return [.. rows.Select(row => row.Label)];
        }

        (int, int[]) Draw()
        {
            int[] words = [.. Enumerable.Range(0, width).Select(_ => (int)dice.Scale(20, 1000)).Append(1000).Distinct().Order()];
            bool isRare = dice.Chance(1 / (1 + Math.Exp(1.2 - words.Sum(word => effects[word]))));
            return (isRare ? classes - 1 : dice.Between(0, classes - 2), words);
        }
    }

    /// <summary>The targets are noise around 5, so nothing beats their mean. Their spread gives Huber's loss a delta of 2.</summary>
    [Theory]
    [InlineData("least-squares", 1.02), InlineData("poisson", 1.02)]
    [InlineData("huber", 1.02, "problem.stream.delta=1"), InlineData("huber", 1.025)]
    public void Never_loses_to_the_mean_on_wide_rows(string loss, double most, params string[] changes)
    {
        Dice dice = new(1);
        double mean = WriteWords("rows.svm").Average();
        int[] later = WriteWords("later.svm");

        RunFirst("rows.svm", "", [$"problem.stream.loss={loss}", .. changes]);

        TrainedModel model = ModelFile.Read(_bench["out/model.json"]);
        IEnumerable<double> scores = model.Predict(ModelRows.Read(_bench["later.svm"], model).Rows).Select(row => row[0]);
        double error = scores.Zip(later, (score, y) => Math.Pow((loss == "poisson" ? Math.Exp(score) : score) - y, 2)).Average();
        error.ShouldBeLessThan(most * later.Average(y => Math.Pow(mean - y, 2)));

        int[] WriteWords(string file)
        {
            int[] targets = [.. Enumerable.Range(0, 2000).Select(_ => Enumerable.Range(0, 50).Count(_ => dice.Chance(0.1)))];
            _bench.Write(file, string.Join('\n', targets.Select(y => $"{y} {string.Join(":1 ", Words())}:1")));
            return targets;
        }

        IEnumerable<int> Words() => Enumerable.Range(0, 40).Select(_ => (int)dice.Scale(20, 1000)).Append(1000).Distinct().Order();
    }

    [Theory, InlineData("seed=1"), InlineData("graph=ring:3")]
    public void Learns_a_sparse_file_whose_zeros_it_skips(string key)
    {
        Dice dice = new(1);
        IEnumerable<(int Word, int Count)> words = Enumerable.Range(0, 3000).Select(_ => (dice.Between(1, 20), dice.Between(1, 4)));
        _bench.Write("rows.svm", string.Join('\n', words.Select(each => $"{each.Word * each.Count} {50 * each.Word}:{each.Count}")));

        _bench.Run("problem={ stream: { file: rows.svm, loss: least-squares, passes: 9 } }", key);

        LossOf(ModelFile.Read(_bench["out/model.json"]), "rows.svm").ShouldBeLessThan(1e-3);
    }

    [Fact]
    public void Tells_sparse_files_apart_that_differ_only_in_their_columns()
    {
        FingerprintOf("1 5:1\n0 900:1").ShouldNotBe(FingerprintOf("1 900:1\n0 5:1"));

        Fingerprint FingerprintOf(string rows)
        {
            _bench.Write("rows.svm", rows);
            using Setup setup = Setup.Of(_bench.Read("problem={ stream: { file: rows.svm, loss: logistic } }"));
            return setup.Fingerprint;
        }
    }

    [Fact]
    public void Refuses_a_number_whose_square_may_overflow()
    {
        _bench.Write("rows.csv", "a,y\n1,2\n2,1e31");

        Should
            .Throw<InputException>(() => _bench.Run("problem={ stream: { file: rows.csv, loss: least-squares } }"))
            .Message.ShouldContain("line 3");
    }

    /// <summary>Runs what <c>gossip new</c> writes into the folder out.</summary>
    private Summary RunFirst(string file, string network, params string[] changes)
    {
        FirstExperiment first = new(file, null, network, Time: 1000) { Method = "sea-omd", Changes = changes };
        Experiment experiment = Experiment.Parse(first.Text(_bench["new.yaml"], new()), _bench["new.yaml"]);
        return Runner.Run(experiment, new() { Folder = _bench["out"], Predicts = false }).Summary;
    }

    /// <summary>Writes rows of a number and a text, both of which matter much. Their count is their seed.</summary>
    private void WriteCities(string file, int count, string loss)
    {
        Dice dice = new(count);
        IEnumerable<string> rows =
            from _ in Enumerable.Range(0, count)
            let a = dice.Normal()
            let city = dice.Between(0, 5)
            let score = a + city - 2.5 + 1.7 * dice.Normal()
            let y = loss switch
            {
                "least-squares" => score,
                "poisson" => Math.Floor(Math.Exp(1 + score / 4)),
                "huber" => 100 * score + (dice.Chance(0.02) ? 1e5 : 0),
                _ => score > 0 ? 1 : 0,
            }
            select string.Join(',', Key.Text(a), "ABCDEF"[city..(city + 1)], Key.Text(y));
        _bench.Write(file, string.Join('\n', rows.Prepend("a,city,y")));
    }

    private void Write(string file, Row[] rows)
    {
        IEnumerable<string> lines = rows.Select(row =>
            string.Join(',', row.X.Values.Append(row.Y).Select(cell => cell is double number ? Key.Text(number) : cell))
        );
        _bench.Write(file, string.Join('\n', lines.Prepend(string.Join(',', rows[0].X.Keys.Append("y")))));
    }

    private double[] LossesOfLines(Law law, Row[] rows)
    {
        string text = string.Join('\n', rows.Select(row => JsonSerializer.Serialize(new { x = row.X, y = row.Y })));
        using TextLines lines = new("lines", new StringReader(text));
        string classes = law.Loss == "softmax" ? ", classes: 3" : "";
        Experiment live = _bench.Read($"problem={{ stream: {{ input: stdin, loss: {law.Loss}, hash-bits: 18{classes} }}, bias: true }}");
        Runner.Run(live, new() { Folder = _bench["out"], Lines = lines });
        return _bench.Column("predictions.csv", "loss");
    }

    private double LossOf(TrainedModel model, string file)
    {
        Objectives.Table rows = ModelRows.Read(_bench[file], model).Rows;
        RowLoss loss = model.Loss.OfRow(model.Features.Classes.Count);
        return model.Predict(rows).Select((scores, row) => loss.Value(scores, [1], rows.Target(row))).Average();
    }

    /// <summary>A cell is a number, a text, or null for a gap.</summary>
    private sealed record Row(Dictionary<string, object?> X, double Y);

    /// <summary>A linear score with a deviation of about 3, from which a number or a class is drawn.</summary>
    private sealed class Law
    {
        private readonly Dice _dice;
        private readonly (double Unit, double Zero, double Slope)[] _numbers;
        private readonly double[][] _effects;
        private readonly double _shareOfGaps;

        public Law(int seed)
        {
            _dice = new(seed);
            Loss = ((string[])["least-squares", "logistic", "softmax"])[seed % 3];
            _numbers = [.. Many(1, 10, () => (_dice.Scale(1e-3, 1e4), _dice.Pick(0, 5, 2000.0), _dice.Normal()))];
            _effects = [.. Many(0, 20, () => Many(2, 12, () => _dice.Normal() / 2).ToArray())];
            _shareOfGaps = _dice.Pick(0, 0.03);
        }

        public string Loss { get; }

        public string OnFile(string file) =>
            $"problem={{ stream: {{ file: {file}, loss: {Loss} }}, target: y, bias: true, missing: indicator }}";

        public Row[] Draw(int count) => [.. Enumerable.Range(0, count).Select(_ => DrawRow())];

        /// <summary>The summed loss from the second row on, of the earlier targets' mean or of Laplace's shares of classes.</summary>
        public double LossOfRunningMean(Row[] rows)
        {
            int classes = Loss == "softmax" ? 3 : 2;
            return Enumerable.Range(1, rows.Length - 1).Sum(t => LossAt(rows[..t], rows[t].Y));

            double LossAt(Row[] earlier, double y) =>
                Loss == "least-squares"
                    ? Math.Pow(earlier.Average(row => row.Y) - y, 2)
                    : -Math.Log((earlier.Count(row => row.Y == y) + 1.0) / (earlier.Length + classes));
        }

        private IEnumerable<T> Many<T>(int least, int most, Func<T> draw) =>
            Enumerable.Range(0, _dice.Between(least, most)).Select(_ => draw());

        private Row DrawRow()
        {
            Dictionary<string, object?> x = [];
            double score = 0;
            foreach ((int k, (double unit, double zero, double slope)) in _numbers.Index())
            {
                double z = _dice.Normal();
                x[$"x{k}"] = _dice.Chance(_shareOfGaps) ? null : unit * (zero + z);
                score += (slope + Math.Sign(slope)) * z * 2 / Math.Sqrt(_numbers.Length);
            }
            foreach ((int k, double[] effects) in _effects.Index())
            {
                int text = Math.Min(_dice.Between(0, effects.Length - 1), _dice.Between(0, effects.Length - 1));
                x[$"c{k}"] = _dice.Chance(_shareOfGaps) ? null : $"t{text}";
                score += effects[text] - effects.Average();
            }
            score += 2 * _dice.Normal();
            double y = Loss switch
            {
                "least-squares" => 500 + 10 * score,
                "logistic" => score > 0 ? 1 : 0,
                _ => score < -1.5 ? 0
                : score < 1.5 ? 1
                : 2,
            };
            return new(x, y);
        }
    }
}

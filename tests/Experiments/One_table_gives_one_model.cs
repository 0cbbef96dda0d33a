using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Methods;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>The files of <c>gossip new</c> on drawn tables, against a pooled fit that shares no code with them.</summary>
public sealed partial class One_table_gives_one_model : IDisposable
{
    /// <summary>In deviations of the target, or in probability. Sampling these rows moves a fit by about twice as much.</summary>
    private const double Alike = 0.05;

    private static readonly string[] s_tuned = ["method={ name: dadao, constants: tuned, falling-mu: true }", "stop=null"];
    private static readonly string[] s_exact = ["dadao", "async-fedavg", "lbfgs", "newton"];
    private static readonly string[] s_dual = ["continuized", "msda"];
    private static readonly string[] s_forOtherLosses = ["oftl", "funbat", "multitask-bandits", "relu-admm"];

    /// <summary>These search without gradients, so their files get a shorter time.</summary>
    private static readonly string[] s_costly = ["cbo", "fzoos"];

    private readonly Bench _bench = new("");

    /// <summary>Three numbers of which the last is rare might be counts, so the user says that they are classes.</summary>
    private string[] _answers = [];

    /// <summary>The methods of the program, with those of its papers. The network of <c>peers</c> has a test of its own.</summary>
    private static IEnumerable<string> Offered =>
        Catalogue
            .Of<MethodOptions>()
            .Where(entry => Catalogue.AddedBy(entry.Type) is null or "papers")
            .Select(entry => entry.Name)
            .Except(["peers"]);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(0), InlineData(2), InlineData(3)]
    public void Whatever_the_method_or_else_the_advice_leads_to_it(int classes)
    {
        foreach (int seed in Enumerable.Range(1 + classes, Effort.Of(1, 5)))
        {
            DrawnTable table = Draw(seed, classes);
            // Outside long runs, the three kinds of target share the methods among them.
            IEnumerable<string> methods = Offered.Where((_, k) => Effort.IsLong || k % 3 == Math.Max(0, classes - 1));
            foreach (string method in methods.Union(s_exact))
            {
                string[] refusing = [.. s_forOtherLosses, .. classes == 0 ? [] : s_dual];
                if (refusing.Contains(method))
                    Should.Throw<InputException>(() => New(method), method);
                else
                    ShouldArrive(table, method, $"{method}, seed {seed}");
            }
        }
    }

    /// <summary>A network has no coefficients to compare, so its loss stands for its predictions.</summary>
    [Fact]
    public void And_the_network_of_peers_predicts_about_as_well()
    {
        Draw(1, classes: 3);

        Summary network = Runner.Run(New("peers"), new() { Folder = _bench["out"] }).Summary;
        Summary pooled = Train(New("newton")).Summary;

        network.TestLoss!.Value.ShouldBeLessThan(1.15 * pooled.TestLoss!.Value);
    }

    [Theory]
    [InlineData("dadao", true), InlineData("async-fedavg", true), InlineData("adom-plus", true), InlineData("msda", true)]
    [InlineData("sea-omd", true), InlineData("adagrad", true)]
    [InlineData("dadao", false), InlineData("async-fedavg", false), InlineData("extra", false), InlineData("sea-omd", false)]
    public void Wherever_the_zero_of_the_target_lies_at_every_moment(string method, bool isFree)
    {
        bool learns = FirstExperiment.Find(method) is LearnerOptions;
        string[] centred = ["problem.free-intercept=false", "problem.standardise=true"];
        string[] changes = [learns ? "stop.rounds=300" : "stop.time=20", .. isFree ? [] : centred];
        // Only fixed constants take the same steps. The next test has the adaptive ones.
        changes = method == "dadao" ? [.. s_tuned, .. changes] : changes;
        // Without a penalty, a text column would leave many optima.
        changes = isFree || learns ? changes : [.. changes, "problem.l2=0", "problem.drop=ward"];

        (Vector<double> scores, Summary summary) = Run(1, 0);
        (Vector<double> moved, Summary ofMoved) = Run(1000, 1e8);

        ((moved - 1e8) / 1000 - scores).InfinityNorm().ShouldBeLessThan(1e-6);
        if (learns)
            ofMoved.Loss!.Value.ShouldBe(1e6 * summary.Loss!.Value, 1);
        else
            ofMoved.Error.ShouldBe(summary.Error, 1e-4 * summary.Error + 1e-15);

        (Vector<double>, Summary) Run(double unit, double zero)
        {
            DrawnTable table = new DrawnTable(1, classes: 0).InUnits(unit, zero);
            table.Write(_bench);
            TrainingResult result = Train(New(method, changes));
            return (DrawnTable.Scores(result.Model!, [.. table.Rows])[0], result.Summary);
        }
    }

    /// <summary>Their first steps follow the length of the model, and so its zero. The result and its cost must not.</summary>
    [Theory]
    [InlineData(1000, 1e8, true), InlineData(1e-3, 100, true), InlineData(1e6, 0, true), InlineData(1e-6, 0, true)]
    [InlineData(1000, 1e8, false)]
    public void And_adaptive_constants_reach_it_as_soon_in_any_units(double unit, double zero, bool isFree)
    {
        string[] changes = isFree ? [] : ["problem.free-intercept=false", "problem.l2=0", "problem.drop=ward"];

        (Vector<double> scores, Summary summary) = Run(1, 0);
        (Vector<double> moved, Summary ofMoved) = Run(unit, zero);

        (ofMoved.Constants, ofMoved.StopReason).ShouldBe(("adaptive", StopReason.Goal));
        ((moved - zero) / unit - scores).InfinityNorm().ShouldBeLessThan(1e-4);
        ofMoved.Time.ShouldBeLessThan(1.5 * summary.Time);

        (Vector<double>, Summary) Run(double inUnit, double fromZero)
        {
            DrawnTable table = new DrawnTable(1, classes: 0).InUnits(inUnit, fromZero);
            table.Write(_bench);
            TrainingResult result = Train(New("dadao", changes));
            return (DrawnTable.Scores(result.Model!, [.. table.Rows])[0], result.Summary);
        }
    }

    [Fact]
    public void And_a_learner_writes_its_predictions_in_the_units_of_the_file()
    {
        DrawnTable table = Draw(1, classes: 0);
        (double least, double most) = (table.Rows.Min(row => row.Target), table.Rows.Max(row => row.Target));

        Runner.Run(New("sea-omd", "stop.rounds=200", "record.predictions=true"), new() { Folder = _bench["out"] });

        double[] targets = _bench.Column("predictions.csv", "target");
        targets.ShouldAllBe(target => table.Rows.Any(row => Math.Abs(row.Target - target) < 1e-9 * (most - least)));
        _bench.Column("predictions.csv", "prediction")[0].ShouldBe(table.Rows.Average(row => row.Target), 1e-6 * (most - least));
    }

    [Theory]
    [InlineData(0), InlineData(3)]
    public void And_every_family_goes_on_from_it(int classes)
    {
        DrawnTable table = Draw(1, classes);
        // This model has other reference levels and other means than the runs that start from it.
        Runner.Run(New(null, "problem.l2=0.01", "problem.reference=[ward=west]"), new() { Folder = _bench["last"] });
        TrainedModel last = ModelFile.Read(_bench["last/model.json"]);
        Vector<double>[] scores = DrawnTable.Scores(last, [.. table.Rows]);

        foreach (string method in (string[])["dadao", "extra", "async-fedavg", "lbfgs", "sea-omd", "adagrad"])
        {
            bool learns = FirstExperiment.Find(method) is LearnerOptions;
            using Setup setup = Setup.Of(
                New(method, "start.from=last/model.json", learns ? "record.average-from=null" : "problem.test=0.3")
            );
            double[] start = setup is FitSetup fit ? fit.Parts.Start! : FirstModel(setup);
            table.Distance(DrawnTable.Scores(setup.LinearModel(start)!, [.. table.Rows]), scores).ShouldBeLessThan(1e-8, method);
        }
        foreach (string standardise in (string[])["true", "false"])
        {
            using FitSetup fit = FitSetup.Of(New(null, "start.from=last/model.json", $"problem.standardise={standardise}"), null);
            TrainedModel first = fit.LinearModel(fit.Parts.Centres?.Uncentred(fit.Parts.Start!) ?? fit.Parts.Start!);
            table.Distance(DrawnTable.Scores(first, [.. table.Rows]), scores).ShouldBeLessThan(1e-8);
        }

        static double[] FirstModel(Setup setup)
        {
            using Runnable run = setup.Begin();
            return run.Result;
        }
    }

    /// <summary>The first class is the baseline of <c>newton</c>, so its intercepts do not add up to 0.</summary>
    [Theory]
    [InlineData("start.from=auto")]
    [InlineData("start.from=last/model.json")]
    [InlineData("start.from=last/model.json", "problem.regulariser={ l1: 0.01 }")]
    [InlineData("start.from=last/model.json", "problem.domain={ ball: 0.5 }")]
    public void And_free_intercepts_of_several_classes_have_one_optimum(params string[] changes)
    {
        Draw(1, classes: 3);
        Runner.Run(New(null), new() { Folder = _bench["last"] });

        Summary summary = Train(New("dadao", [.. changes, "problem.l2=0.05", "stop={ error: 1e-14, time: 20000 }"])).Summary;

        summary.StopReason.ShouldBe(StopReason.Error);
    }

    [Theory, InlineData(0), InlineData(3)]
    public void And_a_fit_with_reference_levels_starts_near_the_optimum(int classes)
    {
        Draw(1, classes);
        Runner.Run(New(null, "problem.l2=1e-6"), new() { Folder = _bench["last"] });
        Experiment warm = New("extra", "start.from=last/model.json", "problem.test=null", "problem.l2=1e-6", "stop.time=1");

        Train(warm).Summary.Error.ShouldBeLessThan(1e-2);
        Should.Throw<InputException>(() => Runner.Run(warm, new() { Folder = _bench["last"] })).Message.ShouldContain("would replace");
    }

    [Fact]
    public void And_a_run_from_its_own_optimum_has_reached_its_goal_at_once()
    {
        Draw(1, classes: 0);
        Runner.Run(New("extra"), new() { Folder = _bench["last"] });

        Summary again = Train(New("dadao", "start.from=last/model.json", "stop.error=1e-12")).Summary;
        TrainingResult longer = Train(New("dadao", "start.from=last/model.json", "stop={ time: 300 }"));

        (again.StopReason, again.Time).ShouldBe((StopReason.Error, 0));
        longer.Summary.StopReason.ShouldBe(StopReason.Time);
        longer.Summary.Error.ShouldBeLessThan(1e-2);
    }

    [Theory, InlineData("msda"), InlineData("continuized")]
    public void And_a_dual_method_stays_at_the_optimum_or_goes_there_from_another_model(string method)
    {
        DrawnTable table = Draw(1, classes: 0);
        Runner.Run(New("newton"), new() { Folder = _bench["last"] });
        Runner.Run(New("newton", "problem.l2=1"), new() { Folder = _bench["other"] });
        Experiment atOptimum = New(method, "start.from=last/model.json", "stop.time=2");
        Experiment fromOther = New(method, "start.from=other/model.json", "stop.error=1e-16", "stop.time=1e5");

        foreach (Experiment experiment in (Experiment[])[atOptimum, fromOther])
            Distance(table, experiment, Train(experiment).Model!).ShouldBeLessThan(1e-5);
    }

    [Theory, InlineData("dadao"), InlineData("fedavg")]
    public void And_a_start_in_other_units_is_no_divergence(string method)
    {
        DrawnTable table = new(1, classes: 0);
        table.InUnits(1e9, 0).Write(_bench);
        Runner.Run(New("newton"), new() { Folder = _bench["last"] });
        table.InUnits(1e-9, 0).Write(_bench);

        Summary summary = Train(New(method, "start.from=last/model.json", "stop.time=5")).Summary;

        summary.StopReason.ShouldBe(StopReason.Time);
        summary.Advice.ShouldNotBeNull().ShouldContain("remove start.from");
    }

    [Theory, InlineData("newton"), InlineData("lbfgs")]
    public void And_a_fit_reaches_it_from_a_model_that_saturates_the_loss(string method)
    {
        DrawnTable table = Draw(1, classes: 2);
        Runner.Run(New(method), new() { Folder = _bench["last"] });
        JsonNode model = JsonNode.Parse(File.ReadAllText(_bench["last/model.json"]))!;
        model["outputs"]![0]!["coefficients"]!["a"] = 1e8 * (double)model["outputs"]![0]!["coefficients"]!["a"]!;
        _bench.Write("far.json", model.ToJsonString());

        Experiment experiment = New(method, "start.from=far.json");

        Distance(table, experiment, Train(experiment).Model!).ShouldBeLessThan(Alike / 10);
    }

    [Fact]
    public void And_advice_only_while_the_loss_is_a_percent_above_the_least()
    {
        Draw(1, classes: 2);

        Summary[] runs =
        [
            .. ((int[])[20, 200, 1000]).Select(time => Train(New("fedavg", "problem.test=null", $"stop.time={time}")).Summary),
        ];

        runs.Select(run => run.Advice is not null).ShouldBe(runs.Select(run => run.Suboptimality > 0.01 * run.Loss));
        runs[0].Advice!.ShouldContain("; method: newton");
        runs[^1].Advice.ShouldBeNull();
    }

    [Fact]
    public void With_a_proof_only_where_the_loss_stays_strongly_convex()
    {
        string[] paper = ["method={ name: dadao, constants: paper }", "stop={ time: 5 }", "problem.l2=1"];
        DrawnTable table = Draw(1, classes: 2);
        Summary ofClasses = Train(New("dadao", [.. paper, "problem.test=null"])).Summary;
        Draw(1, classes: 0);
        using GossipSetup ofNumbers = GossipSetup.Of(New("dadao", paper));

        double p = table.Rows.Average(row => row.Target);
        ofClasses.Mu.ShouldBe(p * (1 - p) / 4, 1e-12);
        ofClasses.ProvenRate.ShouldBeNull();
        ofNumbers.Theory.Rate.ShouldBePositive();
        foreach (ITwiceDifferentiable f in ofNumbers.Problem.Objectives.Cast<ITwiceDifferentiable>())
        {
            Matrix<double> hessian = Matrix<double>.Build.Dense(f.Dimension, f.Dimension);
            f.AddHessian(ofNumbers.Problem.Optimum.Point, 1, hessian);
            hessian.Evd().EigenValues.Min(value => value.Real).ShouldBeInRange(f.Mu * (1 - 1e-9), 20 * f.Mu);
        }
    }

    /// <summary>A strong penalty leaves little but the intercepts, whose best values give every class its share of the rows.</summary>
    [Theory]
    [InlineData("method=extra")]
    [InlineData("method={ name: ad-psgd, decay: 1 }", "problem.batch=16")]
    [InlineData("method={ name: bo-rep, validation: 0.01, warm-start: 3000 }")]
    [InlineData("method={ name: lv-hba, validation: 0.01, penalty: 100 }")]
    [InlineData("graph=null", "clients.count=4", "method={ name: fedavg, protocol: diff2 }")]
    [InlineData("graph=null", "clients.count=4", "method={ name: fedavg, protocol: adadagrad }")]
    [InlineData("graph=null", "clients.count=4", "method={ name: fedavg, local: { steps: 2 }, protocol: { kind: curriculum, b: 0.999 } }")]
    [InlineData(
        "method={ name: dgd, step-size: 0.02 }",
        "privacy={ noise: 0.01, clip: 100, generator: seed }",
        "problem.loss=logistic",
        "problem.standardise=true",
        "clients.weights=samples"
    )]
    public void Whose_intercepts_no_penalty_shrinks(params string[] changes)
    {
        DrawnTable table = Draw(1, classes: 2);

        TrainingResult result = Train(New("extra", [.. changes, "problem.l2=10", "problem.test=null", "stop.time=3000"]));

        double p = table.Rows.Average(row => row.Target);
        result.Parameters[^1].ShouldBe(Math.Log(p / (1 - p)), 0.15);
        result.Summary.Loss!.Value.ShouldBe(-p * Math.Log(p) - (1 - p) * Math.Log(1 - p), 0.01);
    }

    [Theory]
    [
        InlineData("method=dadao", 2000, 1),
        InlineData("method=dadao", 100, 0),
        InlineData("method={ name: dadao, constants: paper }", 2000, 0)
    ]
    public void And_a_long_run_with_the_default_constants_names_the_faster_ones(string method, int time, int notes)
    {
        Draw(1, classes: 0);

        TrainingResult result = Train(
            New(
                "dadao",
                "purpose=paper",
                "graph=ring:4",
                "problem.loss=least-squares",
                "problem.l2=0.01",
                "method=null",
                method,
                $"stop={{ time: {time} }}"
            )
        );

        result.Warnings.Count(note => note.Contains("constants: auto } often needs")).ShouldBe(notes);
    }

    /// <summary>Runs the file of a method unchanged, and follows the advice if its model is not the pooled one.</summary>
    private void ShouldArrive(DrawnTable table, string method, string which)
    {
        Experiment experiment = New(method);
        TrainingResult result = Train(experiment);
        double distance = Distance(table, experiment, result.Model!);
        if (s_exact.Contains(method))
            distance.ShouldBeLessThan(Alike / 10, which);
        if (distance < Alike)
            return;
        string advice = result.Summary.Advice.ShouldNotBeNull($"{which} is {distance} off");
        if (NamedMethod().Match(advice) is { Success: true } named)
        {
            string[] graph = named.Groups[2].Success ? [$"graph={named.Groups[2]}", "clients=null"] : [];
            experiment = New(method, ["method=null", $"method={named.Groups[1]}", .. graph]);
        }
        else
        {
            advice.ShouldContain("a file without a method", customMessage: which);
            experiment = New(null);
        }
        Distance(table, experiment, Train(experiment).Model!).ShouldBeLessThan(Alike, $"{which}: {advice}");
    }

    [GeneratedRegex(@"method: (\w+)(?:, with graph: (\S+) instead of clients)?")]
    private static partial Regex NamedMethod();

    private static TrainingResult Train(Experiment experiment) => Trainer.Run(experiment, stop: TestContext.Current.CancellationToken);

    private DrawnTable Draw(int seed, int classes)
    {
        DrawnTable table = new(seed, classes);
        _answers = classes > 2 ? ["problem.loss=softmax"] : [];
        Dice dice = new(-seed);
        double unit = dice.Scale(1e-3, 1e3);
        (classes == 0 ? table.InUnits(unit, unit * dice.Scale(1e2, 1e5)) : table).Write(_bench);
        return table;
    }

    /// <summary>What <c>gossip new</c> writes for a method. A learner gets all rows in one file.</summary>
    private Experiment New(string? method, params string[] changes)
    {
        bool learns = FirstExperiment.Find(method) is LearnerOptions;
        int time = s_costly.Contains(method) ? 15 : 1000;
        FirstExperiment first = new(learns ? "rows.csv" : "sites", "y", Time: time)
        {
            Method = method,
            Purpose = method is null ? "estimates" : "predictions",
            Changes = learns || method is null ? _answers : [.. method == "peers" ? [] : _answers, "problem.test=0.2"],
        };
        return Experiment.Parse(first.Text(_bench["new.yaml"], new()), _bench["new.yaml"], changes);
    }

    /// <summary>How far a model's predictions are from those of the pooled fit of the experiment's training rows.</summary>
    private static double Distance(DrawnTable table, Experiment experiment, TrainedModel model)
    {
        IEnumerable<Table> trained = experiment.Problem.HeldOut is null ? [] : DataInspection.Read(experiment, new()).Nodes;
        HashSet<(string, int)> lines = [.. trained.SelectMany(site => site.Lines!.Select(line => (Path.GetFileName(site.Source), line)))];
        DrawnTable.Row[] rows = [.. table.Rows.Where(row => lines.Count == 0 || lines.Contains((row.File, row.Line)))];
        return table.Distance(model, rows);
    }
}

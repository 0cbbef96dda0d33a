using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Running;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>An experiment with no key but its data and its target, against ridge regression by dense algebra.</summary>
public sealed class The_shortest_file : IDisposable
{
    private const string Text = "problem: { data: rows.csv, target: y }";

    private readonly Bench _bench = new("");

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("seed=1"), InlineData("problem.data=sites"), InlineData("method={ name: lbfgs, tolerance: 1e-4 }")]
    [InlineData("graph=ring:4"), InlineData("problem.data=sites", "graph=path:3"), InlineData("clients.count=4")]
    public void Gives_one_model_with_unscaled_indicators_whatever_runs_it(params string[] changes)
    {
        Sale[] sales = WriteSales(600);

        TrainingResult result = Train(changes);

        Vector<double> expected = Design(sales) * Ridge(Design(sales), Targets(sales), strength: 1);
        (Predict(result.Model!) - expected).InfinityNorm().ShouldBeLessThan(0.01);
        result.Warnings.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("newton", "predictions", "seed=1")]
    [InlineData("newton", "estimates", "problem.formula=y ~ price", "graph=ring:4")]
    [InlineData("newton", "estimates", "method=newton")]
    [InlineData("newton", "predictions", "method=newton", "problem.l2=0.1")]
    [InlineData("newton", "predictions", "graph=ring:4", "problem.offset=price")]
    [InlineData("dadao", "predictions", "graph=ring:4")]
    [InlineData("dadao", "predictions", "exchange.bits=8")]
    [InlineData("async-fedavg", "predictions", "clients=4")]
    [InlineData("fedavg", "predictions", "clients=4", "stop.rounds=9")]
    [InlineData("fedavg", "predictions", "clients=4", "method.aggregator={ kind: median, liars: 1 }")]
    [InlineData("sea-omd", "predictions", "problem={ stream: { file: rows.csv }, target: y }")]
    [InlineData("sea-omd", "paper", "problem={ stream: { kind: iid } }")]
    public void Gets_the_method_and_the_purpose_that_its_shape_asks_for(string method, string purpose, params string[] changes)
    {
        WriteSales(100);

        Experiment experiment = Read(changes);

        (experiment.Method.Name, experiment.Purpose).ShouldBe((method, purpose));
    }

    [Theory]
    [InlineData("seed=1"), InlineData("graph=ring:4"), InlineData("clients=4"), InlineData("purpose=estimates")]
    [InlineData("problem.loss=huber"), InlineData("problem.bias=false"), InlineData("problem.scale=10", "method=lbfgs")]
    public void Is_stored_with_all_its_defaults(params string[] changes)
    {
        WriteSales(100);
        Experiment first = Read(changes);
        _bench.Write("out/experiment.yaml", first.ResolvedFor(_bench["out"]));
        File.Delete(_bench["rows.csv"]);

        Experiment.Read(_bench["out/experiment.yaml"]).Settings().ShouldBe(first.Settings());
    }

    /// <summary>The evidence is the likelihood of y ~ N(intercept, σ²(I + 2XXᵀ/λ)), whose maximum a grid finds.</summary>
    [Theory, InlineData(0.2), InlineData(0.5)]
    public void Takes_the_penalty_of_the_greatest_evidence_on_a_short_table(double signal)
    {
        const int Rows = 80;
        Dice dice = new(1);
        Matrix<double> x = Standardised(Matrix<double>.Build.Dense(Rows, 40, (_, _) => dice.Normal()));
        Vector<double> y =
            x * Vector<double>.Build.Dense(40, _ => signal * dice.Normal()) + Vector<double>.Build.Dense(Rows, _ => dice.Normal());
        _bench.Write("rows.csv", x.InsertColumn(40, y).ToRowArrays());
        y -= y.Average();

        using Setup setup = Setup.Of(Read("problem.target=null"));

        double best = Enumerable.Range(0, 200).Select(k => Math.Pow(10, k / 50.0)).MaxBy(Evidence);
        (setup.Features!.ChosenL2!.Value * Rows).ShouldBe(best, 0.15 * best);

        double Evidence(double strength)
        {
            var spread = (Matrix<double>.Build.DenseIdentity(Rows) + 2 / strength * x * x.Transpose()).Cholesky();
            return -(Rows - 1) * Math.Log(y * spread.Solve(y)) - spread.DeterminantLn;
        }
    }

    [Fact]
    public void Counts_a_weight_as_so_many_rows()
    {
        (string Line, int Rows)[] cells = [("a,1.5", 300), ("a,4.5", 100), ("b,2.5", 50), ("b,9.5", 250)];
        _bench.Write("rows.csv", "shop,y\n" + string.Concat(cells.SelectMany(cell => Enumerable.Repeat($"{cell.Line}\n", cell.Rows))));
        _bench.Write("counted.csv", "shop,y,n\n" + string.Concat(cells.Select(cell => $"{cell.Line},{cell.Rows}\n")));

        TrainedModel counted = Train("problem.data=counted.csv", "problem.row-weights=n").Model!;

        (Predict(counted) - Predict(Train().Model!)).InfinityNorm().ShouldBeLessThan(1e-8);
    }

    [Fact]
    public void Keeps_a_column_of_many_texts_and_one_of_different_whole_numbers()
    {
        Dice dice = new(1);
        IEnumerable<string> rows = Enumerable
            .Range(0, 3000)
            .Select(k => $"s{k % 600},{k},{k % 600 % 7 + 0.002 * k + 0.1 * dice.Normal()}\n");
        _bench.Write("rows.csv", "shop,dose,y\n" + string.Concat(rows));

        Summary summary = Train("problem.test=0.1").Summary;

        summary.Method.ShouldBe("lbfgs");
        summary.TestR2!.Value.ShouldBeGreaterThan(0.95);
    }

    [Fact]
    public void Lets_a_learner_find_the_slope_of_a_column_with_a_wild_cell()
    {
        Dice dice = new(1);
        IEnumerable<double> numbers = Enumerable.Range(0, 3000).Select(_ => dice.Normal());
        WriteRows(numbers.Select((a, k) => (k == 1500 ? 5e19 : a, 2 * a + 0.3 * dice.Normal())));

        TrainedModel model = Train("problem={ stream: { file: rows.csv }, target: y }").Model!;

        model.Terms[0].Coefficients[0].ShouldBe(2, 0.1);
        model.Terms[0].Intercept.ShouldBe(0, 0.1);
    }

    [Theory, InlineData(0.3), InlineData(500)]
    public void Lets_a_server_reach_the_fit_of_counts(double usual)
    {
        Dice dice = new(1);
        IEnumerable<double> numbers = Enumerable.Range(0, 600).Select(_ => dice.Normal());
        WriteRows(numbers.Select(a => (a, Math.Round(usual * Math.Exp(a / 2 + dice.Normal() / 2)))));

        LinearOutput found = Train("problem.loss=poisson", "clients=4").Model!.Terms[0];

        LinearOutput fit = Train("problem.loss=poisson").Model!.Terms[0];
        found.Coefficients[0].ShouldBe(fit.Coefficients[0], 1e-3);
        found.Intercept.ShouldBe(fit.Intercept, 1e-3);
    }

    [Theory, InlineData("dadao"), InlineData("ad-psgd")]
    public void Has_gradients_that_take_time_where_it_describes_machines(string method)
    {
        WriteSales(200);

        Read($"method={method}", "nodes.speed={ 0: 0.2 }").Nodes.TimedGradients.ShouldBe(true);
        Read($"method={method}", "links.latency=2").Nodes.TimedGradients.ShouldBe(true);
        Read($"method={method}").Nodes.TimedGradients.ShouldBeNull();
    }

    [Fact]
    public void Fails_where_its_method_misses_its_own_goal_but_not_at_a_given_time()
    {
        WriteSales(100);
        string[] unreachable = ["graph=path:2", "stop.excess-loss=1e-300", "problem.dtype=float32"];

        Should.Throw<RunFailedException>(() => Train(unreachable));

        Train([.. unreachable, "stop.time=2"]).Summary.StopReason.ShouldBe(StopReason.Time);
    }

    [Fact]
    public void Has_reached_its_goal_where_rounding_hides_only_a_finer_tolerance()
    {
        WriteSales(100);

        Train("method={ name: lbfgs, tolerance: 1e-300 }").Summary.MissedGoal.ShouldBeFalse();
    }

    [Fact]
    public void Names_a_wild_cell_that_would_flatten_its_column_for_learners_on_a_graph()
    {
        WriteRows(Enumerable.Range(0, 3000).Select(k => (k == 1500 ? 5e19 : Math.Sin(k), Math.Cos(k))));

        Should
            .Throw<InputException>(() => Train("problem={ stream: { file: rows.csv }, target: y }", "graph=ring:4"))
            .Message.ShouldContain("line 1502: found a number in column a");
    }

    [Fact]
    public void Asks_about_many_texts_among_the_numbers_of_its_target()
    {
        _bench.Write(
            "rows.csv",
            "a,y\n" + string.Concat(Enumerable.Range(0, 200).Select(k => $"{k}.5,{(k % 5 == 0 ? "pending" : k % 2)}\n"))
        );

        Should.Throw<InputException>(() => Read()).Message.ShouldContain("'pending' among the numbers of the target");
    }

    [Fact]
    public void Takes_a_column_for_an_id_in_all_files_or_in_none()
    {
        foreach (int site in (int[])[1, 2])
            _bench.Write(
                $"sites/{site}.csv",
                "hospital_id,NODE_ID,has_id,y\n" + string.Concat(Enumerable.Range(0, 50).Select(k => $"{site},{k},{k % 2},{k}.5\n"))
            );

        Train("problem.data=sites").Model!.Terms[0].Coefficients.Count.ShouldBe(1);
    }

    [Fact]
    public void Has_no_doubt_about_dates_with_leading_zeros()
    {
        IEnumerable<string> rows = Enumerable.Range(0, 100).Select(k => $"{1 + k % 28:00}/{1 + k % 9:00}/2021,{k}.5\n");
        _bench.Write("rows.csv", "when,y\n" + string.Concat(rows));

        Train().Warnings.ShouldBeEmpty();
    }

    [Fact]
    public void Gives_a_named_DADAO_what_it_needs_beside_other_keys()
    {
        WriteRows(Enumerable.Range(0, 200).Select(k => (Math.Sin(k), (double)(k % 2))));

        Read("method=dadao", "problem.regulariser.l1=0.01").Problem.L2.ShouldBe(0.005);
        Read("method=dadao", "purpose=estimates", "stop.excess-loss=1e-9").Start.FarLevels.ShouldBeTrue();
    }

    [Fact]
    public void Takes_no_unit_from_the_files_of_only_some_nodes()
    {
        WriteSales(100);

        Read("problem.data=sites", "problem.loss=huber", "graph=ring:3").Source.Has("problem.delta").ShouldBeTrue();
        Read("problem.data=sites", "problem.loss=huber", "graph=ring:4").Source.Has("problem.delta").ShouldBeFalse();
    }

    [Theory]
    [InlineData("problem.delta", "problem.loss=huber"), InlineData("problem.delta", "problem.loss=huber", "problem.data=sites/a*.csv")]
    [InlineData("method.domain.ball", "problem={ stream: { file: rows.csv }, target: y }", "method=ogd")]
    [InlineData("problem.stream.count-unit", "problem={ stream: { file: rows.csv, loss: poisson }, target: y }")]
    public void Gives_invited_sites_the_unit_of_its_targets(string key, params string[] changes)
    {
        WriteSales(100);
        File.WriteAllText(_bench["run.yaml"], Text);

        Experiment invited = Sites
            .Invitations.Make(_bench["run.yaml"], changes.Select(Change.OfOption), [], authority: null, sites: 3)
            .Experiment;

        invited.Source.ChoiceAt(key).ShouldBe(Read(changes).Source.ChoiceAt(key).ShouldNotBeNull());
    }

    [Fact]
    public void Keeps_the_rounds_that_a_network_is_given()
    {
        _bench.Write("rows.csv", "a,y\n1,0\n2,1\n");

        TrainingTime.IsOpen(Read("problem.loss=torch", "clients=2")).ShouldBeTrue();
        TrainingTime.IsOpen(Read("problem.loss=torch", "clients=2", "stop.rounds=500")).ShouldBeFalse();
    }

    [Theory, InlineData("method=a2cid2"), InlineData("method=async-fedavg", "clients=4")]
    public void Gives_a_network_its_schedule_with_a_named_method_too(params string[] changes)
    {
        _bench.Write("rows.csv", "a,y\n1,0\n2,1\n");

        Read(["problem.loss=torch", .. changes]).StepSchedule.ShouldNotBeNull();
    }

    private static Matrix<double> Standardised(Matrix<double> x) =>
        Matrix<double>.Build.DenseOfColumnVectors(
            x.EnumerateColumns()
                .Select(column => column - column.Average())
                .Select(column => column * Math.Sqrt(column.Count) / column.L2Norm())
        );

    /// <summary>The standardised price and day, an indicator for each shop, and the intercept.</summary>
    private static Matrix<double> Design(Sale[] sales)
    {
        double mean = sales.Average(sale => sale.Price)!.Value;
        string[] shops = [.. sales.Select(sale => sale.Shop).Distinct()];
        Matrix<double> numbers = Matrix<double>.Build.Dense(sales.Length, 2, (r, k) =>
            k == 0 ? sales[r].Price ?? mean : sales[r].Day.DayNumber
        );
        return Standardised(numbers)
            .Append(
                Matrix<double>.Build.Dense(sales.Length, shops.Length + 1, (r, k) => k == shops.Length || sales[r].Shop == shops[k] ? 1 : 0)
            );
    }

    private static Vector<double> Targets(Sale[] sales) => Vector<double>.Build.DenseOfEnumerable(sales.Select(sale => sale.Y));

    /// <summary>The minimiser of |Ax − y|² + strength·|x|²/2, in which the last coefficient is free.</summary>
    private static Vector<double> Ridge(Matrix<double> a, Vector<double> y, double strength) =>
        (
            a.Transpose() * a
            + Matrix<double>.Build.DenseDiagonal(a.ColumnCount, a.ColumnCount, k => k + 1 < a.ColumnCount ? strength / 2 : 0)
        ).Solve(a.Transpose() * y);

    private Vector<double> Predict(TrainedModel model)
    {
        Table rows = ModelRows.Read(_bench["rows.csv"], model).Rows;
        LinearOutput term = model.Terms[0];
        return Vector<double>.Build.Dense(rows.Rows, r => term.Intercept + term.Coefficients.Select((c, k) => c * rows.At(r, k)).Sum());
    }

    private void WriteRows(IEnumerable<(double A, double Y)> rows) =>
        _bench.Write("rows.csv", "a,y\n" + string.Concat(rows.Select(row => FormattableString.Invariant($"{row.A},{row.Y}\n"))));

    private Experiment Read(params string[] changes) => Experiment.Parse(Text, _bench["run.yaml"], changes);

    private TrainingResult Train(params string[] changes) => Trainer.Run(Read(changes), stop: TestContext.Current.CancellationToken);

    /// <summary>
    /// Writes rows with an id, a name, months, gaps and rare shops, as one file and as three of unequal sizes and slopes.
    /// </summary>
    private Sale[] WriteSales(int count)
    {
        Dice dice = new(count);
        Sale[] sales = [.. Enumerable.Range(0, count).Select(Draw)];
        string[] lines =
        [
            .. sales.Select((sale, k) => FormattableString.Invariant($"{k},buyer {k},{sale.Day:O},{sale.Shop},{sale.Price},{sale.Y}\n")),
        ];
        (string File, Range Rows)[] files = [("rows", ..), ("sites/a", ..20), ("sites/b", 20..60), ("sites/c", 60..)];
        foreach ((string file, Range rows) in files)
            _bench.Write($"{file}.csv", "order_id,buyer,month,shop,price,y\n" + string.Concat(lines[rows]));
        return sales;

        Sale Draw(int k)
        {
            double price = 50 + 10 * dice.Normal();
            string shop =
                k % 97 == 5 ? $"stall {k}"
                : k is 7 or 70 ? "kiosk"
                : $"shop {k % 5}";
            double y = 1000 + (k < 20 ? 0.3 : 0.1) * (price - 50) + k % 5 + 0.1 * (k % 24) + dice.Normal();
            return new(new DateOnly(2020, 1, 1).AddMonths(k % 24), shop, k % 13 == 0 ? null : price, y);
        }
    }

    private sealed record Sale(DateOnly Day, string Shop, double? Price, double Y);
}

using Gossip.Core;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Tests;

public sealed class ProblemOptionsTests : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("linear_n16_s0")]
    [InlineData("logistic_n16_s0")]
    public void A_folder_with_a_problem_file_needs_no_further_settings(string name)
    {
        Problem problem = new ProblemOptions { Data = TestData.Of(name) }.Build();
        ProblemFacts facts = ProblemFacts.TryRead(TestData.Of(name))!;
        (problem.Nodes, problem.Dimension).ShouldBe((16, 10));
        (problem.Mu, problem.L).ShouldBe((facts.Mu!.Value, facts.L!.Value));
        problem.Start.ShouldBe(facts.Start);
        problem.Notes.ShouldBeEmpty();
        problem.Objectives[0].ShouldBeAssignableTo<IFiniteSum>()!.L2.ShouldBe(name[1] == 'o' ? 1 : 0);
        double[] optimum = problem.Optimum.Point[..10];
        Some.RelativeError(optimum, facts.Optimum!).ShouldBeLessThan(name[1] == 'o' ? 1e-6 : 1e-12);
        double distance = facts.Start!.Average(x0 => Math.Pow(Some.Norm(Some.Minus(x0, optimum)), 2));
        distance.ShouldBe(D0(name), 1e-6 * distance);
    }

    [Fact]
    public void Settings_win_over_the_problem_file()
    {
        ProblemOptions options = new() { Data = TestData.Of("logistic_n16_s0") };
        Problem own = (options with { Mu = 0.5, L = 7 }).Build();
        (own.Mu, own.L).ShouldBe((0.5, 7));
        Problem other = (options with { L2 = 0.25 }).Build();
        other.Mu.ShouldBe(0.25);
        other.L.ShouldBe(0.25 + 0.7128428916742848, 1e-9);
        other.Notes.ShouldHaveSingleItem().ShouldContain("ignored");
        (options with { Loss = "least-squares", Bias = true }).Build().Dimension.ShouldBe(11);
    }

    [Fact]
    public void A_wildcard_takes_the_files_it_matches()
    {
        foreach (string name in new[] { "node-0.csv", "node-1.csv", "other.csv", "notes.txt" }) _folder.Write(name, "a,y\n1,3\n");
        ProblemOptions options = new() { Folder = _folder.Path, Data = "node-*", Loss = "least-squares" };
        options.NodesInData().ShouldBe(2);
        options.Build().Nodes.ShouldBe(2);
        (options with { Data = "." }).Build().Nodes.ShouldBe(3);
    }

    [Fact]
    public void One_file_is_split_over_nodes_and_standardised_over_all_of_them()
    {
        ProblemOptions options = new()
        {
            Data = Breast(), Loss = "logistic", Nodes = 8, L2 = 0.01, Standardise = true, Bias = true,
            Split = new Split(SplitKind.Dirichlet, 0.5),
        };
        options.NodesInData().ShouldBeNull();
        Problem problem = options.Build();
        (problem.Nodes, problem.Dimension, problem.Mu).ShouldBe((8, 31, 0.01));
        problem.Objectives.Sum(f => ((IFiniteSum)f).Rows).ShouldBe(569);
        problem.Optimum.Residual.ShouldBeLessThan(1e-14);
        Problem other = (options with { Seed = 2 }).Build();
        other.Optimum.Point.ShouldNotBe(problem.Optimum.Point);
    }

    [Fact]
    public void Minibatches_change_gradients_but_neither_value_nor_optimum()
    {
        ProblemOptions options = new() { Data = Breast(), Loss = "logistic", Nodes = 4, L2 = 0.1, Standardise = true };
        Problem exact = options.Build(), sampled = (options with { Batch = 16 }).Build();
        double[] x = Some.Point(30, 0.1), g = new double[32], h = new double[32];
        sampled.Value(x).ShouldBe(exact.Value(x));
        exact.Gradient(x, g);
        sampled.Gradient(x, h);
        h.ShouldBe(g);
        sampled.Optimum.Point.ShouldBe(exact.Optimum.Point);
        Some.Gradient(sampled.Objectives[0], x, 1).ShouldNotBe(Some.Gradient(exact.Objectives[0], x, 1));
        // nodes have streams of their own
        ((Minibatch)sampled.Objectives[0]).Row(0, 0).ShouldNotBe(((Minibatch)sampled.Objectives[1]).Row(0, 0));
    }

    [Fact]
    public void Quadratics_come_one_a_row_and_their_optimum_is_the_weighted_mean_of_centres()
    {
        ProblemOptions options = new() { Data = _folder.Write("q.csv", "a,c1,c2\n1,0,4\n3,8,0\n"), Loss = "quadratic" };
        options.NodesInData().ShouldBe(2);
        Problem problem = options.Build();
        (problem.Mu, problem.L).ShouldBe((1, 3));
        problem.Optimum.Point[0].ShouldBe(6, 1e-14);
        problem.Optimum.Point[1].ShouldBe(1, 1e-14);
        // F(x*) = mean of a/2 |c − x*|²: (1/2 (36 + 9) + 3/2 (4 + 1)) / 2
        problem.Optimum.Value.ShouldBe(15, 1e-13);
        Message(options with { Nodes = 3 }).ShouldBe($"{options.Data}: found 2 rows, expected 3, one for each node of the graph");
        _folder.Write("q.csv", "a,c1\n1,0\n-1,8\n");
        Message(options).ShouldBe($"{options.Data}, line 3: found curvature -1, expected a positive number");
    }

    [Fact]
    public void Labels_are_mapped_to_signs_whichever_way_they_are_written()
    {
        ProblemOptions options = new() { Data = _folder.Write("t.csv", "x,y\n1,0\n2,1\n"), Loss = "logistic", Nodes = 1 };
        double[] x = Some.Point(1);
        double value = options.Build().Value(x);
        _folder.Write("t.csv", "x,y\n1,-1\n2,1\n");
        options.Build().Value(x).ShouldBe(value);
    }

    [Theory]
    [InlineData("logistic", "x,y\n1,0\n2,1\n3,2\n", "t.csv, line 4: found label 2, expected two classes; problem.positive selects one against the rest")]
    [InlineData("logistic", "x,y\n1,0.5\n", "t.csv, line 2: found label 0.5, expected two classes; problem.target selects the column of labels, and problem.categories: N accepts up to N codes")]
    [InlineData("logistic", "x,y\n1,1\n2,1\n", "t.csv: found only label 1 in all rows, expected two classes")]
    [InlineData("logistic", "x,y\n1,0\n2,0\n", "t.csv: found only label 0 in all rows, expected two classes")]
    [InlineData("softmax", "x,y\n1,0\n2,0\n", "t.csv: found only label 0 in all rows, expected two classes or more")]
    [InlineData("softmax", "x,y\n1,0\n2,1.5\n", "t.csv, line 3: found label 1.5, expected a class number 0, 1, 2, …; problem.target selects the column of labels, and problem.categories: N accepts up to N codes")]
    [InlineData("least-squares", "x,y\n1,0\n", "t.csv: found 1 rows, expected at least one for each of 2 nodes")]
    [InlineData("leastsquares", "x,y\n1,0\n", "loss: found 'leastsquares', expected {losses}, quadratic, torch (did you mean 'least-squares'?)")]
    public void Unfit_data_are_told(string loss, string text, string message)
    {
        _folder.Write("t.csv", text);
        Message(new() { Folder = _folder.Path, Data = "t.csv", Loss = loss, Nodes = 2 }).Replace(_folder.Path + "/", "").ShouldBe(message.Replace("{losses}", Catalogue.Names<RowsLoss>(), StringComparison.Ordinal));
    }

    [Fact]
    public void Unfit_folders_are_told()
    {
        ProblemOptions options = new() { Data = _folder.Path, Loss = "least-squares" };
        Message(options).ShouldStartWith($"{_folder.Path}: found no data files, expected one file per node (.csv");
        _folder.Write("0.csv", "a,b,y\n1,2,3\n");
        _folder.Write("1.csv", "a,y\n1,2\n");
        Message(options).ShouldBe(
            $"{_folder.Of("1.csv")}: found no column 'b', expected the columns of 0.csv; problem.columns selects the common ones");
        _folder.Write("1.csv", "b,a,y\n1,2,3\n");
        options.ReadTables().Nodes[1].Features.ShouldBe([2, 1]);
        _folder.Write("1.csv", "a,b,y\n1,2,3\n");
        options.Build().Nodes.ShouldBe(2);
        Message(options with { Nodes = 3 }).ShouldBe($"{_folder.Path}: found 2 files, expected 3, one for each node of the graph");
        Message(options with { Data = _folder.Of("2.csv") }).ShouldBe($"{_folder.Of("2.csv")}: found no such file or folder, expected data (did you mean '0.csv'?)");
        Message(options with { Loss = null }).ShouldBe($"loss: found nothing, expected {Catalogue.Names<RowsLoss>()}, quadratic, torch");
    }

    [Fact]
    public void A_broken_problem_file_is_told()
    {
        _folder.Write("0.csv", "a,y\n1,3\n");
        ProblemOptions options = new() { Data = _folder.Path, Loss = "least-squares" };
        string path = _folder.Write("problem.json", "{\n \"mu\": 1,\n x }");
        Message(options).ShouldBe($"{path}, line 3: found invalid JSON, expected an object with task, mu, L, x0");
        _folder.Write("problem.json", "[1]");
        Message(options).ShouldBe($"{path}: found no object, expected an object with task, mu, L, x0");
        _folder.Write("problem.json", "{\"mu\": \"one\"}");
        Message(options).ShouldBe($"{path}, mu: found string, expected a number");
        _folder.Write("problem.json", "{\"x0\": [[1], [2]]}");
        Message(options).ShouldBe($"{path}, x0: found 2 points, expected 1, one per node");
        _folder.Write("problem.json", "{\"x0\": [[1, 2]]}");
        Message(options).ShouldBe($"{path}, x0: found 2 numbers for node 0, expected 1");
    }

    [Fact]
    public void Constants_of_a_problem_file_hold_for_its_rows_as_they_are()
    {
        _folder.Write("0.csv", "a,y\n1,3\n1,2\n2,2\n");
        _folder.Write("problem.json", "{\"mu\": 1, \"L\": 4}");
        ProblemOptions options = new() { Data = _folder.Path, Loss = "least-squares" };
        options.Build().L.ShouldBe(4);
        // mean of a² is 2, and f'' twice that, times 10² for features that are divided by 0.1
        Problem scaled = (options with { Scale = 0.1 }).Build();
        scaled.L.ShouldBe(400, 1e-9);
        scaled.Notes.ShouldContain("mu and L of problem.json are ignored: they belong to other settings");
        (options with { TestShare = 0.4 }).Build().L.ShouldNotBe(4);
    }

    [Fact]
    public void Unfit_numbers_are_told()
    {
        ProblemOptions options = new() { Data = Breast(), Loss = "logistic", Nodes = 2 };
        Message(options with { L2 = -1 }).ShouldBe("l2: found -1, expected 0 or more");
        Message(options with { Mu = 0 }).ShouldBe("mu: found 0, expected a positive number");
        Message(options with { L = double.NaN }).ShouldBe("l: found NaN, expected a positive number");
        Message(options with { L2 = 2, L = 1 }).ShouldBe("l: found 1, expected at least l2, which is 2");
        Message(options with { Mu = 2, L = 1 }).ShouldBe("mu: found 2, expected at most l, which is 1");
        Message(options with { Batch = 0 }).ShouldBe("batch: found 0, expected 1 or more");
        Message(options with { Nodes = 0 }).ShouldBe("nodes: found 0, expected 1 or more");
        Message(options with { Mu = 1e9 }).ShouldStartWith("problem: found mu 1000000000 above L");
        options.Build().Mu.ShouldBe(0);
    }

    private static string Message(ProblemOptions options) => Should.Throw<InputException>(() => options.Build()).Message;

    private static string Breast() => TestData.Of("../../examples/data/breast_cancer.csv");

    private static double D0(string name)
    {
        using var json = System.Text.Json.JsonDocument.Parse(File.ReadAllText(TestData.Of($"{name}/problem.json")));
        return json.RootElement.GetProperty("D0").GetDouble();
    }
}

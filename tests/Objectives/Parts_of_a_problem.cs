using Gossip.Core;

namespace Gossip.Objectives.Tests;

/// <summary>What a process with some of the nodes builds is what the whole has there, though the others' files are away.</summary>
public sealed class Parts_of_a_problem : IDisposable
{
    private readonly Folder _folder = new();

    public Parts_of_a_problem()
    {
        for (int node = 0; node < 4; node++)
            _folder.Write($"node-{node}.csv", "a,b,y\n" + string.Concat(Enumerable.Range(0, 8).Select(r => $"{Math.Sin(8 * node + r):R},{Math.Cos(5 * node + r):R},{(r + node) % 3}\n")));
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("least-squares", null, null, 1.0)]
    [InlineData("least-squares", null, 0.25, 1.0)]
    [InlineData("softmax", 3, null, 1.0)]
    [InlineData("softmax", 3, 0.25, 16.0)]
    public void Are_those_of_the_whole(string loss, int? classes, double? share, double scale)
    {
        ProblemOptions options = new() { Data = _folder.Path, Loss = loss, Nodes = 4, Classes = classes, TestShare = share, Scale = scale, L2 = 0.1, Batch = 2, Bias = true };
        Problem whole = options.Build();
        foreach (int gone in (int[])[0, 2]) File.Delete(_folder.Of($"node-{gone}.csv"));
        Problem part = options.BuildFor([3, 1], needsConstants: false);
        double[] x = [.. Enumerable.Range(0, Padding.Of(whole.Dimension)).Select(k => k < whole.Dimension ? 0.1 * k - 0.3 : 0)];
        double[] here = new double[x.Length], there = new double[x.Length];
        foreach ((int k, int node) in ((int[])[3, 1]).Index())
        {
            part.Objectives[k].Value(x).ShouldBe(whole.Objectives[node].Value(x));
            part.Objectives[k].Gradient(x, 5, here);
            whole.Objectives[node].Gradient(x, 5, there);
            here.ShouldBe(there);
        }
    }

    [Theory]
    [InlineData("logistic", MissingValues.Mean, null)]
    [InlineData("softmax", MissingValues.Indicator, 0.25)]
    [InlineData("softmax", MissingValues.Drop, null)]
    public void Follow_from_the_sums_of_nodes_whose_rows_are_away(string loss, MissingValues missing, double? share)
    {
        for (int node = 0; node < 4; node++)
        {
            // no node has all colours, and one has no gaps
            string Row(int r) => FormattableString.Invariant($"{(node > 0 && r == 3 ? "" : Math.Sin(7 * node + r))},{(r == 5 && node == 1 ? "" : new[] { "red", "blue", "green" }[(node + r % 2) % 3])},{r * r + node},{(r + node / 2) % 2}");
            _folder.Write($"node-{node}.csv", "a,colour,b,y\n" + string.Concat(Enumerable.Range(0, 8 + node).Select(r => Row(r) + "\n")).Replace(",0\n", ",no\n", StringComparison.Ordinal).Replace(",1\n", ",yes\n", StringComparison.Ordinal));
        }
        ProblemOptions options = new() { Data = _folder.Path, Loss = loss, Nodes = 4, TestShare = share, Scale = 2, Standardise = true, CountsRows = true, L2 = 0.1, Table = new() { Missing = missing } };
        Problem whole = options.Build();
        options.WriteSums().Count.ShouldBe(4);
        foreach (int gone in (int[])[0, 2]) File.Delete(_folder.Of($"node-{gone}.csv"));
        Problem part = options.BuildFor([3, 1], needsConstants: false);
        part.Dimension.ShouldBe(whole.Dimension);
        double[] x = [.. Enumerable.Range(0, Padding.Of(whole.Dimension)).Select(k => k < whole.Dimension ? 0.1 * k - 0.3 : 0)];
        double[] here = new double[x.Length], there = new double[x.Length];
        foreach ((int k, int node) in ((int[])[3, 1]).Index())
        {
            part.Objectives[k].Gradient(x, 0, here);
            whole.Objectives[node].Gradient(x, 0, there);
            for (int i = 0; i < x.Length; i++) here[i].ShouldBe(there[i], 1e-12);
        }
        Should.Throw<InputException>(() => (options with { Table = new() { Missing = missing, Drop = "b" } }).BuildFor([3], needsConstants: false)).Message.ShouldContain("node-0.sums.json: found sums for other settings");
        File.AppendAllText(_folder.Of("node-3.csv"), "1,red,2,no\n");
        Should.Throw<InputException>(() => options.BuildFor([3], needsConstants: false)).Message.ShouldContain("node-3.csv: found other rows than in the sums");
    }

    [Theory, InlineData(""), InlineData(", Encoding = windows-1252")]
    public void Take_stored_sums_whether_or_not_they_name_the_encoding(string stored)
    {
        for (int node = 0; node < 4; node++)
            _folder.Write($"node-{node}.csv", $"a,y\n{4 * node},1\n{4 * node + 2},2\n");
        ProblemOptions options = new()
        {
            Data = _folder.Path,
            Loss = "least-squares",
            Nodes = 4,
            Standardise = true,
        };
        foreach (string file in options.WriteSums())
            File.WriteAllText(file, File.ReadAllText(file).Replace(" }, test", $"{stored} }}, test", StringComparison.Ordinal));
        File.Delete(_folder.Of("node-0.csv"));
        options = options with { Table = new() { Encoding = "windows-1252" } };

        options.BuildFor([1], needsConstants: false).Features!.Shifts.ShouldBe([7]);
    }

    [Fact]
    public void Centre_their_targets_only_by_the_sums_of_all_nodes()
    {
        for (int node = 0; node < 4; node++) _folder.Write($"node-{node}.csv", $"a,y\n1,{100 * node}\n2,{100 * node + 2}\n");
        ProblemOptions options = new() { Data = _folder.Path, Loss = "least-squares", Nodes = 4, Bias = true };
        options.WriteSums();
        File.Delete(_folder.Of("node-0.csv"));
        options = options with { FreeIntercept = true };
        options.WriteSums();

        Should.Throw<InputException>(() => options.BuildFor([1], needsConstants: false)).Message.ShouldContain("node-0.sums.json: found sums without the target");
    }

    [Theory, InlineData("the class size"), InlineData("the target")]
    public void Take_no_feature_for_their_target(string name)
    {
        for (int node = 0; node < 4; node++) _folder.Write($"node-{node}.csv", $"{name},y\n21,0\n25,0\n22,0\n{30 + node},1\n");
        ProblemOptions options = new() { Data = _folder.Path, Loss = "logistic", Nodes = 4, Bias = true, FreeIntercept = true, L2 = 1, L = 1000 };
        ProblemOptions ofNumbers = options with { Loss = "least-squares" };
        options.WriteSums();
        string first = File.ReadAllText(_folder.Of("node-0.csv"));
        File.Delete(_folder.Of("node-0.csv"));

        options.BuildFor([1], needsConstants: false).Mu.ShouldBe(0.25 * 0.75 / 4);
        _folder.Write("node-0.csv", first);
        ofNumbers.WriteSums();
        File.Delete(_folder.Of("node-0.csv"));
        ofNumbers.BuildFor([1], needsConstants: false).Features!.TargetShifts.ShouldBe([0.25]);
    }

    [Fact]
    public void Get_the_same_rows_with_a_free_intercept()
    {
        _folder.Write("ratings.csv", "a,y\n" + string.Concat(Enumerable.Range(0, 101).Select(r => $"{r},{1 + r * r % 5}\n")));
        ProblemOptions options = new() { Data = _folder.Of("ratings.csv"), Loss = "least-squares", Nodes = 3, Bias = true, Split = new(SplitKind.Dirichlet) };

        (options with { FreeIntercept = true }).Build().Objectives.Select(f => f.L).ShouldBe(options.Build().Objectives.Select(f => f.L));
    }

    [Theory]
    [InlineData("least-squares", null, false, true, "problem.mu and problem.l as well")]
    [InlineData("softmax", null, false, false, "problem.classes as well")]
    [InlineData("softmax", 3, false, true, "problem.mu and problem.l as well")]
    [InlineData("softmax", 3, true, false, "all of them: standardise")]
    public void That_take_more_than_is_there_are_told(string loss, int? classes, bool standardise, bool needsConstants, string expected)
    {
        File.Delete(_folder.Of("node-0.csv"));
        ProblemOptions options = new() { Data = _folder.Path, Loss = loss, Nodes = 4, Classes = classes, L2 = 0.1, Standardise = standardise };
        Should.Throw<InputException>(() => options.BuildFor([1], needsConstants)).Message.ShouldContain(expected);
    }
}

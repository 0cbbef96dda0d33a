using Gossip.Core;

namespace Gossip.Objectives.Tests;

public sealed class HeldOutTests : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_share_of_the_rows_is_with_no_node()
    {
        string path = _folder.Write("t.csv", "a,y\n" + string.Concat(Enumerable.Range(1, 50).Select(k => $"{k},{2 * k}\n")));
        Problem problem = new ProblemOptions { Data = path, Loss = "least-squares", Nodes = 5, TestShare = 0.2 }.Build();
        problem.Objectives.Sum(f => ((IFiniteSum)f).Rows).ShouldBe(40);
        ((IFiniteSum)problem.Test!).Rows.ShouldBe(10);
        // at x = 0 the loss of a row is b² = 4k², and all rows together have Σ 4k²
        double all = 4 * Enumerable.Range(1, 50).Sum(k => k * k), kept = problem.Objectives.Sum(f => 8 * f.Value(new double[8])), held = 10 * problem.Test!.Value(new double[8]);
        (kept + held).ShouldBe(all, 1e-9);
        new ProblemOptions { Data = path, Loss = "least-squares", Nodes = 2, TestShare = 0.2 }.Build().Test!.Value(new double[8]).ShouldBe(held / 10);
        new ProblemOptions { Data = path, Loss = "least-squares", Nodes = 5, TestShare = 0.2, Seed = 2 }.Build().Test!.Value(new double[8]).ShouldNotBe(held / 10);
    }

    [Fact]
    public void Of_nodes_files_each_gives_its_share()
    {
        _folder.Write("0.csv", "a,y\n1,1\n2,2\n3,3\n4,4\n");
        _folder.Write("1.csv", "a,y\n5,5\n6,6\n7,7\n8,8\n9,9\n10,10\n11,11\n12,12\n");
        Problem problem = new ProblemOptions { Data = _folder.Path, Loss = "least-squares", TestShare = 0.25 }.Build();
        problem.Objectives.Select(f => ((IFiniteSum)f).Rows).ShouldBe([3, 6]);
        ((IFiniteSum)problem.Test!).Rows.ShouldBe(3);
    }

    [Fact]
    public void A_test_file_is_prepared_as_the_others_and_changes_nothing_of_them()
    {
        string train = _folder.Write("train.csv", "a,y\n1,0\n3,1\n"), test = _folder.Write("test.csv", "a,y\n5,1\n");
        Problem problem = new ProblemOptions { Data = train, Loss = "logistic", Nodes = 1, Standardise = true, L2 = 0.5, Test = test }.Build();
        // (5 − 2)/1 = 3 and the label is +1; no l2 in a test loss
        double[] x = [0.7, 0, 0, 0, 0, 0, 0, 0];
        problem.Test!.Value(x).ShouldBe(Math.Log(1 + Math.Exp(-3 * 0.7)), 1e-12);
        ((IClassifier)problem.Test!).Accuracy(x).ShouldBe(1);
        problem.Objectives[0].Value(x).ShouldBe(Math.Log(1 + Math.Exp(-0.7)) + 0.25 * 0.49, 1e-12);
    }

    [Fact]
    public void Scale_divides_every_feature()
    {
        string path = _folder.Write("t.csv", "a,y\n255,3\n51,1\n");
        Problem problem = new ProblemOptions { Data = path, Loss = "least-squares", Nodes = 1, Scale = 255 }.Build();
        problem.Value([2, 0, 0, 0, 0, 0, 0, 0]).ShouldBe((Math.Pow(2 - 3, 2) + Math.Pow(0.4 - 1, 2)) / 2, 1e-12);
    }

    [Theory]
    [InlineData("test.csv", "a,b,y\n1,2,3\n", "test.csv: found a column 'b', expected only the columns of train.csv; problem.columns selects the common ones")]
    [InlineData("test.csv", "b,y\n1,2\n", "test.csv: found no column 'a', expected the columns of train.csv (did you mean 'b'?)")]
    [InlineData("test.csv", "a,y\n1,x\n", "test.csv, line 2")]
    public void Mistakes_in_a_test_file_are_told(string name, string text, string expected)
    {
        string train = _folder.Write("train.csv", "a,y\n1,0\n3,1\n");
        _folder.Write(name, text);
        Should.Throw<InputException>(() => new ProblemOptions { Data = train, Loss = "least-squares", Nodes = 1, Folder = _folder.Path, Test = name }.Build()).Message.ShouldContain(expected);
    }
}

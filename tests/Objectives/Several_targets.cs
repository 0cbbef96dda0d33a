using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Measures;

namespace Gossip.Objectives.Tests;

/// <summary>Linear regression of several targets at once.</summary>
public sealed class Several_targets : IDisposable
{
    private static readonly ProblemOptions s_rows = new() { Data = TestData.Of("targets/rows.csv"), Loss = "multi-output-least-squares", Target = new("u", "v", "w"), Nodes = 4 };
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Have_the_weights_the_loss_and_the_R2_that_NumPy_finds(int line)
    {
        double[] expected = [.. File.ReadLines(TestData.Of("targets/lstsq.csv")).Skip(1 + line).First().Split(',').Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))];
        Problem problem = (s_rows with { L2 = expected[0] }).Build();
        Some.RelativeError(problem.Optimum.Point[..12], expected[3..]).ShouldBeLessThan(1e-13);
        problem.Optimum.Value.ShouldBe(expected[1], 1e-13);
        new ModelEvaluator(problem).R2(problem.Optimum.Point).ShouldBe(expected[2], 1e-13);
    }

    [Fact]
    public void Are_found_by_name_and_by_number()
    {
        string named = _folder.Write("t.csv", "a,b,c,d\n1,2,3,4\n5,6,7,8\n"), bare = _folder.Write("u.csv", "1,2,3,4\n5,6,7,8\n");
        foreach (Table table in (Table[])[DataFile.Read(named, new("d", "b")), DataFile.Read(named, new("4", "b")), DataFile.Read(bare, new("4", "2"))])
        {
            table.Targets.ShouldBe([4, 2, 8, 6]);
            table.Features.ShouldBe([1, 3, 5, 7]);
            (table.Outputs, table.Rows).ShouldBe((2, 2));
            table.Take([1]).Targets.ShouldBe([8, 6]);
        }
        DataFile.Read(named, new("d", "b")).Columns.ShouldBe(["a", "c"]);
        Told(named, "a", "1").ShouldBe("found a duplicate column in the targets a, 1, expected each once");
        Told(named, "a", "seven").ShouldBe("found no column 'seven', expected one of its 4 columns");
        Told(bare, "1", "2", "3", "4").ShouldBe("found all 4 columns as targets, expected at least one feature");
        Should.Throw<InputException>(() => (s_rows with { Loss = "huber" }).Build()).Message.ShouldEndWith("rows.csv: found 3 columns of targets, expected one, or problem.loss: multi-output-least-squares");

        string Told(string path, params string[] target) => Should.Throw<InputException>(() => DataFile.Read(path, new(target))).Message[(path.Length + 2)..];
    }

    [Fact]
    public void Of_one_loss_or_another_have_an_R2()
    {
        // the same line for both: y = 2a without an error
        string path = _folder.Write("line.csv", "a,y\n" + string.Concat(Enumerable.Range(-4, 9).Select(a => $"{a},{2 * a}\n")));
        foreach (string loss in (string[])["least-squares", "huber", "multi-output-least-squares"])
        {
            ModelEvaluator scorer = new(new ProblemOptions { Data = path, Loss = loss, Nodes = 1 }.Build());
            scorer.R2([2, 0, 0, 0, 0, 0, 0, 0]).ShouldBe(1);
            scorer.R2([1, 0, 0, 0, 0, 0, 0, 0]).ShouldBe(0.75, 1e-15);
        }
    }
}

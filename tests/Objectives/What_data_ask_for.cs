using Gossip.Core;

namespace Gossip.Objectives.Tests;

/// <summary>Notes on data that can be read, and yet will not give what somebody expects.</summary>
public sealed class What_data_ask_for : IDisposable
{
    private readonly Folder _folder = new();

    [Fact]
    public void Features_of_one_size_is_said_where_they_differ_much()
    {
        string income = Rows(50, (k, draw) => $"{20 + k},{30000 * draw},{k % 2}");
        Notes(income).ShouldHaveSingleItem().ShouldContain("problem.standardise: true scales them");
        Notes(income, standardise: true).ShouldBeEmpty();
        // a pixel that is hardly ever lit is no reason
        Notes(Rows(50, (k, draw) => $"{draw},{1 - draw},{(k == 3 ? 0.001 : 0)},{k % 2}")).ShouldBeEmpty();
    }

    [Fact]
    public void Classes_are_the_labels_that_occur_which_is_said_where_they_begin_at_1() =>
        Notes(Rows(40, (k, draw) => $"{draw - 0.5},{1 + k % 2}"), "softmax").ShouldContain("the 2 classes are the labels 1, 2; problem.classes: 3 makes a class of every number from 0");

    [Fact]
    public void An_intercept_is_found_out_at_a_cost_in_proportion_to_the_rows()
    {
        string file = Rows(6000, (k, draw) => $"{draw - 0.5},{k % 7},{draw + 3}");
        long before = GC.GetAllocatedBytesForCurrentThread();
        Notes(file, "least-squares").ShouldContain(note => note.Contains("problem.bias: true", StringComparison.Ordinal));
        // a number for each pair of rows would be 288 MB
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(50_000_000);
    }

    /// <summary>Counts around exp(b + 4x). Without b a straight line would need an intercept, and their model needs none.</summary>
    [Theory]
    [InlineData(0, false), InlineData(3, true), InlineData(12, true)]
    public void An_intercept_for_counts_is_judged_by_their_own_model(double b, bool helps) =>
        Notes(Rows(400, (k, draw) => $"{draw - 0.5},{Math.Floor(Math.Exp(b + 4 * (draw - 0.5)) + (k % 10 + 0.5) / 10)}"), "poisson")
            .Any(note => note.Contains("problem.bias: true", StringComparison.Ordinal)).ShouldBe(helps);

    public void Dispose() => _folder.Dispose();

    private IReadOnlyList<string> Notes(string file, string loss = "logistic", bool standardise = false) =>
        new ProblemOptions { Data = file, Loss = loss, Nodes = 2, L2 = 0.1, Standardise = standardise }.Build().Notes;

    private string Rows(int count, Func<int, double, FormattableString> row)
    {
        Draws draws = new CounterStream(1, RandomStreamId.Solver, 5).From();
        return _folder.Write("rows.csv", string.Concat(Enumerable.Range(0, count).Select(k => FormattableString.Invariant(row(k, draws.Uniform())) + "\n")));
    }
}

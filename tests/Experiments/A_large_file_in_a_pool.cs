using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>A member keeps only the rows of its own nodes, and reads the file again for those that come.</summary>
public sealed class A_large_file_in_a_pool : IDisposable
{
    private const int Rows = 1 << 17;
    private const int Width = 33;

    private readonly TempFolder _folder = new();
    private readonly KeptParts _kept = new();

    public A_large_file_in_a_pool() => Write(seed: 0);

    private ProblemOptions Options =>
        new()
        {
            Data = _folder["rows.csv"],
            Loss = "logistic",
            Nodes = 4,
            L2 = 0.1,
            Standardise = true,
            Bias = true,
            TestShare = 0.1,
        };

    public void Dispose() => _folder.Dispose();

    [FullFact]
    public void Gives_each_node_the_gradient_of_one_process_whatever_the_member_had_before()
    {
        Problem whole = Options.Build();

        foreach (
            int[] own in (int[][])
                [
                    [0, 1, 2, 3],
                    [0, 1],
                    [3],
                    [1, 2, 3],
                ]
        )
        {
            Problem part = Deal(own);

            foreach ((IObjective f, int node) in part.Objectives.Zip(own))
                GradientOf(f).ShouldBe(GradientOf(whole.Objectives[node]));
        }
    }

    [FullFact]
    public void Is_not_read_for_nodes_that_stay_and_is_refused_for_new_ones_once_it_has_changed()
    {
        double[] before = GradientOf(Deal([0, 1]).Objectives[1]);
        Write(seed: 1);

        GradientOf(Deal([1]).Objectives[0]).ShouldBe(before);

        Should.Throw<InputException>(() => Deal([1, 2])).Message.ShouldContain("other rows than at the start");
    }

    private static double[] GradientOf(IObjective f)
    {
        double[] x = Padding.Copy([.. Enumerable.Repeat(0.1, f.Dimension)]);
        double[] gradient = new double[x.Length];
        f.Gradient(x, 0, gradient);
        return gradient;
    }

    private Problem Deal(int[] own)
    {
        _kept.KeepFor(own);
        Problem part = (Options with { Kept = _kept }).BuildFor(own);
        _kept.EndSetUp();
        return part;
    }

    private void Write(int seed)
    {
        Random random = new(seed);
        IEnumerable<string> rows = Enumerable
            .Range(0, Rows)
            .Select(row => string.Join(',', Enumerable.Range(0, Width).Select(_ => random.Next(10)).Append(row % 2)));
        File.WriteAllLines(_folder["rows.csv"], rows);
    }
}

using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A ring of four whose nodes give 0.48 to each neighbour. W has the eigenvalue −0.92, and the default weights have −1/3.</summary>
public sealed class Weights_with_a_negative_eigenvalue : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { loss: quadratic, data: parabolas.csv }
        graph: weights.csv
        method: gradient-tracking
        stop: { error: 1.0e-6, time: 2000 }
        record: { every: 1 }
        """
    );

    public Weights_with_a_negative_eigenvalue()
    {
        _bench.Write("parabolas.csv", Enumerable.Range(0, 4).Select(node => (double[])[node == 0 ? 30 : 1, node]));
        IEnumerable<string> shares = Enumerable.Range(0, 4).Select(i => $"1,{i},{(i + 1) % 4},0.48\n1,{(i + 1) % 4},{i},0.48\n");
        _bench.Write("weights.csv", $"round,i,j,w\n{string.Concat(shares)}");
    }

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("gradient-tracking")]
    [InlineData("extra")]
    public void Take_no_more_rounds_than_the_default_ones_and_a_note_says_why(string method)
    {
        Summary lazy = _bench.Run($"method={method}");

        lazy.StopReason.ShouldBe(StopReason.Error);
        lazy.Time.ShouldBeLessThanOrEqualTo(_bench.Run($"method={method}", "graph=ring:4").Time);
        Notes($"method={method}").ShouldContain(note => note.Contains("eigenvalue -0.92") && note.Contains("lazy matrix"));
    }

    [Theory]
    [InlineData("method.step-size=0.00001")]
    [InlineData("method=nids")]
    public void Stay_as_they_are_with_a_given_step_or_with_nids(string change) =>
        Notes(change).ShouldNotContain(note => note.Contains("lazy"));

    private string[] Notes(string change)
    {
        using Setup setup = Setup.Of(_bench.Read(change));
        return [.. setup.Warnings];
    }
}

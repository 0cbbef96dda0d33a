using Gossip.Torch;
using Gossip.Torch.Devices;

namespace Gossip.Peers;

/// <summary>The score of one model as sums over nodes, which processes can add. All nodes weigh the same, and all test rows.</summary>
/// <param name="Sums">The nodes with their summed losses and accuracies, the same three for the test rows, and then the confusion matrix.</param>
internal sealed record PeerScore(double[] Sums)
{
    private const int Heads = 6;

    /// <summary>The measures, by the names of their columns.</summary>
    public IEnumerable<(string Column, double Value)> Measures =>
        [
            ("loss", Sums[1] / Sums[0]),
            ("accuracy", Sums[2] / Sums[0]),
            ("test_loss", Sums[4] / Sums[3]),
            ("test_accuracy", Sums[5] / Sums[3]),
        ];

    /// <summary>The rows by known and predicted class; null without classes.</summary>
    public long[][]? Confusion =>
        Sums[Heads..] is var counts && counts.Sum() > 0
            ? [.. counts.Select(count => (long)count).Chunk((int)Math.Round(Math.Sqrt(counts.Length)))]
            : null;

    /// <param name="module">The model.</param>
    /// <param name="nodes">The rows of some nodes.</param>
    /// <param name="test">The test rows that count here; null for none.</param>
    /// <param name="isTested">Whether any process has test rows. The confusion matrix then counts only those.</param>
    /// <param name="stop">Ends the scoring.</param>
    public static PeerScore Of(
        TrainingModule module,
        IReadOnlyList<TorchRows> nodes,
        TorchRows? test,
        bool isTested,
        CancellationToken stop
    )
    {
        double[] sums = [.. new double[Heads], .. ModuleScore.NoConfusion(nodes[0])];
        foreach (TorchRows rows in nodes)
            Add(rows, at: 0, weight: 1, isCounted: !isTested);
        if (test is not null)
            Add(test, at: 3, weight: test.Rows, isCounted: true);
        return new(sums);

        void Add(TorchRows rows, int at, double weight, bool isCounted)
        {
            ModuleScore score = DeviceFaults.Guarded(rows.Device, () => ModuleScore.Of(module, rows, stop));
            sums[at] += weight;
            sums[at + 1] += weight * score.Loss;
            sums[at + 2] += weight * score.Accuracy;
            for (int k = 0; isCounted && k < score.Confusion.Length; k++)
                sums[Heads + k] += score.Confusion[k];
        }
    }
}

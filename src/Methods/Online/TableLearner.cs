using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>Gives a <see cref="SparseLearner"/> the rows of a table, so that it predicts what a service would.</summary>
internal sealed class TableLearner : IOnlineLearner
{
    private readonly TableStream? _rows;
    private readonly Feature[] _features;
    private readonly double[] _scores;
    private readonly double[] _point;
    private readonly double[] _count = new double[1];

    /// <summary>Whether the entries of a compressed row hold all its features.</summary>
    private readonly bool _skipsZeros;

    /// <summary>Whether <see cref="_point"/> is up to date. A wide model takes far longer to read than to teach.</summary>
    private bool _isRead;

    /// <summary>A learner before its first round. Without <paramref name="rows"/>, it plays none.</summary>
    public TableLearner(SparseLearner sparse, TableCoding coding, TableStream? rows)
    {
        Sparse = sparse;
        Coding = coding;
        Dimension = coding.Width * sparse.Model.Outputs;
        _rows = rows;
        _skipsZeros = rows?.Sparse is { } compressed && coding.NeedsZerosOnlyIn(compressed.FullColumns);
        _features = new Feature[coding.Width];
        _scores = new double[sparse.Model.Outputs];
        _point = new double[Padding.Of(Dimension)];
    }

    public SparseLearner Sparse { get; }

    public TableCoding Coding { get; }

    public int Dimension { get; }

    public long Rounds { get; private set; }

    /// <summary>The linear model that gives the <see cref="Scores"/> of all rows whose numbers lie within their ranges.</summary>
    public ReadOnlySpan<double> Point
    {
        get
        {
            if (!_isRead)
                Coding.Read(Sparse.Model, Iterate.Played, _point, Coding.All);
            _isRead = true;
            return _point;
        }
    }

    public TableStream Rows => _rows ?? throw new InvalidOperationException("the rows of this learner are at another process");

    /// <summary>The scores of the round's k-th row, until the next call.</summary>
    public double[] Scores(int k)
    {
        Sparse.Model.Score(FeaturesOf(k), _scores);
        _scores[0] += Coding.ScoreShift;
        return _scores;
    }

    /// <summary>The mean loss of the round's scores.</summary>
    public double Loss()
    {
        double sum = 0;
        for (int k = 0; k < Rows.Batch; k++)
            sum += Rows.Loss.Value(Scores(k), [1], Rows.Target(k));
        return sum / Rows.Batch;
    }

    /// <summary>Learns the round's rows one by one. It finds their gradients itself.</summary>
    public void Learn(ReadOnlySpan<double> gradient)
    {
        Sparse.RepeatsRows = Rows.IsPastFirstPass;
        for (int k = 0; k < Rows.Batch; k++)
            Sparse.Learn(FeaturesOf(k), TargetOf(k), weight: 1);
        _isRead = false;
        Rounds++;
    }

    /// <summary>Writes the same count of eight-byte numbers in every round, as the rows of a cluster's nodes need.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Rounds);
        to.Write(Sparse.Refuted);
        foreach (FeatureState state in Sparse.Model.States)
            state.Save(to);
    }

    public void Load(BinaryReader from)
    {
        Rounds = from.ReadInt64();
        Sparse.Refuted = from.ReadDouble();
        foreach (FeatureState state in Sparse.Model.States)
            state.Load(from, Sparse.Author);
        _isRead = false;
    }

    public void Dispose() { }

    /// <summary>The targets of the round's k-th row as the model learns them, until the next call.</summary>
    public ReadOnlySpan<double> TargetOf(int k)
    {
        if (Coding.ScoreShift == 0)
            return Rows.Target(k);
        _count[0] = Rows.Target(k)[0] / Coding.CountUnit;
        return _count;
    }

    /// <summary>The features of the round's k-th row, until the next call.</summary>
    public ReadOnlySpan<Feature> FeaturesOf(int k) =>
        Coding.FeaturesOf(Rows.Row(k), _skipsZeros ? Rows.ColumnsOf(k) : Coding.All, _features);
}

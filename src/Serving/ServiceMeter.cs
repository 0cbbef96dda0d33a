namespace Gossip.Serving;

/// <summary>What an operator sees of one node of a service. A figure without rows is NaN.</summary>
/// <param name="Rows">The rows that it has learned from its own stream.</param>
/// <param name="SummedLoss">The losses of their predictions.</param>
/// <param name="RecentLoss">The mean loss, with weights that fade over about a thousand rows.</param>
/// <param name="RecentAccuracy">The share of right classes with the same weights; NaN where targets are numbers.</param>
/// <param name="RowsPerSecond">The rows of the last five to ten seconds, for each second.</param>
internal sealed record ServiceFigures(long Rows, double SummedLoss, double RecentLoss, double RecentAccuracy, double RowsPerSecond)
{
    public double MeanLoss => SummedLoss / Rows;

    public int WaitingRows { get; init; }

    public int OpenIds { get; init; }

    public long ExpiredIds { get; init; }

    /// <summary>The rows of which a number was cut to its range.</summary>
    public long Outliers { get; init; }

    /// <summary>The lines of the requests that found no room.</summary>
    public long RefusedLines { get; init; }

    /// <summary>The lines that got an error of their own.</summary>
    public long WrongLines { get; init; }

    /// <summary>The lines that were not learned, because they had been before.</summary>
    public long RepeatedLines { get; init; }

    /// <summary>The values that were numbers in quotes.</summary>
    public long QuotedNumbers { get; init; }
}

/// <summary>Follows the losses of a service. One thread adds rows, and any thread reads what was published last.</summary>
internal sealed class ServiceMeter(TimeProvider wall)
{
    private const int RecentRows = 1000;

    /// <summary>One prediction of exp(t) that overflows must not make all later means infinite.</summary>
    private const double LargestLoss = 1e200;

    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(5);

    private long _rows;
    private double _loss;
    private double _recentLoss;
    private double _recentAccuracy;
    private (long At, long Rows) _older = (wall.GetTimestamp(), 0);
    private (long At, long Rows) _newer = (wall.GetTimestamp(), 0);
    private volatile ServiceFigures _published = new(0, 0, double.NaN, double.NaN, 0);

    public (long Rows, double Loss) Totals => (_published.Rows, _published.SummedLoss);

    public ServiceFigures Figures(bool hasClasses) => hasClasses ? _published : _published with { RecentAccuracy = double.NaN };

    public void Add(double loss, bool isRight)
    {
        loss = Math.Min(loss, LargestLoss);
        double share = 1.0 / Math.Min(++_rows, RecentRows);
        _loss += loss;
        _recentLoss += share * (loss - _recentLoss);
        _recentAccuracy += share * ((isRight ? 1 : 0) - _recentAccuracy);
    }

    public void Publish()
    {
        long now = wall.GetTimestamp();
        if (wall.GetElapsedTime(_newer.At, now) > s_window)
            (_older, _newer) = (_newer, (now, _rows));
        double rate = (_rows - _older.Rows) / Math.Max(1, wall.GetElapsedTime(_older.At, now).TotalSeconds);
        _published = _rows == 0 ? _published : new(_rows, _loss, _recentLoss, _recentAccuracy, rate);
    }

    public void Save(BinaryWriter to)
    {
        to.Write(_rows);
        to.Write(_loss);
        to.Write(_recentLoss);
        to.Write(_recentAccuracy);
    }

    public void Load(BinaryReader from)
    {
        (_rows, _loss, _recentLoss, _recentAccuracy) = (from.ReadInt64(), from.ReadDouble(), from.ReadDouble(), from.ReadDouble());
        _older = _newer = (wall.GetTimestamp(), _rows);
        Publish();
    }
}

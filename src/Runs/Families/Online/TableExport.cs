using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// The model of a learner that has read a file, with the ranges to which it cuts its numbers, as the export of a service has them.
/// Its weights have been learned for cut numbers, so without the ranges one faulty cell could ruin a prediction.
/// </summary>
internal sealed class TableExport
{
    private readonly OnlineSetup _setup;
    private readonly (int Place, double Low, double Mean, double High)[] _ranges;

    private TableExport(OnlineSetup setup, TableLearner learner, double[] x)
    {
        _setup = setup;
        // A constant column that standardising has made 0 has no unit to state a range in.
        _ranges = [.. learner.Coding.RangesOf(learner.Sparse.Model).Where(range => setup.Features!.Factors[range.Place] != 0)];
        Weights = [.. x];
        learner.Coding.AllowForCutFills(learner.Sparse.Model, Weights);
    }

    /// <summary>The coefficients of the prepared columns.</summary>
    public double[] Weights { get; }

    /// <summary>The export of a learner with the coefficients x; null where these alone are its model.</summary>
    public static TableExport? Of(OnlineSetup setup, IOnlineLearner learner, double[] x) =>
        learner is TableLearner { Coding.HasFixedUnits: false } ofRows && Array.TrueForAll(x, double.IsFinite)
            ? new(setup, ofRows, x)
            : null;

    /// <summary>The model in the units of the file; null where a rotation has mixed the columns.</summary>
    public TrainedModel? Model()
    {
        if (_setup.LinearModel(Weights) is not { } model)
            return null;
        FeatureMap map = _setup.Features!;
        Dictionary<string, (double Low, double High)> ranges = [];
        Dictionary<string, double> fills = new(model.Features.SpareFills);
        foreach ((int k, double low, double mean, double high) in _ranges)
        {
            ranges[map.Columns[k]] = (InFile(k, low), InFile(k, high));
            // Faulty cells may have spoilt the mean of the table, but not that of the learner.
            if (fills.ContainsKey(map.Columns[k]))
                fills[map.Columns[k]] = InFile(k, mean);
        }
        return ranges.Count == 0 ? model : model with { Features = model.Features with { Ranges = ranges, SpareFills = fills } };

        double InFile(int k, double prepared) => prepared / map.Factors[k] + map.Shifts[k];
    }

    /// <summary>Whether the model cuts some cell of the training rows.</summary>
    public bool CutsCells()
    {
        Table rows = _setup.Table!.Table;
        return Enumerable.Range(0, rows.Rows).Any(r => _ranges.Any(range => IsBeyond(rows.At(r, range.Place), range.Low, range.High)));

        static bool IsBeyond(double cell, double low, double high) => cell < low || cell > high;
    }
}

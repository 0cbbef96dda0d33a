using Gossip.Core;
using Gossip.Experiments.Online;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Experiments.Families.Online;

/// <summary>
/// The model of a learner that has read a file, with the ranges to which it cuts its numbers, as the export of a service has them.
/// Its weights have been learned for cut numbers, so without the ranges one faulty cell could ruin a prediction.
/// </summary>
internal sealed class TableExport
{
    private readonly OnlineSetup _setup;
    private readonly (int Place, double Low, double High)[] _ranges;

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
        learner is TableLearner { Coding.HasFixedUnits: false } ofRows
        && setup.Experiment.Follows(Editions.SavedCuts)
        && Array.TrueForAll(x, double.IsFinite)
            ? new(setup, ofRows, x)
            : null;

    /// <summary>The model in the units of the file; null where a rotation has mixed the columns.</summary>
    public TrainedModel? Model()
    {
        if (_setup.LinearModel(Weights) is not { } model)
            return null;
        FeatureMap map = _setup.Features!;
        Dictionary<string, (double Low, double High)> ranges = [];
        foreach ((int k, double low, double high) in _ranges)
            ranges[map.Columns[k]] = (low / map.Factors[k] + map.Shifts[k], high / map.Factors[k] + map.Shifts[k]);
        return ranges.Count == 0 ? model : model with { Features = model.Features with { Ranges = ranges } };
    }

    /// <summary>The prepared rows as the model sees them.</summary>
    public Table CutRows()
    {
        Table rows = _setup.Table!.Table;
        Table cut = rows.Take([.. Enumerable.Range(0, rows.Rows)]);
        for (int r = 0; r < cut.Rows; r++)
        {
            Span<double> entries = cut.Sparse is { } sparse ? sparse.Values.AsSpan(sparse.Starts[r]..sparse.Starts[r + 1]) : cut[r];
            foreach ((int k, double low, double high) in _ranges)
            {
                int entry = cut.Sparse is null ? k : cut.Sparse.ColumnsOf(r).BinarySearch(k);
                if (entry >= 0)
                    entries[entry] = Math.Clamp(entries[entry], low, high);
            }
        }
        return cut;
    }
}

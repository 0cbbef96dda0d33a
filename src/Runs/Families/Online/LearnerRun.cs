using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>One learner that meets a stream; its time is the number of rounds.</summary>
internal sealed class LearnerRun : Runnable
{
    private const double Rounding = 1e-9;

    /// <summary>The keys that the summary of a run on a file has, with a value or without.</summary>
    private const string KeysOfFiles = "regret regret_hindsight dynamic_regret bound gradient_variance gradient_variation";

    private readonly OnlineSetup _setup;
    private readonly OnlineRun _run;
    private readonly VariationEstimator? _estimator;
    private readonly LiveStream? _live;
    private readonly LiveRegret? _regret;
    private readonly MeanOfPoints? _mean;
    private PredictionFile? _predictions;

    public LearnerRun(OnlineSetup setup)
    {
        _setup = setup;
        RowStream? rows = setup.Stream as RowStream;
        if ((_live = rows as LiveStream) is not null)
        {
            _live.Notice = message => setup.Notice?.Invoke(message);
            _regret = LiveRegret.Of(_live, setup.Method.Domain, setup.Experiment.Seed);
        }
        _estimator = rows is null || setup.SparesComparators ? null : new(rows);
        _mean = MeanOfPoints.Of(setup);
        _live?.Unlabelled = () => Predict(_live, null);
        _run = setup.Run(rows is null && _mean is null ? null : loss =>
        {
            _mean?.Add(_run!.Rounds, _run.Learner.Point);
            if (rows is null) return;
            Predict(rows, loss);
            _estimator?.Observe(_run!.Learner.Point);
            _regret?.Observe(rows, loss);
        });
    }

    /// <summary>What regret is measured against, in words.</summary>
    public string Against => _setup.Stream.Environment is null ? "against the best fixed point in hindsight" : "against the minimiser of the expected losses";

    /// <summary>The length of the longest gradient that came; NaN where the learner finds its own.</summary>
    public double LargestGradient => _run.Learner is TableLearner ? double.NaN : _run.Meter.LargestGradient;

    public override string Runtime => RuntimeSettings.Sequential;

    public override double Time => _run.Rounds;

    public override double End => _setup.Rounds ?? double.PositiveInfinity;

    public override StopReason AtEnd => StopReason.Rounds;

    public override bool IsOver => _run.IsOver;

    public override bool MayGoOn => _live is not null;

    public override long Events => _run.Rounds;

    public override double Slice => 100;

    public override string Digest => _run.Digest();

    /// <summary>Whether regret has been followed since the first round, which earlier versions did not.</summary>
    private bool IsRegretKnown => _regret?.Rounds == _run.Rounds;

    /// <summary>Whether steps and hints are those that the theorems speak of.</summary>
    private bool IsOfTheory => _setup.Account is null && _setup.Options is { Rate: null, Optimism: Expectation.LastGradient, Map: Distance.Euclidean };

    public override double Releases(int node) => _setup.Uses(node, _run.Rounds);

    public override double[] Result => _mean?.Value ?? _run.Learner.Point[.._setup.Dimension].ToArray();

    public override TrainedModel? ExportedModel => Export?.Model();

    private TableExport? Export => TableExport.Of(_setup, _run.Learner, Result);

    public override void Advance(double until)
    {
        _run.Advance((long)Math.Ceiling(until));
        _predictions?.Flush();
        if (!_run.IsFinite) throw InputException.At($"round {_run.Rounds} of the stream", "a loss that is not finite", "finite losses (a smaller domain or step size may help)");
    }

    public override Row Measure(CancellationToken stop)
    {
        RegretMeter meter = _run.Meter;
        (double variance, double variation) = _estimator is null ? (meter.Variance, meter.Variation) : (_estimator.Variance, _estimator.Variation);
        return _setup.Columns.Row(
            ("round", meter.Rounds),
            ("loss", meter.Rounds > 0 ? meter.Loss / meter.Rounds : double.NaN),
            ("regret", _regret is null ? meter.Regret : !IsRegretKnown ? double.NaN : _run.IsOver || _run.Rounds == _setup.Rounds ? _regret.Measure().Regret : _regret.Now),
            ("regret_hindsight", Hindsight()),
            ("dynamic_regret", meter.DynamicRegret),
            ("bound", meter.Rounds > 0 ? Bound(variance, variation) : double.NaN),
            ("linear_regret", meter.LinearRegret),
            ("path_bound", PathBound()),
            ("gradient_variance", variance),
            ("gradient_variation", variation));
    }

    public override void Save(BinaryWriter to)
    {
        _predictions?.Flush();
        _run.Save(to);
        _estimator?.Save(to);
        _live?.Save(to);
        _regret?.Save(to);
        _mean?.Save(to);
        _live?.Classes?.Save(to);
    }

    public override void Load(BinaryReader from)
    {
        _run.Load(from);
        _estimator?.Load(from);
        // a state of an earlier version ends here
        if (from.BaseStream.Position == from.BaseStream.Length) return;
        _live?.Load(from);
        _regret?.Load(from);
        _mean?.Load(from);
        // earlier releases knew no labels, so only the checksum follows
        if (from.BaseStream.Length - from.BaseStream.Position > System.Security.Cryptography.SHA256.HashSizeInBytes) _live?.Classes?.Load(from, hasRounds: _run.Rounds > 0);
    }

    public override string? LastNote =>
        _run.Learner is TableLearner { Sparse.Outliers: > 0 }
            ? SparseLearner.OutlierNote
            : DomainEdge.Note(_setup, [_run.Learner.Point.ToArray()]);

    public override void Leave(RunFolder folder)
    {
        if (ExportedModel is { } model) folder.WriteModel(model);
        else _setup.WriteModel(folder, Result);
        if (LastNote is { } held) _setup.Notice?.Invoke(held);
        if (_setup.Experiment.Record.State != true) return;
        folder.Write(RunFolder.State, text =>
        {
            StateFile.WriteHead(text, _setup.Dimension);
            StateFile.WriteRow(text, "0", _run.Rounds, "x", _run.Learner.Point[.._setup.Dimension]);
        });
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop)
    {
        Row last = run.Last;
        double hindsight = last["regret_hindsight"], path = last["path_bound"];
        (double Regret, double Error)? live = IsRegretKnown ? _regret!.Measure() : null;
        return summary with
        {
            Regret = live?.Regret ?? summary.Regret,
            RegretStandardError = live is { Error: > 0 and var error } ? error : null,
            Gradients = _setup.Options.Optimism == Expectation.MiddleGradient ? 2 * _run.Rounds : _run.Rounds,
            ConsensusDistance = 0,
            Rounds = _run.Rounds,
            RegretHindsight = Summary.Known(double.IsNaN(hindsight) ? HindsightByLooking(stop) : hindsight),
            Bound = Summary.Known(last["bound"]),
            Variance = Summary.Known(last["gradient_variance"]),
            Variation = Summary.Known(last["gradient_variation"]),
            PathInequality = double.IsNaN(path) ? null : last["linear_regret"] <= path + Rounding * (1 + Math.Abs(path)),
            RoundsPerSecond = run.EventsPerSecond,
            SkippedLines = _live?.Skips,
            AveragedModel = _mean?.Value,
            KeptKeys = _setup.Table is null ? null : KeysOfFiles,
            Advice = summary.Advice ?? FarFromPooled.Advice(_setup, run, Result, stop, Export),
        };
    }

    public override void Dispose()
    {
        _predictions?.Dispose();
        _run.Dispose();
    }

    /// <summary>Writes what the learner says of the stream's present row, and answers where somebody listens.</summary>
    private void Predict(RowStream rows, double? loss)
    {
        if (!_setup.WritesPredictions && _live is null) return;
        double[] scores = new double[rows.Loss.DimensionFor(1)];
        if (_run.Learner is TableLearner ofRows) ofRows.Scores(0).CopyTo(scores, 0);
        else for (int k = 0; k < scores.Length; k++) scores[k] = InOrder.Dot(rows.Row(0), _run.Learner.Point[(k * rows.Features)..]);
        IReadOnlyList<double> shifts = _setup.Features?.TargetShifts ?? [];
        for (int k = 0; k < shifts.Count; k++) scores[k] += shifts[k];
        Prediction prediction = Prediction.Of(scores, rows.Loss, _live?.Classes);
        _live?.Answer(prediction, loss);
        if (_setup is { WritesPredictions: true, Folder: { } folder })
            (_predictions ??= new(folder[RunFolder.Predictions], rows.Loss, _run.Rounds)).Add(rows.Round, prediction, loss is null ? [] : shifts.Count == 0 ? rows.Target(0) : [.. rows.Target(0).ToArray().Zip(shifts, (target, shift) => target + shift)], loss);
    }

    private double Hindsight() => _setup.Stream switch
    {
        SyntheticStream { Options.Loss: SyntheticLoss.Regression } or LiveStream => double.NaN,
        { Environment: { } known } => _run.Meter.HindsightRegret(known.IsLinear),
        _ => _run.Rounds == _setup.Rounds ? _run.Meter.Regret : double.NaN,
    };

    /// <summary>Regression has no closed form: its losses are looked at again, where they are not too many.</summary>
    private double HindsightByLooking(CancellationToken stop)
    {
        const long Many = 100_000;
        if (_setup.Stream is not SyntheticStream || _run.Rounds is 0 or > Many) return double.NaN;
        double[]? best = BestPoint.Of(_setup.Stream, _setup.Method.Domain, 1, _run.Rounds, looked: stop.ThrowIfCancellationRequested);
        if (best is null) return double.NaN;
        double least = 0;
        for (long t = 1; t <= _run.Rounds; t++)
        {
            _setup.Stream.TryReturn(t);
            least += _setup.Stream.Value(best);
        }
        return _run.Meter.Loss - least;
    }

    private double Bound(double variance, double variation)
    {
        if (_run.Learner is GrowingLearner growing) return _setup is { Account: null, Comparators.Fixed: { } best } ? growing.Bound(best) : double.NaN;
        if (double.IsNaN(variance) || !IsOfTheory || !double.IsFinite(_setup.Facts.Diameter)) return double.NaN;
        OnlineFacts facts = _setup.Facts;
        RegretMeter meter = _run.Meter;
        SeaFacts sea = new(facts.Diameter, facts.GradientBound, facts.Smoothness, variance, variation,
            _estimator?.LargestVariance ?? meter.LargestVariance, _estimator?.LargestVariation ?? meter.LargestVariation);
        return _setup.Options.Bound(sea, facts, _run.Rounds);
    }

    private double PathBound()
    {
        if (!IsOfTheory || _setup.Options is not SeaOmd { Curvature: Convexity.Convex }) return double.NaN;
        OnlineFacts facts = _setup.Facts;
        if (double.IsInfinity(facts.Diameter) || _setup.Method.Domain is AllSpace) return double.NaN;
        double D = facts.Diameter;
        return SeaBounds.Path(D, facts.GradientBound, Sea.Delta(D, facts.Smoothness), _run.Meter.Deviation, _run.Meter.Moves);
    }
}

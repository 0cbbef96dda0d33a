using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives.Streams;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Serving;

/// <summary>The run of a <see cref="ServiceSetup"/>. Its time is the number of rows that it has learned.</summary>
/// <param name="setup">The learner.</param>
/// <param name="lines">The lines that it reads in turn; null where requests bring its rows.</param>
internal sealed class ServiceRun(ServiceSetup setup, LineSource? lines) : Runnable
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(200);

    private readonly LearnerService _service = setup.Service;
    private readonly LineFeed? _feed = lines is null
        ? null
        : new(lines, setup.Service.Reader, setup.Model.Lines.Skips) { TakesUnlabelled = true };
    private PredictionFile? _predictions;

    public LearnerService Service => _service;

    /// <summary>Whether the state is in the files of the service's loop, and not in the run's checkpoint.</summary>
    public bool IsSavedApart { get; set; }

    /// <summary>The end of its loop, where requests bring its rows.</summary>
    public Task? LoopEnded { get; set; }

    public override string Runtime => RuntimeSettings.Sequential;

    public override double Time => Events;

    public override double End => setup.Experiment.Stop.Rounds ?? double.PositiveInfinity;

    public override StopReason AtEnd => StopReason.Rounds;

    public override bool IsOver => lines is { IsOver: true };

    public override bool MayGoOn => true;

    public override double Spacing => 0.01;

    public override long Events => _service.Totals.Rows;

    public override double Slice => 100;

    public override double[] Result => _service.Point();

    public override string Digest
    {
        get
        {
            using StateDigest digest = new();
            digest.Add(Result);
            digest.Add(Events);
            return digest.ToString();
        }
    }

    public override void Advance(double until)
    {
        if (_feed is not null)
            Read(_feed, until);
        else if (LoopEnded is { } ended && Task.WaitAny([ended], s_patience) == 0)
            ended.GetAwaiter().GetResult();
    }

    public override Row Measure(CancellationToken stop)
    {
        ServiceFigures now = _service.Figures;
        return setup.Columns.Row(
            ("round", now.Rows),
            ("loss", now.MeanLoss),
            ("recent_loss", now.RecentLoss),
            ("recent_accuracy", now.RecentAccuracy)
        );
    }

    public override void Save(BinaryWriter to)
    {
        _predictions?.Flush();
        if (IsSavedApart)
            to.Write("");
        else
            _service.Save(to, whole: true);
    }

    public override void Load(BinaryReader from)
    {
        const string Place = "the checkpoint in the output folder";
        if (IsSavedApart)
            return;
        if (from.ReadByte() == 0)
            throw InputException.At(Place, "that of a service that was killed", "its folder 'service' beside it, which has the model");
        from.BaseStream.Position--;
        _service.Load([from], Place);
    }

    public override void Leave(RunFolder folder) => folder.WriteModel(_service.Model());

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        summary with
        {
            ConsensusDistance = 0,
            Rounds = Events,
            RoundsPerSecond = run.EventsPerSecond,
            SkippedLines = _feed?.Skips,
        };

    public override void Dispose()
    {
        _predictions?.Dispose();
        lines?.Dispose();
    }

    /// <summary>Answers and learns lines up to a round. A line without a label ends the slice, so that a stream of them can be stopped.</summary>
    private void Read(LineFeed feed, double until)
    {
        for (long round = Events; round < until && feed.Next() is { } line; round++)
        {
            if (setup is { Folder: { } folder, Experiment.Record.Predictions: not false })
                _predictions ??= new(folder[RunFolder.Predictions], setup.Model.Loss, round);
            if (line.Y is null)
            {
                Prediction asked = _service.Predict([line])[0];
                feed.Answer(asked, learned: null);
                _predictions?.Add(round, asked, [], loss: null);
                break;
            }
            (Prediction prediction, double loss) = _service.Play(line);
            feed.Answer(prediction, (round + 1, loss));
            _predictions?.Add(round + 1, prediction, line.Y, loss);
        }
        _predictions?.Flush();
    }
}

using Gossip.Experiments.Measures;
using Gossip.Experiments.Online;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Services;
using Gossip.Objectives.Streams;

namespace Gossip.Experiments.Families.Online;

/// <summary>The run of a <see cref="ServiceSetup"/>. Its time is the number of rows that it has learned.</summary>
/// <param name="setup">The learner.</param>
/// <param name="lines">The lines that it reads in turn; null where requests bring its rows.</param>
/// <param name="services">Where requests find it.</param>
internal sealed class ServiceRun(ServiceSetup setup, LineSource? lines, ServedNodes? services) : Runnable
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(100);

    private readonly LearnerService _service = setup.Service;
    private readonly SaveClock _saves = new(setup.Service, setup.Experiment.Cluster.CheckpointEvery);
    private readonly LineFeed? _feed = lines is null
        ? null
        : new(lines, setup.Service.Reader, setup.Model.Lines.Skips) { TakesUnlabelled = true };
    private PredictionFile? _predictions;

    public override string Runtime => RuntimeSettings.Sequential;

    public override double Time => Events;

    public override double End => setup.Experiment.Stop.Rounds ?? double.PositiveInfinity;

    public override StopReason AtEnd => StopReason.Rounds;

    public override bool IsOver => lines is { IsOver: true };

    public override bool MayGoOn => true;

    public override bool IsSaveDue => lines is null && _saves.IsDue;

    public override double Spacing => 0.01;

    public override long Events => _service.Figures.Rows;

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
        {
            Read(_feed, until);
            return;
        }
        if (!services!.Ready.IsCompleted)
            services.Open([_service]);
        _service.WaitForRows(s_patience);
        _service.LearnWaiting();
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
        _saves.Time(() =>
        {
            _service.Save(to);
            return true;
        });
    }

    public override void Load(BinaryReader from) => _service.Load(from);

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
        _service.Close();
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

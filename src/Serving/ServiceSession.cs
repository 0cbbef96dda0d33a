using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Serving;

/// <summary>
/// A single service, from its start to its report. The service's loop learns and saves, into a folder of its own, and the session only
/// measures. A service that is stopped moves its state into the run's checkpoint.
/// </summary>
internal sealed class ServiceSession(Setup setup, Session session, RunFolder folder, RunOptions options, ServedNodes services)
{
    private const string Running = "service";

    private readonly ServiceRun _run = (ServiceRun)session.Runnable;
    private int _recordedRows;
    private long _recordedAt;

    /// <summary>Serves until it is stopped.</summary>
    public RunResult Run(Checkpoint? checkpoint)
    {
        _run.LoopEnded = services.Ended;
        services.Notice = line => options.Notice?.Invoke(line);
        services.Keep(folder[Running], setup.Experiment.Cluster.CheckpointEvery);
        _run.IsSavedApart = services.Resume(_run.Service, earlier: []);
        session.Begin(folder, options, checkpoint);
        if (checkpoint is null)
            RunOutput.Prepare(setup, folder, options, isNew: true);
        else
            WriteIfPossible(() => RunOutput.Prepare(setup, folder, options, isNew: false));

        StopReason reason = Serve();
        _run.IsSavedApart = false;
        Record();
        new ServiceFiles(folder[Running], _run.Service.Node).Delete();
        Summary summary = session.Finish(reason, folder, options, (to, stop) => RunOutput.Leave(setup, session, reason, to, options, stop));
        return new(summary, session.Points);
    }

    /// <summary>A service goes on without its disk. Its loop warns of that.</summary>
    public static void WriteIfPossible(Action write)
    {
        try
        {
            write();
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException) { }
    }

    private StopReason Serve()
    {
        ServiceLoop loop = services.Start([_run.Service], ServiceTopology.Alone);
        _run.IsSavedApart = true;
        session.Progressed = progress =>
        {
            options.Progress?.Invoke(progress);
            bool isDue = _recordedAt == 0 || services.Wall.GetElapsedTime(_recordedAt).TotalSeconds > loop.SaveSeconds;
            if (isDue && loop.HasSaved && _recordedRows != session.Points.Count)
                WriteIfPossible(Record);
        };
        try
        {
            return session.Run(options.Stop);
        }
        finally
        {
            services.Stop().GetAwaiter().GetResult();
        }
    }

    /// <summary>Writes the measurements, which are at least a hundredth of the rows apart, and the run's checkpoint.</summary>
    private void Record()
    {
        _recordedAt = services.Wall.GetTimestamp();
        folder.Write(RunFolder.Metrics, text => text.WriteLine(string.Join('\n', setup.Columns.Lines(session.Points))));
        session.SaveTo(folder);
        _recordedRows = session.Points.Count;
    }
}

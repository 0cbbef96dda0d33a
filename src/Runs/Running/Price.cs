using Gossip.Experiments;
using Gossip.Experiments.Running;

namespace Gossip.Runs.Running;

/// <summary>What privacy costs: the same experiment runs once more without it, for as long, in this process.</summary>
internal static class Price
{
    /// <summary>The most telling measure of both runs; null where that is not wanted.</summary>
    public static string? Of(Setup setup, Summary run, RunOptions options) =>
        !options.Compares || setup is not { Account.Audit: null, Data: not null } ? null : Aside.Compare("a run without privacy", run, options, Cure(setup, run), (phase, told) =>
        {
            told.Begin(phase);
            Experiment e = setup.Experiment.InOneProcess();
            e = e with { Privacy = null, Stop = new(Time: e.Stop.Time ?? run.Time), Record = e.Record with { Every = run.Time } };
            using Setup plain = Interruptible.Run(() => Setup.AsGiven(e, new() { Parsed = options.Parsed, Predicts = false, Stop = options.Stop }), options.Stop);
            Action<double> tell = told.Shares(phase, run.Time);
            using Session session = new(plain, end: run.Time) { Progressed = progress => tell(progress.Time) };
            StopReason reason = session.Run(options.Stop);
            options.Stop.ThrowIfCancellationRequested();
            return reason == StopReason.Diverged ? throw new Core.RunFailedException("it diverges")
                : Summaries.Beside(Summaries.Scores(run), Summaries.Scores(Summaries.Of(plain, session.Outcome(reason), "", options.Stop))).FirstOrDefault();
        });

    private static string? Cure(Setup setup, Summary run) => SideWork.AffordsTraining(setup, run.Gradients) ? null : "run the file again with --set privacy=null";
}

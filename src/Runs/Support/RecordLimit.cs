using System.Globalization;
using Gossip.Experiments;

namespace Gossip.Runs.Support;

/// <summary>Refuses a <c>record.every</c> so small that metrics.csv would fill the disk.</summary>
internal static class RecordLimit
{
    private const double MostRows = 1e7;

    /// <summary>A run that may end early is assumed to last so long at least; its time limit may stand for "never".</summary>
    private const double ShortRun = 100;

    /// <summary>Notes the mistake in the experiment's document.</summary>
    public static void Refuse(Experiment experiment)
    {
        bool isOnline = experiment.Profile.IsOnline;
        double every = (isOnline ? experiment.Record.EveryRounds : experiment.Record.Every) ?? 1;
        double? end = isOnline ? experiment.Stop.Rounds : experiment.Stop.Time;
        bool mayEndEarly = experiment.Stop is not { Error: null, Goals: null };
        double duration = mayEndEarly ? Math.Min(end ?? ShortRun, ShortRun) : end ?? ShortRun;
        double least = Math.Min(duration / MostRows, 0.01);
        if (every < least)
            experiment
                .Source.Root.Child("record")
                .Refuse(
                    "every",
                    string.Create(CultureInfo.InvariantCulture, $"at least {least:G3}: metrics.csv would get more than {MostRows:N0} rows")
                );
    }
}

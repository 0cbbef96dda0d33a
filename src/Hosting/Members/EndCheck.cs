using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Hosting.Members;

/// <summary>Refuses a run that asks for a measure which its members do not have, or that nothing would end.</summary>
internal sealed class EndCheck(MemberModel model, Action<string> notice)
{
    private bool _isDone;

    private Experiment Experiment => model.Experiment;

    /// <summary>Checks the first measurement of a start that has a loss.</summary>
    public void Require(Row row)
    {
        if (Experiment.Privacy is not null || !double.IsFinite(row["loss"]) || _isDone)
            return;
        _isDone = true;
        if (Experiment.Stop.Goals?.Keys.FirstOrDefault(name => double.IsNaN(row[name])) is { } unknown)
        {
            IEnumerable<string> keys = row.Cells().Keys.Select(Column.Of).Where(column => column.IsGoal).Select(column => column.Key);
            throw Experiment.Refusal($"stop.{Column.Of(unknown).Key}", $"a measure that these members have: {string.Join(", ", keys)}");
        }
        // Only the rows of a launcher's members have the error itself, and the launcher has checked its goal.
        bool lacksError = model.Learner is null && row.Columns.IndexOf(StopRule.ErrorBound) >= 0 && double.IsNaN(row[StopRule.ErrorBound]);
        if (lacksError && Experiment.Stop is { Time: null, Goals: null })
            throw InputException.At(Experiment.Place("stop", "time"), "nothing", SiteRules.NeedsTime);
        if (lacksError && Experiment.Source.IsGiven("stop.error"))
            notice(MemberWords.KnowsNoError);
    }
}

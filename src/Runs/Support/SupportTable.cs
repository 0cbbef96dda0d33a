using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Families;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>
/// All combinations of methods, features and places that are refused. docs/reference/support.md is written from these rules.
/// Checks that need the data stay where the data are read.
/// </summary>
internal static class SupportTable
{
    /// <summary>The rules in the order in which they are asked. The user hears of the first broken one.</summary>
    public static IReadOnlyList<Rule> Rules { get; } =
    [
        .. PoolRules.All,
        .. FamilyList.RulesAround(CommonRules.All),
        .. AdaptiveRules.All,
        .. CompressionRules.All,
        .. ConstraintRules.All,
        .. PrivacyRules.All,
        .. RobustnessRules.All,
        .. SecureSumRules.All,
        .. PlaceRules.All,
        .. SiteRules.All,
        .. ProtocolRules.All,
    ];

    /// <summary>Where an experiment runs if the command leaves that to the file.</summary>
    public static RunsOn PlaceOf(Experiment experiment) =>
        experiment.Runtime switch
        {
            { IsReal: true } => RunsOn.RealCluster,
            { IsVirtualCluster: true } => RunsOn.VirtualCluster,
            _ => RunsOn.OneProcess,
        };

    /// <summary>The messages of the broken rules of one moment, for the reader of files.</summary>
    public static IEnumerable<Objection> Objections(Experiment experiment, Moment moment) =>
        Broken(experiment, PlaceOf(experiment), rule => rule.When == moment);

    /// <summary>Refuses an experiment that cannot run in a place. Every command asks this before it reads data.</summary>
    /// <param name="experiment">The experiment, with the runtime of that place.</param>
    /// <param name="place">Where the command runs it.</param>
    /// <param name="isNew">Whether the run is known to begin anew.</param>
    /// <exception cref="InputException">A rule is broken.</exception>
    public static void Require(Experiment experiment, RunsOn place, bool isNew = false) =>
        Throw(experiment, Broken(experiment, place, rule => isNew || rule.When != Moment.NewRun));

    /// <summary>Refuses an experiment that has been read, but runs nowhere. A program may build a setup without any command.</summary>
    /// <exception cref="InputException">A rule is broken.</exception>
    public static void RequireAnywhere(Experiment experiment) =>
        Throw(experiment, Broken(experiment, RunsOn.Anywhere, rule => rule.When == Moment.Start));

    private static IEnumerable<Objection> Broken(Experiment experiment, RunsOn place, Func<Rule, bool> isAsked) =>
        Rules.Where(rule => rule.Where.HasFlag(place) && isAsked(rule)).Select(rule => rule.Ask(experiment)).OfType<Objection>();

    private static void Throw(Experiment experiment, IEnumerable<Objection> objections)
    {
        if (objections.FirstOrDefault() is { } first)
            throw first.For(experiment);
    }
}

using Gossip.Experiments;
using Gossip.Methods;

namespace Gossip.Runs.Support.Contracts;

/// <summary>A row of the <see cref="SupportTable"/>: a combination of keys that is refused.</summary>
/// <param name="Name">The rule's name on the page "What runs where".</param>
/// <param name="Why">Why the combination is refused.</param>
internal abstract record Rule(string Name, Reason Why)
{
    /// <summary>Where the rule applies.</summary>
    public RunsOn Where { get; init; } = RunsOn.Anywhere;

    /// <summary>When the rule is first asked.</summary>
    public Moment When { get; init; } = Moment.File;

    /// <summary>An experiment that breaks the rule. A test runs it with every command that the rule applies to.</summary>
    public required Example Example { get; init; }

    /// <summary>Rules that are first asked at the same moment.</summary>
    public static Rule[] At(Moment moment, Rule[] rules) => Array.ConvertAll(rules, rule => rule with { When = moment });

    /// <summary>The first of some keys that the file gives; null for none.</summary>
    public static string? FirstGiven(params (string Key, bool IsGiven)[] keys) => Array.Find(keys, each => each.IsGiven).Key;

    /// <summary>The rule's message for an experiment; null where the experiment keeps the rule.</summary>
    public abstract Objection? Ask(Experiment experiment);
}

/// <summary>A rule for the methods of one family, or for all as <see cref="MethodOptions"/>.</summary>
internal sealed record Rule<TMethod>(string Name, Reason Why) : Rule(Name, Why)
    where TMethod : MethodOptions
{
    /// <summary>Finds the message in an experiment and its method; null where they keep the rule.</summary>
    public required Func<Experiment, TMethod, Objection?> Check { get; init; }

    public override Objection? Ask(Experiment experiment) => experiment.Method is TMethod method ? Check(experiment, method) : null;
}

using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What every site of a study would refuse, whatever its table. <c>gossip invite</c> refuses it first.</summary>
internal static class SiteRules
{
    /// <summary>The cure for a study that nothing would end.</summary>
    public const string NeedsTime =
        "a time: at sites, stop.error needs exact gradients and a strongly convex loss, such as one with problem.l2 that also shrinks the intercept";

    private const string NoCounts = "with privacy, nothing that is counted in a site's rows leaves it";

    public static IReadOnlyList<Rule> All { get; } =
    [
        new Rule<MethodOptions>("sites-without-rows", Reason.NoEffect)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("problem={ loss: quadratic, data: terms.csv }"),
            Check = (e, _) =>
                e.Problem.IsOfNodes ? new("problem.loss", "a loss of rows, a network or a program: each site brings its own rows") : null,
        },
        new Rule<MethodOptions>("client-column-at-sites", Reason.NoEffect)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("problem.client-column=site"),
            Check = (e, _) =>
                e.Problem.ClientColumn is { } column
                    ? new("problem.client-column", $"none: each site has its own table; problem.drop: {column} ignores the column")
                    : null,
        },
        new Rule<MethodOptions>("suboptimality-at-sites", Reason.NoEffect)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("stop.suboptimality=0.1"),
            Check = (e, _) =>
                e.Stop.Asks("suboptimality")
                    ? new("stop.suboptimality", "stop.error or stop.gradient-norm: no site knows the optimum")
                    : null,
        },
        new Rule<MethodOptions>("median-at-sites", Reason.NotBuilt)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("problem.missing=median"),
            Check = (e, _) =>
                e.Problem.Table.Missing == MissingValues.Median
                    ? new("problem.missing", "mean, indicator or drop: a median needs the rows of all sites")
                    : null,
        },
        new Rule<MethodOptions>("private-row-counts-at-sites", Reason.Unsound)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("method=ad-psgd", "privacy={ noise: 1, clip: 1 }", "clients.weights=samples"),
            Check = (e, _) =>
                e is { Privacy: not null, Clients.CountsRows: true } ? new("clients.weights", $"uniform, or a list: {NoCounts}") : null,
        },
        new Rule<MethodOptions>("private-classes-at-sites", Reason.Unsound)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("method=ad-psgd", "privacy={ noise: 1 }", "problem.loss=softmax"),
            Check = (e, _) =>
                e is { Privacy.Levels: null, Problem: { Classes: null } problem }
                && (problem.OfRows?.Labels == Labels.Classes || problem.Network is { ReturnsLoss: false })
                    ? new("problem.classes", $"the number of classes, or their labels in privacy.levels: {NoCounts}")
                    : null,
        },
        new Rule<MethodOptions>("endless-study", Reason.NoEffect)
        {
            Where = RunsOn.Sites,
            Example = Example.Graph("method=ad-psgd", "problem={ data: rows.csv, loss: logistic }", "stop={ error: 0.001 }"),
            Check = (e, _) =>
                e is { Stop: { Time: null, Goals: null }, Privacy: null, Profile.EndsByItself: false }
                && (IsNeverStronglyConvex(e) || e.Problem is { AssumesMu: true, Mu: null })
                    ? new("stop.time", NeedsTime)
                    : null,
        },
    ];

    /// <summary>Whether μ is 0 on any rows.</summary>
    public static bool IsNeverStronglyConvex(Experiment e) => e.Problem is { Loss: "logistic" or "softmax", HasL2: false, Mu: null or 0 };
}

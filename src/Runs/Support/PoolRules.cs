using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>What cannot move from one machine of a pool to another.</summary>
internal static class PoolRules
{
    private const string OrFixed = "or fixed nodes for each process";
    private const string Served = "problem={ stream: { input: http, loss: logistic } }";

    public static Rule[] All =>
        [
            Refusing("privacy-in-a-pool", Reason.Unsound, Example.Graph("privacy={ noise: 1 }"), e =>
                e.Privacy is null ? null : new("privacy", $"none, {OrFixed}: two parts of a pool could each spend a node's budget")
            ),
            Refusing("service-in-a-pool", Reason.NotBuilt, Example.Learner(Served, "stop=null", "graph=ring:4"), e =>
                e.Serves ? new("problem.stream.input", "a file, or --replicas: a service has one node for each process") : null
            ),
            Refusing("secure-sums-in-a-pool", Reason.NoEffect, Example.Server("exchange.secure=true"), e =>
                e.Exchange.Secure == true ? new("exchange.secure", $"false, {OrFixed}: each member of a pool can read all rows") : null
            ),
        ];

    private static Rule<MethodOptions> Refusing(string name, Reason why, Example example, Func<Experiment, Objection?> check) =>
        new(name, why)
        {
            Where = RunsOn.Pool,
            When = Moment.Start,
            Example = example,
            Check = (e, _) => check(e),
        };
}

using System.Text.Json.Nodes;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>Draws experiments of nodes on a graph.</summary>
internal static class OnGraphs
{
    private static readonly string[] All = ["least-squares", "logistic", "softmax", "quadratic"], Conjugate = ["least-squares", "quadratic"];

    public static void DrawEvents(Draft draft, params string[] losses)
    {
        string name = losses.Length > 0 ? draft.Dice.Pick("dadao", "a2cid2", "ad-psgd") : draft.Dice.Pick("dadao", "dadao", "dadao", "a2cid2", "ad-psgd", "gossip", "accelerated-gossip", "continuized");
        int nodes = Draw(draft, name, losses.Length > 0 ? losses : name == "continuized" ? Conjugate : All);
        JsonObject method = draft.Text["method"]!.AsObject(), record = draft.Text["record"]!.AsObject();
        if (name == "dadao") draft.Maybe(method, "chi1", 0.08, 1, 3, 10);
        if (name == "dadao") draft.Maybe(draft.Text, "start", 0.2, "gradient", "zero");
        if (name == "ad-psgd") draft.Maybe(method, "memory", 0.4, true);
        if (name == "ad-psgd") draft.Maybe(method, "outer", 0.4, "nesterov");
        draft.Maybe(draft.Text, "exchange", 0.25, new JsonObject { ["bits"] = draft.Dice.Pick(2, 4, 8) });
        draft.RunsOnProcesses &= name is "dadao" or "a2cid2" or "ad-psgd";
        draft.Maybe(record, "events", 0.4, true);
        draft.Maybe(draft.Text, "edge-rates", 0.4, "uniform", "optimal",
            new JsonObject { ["total"] = draft.Dice.Scale(nodes, 60 * nodes) },
            new JsonObject { ["kind"] = "optimal", ["objective"] = "connectivity", ["total"] = 10 * nodes });
    }

    public static void DrawRounds(Draft draft, params string[] losses)
    {
        string name =
            losses.Length > 0
                ? draft.Dice.Pick("dgd", "d-sgd", "gradient-tracking", "allreduce-gd")
                : draft.Dice.Pick(
                    "dgd",
                    "d-sgd",
                    "extra",
                    "gradient-tracking",
                    "allreduce-gd",
                    "allreduce-nesterov",
                    "msda",
                    "adom-plus",
                    "chebyshev-gossip",
                    "lead",
                    "choco",
                    "nids"
                );
        if (name is "lead" or "choco") draft.Maybe(draft.Text, "exchange", 0.8, new JsonObject { ["bits"] = draft.Dice.Pick(2, 4, 8) });
        Draw(draft, name, losses.Length > 0 ? losses : name == "msda" ? Conjugate : All);
        if (name == "d-sgd")
        {
            draft.Maybe(draft.Text["method"]!.AsObject(), "momentum", 0.5, 0.5, 0.9);
            draft.Maybe(draft.Text["method"]!.AsObject(), "local-steps", 0.5, 2, 5);
        }
        if (name == "adom-plus") draft.Maybe(draft.Text["method"]!.AsObject(), "multi-consensus", 0.4, true, false);
    }

    private static int Draw(Draft draft, string name, string[] losses)
    {
        Dice dice = draft.Dice;
        (string spec, int nodes) = Graphs.Draw(dice);
        if (dice.Chance(0.25) && nodes > 1)
        {
            draft.Files["g.edges"] = Graphs.File(dice, Graphs.Edges(dice, nodes), isRated: dice.Chance(0.5));
            spec = "g.edges";
        }
        draft.Text["graph"] = dice.Chance(0.12) && nodes > 1
            ? new JsonObject { ["schedule"] = new JsonArray(spec, Graphs.Draw(dice, nodes).Spec), ["every"] = dice.Pick(0.25, 1, 3) }
            : spec;
        JsonObject problem = Problems.Draw(draft, nodes, losses);
        bool averages = name.Contains("gossip");
        if (averages) problem.Remove("batch");
        if (name is "dadao" or "a2cid2" or "ad-psgd" or "dgd" or "extra" or "nids" && losses is not ["torch"])
        {
            draft.Maybe(problem, "regulariser", 0.12, new JsonObject { [dice.Pick("l1", "elastic-net", "group")] = dice.Scale(0.001, 1) });
            draft.Maybe(problem, "domain", 0.08, "nonnegative", "simplex", "ball");
        }
        JsonObject method = new() { ["name"] = name };
        if (name is "a2cid2" or "ad-psgd" or "dgd" or "d-sgd" or "extra" or "gradient-tracking" or "allreduce-gd")
        {
            draft.Maybe(method, "step-size", losses is ["torch"] ? 0.8 : 0.2, dice.Scale(1e-4, 0.01));
            draft.Maybe(method, "decay", 0.2, 0.25, 1);
            draft.Maybe(method, "warm-up", 0.1, 0.1);
        }
        draft.Text["method"] = method;
        if (!averages && dice.Chance(0.2)) DrawMachines(draft, nodes);
        draft.RunsOnProcesses = nodes > 1 && !draft.Text.ContainsKey("nodes") && !draft.Text.ContainsKey("links");
        double time = dice.Pick(0.5, 7, 10, 20, 33.3);
        JsonObject stop = new() { ["time"] = time }, record = new() { ["state"] = true };
        draft.Maybe(stop, "error", 0.15, 0.5, 0.01, 1e-4);
        draft.Text["stop"] = stop;
        draft.Maybe(record, "at", 0.1, new JsonArray(0.3, time), new JsonArray(time / 3));
        draft.Maybe(record, "every", 0.7, 1, 2, 0.37, time, 2 * time);
        draft.Maybe(record, "optimum", 0.1, "never", "auto", "always");
        draft.Text["record"] = record;
        return nodes;
    }

    private static void DrawMachines(Draft draft, int nodes)
    {
        JsonObject machines = [];
        draft.Maybe(machines, "speed", 0.6, new JsonObject { [$"{draft.Dice.Between(0, nodes - 1)}"] = draft.Dice.Pick(0.1, 0.5, 1) });
        draft.Maybe(machines, "gradient-times", 0.3, "fixed", "exponential", "log-normal");
        draft.Maybe(machines, "downtime", 0.4, new JsonObject { ["fraction"] = draft.Dice.Pick(0.05, 0.2, 0.5) });
        if (machines.Count > 0) draft.Text["nodes"] = machines;
        draft.Maybe(draft.Text, "links", 0.5, new JsonObject { ["latency"] = draft.Dice.Pick(0.01, 0.1, 2) });
    }
}

using System.Text.Json.Nodes;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>Draws experiments of clients with a server.</summary>
internal static class WithServer
{
    public static void Draw(Draft draft, params string[] losses)
    {
        Dice dice = draft.Dice;
        int clients = dice.Between(1, 8);
        JsonObject problem = Problems.Draw(draft, clients, losses.Length > 0 ? losses : ["least-squares", "logistic", "softmax", "quadratic"]);
        JsonObject own = [];
        if ((string?)problem["data"] == "rows.csv") own["count"] = clients;
        // With F99, the fastest client takes a hundred rounds in a unit of time, which lasts minutes with a network.
        string widest = losses is ["torch"] ? "F90" : "F99";
        draft.Maybe(own, "round-times", 0.6, "F80", "F0", widest,
            new JsonArray([.. Enumerable.Range(0, clients).Select(_ => (JsonNode)dice.Pick(1, 0.5, 0.1, 0.3, 2))]));
        draft.Maybe(own, "distribution", 0.25, "fixed", "exponential", "log-normal");
        draft.Maybe(own, "lost-updates", 0.15, 0.1, 0.5);
        draft.Maybe(own, "weights", 0.25, "uniform", "samples",
            new JsonArray([.. Enumerable.Range(0, clients).Select(i => (JsonNode)((i + 1) / (0.5 * clients * (clients + 1))))]));
        if (own.Count > 0) draft.Text["clients"] = own;

        string name = dice.Pick("fedavg", "async-fedavg", "fedfix", "fedbuff");
        JsonObject method = new() { ["name"] = name };
        if (name == "fedfix") method["interval"] = dice.Pick(0.1, 0.5, 1, 0.3);
        if (name == "fedbuff")
        {
            method["buffer"] = dice.Between(1, clients);
            draft.Maybe(method, "clients", 0.4, "wait", "continue");
        }
        if (name == "fedavg" && dice.Chance(0.3))
            (method["sampling"], method["sample"]) = (dice.Pick("multinomial", "uniform"), dice.Between(1, clients));
        else draft.Maybe(method, "aggregation-weights", 0.5, "unbiased", "estimated", "identical");
        draft.Maybe(method, "server-step-size", 0.2, 0.5, 1);
        draft.Maybe(method, "server", 0.4, "plain", "momentum", "nesterov", "delayed-nesterov", "adagrad", "adam", "yogi", "sea-omd", new JsonObject { ["kind"] = "sea-omd", ["optimism"] = dice.Pick("none", "average") }, new JsonObject { ["kind"] = "sea-omd", ["diameter"] = 5, ["gradient-bound"] = 0.5 });
        draft.Maybe(method, "local", 0.8, Local(draft));
        draft.Text["method"] = method;
        if (clients > 1 && name is "fedavg" or "fedfix") draft.Maybe(draft.Text, "graph", 0.2, Graphs.Draw(dice, clients).Spec);
        draft.Text["stop"] = new JsonObject { ["time"] = dice.Pick(0.1, 5, 10, 20) };
        JsonObject record = [];
        draft.Maybe(record, "events", 0.4, true);
        draft.Maybe(record, "every", 0.5, 1, 2, 0.37);
        draft.Maybe(record, "average-from", 0.1, 0, 0.5, 0.99);
        draft.Text["record"] = record;
    }

    private static JsonObject Local(Draft draft)
    {
        Dice dice = draft.Dice;
        JsonObject local = new() { ["steps"] = dice.Between(1, 5) };
        draft.Maybe(local, "step-size", 0.5, dice.Scale(1e-4, 0.01));
        draft.Maybe(local, "optimizer", 0.5, "sgd", "momentum", "adam", "adamw", "diffgrad");
        draft.Maybe(local, "decay", 0.2, 0.25, 1);
        if (local.ContainsKey("optimizer") && (string?)local["optimizer"] != "sgd") draft.Maybe(local, "state", 0.4, "restart", "keep");
        draft.Maybe(local, "clip", 0.15, 0.1, 1, 100);
        if (!dice.Chance(0.3)) return local;
        string correction = dice.Pick("fedprox", "fedspeed", "scaffold");
        local["correction"] = correction;
        if (correction != "scaffold") draft.Maybe(local, "proximal", 0.5, 0.1, 1);
        if (correction == "fedspeed") draft.Maybe(local, "mix", 0.5, 0, 0.5, 1);
        return local;
    }
}

using System.Text.Json.Nodes;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>Draws experiments of online learners, alone, on live rows and on graphs.</summary>
internal static class OfLearners
{
    public static void Draw(Draft draft)
    {
        Dice dice = draft.Dice;
        bool isOnGraph = dice.Chance(0.4);
        draft.MayBeLive = !isOnGraph && dice.Chance(0.3);
        int nodes = 1;
        if (isOnGraph) (draft.Text["graph"], nodes) = Graphs.Draw(dice) is var (spec, n) ? (spec, n) : default;
        JsonObject stream = draft.MayBeLive || dice.Chance(0.45) ? OfRows(draft, nodes) : Synthetic(draft, isOnGraph), problem = new() { ["stream"] = stream };
        draft.Text["problem"] = problem;
        if (!draft.MayBeLive && stream.ContainsKey("file"))
        {
            draft.Maybe(problem, "standardise", 0.3, true);
            draft.Maybe(problem, "bias", 0.3, true);
            if (isOnGraph) draft.Maybe(problem, "split", 0.5, "iid", "sorted", "dirichlet", "quantity");
        }

        draft.RunsOnActors = draft.RunsOnProcesses = isOnGraph && dice.Chance(0.5);
        draft.RunsOnProcesses &= nodes > 1;
        JsonObject method = Method(draft, isOnGraph);
        if (draft.RunsOnActors) method["schedule"] = "asynchronous";
        else if (isOnGraph) draft.Maybe(method, "deviation", 0.2, "own", "shared");
        draft.Text["method"] = method;
        draft.Text["stop"] = new JsonObject { ["rounds"] = draft.MayBeLive ? dice.Pick(7, 20) : dice.Pick(1, 7, 50, 100) };
        JsonObject record = new() { ["state"] = true };
        draft.Maybe(record, "every", 0.5, 1, 7, 200);
        if (stream.ContainsKey("file")) draft.Maybe(record, "comparators", 0.2, 1, 3, 10);
        if (draft.MayBeLive || !isOnGraph && stream.ContainsKey("file") && dice.Chance(0.3)) record["predictions"] = true;
        draft.Text["record"] = record;
    }

    private static JsonObject Method(Draft draft, bool isOnGraph)
    {
        Dice dice = draft.Dice;
        string name = isOnGraph ? dice.Pick("sea-omd", "ogd", "adagrad", "optimistic-ftrl") : dice.Pick("sea-omd", "optimistic-ftrl", "oftl", "ogd", "adagrad", "sea-ensemble", "ader");
        JsonObject method = new() { ["name"] = name };
        draft.Maybe(method, "domain", 0.5, new JsonObject { ["ball"] = dice.Scale(0.1, 10) }, new JsonObject { ["box"] = new JsonArray(-1, 2) }, "simplex", "ball");
        if (name == "sea-omd") draft.Maybe(method, "curvature", 0.3, "strongly-convex", "exp-concave");
        if (name is "sea-omd" or "optimistic-ftrl" or "oftl") draft.Maybe(method, "optimism", 0.4, "none", "average", name == "sea-omd" ? "middle-gradient" : "last-gradient");
        if (name is "sea-omd" or "ogd" && !method.ContainsKey("curvature")) draft.Maybe(method, "step-size", 0.2, dice.Scale(0.001, 0.5));
        if (isOnGraph) draft.Maybe(method, "mixing", 0.4, "adapt-then-combine", "gradient-tracking", "combine-then-adapt");
        if (!draft.MayBeLive || method.ContainsKey("step-size")) return method;
        // live rows do not say these
        if (name != "adagrad" && name != "oftl" && (string?)method["curvature"] != "strongly-convex") method["gradient-bound"] = 3;
        if (name is "sea-omd" or "optimistic-ftrl" or "sea-ensemble" && !method.ContainsKey("curvature")) method["smoothness"] = 2;
        if (name == "oftl" || (string?)method["curvature"] == "strongly-convex") method["strong-convexity"] = 0.5;
        if ((string?)method["curvature"] == "exp-concave") method["exp-concavity"] = 0.1;
        return method;
    }

    private static JsonObject OfRows(Draft draft, int nodes)
    {
        string loss = draft.Dice.Pick("least-squares", "logistic", "softmax");
        draft.Files["rows.csv"] = Problems.Rows(draft.Dice, loss, draft.Dice.Between(nodes + 19, 60), draft.Dice.Between(1, 5));
        JsonObject stream = new() { ["file"] = "rows.csv", ["loss"] = loss };
        if (draft.MayBeLive) return stream;
        draft.Maybe(stream, "order", 0.4, "file", "random");
        draft.Maybe(stream, "passes", 0.4, 1, 2, 4);
        draft.Maybe(stream, "batch", 0.2, 1, 3, new JsonArray(1, 4));
        if (loss != "least-squares") draft.Maybe(stream, "label-shift-periods", 0.1, 1, 2);
        draft.Maybe(stream, "feature-rotation", 0.1, 0.5, 1, 2);
        return stream;
    }

    private static JsonObject Synthetic(Draft draft, bool isOnGraph)
    {
        string kind = draft.Dice.Pick("iid", "alternating", "drift", "shift", "corrupt", "label-shift", "random-order");
        JsonObject stream = new() { ["kind"] = kind };
        string? parameter = kind switch { "alternating" => "amplitude", "shift" => "segments", "corrupt" => "corrupted-rounds",
            "label-shift" => "periods", _ => null };
        if (parameter is not null) draft.Maybe(stream, parameter, 0.9, 1, 2, 5);
        if (kind == "random-order") draft.Maybe(stream, "passes", 0.4, 1, 2, 4);
        else draft.Maybe(stream, "batch", 0.2, 1, 3, new JsonArray(1, 4));
        draft.Maybe(stream, "loss", 0.7, "quadratic", "linear", "regression", "experts");
        draft.Maybe(stream, "dimension", 0.6, 2, 3, 6);
        draft.Maybe(stream, "sigma", 0.6, 0, 0.1, 2);
        if (isOnGraph) draft.Maybe(stream, "heterogeneity", 0.3, 0, 1);
        return stream;
    }
}

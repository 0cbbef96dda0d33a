using System.Text.Json.Nodes;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>An experiment that chance has written, with the files it names.</summary>
internal sealed class Draft(Dice dice)
{
    public Dice Dice { get; } = dice;

    /// <summary>The experiment file; JSON is YAML.</summary>
    public JsonObject Text { get; } = new() { ["purpose"] = "paper", ["seed"] = dice.Between(0, 999) };

    public Dictionary<string, string> Files { get; } = [];

    /// <summary>Whether actors run it too.</summary>
    public bool RunsOnActors { get; set; } = true;

    /// <summary>Whether processes of a cluster in virtual time do.</summary>
    public bool RunsOnProcesses { get; set; }

    /// <summary>Whether its rows may also come one by one.</summary>
    public bool MayBeLive { get; set; }

    /// <summary>Sets a key of a section with a probability, to one of these.</summary>
    public void Maybe(JsonObject section, string key, double probability, params ReadOnlySpan<JsonNode> choices)
    {
        if (Dice.Chance(probability)) section[key] = Dice.Pick(choices).DeepClone();
    }

    /// <summary>Writes it to a folder and returns the path of the experiment file.</summary>
    public string WriteTo(string folder)
    {
        foreach ((string name, string text) in Files)
        {
            string path = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, text);
        }
        string experiment = Path.Combine(folder, "drawn.yaml");
        File.WriteAllText(experiment, Text.ToJsonString());
        return experiment;
    }

    /// <summary>Draws the experiment of a seed.</summary>
    public static Draft Of(int seed)
    {
        Draft draft = new(new(seed));
        switch (draft.Dice.Between(0, 9))
        {
            case < 4: OnGraphs.DrawEvents(draft); break;
            case < 6: OnGraphs.DrawRounds(draft); break;
            case < 8:
                WithServer.Draw(draft);
                draft.Maybe(draft.Text, "exchange", 0.2, new JsonObject { ["bits"] = draft.Dice.Pick(2, 4, 8) });
                break;
            default: OfLearners.Draw(draft); break;
        }
        if (!draft.MayBeLive) draft.Maybe(draft.Text, "messages", 0.15, "float32", new JsonObject { ["name"] = "dither", ["levels"] = 7 });
        return draft;
    }

    /// <summary>Draws until one has a step size of its own, and makes that far too large.</summary>
    public static Draft Diverging(Func<int, Draft> draw, int seed)
    {
        for (Draft draft = draw(seed); ; draft = draw(draft.Dice.Between(0, int.MaxValue - 1)))
        {
            JsonNode steps = draft.Text["method"]!["local"] ?? draft.Text["method"]!;
            if (steps["step-size"] is null) continue;
            steps["step-size"] = draft.Dice.Scale(1, draft.Dice.Pick(1e3, 1e10, 1e200));
            return draft;
        }
    }

    /// <summary>Draws one of a neural network.</summary>
    public static Draft OfNetwork(int seed)
    {
        Draft draft = new(new(seed));
        switch (draft.Dice.Between(0, 9))
        {
            case < 4: OnGraphs.DrawEvents(draft, "torch"); break;
            case < 6: OnGraphs.DrawRounds(draft, "torch"); break;
            default: WithServer.Draw(draft, "torch"); break;
        }
        return draft;
    }
}

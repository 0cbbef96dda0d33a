using System.Text.Json.Nodes;

namespace Gossip.Objectives.Stored;

/// <summary>
/// Turns a model.json of the formats 1 to 6 into today's, in memory. These formats named the rules by which a model reads new rows with a
/// number, the key <c>reading</c>. What that number implied becomes plain data, so the model predicts as it always did.
/// </summary>
internal static class StoredModel
{
    /// <summary>These releases took this encoding for a file that was not UTF-8.</summary>
    public const string GuessedEncoding = "windows-1252";

    /// <summary>The key of the preparation in which their models keep it.</summary>
    public const string OtherEncodingKey = "encoding_if_not_utf8";

    private const int LastFormat = 6;

    /// <summary>The first values of <c>reading</c> that unified the spellings of texts, kept 038 and 38 apart, and followed R.</summary>
    private const int UnifiedTexts = 2,
        SpeltCodes = 3,
        FactorsOfR = 4;

    /// <summary>Changes the tree in place. A model of today's format stays as it is.</summary>
    public static void Upgrade(JsonObject model)
    {
        if ((int?)model["format"] > LastFormat)
            return;
        model["format"] = LastFormat + 1;
        if (model["preparation"] is JsonObject preparation)
            UpgradePreparation(preparation);
        if (model["formula"] is JsonObject formula)
            UpgradeFormula(formula, isOfCox: (string?)model["loss"] == "cox");
    }

    private static void UpgradePreparation(JsonObject preparation)
    {
        int reading = TakeReading(preparation);
        preparation[OtherEncodingKey] = GuessedEncoding;
        // A Cox model with this key was read by later rules than its number says.
        if (preparation.Remove("ties_near_times"))
            return;
        if (reading < UnifiedTexts)
            preparation["texts_as_written"] = true;
        if (reading < SpeltCodes)
            preparation["codes_by_value"] = true;
    }

    /// <summary>Before formulas followed R, 1 and 1.0 were two levels of any factor, and <c>0 +</c> gave Cox's model all levels.</summary>
    private static void UpgradeFormula(JsonObject formula, bool isOfCox)
    {
        if (TakeReading(formula) >= FactorsOfR)
            return;
        formula["codes"] = new JsonArray([.. formula["levels"]!.AsObject().Select(factor => JsonValue.Create(factor.Key))]);
        if (isOfCox)
            formula["has_baseline"] = false;
    }

    private static int TakeReading(JsonObject section)
    {
        int reading = (int?)section["reading"] ?? 1;
        section.Remove("reading");
        return reading;
    }
}

using System.Globalization;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Stored;

namespace Gossip.Runs.Resolving;

/// <summary>Finds the purpose of a file: the given one, that of a stored run, or the one that other keys imply.</summary>
internal static class Purpose
{
    /// <summary>The purpose, with its reason where the file leaves it open.</summary>
    public static Default Of(Document file) =>
        file.ChoiceAt(Purposes.Key) is { } given ? new(Purposes.Key, given, Why: null)
        : IsAsWritten(file) ? new(Purposes.Key, Purposes.Paper, "this objective is no table's")
        : KeyOfEstimates(file) is { } key ? new(Purposes.Key, Purposes.Estimates, $"{key} asks for R's model, with tests and intervals")
        : new(Purposes.Key, Purposes.Predictions, "a model for new rows; estimates gives R's coefficients and tests");

    /// <summary>The change that gives a file the purpose of its stored run; null where it has that anyway.</summary>
    public static Change? OfStoredRun(Document file)
    {
        string? stored = StoredDefaults.PurposeOf(file);
        return stored is null || file.Has(Purposes.Key) || stored == Of(file).Value
            ? null
            : new(Purposes.Key, stored, Document.StoredPlace);
    }

    /// <summary>Whether a loss is one of rows and linear predictions.</summary>
    public static bool IsLinear(string loss) => TypeOf(loss)?.IsSubclassOf(typeof(NonlinearLoss)) == false;

    private static Type? TypeOf(string loss) => Catalogue.Of<RowsLoss>().FirstOrDefault(entry => entry.Name == loss)?.Type;

    private static bool IsAsWritten(Document file)
    {
        if (file.Given.At("problem.stream") is { } stream && !Section.IsNull(stream))
            return file.ChoiceAt("problem.stream.file") is null && file.ChoiceAt("problem.stream.input") is null;
        if (file.ChoiceAt("problem.loss") is { } loss && loss != ProblemOptions.Network && !IsLinear(loss))
            return true;
        return file.ChoiceAt("problem.data") is not { } data || HasFacts(file, data);
    }

    /// <summary>Whether the data are a folder, or files in one, whose <c>problem.json</c> describes the objective.</summary>
    private static bool HasFacts(Document file, string data)
    {
        string home = UserPath.Combine(Path.GetDirectoryName(Path.GetFullPath(file.Name))!, file.ChoiceAt("folder") ?? ".");
        string path = UserPath.Combine(home, data);
        string? folder = Path.GetFileName(path).AsSpan().ContainsAny('*', '?') ? Path.GetDirectoryName(path) : path;
        return File.Exists(Path.Combine(folder ?? "", ProblemFacts.FileName));
    }

    private static string? KeyOfEstimates(Document file)
    {
        bool hasL2 =
            file.ChoiceAt("problem.l2") is { } l2 && !(double.TryParse(l2, CultureInfo.InvariantCulture, out double weight) && weight == 0);
        bool isPlainNewton = file.ChoiceAt("method.name") is { } name && MethodNames.Usual(name) == "newton" && !hasL2;
        return file.ChoiceAt("problem.formula") is not null ? "a formula"
            : file.Has("models") ? "models"
            : file.ChoiceAt("problem.loss") == "cox" ? "cox"
            : isPlainNewton && !file.Has("problem.regulariser") ? "newton without a penalty"
            : null;
    }
}

namespace Gossip.Runs.Config;

/// <summary>The words of the key <c>purpose</c>, which chooses among three sets of defaults.</summary>
internal static class Purposes
{
    public const string Key = "purpose";

    /// <summary>A model for new rows: every row trains, and a penalty keeps it from learning them by heart.</summary>
    public const string Predictions = "predictions";

    /// <summary>Coefficients with tests and intervals, as in R: no penalty, and only complete rows.</summary>
    public const string Estimates = "estimates";

    /// <summary>The objective exactly as it is written, with each paper's own weights, constants and rule.</summary>
    public const string Paper = "paper";
}

using System.Text.Json.Serialization;

namespace Gossip.Dashboard.Views;

/// <summary>A figure with its name.</summary>
internal sealed record Tile(string Name, string Value, string Note = "")
{
    /// <summary>What the page shows. Programs find a tile by its name, so that stays as it is.</summary>
    [JsonInclude]
    internal string Label { get; init; } = Name;
}

/// <summary>A node: where it stands, and the shade of its error, q0 to q6, plain or gone.</summary>
internal sealed record NodeLine(
    int Id, string Name, string Process, bool IsThere, string Shade, string Error, string Gradients, string Exchanges, string Time,
    string GradientTime)
{
    /// <summary>The share of the time in which it has computed lately; empty where that is not measured.</summary>
    public string Busy { get; init; } = "";

    /// <summary>takes part, waits, no answer, away, gone or excluded; empty outside a process, and after the run.</summary>
    [JsonInclude]
    internal string State { get; set; } = "";
}

/// <summary>An edge: exchanges per unit of time as planned and as they are, and how it fares: well, weak, poor, young, unused or gone.</summary>
internal sealed record EdgeLine(int I, int J, string Planned, string Realised, double Width, string State, string RoundTrip);

/// <summary>A process.</summary>
internal sealed record ProcessLine(
    string Name, string Number, bool IsThere, string Nodes, string Epoch, string Time, string Unit, string Margin, string Sent,
    string Words);

/// <summary>Something that was told.</summary>
internal sealed record Notice(string At, string Who, string Line);

/// <summary>A chart of points: the column across, and those drawn over it.</summary>
internal sealed record Chart(string Title, string Across, string AcrossName, bool IsLog, IReadOnlyList<Series> Series);

/// <summary>A span that is marked on all charts, in the run's time and in seconds. One without an end lasts until now.</summary>
internal sealed record Band(string Words, double From, double? To, double FromSeconds, double? ToSeconds);

/// <summary>Which member of a pool has which nodes, and what each change has cost, a sentence each.</summary>
internal sealed record PoolLines(IReadOnlyList<string> Members, IReadOnlyList<string> Changes);

/// <summary>A curve of a chart.</summary>
internal sealed record Series(string Column, string Name, string Style);

/// <summary>Where the nodes lie on paper.</summary>
internal sealed record Drawing(double Width, double Height, double Radius, bool HasNames, IReadOnlyList<Spot> Spots, string Words);

/// <summary>A node's place.</summary>
internal sealed record Spot(int Id, double X, double Y);

using Gossip.Core;

namespace Gossip.Topology;

/// <summary>How the networks of files become graphs, which are simple, undirected and connected.</summary>
public sealed record GraphReading(
    [Key("what becomes of parallel links in a file: one edge (default), or one with the sum of their rates, each 1 if the file has none", Beside = "spec | schedule")] ParallelLinks? Parallel = null,
    [Key("the part of a file's network to use: all of it (default), which must be connected, or its largest connected part", Beside = "spec | schedule")] GraphPart? Part = null,
    [Key("the meaning of the numbers at a file's links; default: by the name of their column. Latencies are in ms, lengths in km; exchanges cost the inverse of a bandwidth", Beside = "spec | schedule")] LinkWeight? Weight = null)
{
    /// <summary>The sheet of a workbook; null takes the first visible one.</summary>
    [Key("the sheet of a workbook with links, by its name or its number from 1; default: the first visible one", Beside = "spec | schedule")]
    public string? Sheet { get; init; }

    /// <summary>The encoding of a text file; null takes UTF-8.</summary>
    [Key("the encoding of a graph file in text, such as windows-1252; default: UTF-8", Beside = "spec | schedule")]
    public string? Encoding { get; init; }

    /// <summary>The two columns of a table that have the ends of its links; null finds them by their names.</summary>
    [Key("the two columns of a table that have the ends of its links; default: by their names, such as source and destination", Beside = "spec | schedule")]
    public IReadOnlyList<string>? Ends { get; init; }

    /// <summary>The only columns or attributes whose numbers count; null for all whose names have a meaning.</summary>
    [Key("the only columns or attributes of links whose numbers count; 'weight' gives an unknown name its meaning. Default: all with known names, such as rtt_ms", Beside = "spec | schedule")]
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The decimal mark of a table, <c>point</c> or <c>comma</c>; null tells it by the numbers.</summary>
    [Key("the decimal mark in a table of links; default: as its numbers show", Words = "point | comma", Beside = "spec | schedule")]
    public string? Decimal { get; init; }

    /// <summary>Whether the user has named columns.</summary>
    internal bool NamesColumns => Ends is not null || Columns is not null;

    /// <summary>Whether a time under an unknown name is a round trip whatever its words, as in the table of <c>links</c>.</summary>
    internal bool HasOnlyRoundTrips { get; init; }

    /// <summary>What holds where nobody says anything.</summary>
    public static readonly GraphReading Usual = new();
}

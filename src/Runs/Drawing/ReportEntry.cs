namespace Gossip.Runs.Drawing;

/// <summary>One line of a report's table: what is told, its value, and where needed a word on how to read it.</summary>
internal readonly record struct ReportEntry(string Label, string Value, string Note = "");

using Gossip.Runs.Drawing;

namespace Gossip.Runs.Running;

/// <summary>
/// Notes that only say how a run was made, as every run with its keys has them. A report lists them among its results, so that its
/// warnings are all about this run's numbers.
/// </summary>
internal static class Remarks
{
    /// <summary>The beginning of the note on a cluster.</summary>
    public const string RealTime = "the run was in real time: ";

    /// <summary>Follows the reason why a method has no proof.</summary>
    public const string Unproven = ": the rate is predicted, not proven";

    public static bool Includes(string note) =>
        note.StartsWith(RealTime, StringComparison.Ordinal) || note.Contains(Unproven, StringComparison.Ordinal);

    /// <summary>The remarks among some notes, as rows of a report.</summary>
    public static IEnumerable<ReportEntry> Among(IEnumerable<string> notes) =>
        notes.Where(Includes).Select(note => new ReportEntry("remark", "", note));
}

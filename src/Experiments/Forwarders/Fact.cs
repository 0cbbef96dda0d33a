using System.ComponentModel;

namespace Gossip.Experiments.Report;

/// <summary>The earlier name of <see cref="ReportEntry"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Fact
{
    private readonly ReportEntry _present;

    public Fact(string Label, string Value, string Note = "") => _present = new(Label, Value, Note);

    private Fact(ReportEntry present) => _present = present;

    public string Label
    {
        get => _present.Label;
        init => _present = _present with { Label = value };
    }

    public string Note
    {
        get => _present.Note;
        init => _present = _present with { Note = value };
    }

    public string Value
    {
        get => _present.Value;
        init => _present = _present with { Value = value };
    }

    public static implicit operator ReportEntry(Fact earlier) => earlier._present;

    public static implicit operator Fact(ReportEntry present) => new(present);
}

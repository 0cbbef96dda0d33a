using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="HostExit"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HostEnd
{
    private readonly HostExit _present;

    public HostEnd(int Code, string Line) => _present = new(Code, Line);

    private HostEnd(HostExit present) => _present = present;

    public int Code
    {
        get => _present.Code;
        init => _present = _present with { Code = value };
    }

    public string Line
    {
        get => _present.Line;
        init => _present = _present with { Line = value };
    }

    public Layout? Next
    {
        get => _present.Next;
        init => _present = _present with { Next = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator HostExit?(HostEnd? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator HostEnd?(HostExit? present) => present is null ? null : new(present);
}

using System.Collections.Immutable;
using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Nodes.Vitals;

/// <summary>The earlier name of <see cref="HealthCheckResult"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Checkup
{
    private readonly HealthCheckResult _present;

    public Checkup(bool IsOk, ImmutableArray<string> Why, ImmutableArray<string> Notes) => _present = new(IsOk, Why, Notes);

    private Checkup(HealthCheckResult present) => _present = present;

    public bool IsOk
    {
        get => _present.IsOk;
        init => _present = _present with { IsOk = value };
    }

    public ImmutableArray<string> Notes
    {
        get => _present.Notes;
        init => _present = _present with { Notes = value };
    }

    public ImmutableArray<string> Why
    {
        get => _present.Why;
        init => _present = _present with { Why = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator HealthCheckResult?(Checkup? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Checkup?(HealthCheckResult? present) => present is null ? null : new(present);
}

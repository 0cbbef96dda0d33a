using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Dashboard.Views;

/// <summary>The earlier name of <see cref="RunStatus"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Present
{
    public static readonly Present Nothing = Gossip.Dashboard.Views.RunStatus.Nothing;

    private readonly RunStatus _present;

    public Present() => _present = new() { State = default!, Title = default! };

    [SetsRequiredMembers]
    private Present(RunStatus present) => _present = present;

    public IReadOnlyList<EdgeLine> Edges
    {
        get => _present.Edges;
        init => _present = _present with { Edges = value };
    }

    public string ErrorName
    {
        get => _present.ErrorName;
        init => _present = _present with { ErrorName = value };
    }

    public IReadOnlyList<string> ErrorRange
    {
        get => _present.ErrorRange;
        init => _present = _present with { ErrorRange = value };
    }

    public IReadOnlyList<NodeLine> Nodes
    {
        get => _present.Nodes;
        init => _present = _present with { Nodes = value };
    }

    public IReadOnlyList<ProcessLine> Processes
    {
        get => _present.Processes;
        init => _present = _present with { Processes = value };
    }

    public string Rates
    {
        get => _present.Rates;
        init => _present = _present with { Rates = value };
    }

    public required string State
    {
        get => _present.State;
        init => _present = _present with { State = value };
    }

    public string Subtitle
    {
        get => _present.Subtitle;
        init => _present = _present with { Subtitle = value };
    }

    public bool TakesOrders
    {
        get => _present.TakesOrders;
        init => _present = _present with { TakesOrders = value };
    }

    public bool TakesRates
    {
        get => _present.TakesRates;
        init => _present = _present with { TakesRates = value };
    }

    public IReadOnlyList<Tile> Tiles
    {
        get => _present.Tiles;
        init => _present = _present with { Tiles = value };
    }

    public required string Title
    {
        get => _present.Title;
        init => _present = _present with { Title = value };
    }

    public string Words
    {
        get => _present.Words;
        init => _present = _present with { Words = value };
    }

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator RunStatus?(Present? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Present?(RunStatus? present) => present is null ? null : new(present);
}

using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Dashboard.Views;

/// <summary>The earlier name of <see cref="DashboardState"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Board
{
    private readonly DashboardState _present;

    public Board() => _present = new();

    private Board(DashboardState present) => _present = present;

    public Func<Order, CancellationToken, Task<bool>>? Tell
    {
        get => _present.Tell is { } tell ? (order, stop) => tell(order, stop) : null;
        set => _present.Tell = value is null ? null : (order, stop) => value(order, stop);
    }

    public void Add(IEnumerable<double[]> points) => _present.Add(points);

    public void Begin(IReadOnlyList<string> columns) => _present.Begin(columns);

    public void Draw(Graph graph) => _present.Draw(graph);

    public void Note(string who, string line) => _present.Note(who, line);

    public Update Read(ref Cursor at) => _present.Read(ref at);

    public void Show(Present present) => _present.Show(present);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator DashboardState?(Board? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Board?(DashboardState? present) => present is null ? null : new(present);
}

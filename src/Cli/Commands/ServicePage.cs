using Gossip.Dashboard;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Serving;

namespace Gossip.Cli.Commands;

/// <summary>The site of a single learner that serves: its routes, its page, its probes, its metrics and its model.</summary>
internal sealed class ServicePage : IDisposable
{
    private readonly Experiment _experiment;
    private readonly Health _health = new();
    private readonly Telemetry _telemetry;
    private readonly ServiceRoom _routes;
    private readonly TemporaryPageHost _host;
    private readonly Timer _looks;
    private long _shownRows;

    /// <exception cref="Core.InputException">The address cannot be served.</exception>
    public ServicePage(Experiment experiment, SiteOptions options)
    {
        ClusterProcess.PrepareThreads();
        _experiment = experiment;
        _health.Unavailable = () => Services.Unavailable;
        _health.Trust();
        (_telemetry, _routes) = (new(experiment.Name), new(Services));
        ExportRoom download = new() { Services = Services };
        _host = TemporaryPageHost.Start(options, [_routes, new PageRoom(Board), new HealthRoom(_health), _telemetry, download]);
        Board.Begin(["round", "loss", "recent_loss"]);
        _looks = new(_ => Show(), null, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }

    public DashboardState Board { get; } = new();

    public ServedNodes Services { get; } = new();

    public void Dispose()
    {
        _looks.Dispose();
        _host.Dispose();
        _routes.Dispose();
        _telemetry.Dispose();
        _health.Dispose();
    }

    private void Show()
    {
        Board.Show(
            new()
            {
                Title = _experiment.Name,
                Subtitle = $"{_experiment.Method.Name}, as a service",
                State = Services.Unavailable is null ? "running" : "waiting",
                Words = Services.Unavailable ?? "it predicts and learns on request",
                Tiles = [.. ServiceFigureViews.Tiles(Services)],
            }
        );
        if (Services.All is [{ Figures: var now }] && Interlocked.Exchange(ref _shownRows, now.Rows) != now.Rows)
            Board.Add([
                [now.Rows, now.MeanLoss, now.RecentLoss],
            ]);
    }
}

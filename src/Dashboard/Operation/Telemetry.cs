using System.Globalization;
using Gossip.Core;
using Gossip.Dashboard.Serving;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Nodes.Cluster.Node;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Gossip.Dashboard.Operation;

/// <summary>
/// The metrics of a process, and of a cluster as far as it measures that, for Prometheus at <c>/metrics</c>; and metrics and traces to an OpenTelemetry collector where
/// <c>OTEL_EXPORTER_OTLP_ENDPOINT</c> names one, under OpenTelemetry's own variables.
/// </summary>
internal sealed class Telemetry : IEndpointModule, IDisposable
{
    private const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT", Share = "OTEL_TRACES_SAMPLER_ARG";
    private const double UsualShare = 0.01;
    private readonly Instruments? _instruments;
    private readonly MeterProvider _metrics;
    private readonly TracerProvider? _traces;
    private readonly ExportFailures? _failures;

    /// <summary>Whether a collector is named.</summary>
    public static bool IsWanted => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Endpoint));

    /// <summary>Telemetry under a name; of the process whose health is given, where it has nodes.</summary>
    public Telemetry(string name, Health? health = null)
    {
        string? collector = Environment.GetEnvironmentVariable(Endpoint);
        if (IsWanted && !Uri.TryCreate(collector, UriKind.Absolute, out _)) throw InputException.At(Endpoint, $"'{collector}'", "a collector's address, such as http://localhost:4317");
        ResourceBuilder resource = ResourceBuilder.CreateDefault().AddService("gossip", serviceInstanceId: name).AddEnvironmentVariableDetector();
        if (IsWanted) _failures = new(Console.Error.WriteLine);
        if (health is not null) _instruments = new(health);
        MeterProviderBuilder metrics = Sdk.CreateMeterProviderBuilder().SetResourceBuilder(resource).AddMeter(Instruments.Name).AddPrometheusExporter();
        _metrics = (IsWanted ? metrics.AddOtlpExporter() : metrics).Build();
        if (!IsWanted) return;
        Traces = new(ShareOf(Environment.GetEnvironmentVariable(Share)));
        _traces = Sdk.CreateTracerProviderBuilder().SetResourceBuilder(resource).AddSource(ExchangeTraces.Name).AddOtlpExporter().Build();
    }

    /// <summary>What is measured of the cluster.</summary>
    public ClusterGauges Cluster { get; } = new();

    /// <summary>Traces of exchanges; null where nobody collects them.</summary>
    public ExchangeTraces? Traces { get; }

    /// <inheritdoc/>
    public void Map(IEndpointRouteBuilder routes) => routes.MapPrometheusScrapingEndpoint("/metrics", _metrics, configureBranchedPipeline: null, optionsName: null);

    /// <inheritdoc/>
    public void Dispose()
    {
        _traces?.Dispose();
        _metrics.Dispose();
        _failures?.Dispose();
        _instruments?.Dispose();
        Cluster.Dispose();
    }

    private static double ShareOf(string? text) => string.IsNullOrEmpty(text) ? UsualShare
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double share) && share is >= 0 and <= 1 ? share
        : throw InputException.At(Share, $"'{text}'", "the share of exchanges to trace, from 0 to 1");
}

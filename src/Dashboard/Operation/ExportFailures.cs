using System.Diagnostics.Tracing;
using System.Globalization;

namespace Gossip.Dashboard.Operation;

/// <summary>Tells when a collector does not take metrics or traces, at most once a minute. OpenTelemetry itself only raises events.</summary>
internal sealed class ExportFailures(Action<string> tell) : EventListener
{
    private const long QuietMilliseconds = 60_000;

    private long _quietUntil;

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "OpenTelemetry-Exporter-OpenTelemetryProtocol")
            EnableEvents(eventSource, EventLevel.Warning);
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.Message is not { } format || Environment.TickCount64 < Volatile.Read(ref _quietUntil))
            return;
        Volatile.Write(ref _quietUntil, Environment.TickCount64 + QuietMilliseconds);
        string cause = string.Format(CultureInfo.InvariantCulture, format, [.. eventData.Payload ?? []]).Split('\n')[0].Trim();
        tell(
            $"warning: an OTLP export has failed ({cause}); check OTEL_EXPORTER_OTLP_ENDPOINT, "
                + "and set OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf for a collector that does not speak gRPC"
        );
    }
}

using System.Text.Json;
using System.Text.Json.Serialization;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>How <see cref="ReportWire"/> is written, made with the program for a quick start.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals)]
[JsonSerializable(typeof(ReportWire))]
internal sealed partial class ReportWireJson : JsonSerializerContext;

using System.Text.Json;
using System.Text.Json.Serialization;

namespace Gossip.Hosting.Node;

/// <summary>How <see cref="NodeReady"/> is written, made with the program for a quick start.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(NodeReady))]
internal sealed partial class NodeReadyJson : JsonSerializerContext;

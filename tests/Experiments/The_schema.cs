using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Experiments.Listing;
using Json.Schema;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Tests;

/// <summary>What editors check experiment files with, by a validator that knows nothing of them.</summary>
public sealed partial class The_schema
{
    private const string Published = "docs/reference/schema.json";
    private static readonly JsonSchema s_schema = JsonSchema.FromText(Schema.Text());

    public static TheoryData<string> Examples => [.. Directory.GetFiles(Repository.PathOf("examples"), "*.yaml", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(Repository.PathOf("."), file)).Order(StringComparer.Ordinal)];

    [Fact]
    public void Is_published_as_the_program_writes_it() =>
        File.ReadAllText(Repository.PathOf(Published)).ShouldBe(Schema.Text(), "after a change: ./gossip list --schema > docs/reference/schema.json");

    [Theory]
    [MemberData(nameof(Examples))]
    public void Takes_every_example_which_names_it(string example)
    {
        string text = File.ReadAllText(Repository.PathOf(example));
        const string Names = "# yaml-language-server: $schema=";
        string first = text.Split('\n')[0];
        first.ShouldStartWith(Names);
        Path.GetFullPath(first[Names.Length..], Path.GetDirectoryName(Repository.PathOf(example))!).ShouldBe(Path.GetFullPath(Repository.PathOf(Published)));
        IsValid(text).ShouldBeTrue();
    }

    [Theory]
    [InlineData("problem: { data: a.csv }\ngraph: ring:16\nmethd: dadao")]
    [InlineData("problem: { data: a.csv, l2: -1 }\ngraph: ring:16")]
    [InlineData("problem: { data: a.csv, loss: squares }\ngraph: ring:16")]
    [InlineData("problem: { data: a.csv }\ngraph: ring:16\nmethod: dada")]
    [InlineData("problem: { data: a.csv }\ngraph: ring:16\nmethod: { name: dadao, buffer: 3 }")]
    [InlineData("problem: { data: a.csv }\nclients: 4\nmethod: { name: fedbuff, buffer: 0 }")]
    [InlineData("problem: { data: a.csv }\nclients: 4\nmethod: { name: fedavg, server: { kind: momentum, tau: 1 } }")]
    [InlineData("problem: { data: a.csv }\nclients: 4\nmethod: { name: fedavg, local: { optimizer: adamx } }")]
    [InlineData("problem: { data: a.csv }\ngraph: ring:16\nrecord: { events: maybe }")]
    [InlineData("experiment: a.yaml\nseeds: 3\nmesure: loss")]
    public void Refuses_what_the_program_refuses(string text) => IsValid(text).ShouldBeFalse();

    private static bool IsValid(string yaml)
    {
        YamlStream stream = [];
        stream.Load(new StringReader(yaml));
        return s_schema.Evaluate(JsonSerializer.SerializeToElement(Json(stream.Documents[0].RootNode))).IsValid;
    }

    private static JsonNode? Json(YamlNode node) => node switch
    {
        YamlMappingNode map => new JsonObject(map.Children.Select(pair => KeyValuePair.Create(((YamlScalarNode)pair.Key).Value!, Json(pair.Value)))),
        YamlSequenceNode list => new JsonArray([.. list.Children.Select(Json)]),
        YamlScalarNode { Style: not ScalarStyle.Plain, Value: var quoted } => quoted,
        YamlScalarNode { Value: null or "" or "null" or "~" } => null,
        YamlScalarNode { Value: "true" or "false" } flag => flag.Value == "true",
        YamlScalarNode { Value: var text } when Number().IsMatch(text) => double.Parse(text, CultureInfo.InvariantCulture),
        YamlScalarNode { Value: var text } => text,
        _ => throw new NotSupportedException(),
    };

    /// <summary>Of YAML 1.2.</summary>
    [GeneratedRegex(@"^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$")]
    private static partial Regex Number();
}

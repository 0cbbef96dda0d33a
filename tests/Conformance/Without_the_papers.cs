using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Listing;

namespace Gossip.Conformance.Tests;

/// <summary>This project does not refer to <c>Gossip.Papers</c>, so some keys have nothing to choose from.</summary>
public sealed class Without_the_papers
{
    [Fact]
    public void Lists_and_the_schema_have_all_else()
    {
        foreach (string text in (string[])[ListText.Of(null), ListText.Of("fedavg"), ListText.Keys(), Schema.Text()])
        {
            text.ShouldContain("fedavg");
            text.ShouldNotContain("frugal");
        }
    }

    [Fact]
    public void A_key_without_choices_names_the_plug_in() =>
        Should.Throw<InputException>(() => Experiment.Parse(Paper.Of(
            "problem: { data: a.csv }\nclients: { count: 2 }\nmethod: { name: fedavg, protocol: diff2 }"), "a.yaml", Array.Empty<string>()))
            .Message.ShouldMatch("method.protocol.*Gossip.Papers");
}

using System.Text.Json;
using Gossip.Experiments.Trust;
using Gossip.Methods.Predictions;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip forecast</c> prints of a private experiment: what it will cost, and where its error will level off.</summary>
/// <param name="Name">The experiment.</param>
/// <param name="Privacy">What it will have spent at most.</param>
/// <param name="Floor">The squared distances to the optimum that the noise leaves; null where they are not known.</param>
/// <param name="ErrorFloor">The same of a node, relative to the start, as the run's error is.</param>
/// <param name="Notes">What the user should know.</param>
internal sealed record PrivateForecast(string Name, PrivacyFacts Privacy, NoiseFloor? Floor, double? ErrorFloor, IReadOnlyList<string> Notes)
{
    public static PrivateForecast Of(Setup setup)
    {
        PrivacyFacts privacy = PrivacyFacts.Planned(setup)!;
        (NoiseFloor? floor, string? whyNot) = Forecasts.Floor(setup);
        double start = floor is not null && setup is GossipSetup { Problem.Optimum.Point: var best, Points: var points } ? (points ?? [new double[best.Length]]).Average(x => x.Zip(best, (a, b) => (a - b) * (a - b)).Sum()) : 0;
        return new(setup.Experiment.Name, privacy, floor, start > 0 ? floor?.OfNode / start : null, [.. setup.Warnings, whyNot is not null ? $"the final error is not predicted: {whyNot}"
            : "the floor is the mean error that the noise alone leaves after a long time; clipping and sampling add to it, and one short run may end well below"]);
    }

    public string ToJson() => JsonSerializer.Serialize(this, ForecastFacts.Options);

    public string ToText()
    {
        FactTable table = new FactTable().Line("experiment", $"{Name}, if it spends all that it may");
        foreach (ReportEntry fact in Privacy.Entries()) table.Line(fact.Label, $"{fact.Value}; {fact.Note}");
        if (Floor is { } floor)
            table.Line("floor", $"{(ErrorFloor is { } error ? $"error {NumberFormat.Number(error)}; " : "")}squared distance {NumberFormat.Number(floor.OfNode)} for a node, {NumberFormat.Number(floor.OfMean)} for their mean");
        return table.ToString();
    }
}

using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;

namespace Gossip.Runs.Families.Online;

/// <summary>Tells when the domain of an online learner, and not its data, decided the model.</summary>
internal static class DomainEdge
{
    /// <summary>A point is on the edge if this share of its length, or of a box's side, would take it outside.</summary>
    private const double Near = 1e-3;

    /// <summary>
    /// The note for a run in which a last point, or the best fixed point, is on the edge of the domain; else null. The domain of a synthetic
    /// stream is part of its problem, and so is a simplex.
    /// </summary>
    public static string? Note(OnlineSetup setup, IEnumerable<double[]> lastPoints)
    {
        Domain domain = setup.Method.Domain;
        if (setup.Experiment.Problem.Stream!.IsSynthetic || domain is Simplex or AllSpace)
            return null;
        string? held =
            lastPoints.Any(IsOnEdge) ? "the model ends"
            : setup.Comparators.Fixed is { } best && IsOnEdge(best) ? "the best fixed point lies"
            : null;
        if (held is null)
            return null;
        bool isGiven = setup.Experiment.Source.Root.Child("method").Has("domain");
        string shape = domain is Ball ball ? $"a ball of radius {Key.Text(ball.Radius)}" : $"its {Catalogue.NameOf(domain)}";
        string cure = isGiven ? "a larger method.domain" : "method.domain: { ball: 100 }";
        return $"{held} on the edge of the {(isGiven ? "" : "default ")}domain, {shape}, which may hold the model back; {cure} allows larger coefficients";

        bool IsOnEdge(double[] x) =>
            domain is Box box
                ? x.Take(setup.Dimension).Any(each => Math.Min(each - box.Low, box.High - each) <= Near * (box.High - box.Low))
                : domain.Violation(Array.ConvertAll(x, each => (1 + Near) * each), setup.Dimension) > 0;
    }
}

using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Constraints;

namespace Gossip.Experiments.Sweeps;

/// <summary>Coefficients against the weight of a regulariser, which falls to the right. Those that enter first have colours and names.</summary>
/// <param name="Title">What the path is called.</param>
/// <param name="XName">The key of the weight.</param>
/// <param name="Steps">The models, from the largest weight down.</param>
internal sealed record PathPanel(string Title, string XName, (double Weight, Coefficient[] Model)[] Steps)
{
    private const int Width = 820, Right = 600, Named = 12, MostCurves = 300, MostPanels = 6;

    /// <summary>The paths of a sweep's first seed.</summary>
    public static IEnumerable<Panel> Of(SweepReport report) => report.Sweep.Penalties is not { } path ? [] : path
        .Through(report.Rows.Where(row => row.Result?.Coefficients is not null && row.Cell.Seed == report.Sweep.Seeds[0]).Select(row => row.Cell)).Where(cells => cells.Length > 1).Take(MostPanels)
        .Select(cells => new PathPanel($"Coefficients, {path.NameOf(cells[0])}", report.Sweep.Axes[path.Axis].Name, [.. cells.Select(cell => (path.WeightOf(cell), report.Rows[cell.Index].Result!.Coefficients!))]).Draw());

    private Panel Draw()
    {
        int[] order = [.. Enumerable.Range(0, Steps[0].Model.Length).Where(k => Enters(k) >= 0).OrderBy(Enters).ThenByDescending(k => Math.Abs(Steps[Enters(k)].Model[k].Scaled)).Take(MostCurves)];
        ValueAxis y = ValueAxis.Covering(Steps.SelectMany(step => step.Model.Select(c => c.Scaled)).Append(0));
        Markup svg = new Markup().Add($"<text class=\"name\" x=\"{PlotPanel.Left}\" y=\"20\">{Title}</text>");
        y.Draw(svg, Right);
        Ticks(svg);
        foreach ((int rank, int k) in order.Index().Reverse())
        {
            (string name, string style) = (Steps[0].Model[k].Name, rank < Named ? $"curve {PagePlan.StyleOf(rank)}" : "thread");
            string points = string.Join('L', Steps.Select(step => FormattableString.Invariant($"{At(step.Weight):0.#} {PlotPanel.Bottom - y.Position(step.Model[k].Scaled) * (PlotPanel.Bottom - PlotPanel.Top):0.#}")));
            svg.Add($"<path class=\"{style}\" fill=\"none\" d=\"M{points}\"><title>{name}</title></path>");
            double line = PlotPanel.Top + 8 + 17 * rank;
            if (rank < Named) svg.Add($"<path class=\"{style}\" d=\"M{Right + 20} {line}h22\"/><text class=\"label\" x=\"{Right + 48}\" y=\"{line + 4}\">{Picture.Short(name, 24)}</text>");
        }
        return new(Width, PlotPanel.Height, $"{Title}: as the weight falls, these enter in turn: {string.Join(", ", order.Take(Named).Select(k => Steps[0].Model[k].Name).DefaultIfEmpty("none"))}.", svg);
    }

    /// <summary>Weights below the frame, and above it how many coefficients they leave.</summary>
    private void Ticks(Markup svg)
    {
        double free = 0;
        foreach ((double weight, Coefficient[] model) in Steps.Where(step => At(step.Weight) >= free))
        {
            svg.Add($"<path class=\"axis\" d=\"M{At(weight)} {PlotPanel.Bottom}v5\"/><text class=\"tick\" text-anchor=\"middle\" x=\"{At(weight)}\" y=\"{PlotPanel.Bottom + 20}\">{Display.Number(weight)}</text>");
            svg.Add($"<text class=\"tick\" text-anchor=\"middle\" x=\"{At(weight)}\" y=\"{PlotPanel.Top - 12}\">{model.Count(c => c.Scaled != 0)}</text>");
            free = At(weight) + 75;
        }
        svg.Add($"<text x=\"{Right + 20}\" y=\"{PlotPanel.Top - 12}\">are not zero</text><text text-anchor=\"middle\" x=\"{(PlotPanel.Left + Right) / 2}\" y=\"{PlotPanel.Bottom + 41}\">{XName}</text>");
    }

    private int Enters(int k) => Array.FindIndex(Steps, step => step.Model[k].Scaled != 0);

    private double At(double weight) => PlotPanel.Left + (Right - PlotPanel.Left) * Below(weight) / Math.Max(double.Epsilon, Below(Steps[^1].Weight));

    /// <summary>How far a weight is below the largest: by logarithms, unless one weight is zero.</summary>
    private double Below(double weight) => Steps[^1].Weight > 0 ? Math.Log(Steps[0].Weight / weight) : Steps[0].Weight - weight;
}

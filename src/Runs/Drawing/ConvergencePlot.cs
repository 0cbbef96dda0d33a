using Gossip.Experiments.Measures;

namespace Gossip.Runs.Drawing;

/// <summary>
/// How a run came closer to the optimum: its error against time with the proven bound
/// beside it, and its distance, consensus and suboptimality.
/// </summary>
internal static class ConvergencePlot
{
    /// <summary>The name of the axis of time.</summary>
    internal const string Time = "time, in expected gradients per node";

    /// <summary>Plots as one picture that carries its own style, light and dark. Same points, same bytes.</summary>
    internal static string Svg(IReadOnlyList<PlotPanel> panels, string title) =>
        new Sheet(title, [.. panels.Select(panel => new Panel(PlotPanel.Width, PlotPanel.Height, panel.Description, panel.Draw()))], 2).Svg();

    /// <summary>What is shown of nodes on a graph; <paramref name="quality"/> says how good their model is.</summary>
    internal static RunFigures Figures(IReadOnlyList<Row> points, IEnumerable<ReportEntry> quality, double? expectedRate = null)
    {
        Row last = points[^1];
        if (double.IsNaN(points[0]["relative_squared_distance"])) return LossPlot.Figures(points, quality);
        string bound = points.Any(p => double.IsFinite(p["bound"])) ? " The dashed line is the proven bound: on average, the error stays below it." : "";
        string expected = expectedRate is null ? "" : " The dotted line shows the long-run rate, predicted from the method's matrices.";
        return new(points)
        {
            Tiles =
            [
                .. quality, new("relative error", Display.Number(last["relative_squared_distance"])), new("units of time", Display.Number(last.Time)),
                new("gradients", Display.Count(last.Count("gradients"))), new("exchanges", Display.Count(last.Count("exchanges"))),
            ],
            Heading = $"How the error {(last["relative_squared_distance"] < points[0]["relative_squared_distance"] ? "fell" : "changed")}",
            Explanation = $"Error is the mean squared distance of the nodes from the optimum, relative to the start.{bound}{expected}",
            Panels = Panels(points, expectedRate),
            Table = [("time", "time"), ("gradients", "gradients"), ("exchanges", "exchanges"), ("error", "relative_squared_distance"), .. bound == "" ? [] : new[] { ("proven bound", "bound") }, ("distance", "mean_squared_distance"), ("consensus", "consensus_distance"), ("suboptimality", "suboptimality")],
        };
    }

    /// <summary>The two plots of a run that is measured against its optimum.</summary>
    internal static PlotPanel[] Panels(IReadOnlyList<Row> points, double? expectedRate = null)
    {
        double[] time = points.Of("time"), wall = points.Of("simulated_time");
        Curve error = new("measured", "error", points.Of("relative_squared_distance"));
        Curve bound = new("proven bound", "bound", points.Of("bound"));
        Curve expected = new("predicted slope", "expected", [.. time.Select(t => expectedRate is { } rate ? Math.Exp(-rate * t) : double.NaN)]);
        IAxis y = IAxis.Covering(error.Values, [.. bound.Values, .. expected.Values.Where(double.IsFinite)]);
        Curve[] parts =
        [
            Consensus(points),
            new("suboptimality", "suboptimality", FromFirstMove(points.Of("suboptimality"))),
        ];
        bool isWallsOwn = time.Zip(wall).Any(pair => pair.First != pair.Second && !double.IsNaN(pair.Second));
        return
        [
            isWallsOwn
                ? new("Error against wall time", "simulated time, in gradients on a node of speed 1", wall, [error, expected, bound], y)
                : new("Error against time", Time, time, [error, expected, bound], y),
            new("Consensus and suboptimality", Time, time, parts, IAxis.Covering(parts.SelectMany(p => p.Values), [])),
        ];
    }

    /// <summary>
    /// The consensus distance, as one line. It passes by the points at which all nodes have just taken one model, as at the end of a stage.
    /// Their rounding would squash the axis.
    /// </summary>
    internal static Curve Consensus(IReadOnlyList<Row> points)
    {
        const double Dip = 1e-9;
        double[] distances = FromFirstMove(points.Of("consensus_distance"));
        double before = double.NaN;
        for (int k = 0; k < distances.Length; k++)
        {
            if (distances[k] < Dip * before && IsFollowedByRise(k)) distances[k] = double.NaN;
            else before = distances[k];
        }
        return new("consensus", "consensus", distances) { IsJoined = true };

        bool IsFollowedByRise(int k) => k + 1 == distances.Length || distances.Skip(k + 1).Take(3).Any(next => distances[k] < Dip * next);
    }

    /// <summary>A column of measurements.</summary>
    internal static double[] Of(this IReadOnlyList<Row> points, string column) => [.. points.Select(p => p[column])];

    /// <summary>Leaves out the zeros of a beginning where nothing has moved yet (NaN): a logarithmic axis would end for them alone. Of what is unknown after its start, nothing is left.</summary>
    internal static double[] FromFirstMove(double[] values)
    {
        int first = Array.FindIndex(values, v => v is not (0 or double.NaN));
        if (first < 0 && values is [.., double.NaN]) first = values.Length;
        return values.Select((v, k) => k < first ? double.NaN : v).ToArray();
    }
}

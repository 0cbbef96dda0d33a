using Gossip.Core;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>The drawings of a sweep's page as files of their own.</summary>
internal static class SweepFigures
{
    /// <summary>Writes those that there are.</summary>
    public static void Write(SweepFolder folder, SweepReport report)
    {
        PagePlan plan = report.Plan;
        SweepPanels panels = new(report, plan);
        WriteOne(SweepFolder.CurvePlot, panels.Curves(), 2, panels.Legend());
        WriteOne(SweepFolder.AccuracyPlot, panels.Accuracies(), 2, panels.Legend());
        WriteOne(SweepFolder.NodePlot, panels.NodeScores(), 2, panels.Legend());
        WriteOne(SweepFolder.BarPlot, panels.Bars(), 2, []);
        WriteOne(SweepFolder.MapPlot, panels.Maps(), 1, []);
        WriteOne(SweepFolder.PathPlot, PathPanel.Of(report), 1, []);
        TradeOff tradeOff = new(report, plan);
        WriteOne(SweepFolder.TradeOffPlot, tradeOff.Panels, 1, tradeOff.Legend);

        void WriteOne(string file, IEnumerable<Panel> drawings, int columns, IReadOnlyList<(string, string)> legend)
        {
            Panel[] all = [.. drawings];
            if (all.Length == 0) DiskFile.Delete(folder[file]);
            else folder.Write(file, text => text.Write(new Sheet(report.Summary.Name, all, Math.Min(columns, all.Length)) { Legend = legend }.Svg()));
        }
    }
}

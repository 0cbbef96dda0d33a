using System.Diagnostics.Metrics;
using System.Globalization;
using Gossip.Dashboard.Views;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Runs.Drawing;
using Gossip.Serving;

namespace Gossip.Dashboard.Operation;

/// <summary>Shows the figures of a process's services: to Prometheus for each node, and on the page for all together.</summary>
internal static class ServiceFigureViews
{
    /// <summary>Offers the metrics, until the meter is disposed of.</summary>
    public static Meter Metrics(ServedNodes services)
    {
        Meter meter = new(Instruments.Name);
        Gauge("recent_loss", "The mean loss of the predictions of about the last thousand labelled rows", of => of.RecentLoss);
        Gauge("recent_accuracy", "The share of right classes among about the last thousand labelled rows", of => of.RecentAccuracy);
        Gauge("rows_per_second", "Rows learned in each of the last five to ten seconds", of => of.RowsPerSecond);
        Gauge("open_ids", "Predictions that wait for their label", of => of.OpenIds);
        Gauge("waiting_rows", "Labelled rows that wait to be learned", of => of.WaitingRows);
        Counter("rows", "Rows learned from the node's own stream", of => of.Rows);
        Counter("expired_ids", "Predictions that were forgotten without a label", of => of.ExpiredIds);
        Counter("outliers", "Rows with a number that was cut to ten standard deviations", of => of.Outliers);
        Counter("refused_lines", "Lines of the requests that were answered with 429", of => of.RefusedLines);
        Counter("wrong_lines", "Lines that were answered with an error of their own", of => of.WrongLines);
        Counter("repeated_lines", "Lines with an id that had been learned before", of => of.RepeatedLines);
        Counter("quoted_numbers", "Values that were numbers in quotes, and so counted as categories", of => of.QuotedNumbers);
        return meter;

        void Gauge(string name, string meaning, Func<ServiceFigures, double> of) =>
            meter.CreateObservableGauge($"gossip.learner.{name}", () => Each(of), null, meaning);

        void Counter(string name, string meaning, Func<ServiceFigures, double> of) =>
            meter.CreateObservableCounter($"gossip.learner.{name}", () => Each(of), null, meaning);

        IEnumerable<Measurement<double>> Each(Func<ServiceFigures, double> of) =>
            from service in services.All
            let value = of(service.Figures)
            where !double.IsNaN(value)
            select new Measurement<double>(
                value,
                new KeyValuePair<string, object?>("node", service.Node.ToString(CultureInfo.InvariantCulture))
            );
    }

    /// <summary>The tiles of the page; none where the process serves nothing.</summary>
    public static IEnumerable<Tile> Tiles(ServedNodes services)
    {
        ServiceFigures[] all = [.. services.All.Select(service => service.Figures)];
        if (all.Length == 0)
            yield break;
        if (Mean(of => of.RecentLoss) is { } loss)
            yield return new("recent loss", Display.Number(loss), "of about the last thousand labelled rows of each node here");
        if (Mean(of => of.RecentAccuracy) is { } accuracy)
            yield return new("recent accuracy", Display.Number(accuracy));
        yield return new(
            "rows a second",
            Display.Number(all.Sum(of => of.RowsPerSecond)),
            $"{Display.Count(all.Sum(of => of.Rows))} learned here"
        );
        yield return new("open ids", Display.Count(all.Sum(of => of.OpenIds)), "predictions that wait for their label");
        yield return new("waiting rows", Display.Count(all.Sum(of => of.WaitingRows)), "labels that wait to be learned");

        double? Mean(Func<ServiceFigures, double> of) => all.Select(of).Where(value => !double.IsNaN(value)).Cast<double?>().Average();
    }
}

using System.ComponentModel;

namespace Gossip.Objectives.Streams;

/// <summary>Earlier members of streams and their losses.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierStreamMembers
{
    extension(RowLoss loss)
    {
        public double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, double y) => loss.Value(x, a, [y]);

        public double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a) => loss.Predict(x, a, output: 0);

        public double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, double y, double factor, Span<double> gradient) =>
            loss.AddGradient(x, a, [y], factor, gradient);

        public static IReadOnlyList<string> Names => ["least-squares", "logistic", "softmax"];

        public static RowLoss Of(string name, Func<int> classes) => RowsLoss.Named(name).OfRow(name == "softmax" ? classes() : 0);
    }

    extension(RowStream stream)
    {
        public double Prediction(ReadOnlySpan<double> x) => stream.Loss.Predict(x, stream.Row(0), output: 0);
    }

    extension(LiveStream stream)
    {
        public Action<string> Skipped
        {
            get => stream.Notice;
            set => stream.Notice = value;
        }

        public void Answer(double prediction, double loss) => stream.Answer([prediction], loss);
    }

    extension(TableReader)
    {
        public static TableReader Read(string path, string loss, string? target, bool standardise, bool bias, double scale = 1) =>
            TableReader.Read(path, RowsLoss.Named(loss), new ColumnOptions { Target = target }, standardise, bias, scale);
    }
}

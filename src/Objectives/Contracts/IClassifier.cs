namespace Gossip.Objectives;

/// <summary>An objective whose parameters are a classifier of its rows.</summary>
public interface IClassifier : IObjective
{
    /// <summary>How many classes there are.</summary>
    int Classes { get; }

    /// <summary>The class of every row, and the class that x takes it for; of two classes the second is that of 1.</summary>
    IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x);

    /// <summary>The share of rows that x classifies rightly; the lowest of classes that tie.</summary>
    double Accuracy(ReadOnlySpan<double> x);

    /// <summary>f(x) and <see cref="Accuracy"/> together, for objectives that find both in one pass.</summary>
    (double Value, double Accuracy) Measure(ReadOnlySpan<double> x) => (Value(x), Accuracy(x));
}

using System.ComponentModel;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Report;

/// <summary>The earlier name of <see cref="ModelMetrics"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Score
{
    private readonly ModelMetrics _present;

    public Score(double Loss, double Accuracy, double TestLoss, double TestAccuracy) =>
        _present = new(Loss, Accuracy, TestLoss, TestAccuracy);

    private Score(ModelMetrics present) => _present = present;

    public double Accuracy
    {
        get => _present.Accuracy;
        init => _present = _present with { Accuracy = value };
    }

    public double Loss
    {
        get => _present.Loss;
        init => _present = _present with { Loss = value };
    }

    public double TestAccuracy
    {
        get => _present.TestAccuracy;
        init => _present = _present with { TestAccuracy = value };
    }

    public double TestLoss
    {
        get => _present.TestLoss;
        init => _present = _present with { TestLoss = value };
    }

    public static Score None => new(double.NaN, double.NaN, double.NaN, double.NaN);

    public static implicit operator ModelMetrics(Score earlier) => earlier._present;

    public static implicit operator Score(ModelMetrics present) => new(present);
}

using System.ComponentModel;

namespace Gossip.Methods.Predictions;

/// <summary>The earlier name of <see cref="PredictionAccuracy"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Regime
{
    public const PredictionAccuracy Exact = Gossip.Methods.Predictions.PredictionAccuracy.Exact;
    public const PredictionAccuracy MeanHessian = Gossip.Methods.Predictions.PredictionAccuracy.MeanHessian;
    public const PredictionAccuracy MeanOnly = Gossip.Methods.Predictions.PredictionAccuracy.MeanOnly;

    private readonly PredictionAccuracy _present;

    private Regime(PredictionAccuracy present) => _present = present;

    public static implicit operator PredictionAccuracy(Regime earlier) => earlier._present;

    public static implicit operator Regime(PredictionAccuracy present) => new(present);

    public override string ToString() => _present.ToString();
}

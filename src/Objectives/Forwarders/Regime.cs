using System.ComponentModel;

namespace Gossip.Objectives.Streams;

/// <summary>The earlier name of <see cref="DriftModel"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record Regime
{
    public static Regime Iid => DriftModel.Iid;

    public static Regime Drift => DriftModel.Circular;

    public virtual bool HasClasses => false;

    public virtual double Largest => DriftModel.Iid.Largest;

    public static Regime Alternating(double size) => DriftModel.Alternating(size);

    public static Regime Corrupt(int rounds) => DriftModel.Corrupt(rounds);

    public static Regime LabelShift(double periods) => DriftModel.LabelShift(periods);

    public static Regime Shift(int segments) => DriftModel.Shift(segments);

    public abstract void Mean(long t, long rounds, Span<double> mean);

    public virtual double Spread(ReadOnlySpan<double> mean) => DriftModel.Iid.Spread(mean);

    public static implicit operator DriftModel(Regime earlier) => earlier is OfModel known ? known.Model : new OfRegime(earlier);

    public static implicit operator Regime(DriftModel present) => present is OfRegime own ? own.Regime : new OfModel(present);

    private sealed record OfModel(DriftModel Model) : Regime
    {
        public override bool HasClasses => Model.HasClasses;

        public override double Largest => Model.Largest;

        public override void Mean(long t, long rounds, Span<double> mean) => Model.Mean(t, rounds, mean);

        public override double Spread(ReadOnlySpan<double> mean) => Model.Spread(mean);
    }

    private sealed record OfRegime(Regime Regime) : DriftModel
    {
        public override bool HasClasses => Regime.HasClasses;

        public override double Largest => Regime.Largest;

        public override void Mean(long t, long rounds, Span<double> mean) => Regime.Mean(t, rounds, mean);

        public override double Spread(ReadOnlySpan<double> mean) => Regime.Spread(mean);
    }
}

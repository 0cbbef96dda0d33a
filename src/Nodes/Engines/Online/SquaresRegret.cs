using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Online;

/// <summary>Regret for squares, exactly: Σ w(⟨a, u⟩ − y)² is uᵀAu − 2⟨b, u⟩ + c, whose sums are kept.</summary>
internal sealed class SquaresRegret : LiveRegret
{
    private readonly double[] _a, _b, _scalars = new double[2];

    public SquaresRegret(Domain domain, int dimension) : base(domain, dimension) => (_a, _b) = (new double[dimension * dimension], new double[dimension]);

    private ref double C => ref _scalars[0];

    private ref double Paid => ref _scalars[1];

    public override void Save(BinaryWriter to)
    {
        base.Save(to);
        to.WriteNumbers(_a, _b, _scalars);
    }

    public override void Load(BinaryReader from)
    {
        base.Load(from);
        from.ReadNumbers(_a, _b, _scalars);
    }

    private protected override void Keep(RowStream stream, double loss)
    {
        Paid += loss;
        double w = stream.Weight, y = stream.Target(0)[0];
        ReadOnlySpan<double> a = stream.Row(0);
        C += w * y * y;
        for (int i = 0; i < _b.Length; i++)
        {
            _b[i] += w * y * a[i];
            for (int j = 0; j < _b.Length; j++) _a[i * _b.Length + j] += w * a[i] * a[j];
        }
    }

    private protected override double[] Best(double[] near) =>
        QuadraticProgram.Minimise([.. _a.Select(a => 2 * a)], [.. _b.Select(b => -2 * b)], Domain, _b.Length);

    private protected override (double Regret, double Error) Over(double[] u)
    {
        double value = C;
        for (int i = 0; i < _b.Length; i++)
        {
            double au = 0;
            for (int j = 0; j < _b.Length; j++) au += _a[i * _b.Length + j] * u[j];
            value += u[i] * (au - 2 * _b[i]);
        }
        return (Paid - value, 0);
    }
}

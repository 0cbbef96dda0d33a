using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Papers.AdAdaGrad;

/// <summary>
/// With ḡ = Σ ωᵢḡᵢ and variances over the rows of client i's batch: B ← max(B, ⌈noise/(θ²|ḡ|²)⌉). The norm test takes the noise Σ ωᵢ² var(gᵣ),
/// the inner-product test Σ ωᵢ² var⟨gᵣ, ḡ⟩/|ḡ|², and the orthogonality test the rest.
/// </summary>
internal sealed class BatchTester : ProtocolRun
{
    private readonly AdaptiveBatches _rule;
    private readonly int _largest;
    private readonly double[] _size, _taken, _sums, _variance, _ω, _g;
    private readonly double[][] _mean, _row;

    public BatchTester(AdaptiveBatches rule, ProtocolFacts facts, int largest) : base(facts)
    {
        (_rule, _largest, _g) = (rule, largest, new double[facts.Length]);
        (_size, _taken, _sums, _variance, _ω) = (Keep(1), Keep(1), Keep(facts.Length), Keep(facts.Clients), Keep(facts.Clients));
        (_mean, _row) = ([.. facts.Objectives.Select(_ => Keep(facts.Length))], [.. facts.Objectives.Select(_ => new double[facts.Length])]);
        _size[0] = rule.First;
    }

    public override double Batch => _size[0];

    public override void Gradient(int client, ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        IFiniteSum f = Facts.Rows(client);
        double squares = 0;
        gradient.Clear();
        if (IsExact(client)) f.Gradient(x, draw, gradient);
        for (int k = 0; k < Batch && !IsExact(client); k++)
        {
            // Welford's sums
            double[] g = Row(client, k, x);
            squares += k / (k + 1.0) * Vectors.SquaredDistance(g, gradient);
            Vectors.Mix(1.0 / (k + 1), g, gradient);
        }
        _variance[client] = squares / (Batch - 1);
        gradient.CopyTo(_mean[client]);
    }

    public override double Receive(int client, double ω) => _ω[client] = ω;

    public override void Close(ReadOnlySpan<double> x, Span<double> displacement)
    {
        for (int k = 0; k < _g.Length; k++) _g[k] = -displacement[k] / Facts.Local.Rate;
        double square = Vectors.Dot(_g, _g), all = 0, along = 0;
        for (int i = 0; i < _ω.Length && Batch < _largest; i++)
        {
            if (_ω[i] == 0) continue;
            FurtherNumbers += 2;
            all += _ω[i] * _ω[i] * (_variance[i] + (_rule.AsPublished ? Vectors.SquaredDistance(_mean[i], _g) : 0));
            if (_rule.Test != BatchTest.Norm && !IsExact(i) && square > 0) along += _ω[i] * _ω[i] * Along(i, x) / square;
        }
        double noise = _rule.Test switch { BatchTest.Norm => all, BatchTest.Inner => along, BatchTest.Orthogonal => all - along, _ => Math.Max(along, all - along) };
        _taken[0] += Batch;
        if (Math.Ceiling(noise / (_rule.Bound * _rule.Bound * square)) is var wanted && wanted > Batch) _size[0] = Math.Min(wanted, _largest);
        Array.Clear(_ω);
        _rule.Divide(_g, _sums, displacement);
    }

    private bool IsExact(int client) => _rule.Largest is null && Batch >= Facts.Rows(client).Rows;

    /// <summary>var⟨gᵣ, ḡ⟩: the client gets ḡ, goes through its batch again, and answers with one number.</summary>
    private double Along(int client, ReadOnlySpan<double> x)
    {
        (FurtherNumbers, FurtherGradients) = (FurtherNumbers + Facts.Rows(client).Dimension + 1, FurtherGradients + 1);
        double mean = Vectors.Dot(_mean[client], _g), squares = 0;
        for (int k = 0; k < Batch; k++)
            if (Vectors.Dot(Row(client, k, x), _g) - mean is var off) squares += off * off;
        return squares / (Batch - 1);
    }

    /// <summary>gᵣ of the k-th row of a client's batch, with the quadratic term.</summary>
    private double[] Row(int client, int k, ReadOnlySpan<double> x)
    {
        (IFiniteSum f, double[] g) = (Facts.Rows(client), _row[client]);
        x.CopyTo(g);
        Vectors.Scale(f.L2, g);
        f.AddRowGradients(x, [Facts.Row(client, (long)_taken[0] + k, f.Rows)], 1, g);
        return g;
    }
}

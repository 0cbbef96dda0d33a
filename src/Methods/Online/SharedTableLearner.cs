using Gossip.Core;

namespace Gossip.Methods.Online;

/// <summary>A <see cref="TableLearner"/> on a graph. Neighbours average its hidden weights x̂, and its step sizes stay its own.</summary>
internal sealed class SharedTableLearner : ISharingLearner
{
    private readonly TableLearner _own;
    private readonly double[] _hidden;
    private readonly double[] _point;

    /// <summary>x − x̂ = −ηM, the optimistic step of the last round.</summary>
    private readonly double[] _lead;

    public SharedTableLearner(TableLearner own)
    {
        _own = own;
        _hidden = own.Point.ToArray();
        _point = own.Point.ToArray();
        _lead = new double[_point.Length];
    }

    public int Dimension => _own.Dimension;

    public long Rounds => _own.Rounds;

    public ReadOnlySpan<double> Point => _point;

    public Span<double> Anchored => _hidden;

    public void Learn(ReadOnlySpan<double> gradient)
    {
        Absorb(gradient);
        Prepare();
    }

    public void Absorb(ReadOnlySpan<double> gradient)
    {
        LiveModel model = _own.Sparse.Model;
        _own.Coding.Write(model, Iterate.Hidden, _hidden);
        _own.Coding.Write(model, Iterate.Played, _point);
        _own.Learn(gradient);
        _own.Coding.Read(model, Iterate.Hidden, _hidden);
        Vectors.Combine(_own.Point, -1, _hidden, _lead);
    }

    public void Prepare() => Vectors.Combine(_hidden, 1, _lead, _point);

    public void Save(BinaryWriter to)
    {
        _own.Save(to);
        to.WriteNumbers(_hidden, _point, _lead);
    }

    public void Load(BinaryReader from)
    {
        _own.Load(from);
        from.ReadNumbers(_hidden, _point, _lead);
    }

    public void Dispose() => _own.Dispose();
}

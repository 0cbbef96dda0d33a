using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>A <see cref="TableLearner"/> on a graph. Neighbours average its hidden weights x̂.</summary>
internal sealed class SharedTableLearner : ISharingLearner
{
    private readonly TableLearner _own;
    private readonly List<int> _places = [];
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

    /// <summary>
    /// The last fraction of its rounds, in which its steps fall to 0. That takes the noise of the last rows out of the model. On clocks,
    /// the node that finishes last would otherwise pull all models towards its own rows.
    /// </summary>
    public double Fading { get; init; }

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
        SparseLearner sparse = _own.Sparse;
        if (Fading > 0 && _own.Rows.Length is { } all)
            sparse.Pace = Math.Min(1, (all - Rounds) / (Fading * all));
        // Neighbours may have moved x̂ since the point was played.
        Prepare();
        ReadOnlySpan<int> places = PlacesOfRound();
        _own.Coding.Write(sparse.Model, Iterate.Hidden, _hidden, places);
        _own.Coding.Write(sparse.Model, Iterate.Played, _point, places);
        int starts = sparse.Starts;
        _own.Learn(gradient);
        if (sparse.Starts > starts)
            places = _own.Coding.All;
        _own.Coding.Read(sparse.Model, Iterate.Hidden, _hidden, places);
        _own.Coding.Read(sparse.Model, Iterate.Played, _point, places);
        Vectors.Combine(_point, -1, _hidden, _lead);
        if (_own.Rows.Loss is not SoftmaxRowLoss)
            return;
        foreach (int place in places)
            CentreClasses(place);
        if (_own.Coding.HasBias)
            CentreClasses(_own.Coding.Width - 1);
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

    /// <summary>
    /// Lets a column's weights add up to 0 over the classes, which changes no probability. The unequal steps of unlike nodes would drive
    /// that sum away, and step sizes grow with the weights.
    /// </summary>
    private void CentreClasses(int place)
    {
        int width = _own.Coding.Width;
        double sum = 0;
        for (int k = place; k < Dimension; k += width)
            sum += _hidden[k];
        for (int k = place; k < Dimension; k += width)
            _hidden[k] -= sum / _own.Sparse.Model.Outputs;
    }

    /// <summary>The columns whose coefficients a round needs.</summary>
    private ReadOnlySpan<int> PlacesOfRound()
    {
        if (!_own.Coding.IsSeparable)
            return _own.Coding.All;
        _places.Clear();
        for (int k = 0; k < _own.Rows.Batch; k++)
            foreach (Feature feature in _own.FeaturesOf(k))
                _places.Add(feature.Slot);
        return CollectionsMarshal.AsSpan(_places);
    }
}

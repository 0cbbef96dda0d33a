using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>Small changes of a draft. New links are the best of a few drawn ones by their <see cref="Prices"/>, so few moves are wasted.</summary>
internal sealed class Moves(DesignProblem problem, Prices prices, Draws draws)
{
    private readonly Candidates _candidates = problem.Candidates;
    private readonly int _n = problem.Nodes;
    private Draws _draws = draws;

    public double Uniform() => _draws.Uniform();

    /// <summary>Makes one move; false where the limits forbid it, and the draft is then spoilt.</summary>
    public bool Apply(Draft draft) => (draft.Loose == 0 ? 0 : _draws.Below(20)) switch
    {
        < 5 => Insert(draft),
        < 10 => Rewire(draft),
        < 17 => Switch(draft),
        < 19 => Swap(draft),
        _ => draft.Room > 0 ? Insert(draft) : Drop(draft, _ => true),
    };

    /// <summary>A new link comes, and slow ones go where it needs their room.</summary>
    private bool Insert(Draft draft)
    {
        (int i, int j) = Best(() => Partner(_draws.Below(_n)), link => Gain(draft, link.I, link.J));
        double logRate = draft.LogRates.Average();
        if (!draft.Lacks(i, j)) return false;
        foreach (int end in (int[])[i, j])
            if (draft.Degree(end) >= problem.Degree && !Drop(draft, link => link.I == end || link.J == end)) return false;
        while (draft.IsFullFor(Edge.Between(i, j)))
            if (!Drop(draft, _ => true)) return false;
        return draft.Add(i, j, logRate);
    }

    private bool Drop(Draft draft, Func<Edge, bool> may)
    {
        int[] some = [.. Enumerable.Range(problem.Kept.Length, draft.Loose).Where(e => may(draft.Links[e]))];
        if (some.Length > 0) draft.Remove(Best(() => some[_draws.Below(some.Length)], e => -draft.LogRates[e]));
        return some.Length > 0;
    }

    /// <summary>One end of a link moves.</summary>
    private bool Rewire(Draft draft)
    {
        (int i, int old, int e) = Loose(draft);
        int j = Best(() => Partner(i).J, j => draft.Degree(j) < problem.Degree ? Gain(draft, i, j) : 0);
        return draft.Lacks(i, j) && draft.Add(i, j, Carried(draft.Remove(e).LogRate, i, old, j));
    }

    /// <summary>Two links a–b and c–d become a–d and c–b.</summary>
    private bool Switch(Draft draft)
    {
        (int a, int b, int e) = Loose(draft);
        (int c, int d, int f) = Best(() => Loose(draft), other => Gain(draft, a, other.J) * Gain(draft, other.I, b));
        if (!draft.Lacks(a, d) || !draft.Lacks(c, b)) return false;
        (double first, double second) = (Carried(draft.LogRates[e], a, b, d), Carried(draft.LogRates[f], c, d, b));
        draft.Remove(Math.Max(e, f));
        draft.Remove(Math.Min(e, f));
        return draft.Add(a, d, first) && draft.Add(c, b, second);
    }

    /// <summary>Two near nodes change places in the graph: its spectrum stays, and only times change.</summary>
    private bool Swap(Draft draft)
    {
        int a = _draws.Below(_n), b = Enumerable.Range(0, 1 + _n / 3).Select(_ => Partner(a).J).MinBy(j => _candidates.Time(a, j));
        List<(Edge Link, double LogRate)> moved = [];
        for (int e = draft.Links.Count - 1; e >= problem.Kept.Length; e--)
            if (Other(draft.Links[e].I) != draft.Links[e].I || Other(draft.Links[e].J) != draft.Links[e].J) moved.Add(draft.Remove(e));
        return moved.Exists(one => _candidates.Time(one.Link) != _candidates.Time(Other(one.Link.I), Other(one.Link.J))) && moved.TrueForAll(one => draft.Add(Other(one.Link.I), Other(one.Link.J), one.LogRate));

        int Other(int node) => node == a ? b : node == b ? a : node;
    }

    private double Carried(double logRate, int i, int from, int to) => logRate + 0.5 * Math.Log(_candidates.Time(i, from) / _candidates.Time(i, to));

    private double Gain(Draft draft, int i, int j) => draft.Lacks(i, j) ? prices.Gain(i, j, _candidates.Time(i, j)) : 0;

    private (int I, int J) Partner(int i) => (i, _candidates.Model is null ? _candidates.Graph.NeighboursOf(i)[_draws.Below(_candidates.Graph.Degree(i))].Node : _draws.Below(_n));

    private (int I, int J, int Link) Loose(Draft draft)
    {
        int e = problem.Kept.Length + _draws.Below(draft.Loose);
        return _draws.Below(2) == 0 ? (draft.Links[e].I, draft.Links[e].J, e) : (draft.Links[e].J, draft.Links[e].I, e);
    }

    /// <summary>The best of 1, 2, 4, …, 32 drawn ones: some moves are greedy, and every move is possible.</summary>
    private T Best<T>(Func<T> draw, Func<T, double> worth)
    {
        T best = draw();
        double most = worth(best);
        for (int k = 1 << _draws.Below(6); k > 1; k--)
            if (draw() is var next && worth(next) is var value && value > most) (best, most) = (next, value);
        return best;
    }
}

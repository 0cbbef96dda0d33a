using Gossip.Core;

namespace Gossip.Sdp.Design;

/// <summary>
/// One chain of simulated annealing on the links, whose rates follow by a few warm steps. The threshold of a move is drawn first, so a move
/// that cannot reach it is given up early. While moves succeed, several are made at once: large networks need that.
/// </summary>
internal sealed class Annealing
{
    /// <summary>The power of the p-norms, and the sharper one of the last fifth of the steps.</summary>
    public const int Power = 16, Sharp = 64;

    /// <summary>Steps for the rates after a move, and so many steps per link make a whole chain.</summary>
    public const int StepsOfMove = 10, StepsPerLink = 1000;

    /// <summary>Over the number of links: the first and the last temperature, and the most that new rates can mend after a move.</summary>
    private const double Hot = 0.35, Cold = 0.01, Mended = 3;

    /// <summary>So many moves in a row that the limits forbid end the chain.</summary>
    private const int MostForbidden = 2000;

    private readonly Appraisal _appraisal;
    private readonly Prices _prices;
    private readonly Moves _moves;

    public Annealing(DesignProblem problem, ulong seed, int chain)
    {
        (_appraisal, _prices) = (new(problem), new(problem.Nodes));
        _moves = new(problem, _prices, new CounterStream(seed, RandomStreamId.Solver, 1000 + chain).From());
    }

    /// <summary>The best draft within so many steps; <paramref name="goesOn"/> is told the steps taken so far.</summary>
    public Draft Run(Draft start, long steps, Func<long, bool> goesOn)
    {
        int m = start.Links.Count;
        // a chain too short to cool only descends
        double share = Math.Min(1, (double)steps / StepsPerLink / m) / m, hot = Hot * share, cold = Cold * share, middle = hot * Math.Pow(cold / hot, 0.8);
        if (steps < 200L * m) return Cool(start, Power, steps, hot, cold, goesOn);
        return Cool(Cool(start, Power, 4 * steps / 5, hot, middle, goesOn), Sharp, steps / 5, middle, cold, goesOn);
    }

    private Draft Cool(Draft start, int power, long steps, double hot, double cold, Func<long, bool> goesOn)
    {
        Draft now = new(start), best = now;
        long first = _appraisal.Steps;
        _appraisal.Settle(now, power, StepsOfMove, (_, _) => !goesOn(_appraisal.Steps));
        _prices.CopyFrom(_appraisal.Prices);
        double batch = 1 + now.Links.Count / 40;
        for (int forbidden = 0; _appraisal.Steps - first < steps && forbidden < MostForbidden && goesOn(_appraisal.Steps);)
        {
            Draft? next = Moved(now, (int)batch);
            forbidden = next is null ? forbidden + 1 : 0;
            if (next is null) continue;
            double heat = hot * Math.Pow(cold / hot, (double)(_appraisal.Steps - first) / steps), threshold = now.Value - heat * Math.Log(_moves.Uniform()), last = 0;
            double slack = Mended * batch / now.Links.Count;
            _appraisal.Settle(next, power, StepsOfMove, (step, value) =>
            {
                (double fall, last) = (last - value, value);
                return value - (step == 0 ? slack : StepsOfMove * fall) > threshold || !goesOn(_appraisal.Steps);
            });
            // where the limits leave one network, every move returns to it and succeeds by its better rates
            batch = Math.Clamp(batch * (next.Value < now.Value ? 1.2 : 0.7), 1, now.Links.Count);
            if (!(next.Value <= threshold)) continue;
            now = next;
            _prices.CopyFrom(_appraisal.Prices);
            if (now.Value < best.Value) best = now;
        }
        return best;
    }

    /// <summary>A draft after some moves; null where none was allowed.</summary>
    private Draft? Moved(Draft from, int count)
    {
        Draft draft = from;
        for (int k = 0; k < count; k++)
            if (new Draft(draft) is var next && _moves.Apply(next) && next.IsConnected()) draft = next;
        return draft == from ? null : draft;
    }
}

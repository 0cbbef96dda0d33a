using Gossip.Topology;
using MathNet.Numerics;

namespace Gossip.Sdp.Design;

/// <summary>Tries every set of links of a small problem. A dual point rules out most of them within a few steps; the others are solved exactly.</summary>
internal sealed class Enumeration
{
    /// <summary>About so many steps rule out a set.</summary>
    private const int StepsEach = 4;

    private readonly DesignProblem _problem;
    private readonly int _most;

    /// <summary>The sets with the most links, and those with fewer as far as the steps last.</summary>
    public Enumeration(DesignProblem problem, long steps)
    {
        _problem = problem;
        int free = (int)Math.Min(int.MaxValue, problem.Candidates.Count - problem.Kept.Length), kept = problem.Kept.Length;
        _most = (int)Math.Min(Math.Min(problem.Links, problem.Candidates.Count), (long)problem.Nodes * problem.Degree / 2);
        for (Fewest = _most + 1; Fewest > Math.Max(kept, problem.Nodes - 1); Fewest--)
        {
            double more = Math.Exp(SpecialFunctions.BinomialLn(free, Fewest - 1 - kept));
            if (StepsEach * (Sets + more) > steps) break;
            Sets += more;
        }
    }

    /// <summary>The fewest links of a set that is tried.</summary>
    public int Fewest { get; }

    /// <summary>How many sets that is at most; 0 where there are too many.</summary>
    public double Sets { get; }

    /// <summary>The best of a plan and of all those sets, and how many of them connect the nodes within the limits.</summary>
    public (Plan Best, long Tried) Run(Plan best, Func<Draft, Plan> solve, CancellationToken stop)
    {
        Edge[] free = [.. _problem.Candidates.All.Except(_problem.Kept)];
        Appraisal appraisal = new(_problem);
        Draft draft = new(_problem);
        long tried = 0;
        Extend(0);
        return (best, tried);

        void Extend(int from)
        {
            if (draft.Links.Count >= Fewest && draft.IsConnected()) Try(new(draft));
            for (int e = from; e < free.Length && draft.Links.Count + free.Length - e >= Fewest && draft.Links.Count < _most && !stop.IsCancellationRequested; e++)
            {
                if (!draft.Add(free[e].I, free[e].J)) continue;
                Extend(e + 1);
                draft.Remove(draft.Links.Count - 1);
            }
        }

        void Try(Draft set)
        {
            tried++;
            bool isOut = false;
            foreach (int power in (int[])[8, 32, 256])
                if (!isOut) appraisal.Settle(set, power, power / 8 + 10, (_, _) => isOut = appraisal.Bound() >= _problem.Burden(best.Value) * (1 - 1e-6));
            if (!isOut && solve(set) is var plan && _problem.Burden(plan.Value) < _problem.Burden(best.Value) * (1 - 1e-6)) best = plan;
        }
    }
}

using Gossip.Core;

namespace Gossip.Topology.Spectra;

/// <summary>
/// Upper bounds on χ₁ and χ₂, for large graphs whose exact values would take many seconds. They are on the safe side of χ₁χ₂ ≤ κ, and
/// DADAO's proof holds with them.
/// </summary>
internal static class SpectrumBounds
{
    /// <summary>Graphs up to so many nodes always get exact values.</summary>
    private const int Small = 1200;

    /// <summary>Multiplications that a factorisation may always take, since they are few beside the start of any run.</summary>
    private const double LeastFactorWork = 1.5e8;

    /// <summary>Multiplications that may go into a factorisation, into the bound on λ₂, and into each bound on resistances.</summary>
    private const double FactorWork = 2e9,
        Lambda2Work = 3e9,
        ResistanceWork = 5e7,
        PathWork = 2e8;

    /// <summary>A multiplication in a sparse column of a factor takes as long as so many in its dense block.</summary>
    private const double SparseCost = 6;

    /// <summary>Lanczos steps between two looks at the bound, and those after which a factorisation is considered.</summary>
    private const int Stride = 25,
        FirstSteps = 200;

    /// <summary>The bounds; null where the exact values are cheap, or where no useful bound is found.</summary>
    public static Spectrum? Of(RatedGraph rated)
    {
        if (rated.Graph.Nodes <= Small || rated.Components().Length > 1 || Translations.Of(rated) is not null)
            return null;
        return Of(rated, new Laplacian(rated));
    }

    /// <summary>
    /// The same for a connected graph of any size. Without <paramref name="prefersExact"/>, the exact values are not considered.
    /// </summary>
    internal static Spectrum? Of(RatedGraph rated, Laplacian laplacian, bool prefersExact = true)
    {
        Lambda2Interval lambda2 = new(laplacian);
        double mostSteps = Math.Max(FirstSteps, Lambda2Work / StepWork(laplacian));
        Narrow(FirstSteps, share: 0.97);
        if (prefersExact && FactorisesCheaply(rated, laplacian, lambda2))
            return null;
        Narrow(mostSteps, share: 0.9);
        // The exact values would take longer still, so a bound that is too loose gets more steps.
        Narrow(10 * mostSteps, share: 0.5);
        if (!(lambda2.Lower > lambda2.Upper / 4))
            return null;
        double chi2 = LargestResistance(rated, laplacian, lambda2.Lower) / 2;
        return new(lambda2.Lower, lambda2.Upper / lambda2.Lower - 1, default, chi2, Chi2IsExact: false);

        void Narrow(double steps, double share)
        {
            while (lambda2.Steps < steps && lambda2.Lower < share * lambda2.Upper)
                lambda2.Advance(Stride);
        }
    }

    /// <summary>
    /// Whether the exact values take little longer than the bounds, as in trees and flat meshes. Where the choice turns, both thus cost
    /// about the same, and no graph starts much later than a larger one of its family.
    /// </summary>
    private static bool FactorisesCheaply(RatedGraph rated, Laplacian laplacian, Lambda2Interval lambda2)
    {
        // Lanczos' method needs some √(λ_max/λ₂) steps, and λ_max is at most twice the largest degree.
        double largestDegree = Enumerable.Range(0, laplacian.Nodes).Max(i => laplacian.Degrees[i]);
        double mostWork = LeastFactorWork + 10 * Math.Sqrt(2 * largestDegree / lambda2.Upper) * StepWork(laplacian);

        // Even to try would take longer than the bounds, if a graph has a huge hub or a tenth of its nodes end in one dense block.
        bool hasHub = Enumerable.Range(0, laplacian.Nodes).Sum(i => Math.Pow(laplacian.Columns(i).Length, 2)) > FactorWork;
        bool mixesWell = lambda2.Lower > 0.01 * rated.TotalRate / laplacian.Nodes && rated.Graph.Edges.Length >= 1.4 * laplacian.Nodes;
        if (hasHub || (mixesWell && DenseWork(laplacian.Nodes / 10.0) > mostWork))
            return false;
        if (Elimination.Of(laplacian, mostFill: 50_000_000, mostWork) is not { } shape)
            return false;
        double sparseWork = Enumerable.Range(0, shape.Tail).Sum(k => Math.Pow(shape.First[k + 1] - shape.First[k], 2));
        return SparseCost * sparseWork + DenseWork(laplacian.Nodes - shape.Tail) <= mostWork;
    }

    /// <summary>The multiplications that factorise a dense block of so many nodes.</summary>
    private static double DenseWork(double nodes) => nodes * nodes * nodes / 3;

    /// <summary>The multiplications of one Lanczos step.</summary>
    private static double StepWork(Laplacian laplacian) => laplacian.Entries + 6.0 * laplacian.Nodes;

    /// <summary>
    /// R_e is at most 1/λ_e, which is the edge alone, at most 2/λ₂, and at most what the edge's neighbourhood shows. An edge gets ever
    /// more costly bounds, until one shows that it does not have the largest resistance.
    /// </summary>
    private static double LargestResistance(RatedGraph rated, Laplacian laplacian, double lambda2)
    {
        LocalBound local = new(laplacian, lambda2, AffordableHops(laplacian));
        ParallelPaths paths = new(laplacian, PathWork);
        double[] ofEnd = [.. Enumerable.Range(0, laplacian.Nodes).Select(i => ResistanceOfEnd(laplacian, i, lambda2))];
        // No edge of a node has less resistance than all of them side by side.
        double largest = 1 / Enumerable.Range(0, laplacian.Nodes).Min(i => laplacian.Degrees[i]);
        foreach ((int e, Edge edge) in rated.Graph.Edges.Index())
        {
            double bound = rated.Rates[e] > 0 ? Math.Min(1 / rated.Rates[e], 2 / lambda2) : 0;
            bound = Math.Min(bound, ofEnd[edge.I] + ofEnd[edge.J]);
            if (bound > largest)
                bound = Math.Min(bound, paths.Resistance(edge, rated.Rates[e], enough: largest));
            if (bound > largest)
                largest = Math.Max(largest, Math.Min(bound, local.Of(edge)));
        }
        return largest;
    }

    /// <summary>
    /// Node i's part of a bound that is close in dense graphs. With f = e_i − e_j, v = e_i/d_i − e_j/d_j and r = f − Λv,
    /// R_e = (f + r)ᵀv + rᵀΛ⁺r. The first term is at most 1/d_i + 1/d_j, and |r|² is at most Σ_k (λ_ik/d_i)² + (λ_jk/d_j)².
    /// </summary>
    private static double ResistanceOfEnd(Laplacian laplacian, int i, double lambda2)
    {
        double d = laplacian.Degrees[i];
        return 1 / d + Reals.Dot(laplacian.Rates(i), laplacian.Rates(i)) / (d * d * lambda2);
    }

    /// <summary>How far the neighbourhoods of all edges may reach. Their work is about the number of walks that are one hop longer.</summary>
    private static int AffordableHops(Laplacian laplacian)
    {
        const int Most = 4;
        double[] walks = [.. Enumerable.Range(0, laplacian.Nodes).Select(i => (double)laplacian.Columns(i).Length)];
        for (int hops = 0; hops < Most; hops++)
        {
            double[] longer = new double[walks.Length];
            for (int i = 0; i < walks.Length; i++)
                foreach (int j in laplacian.Columns(i))
                    longer[i] += walks[j];
            if (longer.Sum() > ResistanceWork)
                return hops;
            walks = longer;
        }
        return Most;
    }

    /// <summary>
    /// Encloses λ₂ by Lanczos' three-term recurrence from a random unit vector q₁ that sums to zero. The least Ritz value lies above λ₂.
    /// The next Lanczos vector is p(Λ)q₁ for a known polynomial p, and has length one. So |γ p(λ₂)| ≤ 1, where γ is the part of q₁ along
    /// the eigenvector of λ₂. |p| grows below the least Ritz value, and λ₂ cannot lie where |p| is above 1/|γ|.
    /// </summary>
    private sealed class Lambda2Interval
    {
        /// <summary>The chance of a start with |γ| below Risk/√n, for which the lower end may be wrong.</summary>
        private const double Risk = 1e-9;

        private readonly Laplacian _laplacian;
        private readonly List<(double Alpha, double Beta)> _steps = [];
        private double[] _before;
        private double[] _now;
        private double[] _next;

        public Lambda2Interval(Laplacian laplacian)
        {
            int n = laplacian.Nodes;
            (_laplacian, _before, _now, _next) = (laplacian, new double[n], new double[n], new double[n]);
            Draws draws = new CounterStream(0, RandomStreamId.Solver).From();
            for (int i = 0; i < n; i++)
                _now[i] = draws.Normal();
            Normalise(_now);
        }

        public int Steps => _steps.Count;

        public double Lower { get; private set; }

        public double Upper { get; private set; } = double.PositiveInfinity;

        public void Advance(int steps)
        {
            for (int k = 0; k < steps; k++)
            {
                double before = Steps == 0 ? 0 : _steps[^1].Beta;
                _laplacian.Multiply(_now, _next);
                Reals.Add(-before, _before, _next);
                double alpha = Reals.Dot(_now, _next);
                Reals.Add(-alpha, _now, _next);
                _steps.Add((alpha, Normalise(_next)));
                (_before, _now, _next) = (_now, _next, _before);
            }
            Lower = LargestWhere(t => LogOfPolynomial(t) > Math.Log(Math.Sqrt(_laplacian.Nodes) / Risk));
            Upper = LargestWhere(t => LogOfPolynomial(t) > double.NegativeInfinity);
        }

        /// <summary>Centres x, gives it the length one, and returns the length that it had.</summary>
        private static double Normalise(double[] x)
        {
            Reals.Centre(x);
            double length = Math.Sqrt(Reals.Dot(x, x));
            Reals.Scale(1 / length, x);
            return length;
        }

        /// <summary>ln |p(t)|, from the pivots of the tridiagonal matrix minus t; −∞ unless t is below all Ritz values.</summary>
        private double LogOfPolynomial(double t)
        {
            (double sum, double carried) = (0, 0);
            foreach ((double alpha, double beta) in _steps)
            {
                double pivot = alpha - t - carried;
                if (!(pivot > 0))
                    return double.NegativeInfinity;
                sum += Math.Log(pivot / beta);
                carried = beta * beta / pivot;
            }
            return sum;
        }

        private double LargestWhere(Func<double, bool> holds)
        {
            (double low, double high) = (0, _steps[0].Alpha);
            for (int k = 0; k < 50; k++)
            {
                double middle = (low + high) / 2;
                (low, high) = holds(middle) ? (middle, high) : (low, middle);
            }
            return low;
        }
    }
}

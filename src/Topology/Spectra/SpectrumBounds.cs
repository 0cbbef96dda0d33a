using Gossip.Core;

namespace Gossip.Topology.Spectra;

/// <summary>
/// Upper bounds on χ₁ and χ₂, for large graphs whose exact values would take many seconds. They are on the safe side of χ₁χ₂ ≤ κ, and
/// DADAO's proof holds with them.
/// </summary>
internal static class SpectrumBounds
{
    /// <summary>Multiplications that a factorisation may always take, and those that it may take for each node.</summary>
    private const double LeastFactorWork = 5e8,
        FactorWorkEach = 1e5;

    /// <summary>Multiplications that may go into a factorisation, into the bound on λ₂, and into the bounds on resistances.</summary>
    private const double FactorWork = 2e9,
        Lambda2Work = 3e9,
        ResistanceWork = 5e7;

    /// <summary>Bounds are loose if χ₁χ₂ may be lower by more than this factor.</summary>
    private const double MostExcess = 2;

    /// <summary>Lanczos steps between two looks at the bound, and those after which a factorisation is considered.</summary>
    private const int Stride = 25,
        FirstSteps = 200;

    /// <summary>The bounds; null where the exact values are cheap, or where no useful bound is found.</summary>
    public static Spectrum? Of(RatedGraph rated)
    {
        if (DenseWork(rated.Graph.Nodes) <= LeastFactorWork || rated.Components().Length > 1 || Translations.Of(rated) is not null)
            return null;
        return Of(rated, new Laplacian(rated));
    }

    /// <summary>
    /// The same for a connected graph of any size. Without <paramref name="prefersExact"/>, the exact values are not considered.
    /// </summary>
    internal static Spectrum? Of(RatedGraph rated, Laplacian laplacian, bool prefersExact = true)
    {
        Lambda2Interval lambda2 = new(laplacian);
        double mostSteps = Math.Max(FirstSteps, Lambda2Work / (laplacian.Entries + 6.0 * laplacian.Nodes));
        Narrow(FirstSteps, share: 0.97);
        // Trees and meshes factorise cheaply. To try that would take longer than the bounds in a graph that mixes well, or has a huge hub.
        bool hasHub = Enumerable.Range(0, laplacian.Nodes).Sum(i => Math.Pow(laplacian.Columns(i).Length, 2)) > FactorWork;
        bool mixesWell = lambda2.Lower > 0.01 * rated.TotalRate / laplacian.Nodes && rated.Graph.Edges.Length >= 1.4 * laplacian.Nodes;
        double mostWork = Math.Clamp(FactorWorkEach * laplacian.Nodes, LeastFactorWork, FactorWork);
        // Of a graph that mixes well, a tenth of the nodes or more end in one dense block.
        bool isHopeless = hasHub || (mixesWell && DenseWork(laplacian.Nodes / 10.0) > mostWork);
        if (prefersExact && !isHopeless && Elimination.Of(laplacian, mostFill: 50_000_000, mostWork) is not null)
            return null;
        Narrow(mostSteps, share: 0.9);
        // The exact values would take longer still, so a bound that is too loose gets more steps.
        Narrow(10 * mostSteps, share: 0.5);
        if (!(lambda2.Lower > lambda2.Upper / 4))
            return null;
        double chi2 = LargestResistance(rated, laplacian, lambda2.Lower) / 2;
        // Loose bounds raise the rates, which would misplace the graph in a ranking. They are taken only where nothing else ends in time.
        bool isLoose = lambda2.Upper / lambda2.Lower * chi2 / LeastChi2(rated, laplacian) > MostExcess;
        if (prefersExact && isLoose && DenseWork(laplacian.Nodes / 10.0) <= FactorWork)
            return null;
        return new(lambda2.Lower, lambda2.Upper / lambda2.Lower - 1, default, chi2, Chi2IsExact: false);

        void Narrow(double steps, double share)
        {
            while (lambda2.Steps < steps && lambda2.Lower < share * lambda2.Upper)
                lambda2.Advance(Stride);
        }
    }

    /// <summary>The multiplications that factorise a dense block of so many nodes.</summary>
    private static double DenseWork(double nodes) => nodes * nodes * nodes / 3;

    /// <summary>
    /// The largest R_e is at least the mean of Foster's theorem, and at least that of all edges of one node side by side.
    /// </summary>
    private static double LeastChi2(RatedGraph rated, Laplacian laplacian)
    {
        double leastDegree = Enumerable.Range(0, laplacian.Nodes).Min(i => laplacian.Degrees[i]);
        return Math.Max((laplacian.Nodes - 1) / rated.TotalRate, 1 / leastDegree) / 2;
    }

    /// <summary>R_e is at most 1/λ_e, which is the edge alone, at most 2/λ₂, and at most what the edge's neighbourhood shows.</summary>
    private static double LargestResistance(RatedGraph rated, Laplacian laplacian, double lambda2)
    {
        int hops = AffordableHops(laplacian);
        LocalBound local = new(laplacian, lambda2, hops);
        double largest = 0;
        foreach ((int e, Edge edge) in rated.Graph.Edges.Index())
        {
            double plain = rated.Rates[e] > 0 ? Math.Min(1 / rated.Rates[e], 2 / lambda2) : 0;
            if (plain > largest)
                largest = Math.Max(largest, Math.Min(plain, local.Of(edge)));
        }
        return largest;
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
                VectorKernels.Add(-before, _before, _next);
                double alpha = VectorKernels.Dot(_now, _next);
                VectorKernels.Add(-alpha, _now, _next);
                _steps.Add((alpha, Normalise(_next)));
                (_before, _now, _next) = (_now, _next, _before);
            }
            Lower = LargestWhere(t => LogOfPolynomial(t) > Math.Log(Math.Sqrt(_laplacian.Nodes) / Risk));
            Upper = LargestWhere(t => LogOfPolynomial(t) > double.NegativeInfinity);
        }

        /// <summary>Centres x, gives it the length one, and returns the length that it had.</summary>
        private static double Normalise(double[] x)
        {
            VectorKernels.Centre(x);
            double length = Math.Sqrt(VectorKernels.Dot(x, x));
            VectorKernels.Scale(1 / length, x);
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

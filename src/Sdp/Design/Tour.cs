namespace Gossip.Sdp.Design;

/// <summary>A short round trip over all nodes: always to the nearest, then without crossings (2-opt; Croes, 1958).</summary>
internal static class Tour
{
    /// <summary>The nodes in their order; some of its steps may be no candidates.</summary>
    public static int[] Of(Candidates candidates)
    {
        int n = candidates.Nodes;
        int[] tour = [.. Enumerable.Range(0, n)];
        for (int k = 1; k < n; k++)
        {
            int nearest = Enumerable.Range(k, n - k).MinBy(next => Time(k - 1, next));
            (tour[k], tour[nearest]) = (tour[nearest], tour[k]);
        }
        for (bool isBetter = true; isBetter;)
        {
            isBetter = false;
            for (int a = 0; a < n - 2; a++)
                for (int b = a + 2; b < n; b++)
                {
                    if (!(Time(a, b) + Time(a + 1, b + 1) < (Time(a, a + 1) + Time(b, b + 1)) * (1 - 1e-9))) continue;
                    tour.AsSpan((a + 1)..(b + 1)).Reverse();
                    isBetter = true;
                }
        }
        return tour;

        double Time(int a, int b) => Math.Min(1e12, candidates.Time(tour[a], tour[b % n]));
    }
}

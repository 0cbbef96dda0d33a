using Gossip.Core;
using Gossip.Methods;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Sweeps;

/// <summary>What a page shows of a sweep: one axis by colours, a picture for each combination of the others, and which quantities.</summary>
internal sealed class PagePlan
{
    /// <summary>So many combinations have pictures at most.</summary>
    public const int MostPictures = 24;

    /// <summary>So many curves are in a picture at most: there are eight colours, each with two kinds of line.</summary>
    public const int MostCurves = 16;

    /// <summary>A page draws only as many curves as have a colour of their own.</summary>
    public const int MostDrawn = MostCurves / 2;

    private readonly List<string> _drawn;

    /// <summary>Plans the page.</summary>
    public PagePlan(Sweep sweep, IReadOnlyList<SweepGroup> groups)
    {
        IReadOnlyList<Axis> axes = sweep.Axes;
        ByColour = sweep.Pair?.Axis ?? axes.Count - 1;
        Others = [.. Enumerable.Range(0, axes.Count).Where(a => a != ByColour)];
        Pictures = [.. groups.GroupBy(g => g.NameBy(axes, Others)).Select(g => new PictureOf(g.Key, [.. g]))];
        Curves = ByColour < 0 ? ["all runs"] : [.. axes[ByColour].Values.Select(v => v.Label)];
        Measure = groups.Select(g => g.Measure).FirstOrDefault(m => m is not null) ?? Column.Of("relative_squared_distance");
        CellResult[] runs = [.. groups.SelectMany(g => g.Runs)];
        HasTarget = runs.Any(r => !double.IsNaN(r.Target));
        string[] dual = [.. Catalogue.Of<GossipOptions>().Where(entry => MethodProfile.Of((MethodOptions)entry.Make(_ => null)).Is(Traits.Dual)).Select(entry => entry.Name)];
        DualMethods = [.. runs.Select(r => r.Summary.Method).Distinct().Where(dual.Contains)];
        bool hasExchanges = runs.Any(r => r.Last.Communications > 0), hasOwnWall = runs.Any(HasOwnWall);
        bool hasSeconds = runs.Length > 0 && runs.All(r => !double.IsNaN(r.Last.Seconds));
        Quantities = [.. Quantity.All.Where(q => q.Name switch
        {
            "exchanges" => hasExchanges,
            "bytes" => hasExchanges && runs.Any(r => r.Last.Bytes > 0),
            "simulated_time" => hasOwnWall && !hasSeconds,
            "simulated_seconds" => hasSeconds,
            _ => true,
        })];
        // where messages differ in size within a picture, their number says little
        bool differsInBytes = Pictures.Any(picture => picture.Groups.Select(g => sweep.Experiments[g.Rows[0].Cell.Group]).OfType<Experiment>().DistinctBy(e => (e.Exchange, e.Messages)).Count() > 1);
        // default rates give all graphs about the same gradients, so networks differ in their exchanges
        int[] varied = [.. Enumerable.Range(0, axes.Count).Where(a => axes[a].Values.Count > 1)];
        int[] rivals = [.. varied.Except(Comparability.AxesOfProblem(sweep))];
        ComparesNetworks = hasExchanges && rivals.Length > 0 && rivals.All(a => IsOfNetwork(axes[a]));
        // an exchange of a directed round carries one message, and any other two
        differsInBytes |= ComparesNetworks
            && groups.GroupBy(g => g.NameBy(axes, Comparability.AxesOfProblem(sweep))).Any(DifferInBytesOfExchange);
        SharesAxes = varied.Intersect(Others).All(a => IsOfNetwork(axes[a]));
        CountsRounds = sweep.Experiments.All(e => e is null or { Profile.IsInRounds: true });
        // rounds are the usual axis of methods that have them, and averaging takes no gradients
        string work = runs.All(r => r.Last.Gradients == 0) ? "time" : "gradients", progress = CountsRounds ? "time" : work;
        Against = Measure.Name.EndsWith("regret", StringComparison.Ordinal) ? [Of("time")]
            : hasSeconds ? [Of("simulated_seconds"), Of(differsInBytes ? "bytes" : "exchanges")]
            : ComparesNetworks ? [Of(differsInBytes ? "bytes" : "exchanges"), Of(hasOwnWall ? "simulated_time" : progress)]
            : differsInBytes ? [Of("bytes"), Of("gradients"), .. hasOwnWall ? [Of("simulated_time")] : (Quantity[])[]]
            : hasOwnWall ? [Of("simulated_time"), hasExchanges ? Of("exchanges") : Of("gradients")]
            : hasExchanges ? [Of(work), Of("exchanges")]
            : [Of("gradients")];
        Ranking = Ranking.Of(sweep, groups, Effort);
        IReadOnlyList<SweepGroup> bestFirst = Ranking?.Order ?? groups;
        _drawn = [.. Curves.Intersect(bestFirst.Select(NameOf).Distinct().Take(MostDrawn))];
        HashSet<string> shown = [.. bestFirst.Select(g => g.NameBy(axes, Others)).Distinct().Take(MostPictures)];
        ShownPictures = [.. Pictures.Where(picture => shown.Contains(picture.Name))];

        static bool IsOfNetwork(Axis axis) => axis.Values.SelectMany(value => value.Changes).All(Sweep.IsOfNetwork);

        static bool DifferInBytesOfExchange(IEnumerable<SweepGroup> rivals)
        {
            double[] sizes = [.. rivals.SelectMany(g => g.Runs).Select(r => r.Last.Bytes / r.Last.Communications).Where(double.IsFinite)];
            return sizes.Length > 0 && sizes.Max() > 1.01 * sizes.Min();
        }

        // without slow machines or links, a run lasts as long as its time, or as the gradients of a node
        static bool HasOwnWall(CellResult run) =>
            !double.IsNaN(run.Last.SimulatedTime) && run.Last.SimulatedTime != run.Last.Time
                && run.Last.SimulatedTime != run.Last.Gradients / run.Summary.Nodes;

        static Quantity Of(string name) => Quantity.Named(name);
    }

    /// <summary>The axis whose values are curves; −1 where nothing but seeds is swept.</summary>
    public int ByColour { get; }

    /// <summary>The axes whose combinations are pictures.</summary>
    public IReadOnlyList<int> Others { get; }

    /// <summary>These combinations with their groups.</summary>
    public IReadOnlyList<PictureOf> Pictures { get; }

    /// <summary>The pictures that are drawn: where there are too many, those with the best combinations.</summary>
    public IReadOnlyList<PictureOf> ShownPictures { get; }

    /// <summary>The curves that are drawn: where there are too many, the best.</summary>
    public IReadOnlyList<string> ShownCurves => _drawn;

    /// <summary>Whether only graphs or rates are swept, on each problem.</summary>
    public bool ComparesNetworks { get; }

    /// <summary>Whether a unit of time is a round in all cells.</summary>
    public bool CountsRounds { get; }

    /// <summary>Whether the pictures differ only in graphs or rates, and so have the same axes.</summary>
    public bool SharesAxes { get; }

    /// <summary>The order of the combinations; null where they have none.</summary>
    public Ranking? Ranking { get; }

    /// <summary>The names of the curves.</summary>
    public IReadOnlyList<string> Curves { get; }

    /// <summary>What is measured.</summary>
    public Column Measure { get; }

    /// <summary>Whether a combination was measured by something else, and so has no place in a plot.</summary>
    public bool IsApart(SweepGroup group) => (group.Measure ?? Measure) != Measure;

    /// <summary>Whether anything was to be reached.</summary>
    public bool HasTarget { get; }

    /// <summary>What runs need, as far as it says something.</summary>
    public IReadOnlyList<Quantity> Quantities { get; }

    /// <summary>What curves and bars are drawn against.</summary>
    public IReadOnlyList<Quantity> Against { get; }

    /// <summary>Methods whose gradients are exact solves, and cost more than those of others.</summary>
    public IReadOnlyList<string> DualMethods { get; }

    /// <summary>What the best combination needs least of: something that costs the same for all methods.</summary>
    public Quantity Effort => DualMethods.Count == 0 ? Against[0] : Against.FirstOrDefault(quantity => quantity.Name != "gradients") ?? Against[0];

    /// <summary>What bars and maps show: what it took to the target, or where there is none the last value (null).</summary>
    public IEnumerable<Quantity?> Counted
    {
        get
        {
            if (HasTarget) return Against;
            return [null];
        }
    }

    /// <summary>A group's curve among those of its picture, or −1 where colours have run out.</summary>
    public int CurveOf(SweepGroup group) => _drawn.IndexOf(NameOf(group));

    /// <summary>A group's name within its picture.</summary>
    public string NameOf(SweepGroup group) => ByColour < 0 ? Curves[0] : group.Values[ByColour].Label;

    /// <summary>The classes that a curve is drawn with.</summary>
    public static string StyleOf(int curve) => curve < MostDrawn ? $"c{curve}" : $"c{curve - MostDrawn} again";

    /// <summary>The two axes of a map: of those with several values the last two of numbers, or else the last two.</summary>
    public static (int Down, int Across) MapAxes(IReadOnlyList<Axis> axes)
    {
        int[] wide = [.. Enumerable.Range(0, axes.Count).Where(a => axes[a].Values.Count > 1)];
        int[] numbers = [.. wide.Where(a => axes[a].Numbers is not null)];
        return numbers.Length >= 2 ? (numbers[^2], numbers[^1]) : (wide[^2], wide[^1]);
    }

    /// <summary>An estimate with its band, as people read it.</summary>
    public static string Read(Estimate e) => $"{CenterOf(e)} {BandOf(e)}".TrimEnd();

    /// <summary>The same as the cell of a table, which is narrower with the band below.</summary>
    public static void Cell(Markup page, string head, Estimate e, string before = "") =>
        page.Add($"<td data-head=\"{head}\">{before}{CenterOf(e)}<small>{BandOf(e)}</small></td>");

    /// <summary>An estimate without its band.</summary>
    public static string CenterOf(Estimate e) => double.IsNaN(e.Center) ? "–" : double.IsInfinity(e.Center) ? "not reached" : Display.Number(e.Center);

    private static string BandOf(Estimate e) => !double.IsFinite(e.Center) || double.IsNaN(e.Low) || e.Low == e.High ? "" : $"({Display.Number(e.Low)} – {Display.Number(e.High)})";

    /// <summary>The groups of one picture.</summary>
    internal sealed record PictureOf(string Name, IReadOnlyList<SweepGroup> Groups);
}

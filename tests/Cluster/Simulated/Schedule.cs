using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>What a <see cref="Schedule"/> is about. Each has further accidents before that.</summary>
internal enum Plot
{
    /// <summary>Accidents of all kinds, which may overlap.</summary>
    Mixed,

    /// <summary>One machine stands still for a few seconds, again and again.</summary>
    Pauses,

    /// <summary>A machine is suspended or cut off for longer than the others wait for it.</summary>
    LateWaking,

    /// <summary>A machine is lost for good, and an operator excludes its nodes.</summary>
    Exclusion,

    /// <summary>A machine is lost for good, while another is evicted again and again.</summary>
    Loss,
}

/// <summary>A job of whole processes with unequal speeds and links, and the accidents that happen to it. All follows from a seed.</summary>
internal sealed class Schedule
{
    /// <summary>The seconds of the job without accidents, about.</summary>
    private const double Length = 40;

    /// <summary>The seconds that members need for their roll call once all are there, also in a job that has simply waited.</summary>
    private const double Resuming = 0.5;

    private readonly Random _random;
    private readonly double[] _gradientSeconds;
    private readonly double _delay;
    private readonly string _keys;

    public Schedule(ulong seed)
    {
        _random = new((int)Core.CounterStream.Mix(seed));
        Seed = (int)seed;
        Plot = OneOf(Plot.Mixed, Plot.Mixed, Plot.Mixed, Plot.Pauses, Plot.LateWaking, Plot.Exclusion, Plot.Loss);
        Processes = OneOf(3, 4, 4, 5);
        Each = Processes < 5 ? OneOf(1, 1, 2) : 1;
        string method = OneOf("dadao, constants: tuned", "dadao, constants: tuned", "dadao, constants: certified", "ad-psgd, memory: true");
        bool isDadao = method.StartsWith("dadao", StringComparison.Ordinal);
        κ = Math.Round(isDadao ? Math.Pow(10, 1.5 + 3.5 * _random.NextDouble()) : 10 + 40 * _random.NextDouble());
        // If the optimum hardly depends on who takes part, a node that is given up hardly changes the problem.
        Shape = new(IsUneven: Plot != Plot.LateWaking && OneOf(true, false), Spread: Plot == Plot.LateWaking ? 1e-3 : 1, Seed);
        WaitForReturn = Plot is Plot.LateWaking or Plot.Loss ? 10 : 600;

        // So many units take the error to about 1e-8. A job that ends by its time has fewer.
        double needed = isDadao ? 25 * Math.Sqrt(κ) : 10 * κ;
        EndsByTime = Plot is not (Plot.Mixed or Plot.Pauses) || needed > 1500 || OneOf(true, false);
        Units = Math.Round(EndsByTime ? Math.Min(needed, 300 + 1200 * _random.NextDouble()) : needed);
        double unit = Length / Units;
        _delay = OneOf(1e-3, unit / 20);
        _gradientSeconds = [.. Enumerable.Range(0, Processes * Each).Select(_ => OneOf(1e-4, 1e-4, unit / 4))];
        double leastUnit = Math.Round(OneOf(unit, 0.75 * unit), 4);
        LeastSeconds = Units * leastUnit;
        _keys = FormattableString.Invariant(
            $$"""
            graph: {{OneOf("ring", "complete", "path", "star")}}:{{Processes * Each}}
            method: { name: {{method}} }
            stop: { {{(EndsByTime ? $"time: {Units}" : "error: 1e-8, time: 1e6")}} }
            cluster: { min-time-scale: {{leastUnit:0.0000}}, wait-for-return: {{WaitForReturn}} }
            """
        );
    }

    public int Seed { get; }

    public Plot Plot { get; }

    public int Processes { get; }

    public int Each { get; }

    public double κ { get; }

    public FleetShape Shape { get; }

    public bool EndsByTime { get; }

    /// <summary>The job's units of time, about.</summary>
    public double Units { get; }

    /// <summary>The seconds of these units at the job's limit of speed.</summary>
    public double LeastSeconds { get; }

    public double WaitForReturn { get; }

    public override string ToString() => $"{Plot}, {Processes} × {Each}, L/μ {κ}, {Shape}, {_keys.ReplaceLineEndings("; ")}";

    /// <summary>Plays the job without accidents, and returns the seconds of its training.</summary>
    public async Task<double> QuietSeconds()
    {
        using World world = new((ulong)Seed);
        Fleet fleet = await Start(world);
        double began = world.Now;
        while (fleet.Result is null)
            await Step(world, began);
        return world.Now - began;
    }

    /// <summary>Plays the job with its accidents, which are spread over its training.</summary>
    public async Task<Play> Play(World world)
    {
        Fleet fleet = await Start(world);
        Play play = new(fleet, world.Now);
        Queue<(double At, Accident Accident)> coming = new(Accidents(LeastSeconds).OrderBy(each => each.At));
        double[] freeAt = new double[Processes];
        double awaitedAt = double.NegativeInfinity;
        while (fleet.Result is null)
        {
            if (coming.TryPeek(out (double At, Accident Accident) next) && world.Now >= play.Began + next.At)
            {
                coming.Dequeue();
                if (world.Now >= freeAt[next.Accident.Victim] && LeavesMajority(next.Accident, freeAt, world.Now))
                {
                    freeAt[next.Accident.Victim] = world.Now + next.Accident.Seconds + 2;
                    Strike(world, play, next.Accident);
                }
                continue;
            }
            double before = world.Now;
            await Step(world, play.Began);
            if (IsAnyAwaited(world, play))
                awaitedAt = world.Now;
            if (world.Now <= awaitedAt + Resuming)
                play.Waited += world.Now - before;
        }
        play.Returns = [.. world.TimesOf(" is back").DistinctBy(Math.Floor)];
        play.Undone = [.. world.TimesOf("would spoil the model")];
        play.Ended = world.Now;
        return play;
    }

    private static Task Step(World world, double began)
    {
        (world.Now - began).ShouldBeLessThan(1500, "the job has no result");
        return world.Run(0.25);
    }

    private async Task<Fleet> Start(World world)
    {
        world.CableOf = (_, _) => new(_delay);
        Fleet fleet = new(world, _keys, Processes, Each, κ, isJob: true, shape: Shape) { GradientSeconds = node => _gradientSeconds[node] };
        await world.Until(() => fleet.GradientTimes.Count > 0);
        return fleet;
    }

    private List<(double At, Accident Accident)> Accidents(double quiet)
    {
        int victim = _random.Next(Processes);
        double at = quiet * (0.02 + 0.8 * _random.NextDouble());
        List<(double, Accident)> all = [];
        for (
            int count =
                Plot == Plot.Mixed ? 5
                : Plot == Plot.LateWaking ? 0
                : 1;
            count > 0;
            count--
        )
        {
            double when = (Plot == Plot.Mixed ? 1.2 * quiet : at) * _random.NextDouble();
            double seconds = 2 + (WaitForReturn < 600 ? 3 : 25) * _random.NextDouble();
            all.Add((when, new(OneOf(Enum.GetValues<Mishap>()), _random.Next(Processes), seconds)));
        }
        switch (Plot)
        {
            case Plot.Pauses:
                double pause = 3.2 + 2 * _random.NextDouble();
                double period = pause + 4 + 12 * _random.NextDouble();
                all.AddRange(Enumerable.Range(1, 100).Select(k => (k * period, new Accident(Mishap.Freeze, victim, pause))));
                break;
            case Plot.LateWaking:
                double late = 15 + (quiet - at) * (0.4 + 0.5 * _random.NextDouble());
                all.Add((at, new(OneOf(Mishap.Freeze, Mishap.Freeze, Mishap.Isolate), victim, late)));
                break;
            case Plot.Exclusion or Plot.Loss:
                all.Add((at + 7, new(Mishap.Kill, victim, double.PositiveInfinity)));
                IEnumerable<int> evictions = Enumerable.Range(0, Plot == Plot.Loss && Processes > 3 ? 100 : 0);
                all.AddRange(evictions.Select(k => (at + 25 + 9 * k, new Accident(Mishap.Term, (victim + 1) % Processes, 2))));
                break;
        }
        return all;
    }

    /// <summary>Without a majority, a short wait for a return would give up nodes that the plot still needs.</summary>
    private bool LeavesMajority(Accident accident, double[] freeAt, double now) =>
        WaitForReturn >= 600 || double.IsFinite(accident.Seconds) || freeAt.All(at => now >= at);

    private void Strike(World world, Play play, Accident accident)
    {
        play.Accidents.Add((world.Now, accident));
        accident.Strike(world, play.Fleet);
        if (Plot != Plot.Exclusion || double.IsFinite(accident.Seconds))
            return;
        string survivor = play.Fleet.All[(accident.Victim + 1) % Processes].Name;
        world.Agenda.After(5, () => _ = Exclude());

        async Task Exclude()
        {
            while (play.ExcludedAt is null)
            {
                if (await ClusterInspector.Begin(world.Command(survivor), TimeSpan.FromSeconds(30), default) is { } visit)
                    play.ExcludedAt = await visit.Tell(OperatorCommand.Exclude([.. play.Fleet.NodesOf(accident.Victim)]))
                        ? world.Now
                        : null;
            }
        }
    }

    /// <summary>Whether a job that simply waited would stand still now: an accident lasts, or its victim is not a member again.</summary>
    private bool IsAnyAwaited(World world, Play play)
    {
        HashSet<string> givenUp = [];
        foreach ((double at, Accident accident) in play.Accidents)
        {
            // A job repeats the training that it did without a machine that returns, so that time counts as waiting.
            bool isLost = double.IsInfinity(accident.Seconds);
            bool isOver = isLost && (play.ExcludedAt is not null || world.Now > at + WaitForReturn + Membership.Silence);
            if (world.Now > at + accident.Seconds)
                continue;
            if (!isOver)
                return true;
            givenUp.Add(play.Fleet.All[accident.Victim].Name);
        }
        return !world.Membership.AreUnited(play.Fleet.All.Select(process => process.Name).Except(givenUp));
    }

    private T OneOf<T>(params T[] choices) => choices[_random.Next(choices.Length)];
}

/// <summary>What has happened in a <see cref="Schedule"/>. Times are the world's seconds.</summary>
internal sealed class Play(Fleet fleet, double began)
{
    /// <summary>Errors below this are rounding.</summary>
    private const double Floor = 1e-20;

    /// <summary>The seconds before and after a return in which errors are compared.</summary>
    private const double Window = 10;

    public Fleet Fleet => fleet;

    public double Began => began;

    public double Ended { get; set; }

    /// <summary>The seconds for which a job would have stood still that simply waits for its absent nodes.</summary>
    public double Waited { get; set; }

    /// <summary>When the others have taken a node back.</summary>
    public double[] Returns { get; set; } = [];

    /// <summary>When nodes have stopped because of a kept pull, and have gone back to their model before its loss.</summary>
    public double[] Undone { get; set; } = [];

    public double? ExcludedAt { get; set; }

    public List<(double At, Accident Accident)> Accidents { get; } = [];

    private int[] Lost => [.. Accidents.Where(each => each.At + each.Accident.Seconds > Ended).Select(each => each.Accident.Victim)];

    /// <summary>When the first machine was lost for good; +∞ if none was.</summary>
    private double ChangedAt =>
        Accidents.Where(each => double.IsInfinity(each.Accident.Seconds)).Select(each => each.At).Append(double.PositiveInfinity).Min();

    /// <summary>The largest factor by which a return has raised the error of the larger part beyond its recent peak.</summary>
    public double RiseAtReturns()
    {
        double worst = 0;
        foreach (double back in Returns.Where(time => time < ChangedAt))
        {
            double end = Accidents.Select(each => each.At).Where(at => at > back).Append(back + Window).Min();
            int[] others = [.. Enumerable.Range(0, fleet.All.Length).Except(Struck(back)).SelectMany(fleet.NodesOf)];
            bool isLargerPart = 2 * others.Length >= fleet.All.Length * fleet.NodesOf(0).Count();
            if (!isLargerPart || Undone.Any(time => time > back && time < end))
                continue;
            // The others may have stood still since long before.
            double last = fleet.Trace.LastOrDefault(step => step.At < back && others.Contains(step.Node)).At;
            double before = Errors(fleet.Optimum, others, last - Window, back).DefaultIfEmpty(double.NaN).Max();
            double rise = Errors(fleet.Optimum, others, back, end).DefaultIfEmpty().Max() / (before + Floor);
            worst = double.IsNaN(rise) ? worst : Math.Max(worst, rise);
        }
        return worst;
    }

    /// <summary>The error of the result, over the least that the same nodes have kept for some seconds before.</summary>
    public double ResultOverBest()
    {
        bool hasLoss = double.IsFinite(ChangedAt);
        int[] members = [.. Enumerable.Range(0, fleet.All.Length).Except(hasLoss ? Lost : []).SelectMany(fleet.NodesOf)];
        double[] optimum = fleet.OptimumOf(members);
        double best = double.PositiveInfinity;
        for (double from = hasLoss ? ChangedAt : began; from + Window < Ended; from++)
            best = Math.Min(best, Errors(optimum, members, from, from + Window).DefaultIfEmpty(best).Max());
        return Fleet.Distance(fleet.Result!, optimum) / (best + Floor);
    }

    /// <summary>The machines that are away at some time, or are still on their way back.</summary>
    private IEnumerable<int> Struck(double time) =>
        from each in Accidents
        where each.At < time && time < each.At + each.Accident.Seconds + 2 * Window
        select each.Accident.Victim;

    /// <summary>
    /// For each second, the mean error at which some nodes have taken their gradients. A restart tries a second point once, which does not
    /// count.
    /// </summary>
    private IEnumerable<double> Errors(double[] optimum, int[] nodes, double since, double until) =>
        from step in fleet.Trace
        where step.At >= since && step.At < until && nodes.Contains(step.Node)
        group (step.At, Error: Fleet.Distance(step.Point, optimum)) by step.Node into steps
        from pair in steps.Zip(steps.Skip(1))
        group Math.Min(pair.First.Error, pair.Second.Error) by Math.Floor(pair.First.At) into second
        select second.Average();
}

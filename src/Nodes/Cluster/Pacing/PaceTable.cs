using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>What a process tells the others, so that all compute the same unit of time.</summary>
/// <param name="Need">The unit that its exchanges or its local rounds need, in seconds.</param>
/// <param name="Gradients">The seconds of a gradient, by node.</param>
internal sealed record Pace(double Need, ImmutableSortedDictionary<int, double> Gradients)
{
    private const string Word = "pace";

    /// <summary>Figures that differ by less than this factor are not worth a message.</summary>
    private const double Close = 1.1;

    public static Pace None { get; } = new(0, ImmutableSortedDictionary<int, double>.Empty);

    /// <summary>What the correction for unequal speeds needs to know; null where there is none.</summary>
    public Slowest? Slowest { get; init; }

    public bool IsNear(Pace other) =>
        IsNear(Need, other.Need)
        && IsNear(Slowest?.Rate ?? 0, other.Slowest?.Rate ?? 0)
        && Math.Abs((Slowest?.End ?? 0) - (other.Slowest?.End ?? 0)) <= 1
        && Gradients.Count == other.Gradients.Count
        && Gradients.All(node => IsNear(node.Value, other.Gradients.GetValueOrDefault(node.Key)));

    /// <summary>The word, the need, and each node with its seconds. The two numbers of <see cref="Slowest"/> follow after a semicolon.</summary>
    public string ToLine()
    {
        double[] numbers = [Need, .. Gradients.SelectMany(node => (double[])[node.Key, node.Value])];
        return $"{Word} {Text(numbers)}{(Slowest is (var rate, var end) ? $";{Text([rate, end])}" : "")}";

        static string Text(double[] some) => string.Join(' ', some.Select(number => number.ToString("G9", CultureInfo.InvariantCulture)));
    }

    /// <summary>Null for any other line.</summary>
    public static Pace? Parse(string line)
    {
        if (!line.StartsWith($"{Word} ", StringComparison.Ordinal))
            return null;
        double[][] parts = [.. line[(Word.Length + 1)..].Split(';').Select(part => part.Split(' ').Select(NumberOf).ToArray())];
        double[] numbers = parts[0];
        if (numbers.Length % 2 == 0 || !numbers.All(number => number is >= 0 and <= int.MaxValue))
            return null;
        if (parts is not ([_] or [_, [>= 0 and <= double.MaxValue, >= 0 and <= double.MaxValue]]))
            return null;
        IEnumerable<KeyValuePair<int, double>> nodes = numbers[1..].Chunk(2).Select(pair => KeyValuePair.Create((int)pair[0], pair[1]));
        return new(numbers[0], None.Gradients.SetItems(nodes)) { Slowest = parts is [_, var last] ? new(last[0], last[1]) : null };

        static double NumberOf(string word) => double.TryParse(word, CultureInfo.InvariantCulture, out double number) ? number : double.NaN;
    }

    private static bool IsNear(double one, double other) => Math.Max(one, other) <= Close * Math.Min(one, other);
}

/// <summary>
/// The paces of all processes. Each tells all others its own when that has changed or a member has come, and every few seconds in case
/// a line was lost. A process sends at most about twenty lines a second. Times are in seconds of the wall clock. For several threads.
/// </summary>
internal sealed class PaceTable
{
    private const double PerLine = 0.05,
        LongestPause = 1,
        Again = 5,
        Lasts = 3 * Again;

    private readonly Lock _gate = new();
    private readonly Dictionary<Address, (Pace Pace, double At)> _others = [];
    private IReadOnlyCollection<Akka.Cluster.UniqueAddress> _members = [];
    private Action<Address, string> _send = (_, _) => { };
    private Pace _own = Pace.None;
    private double _leastNeed = double.PositiveInfinity;
    private double _lookedAt = double.NegativeInfinity;
    private double _toldAt = double.NegativeInfinity;

    /// <summary>The largest need of another process, and the gradients of all nodes.</summary>
    public Pace All { get; private set; } = Pace.None;

    /// <summary>Whether a process that has other nodes than before is told the own pace at once.</summary>
    public bool AnswersNewAssignments { get; set; }

    /// <summary>Takes the other members that can be reached, and a way to send them a line.</summary>
    public void See(IReadOnlyCollection<Akka.Cluster.UniqueAddress> members, Action<Address, string> send)
    {
        lock (_gate)
        {
            // A new life at the same address may have told its pace already.
            IEnumerable<Address> left = _members.Select(member => member.Address).Except(members.Select(member => member.Address));
            int gone = left.Count(_others.Remove);
            foreach (Akka.Cluster.UniqueAddress member in members.Except(_members))
                send(member.Address, _own.ToLine());
            (_members, _send) = (members, send);
            if (gone > 0)
                Combine();
        }
    }

    /// <summary>Takes the pace of this process. A higher need is told only when it has lasted as long as the pause between two tellings.</summary>
    public void Offer(Pace own, double now)
    {
        lock (_gate)
        {
            _leastNeed = Math.Min(_leastNeed, own.Need);
            double pause = Math.Min(LongestPause, PerLine * _members.Count);
            bool hasLasted = now >= _lookedAt + pause;
            Pace lasting = own with { Need = hasLasted ? _leastNeed : Math.Min(own.Need, _own.Need) };
            if (hasLasted)
                (_lookedAt, _leastNeed) = (now, own.Need);
            if (now < _toldAt + (lasting.IsNear(_own) ? Again : pause))
                return;
            (_own, _toldAt) = (lasting, now);
            foreach (Address silent in _others.Keys.Where(member => now > _others[member].At + Lasts).ToArray())
                _others.Remove(silent);
            Combine();
            string line = _own.ToLine();
            foreach (Akka.Cluster.UniqueAddress member in _members)
                _send(member.Address, line);
        }
    }

    /// <summary>Whether a process has told its pace, and so knows that it is a member.</summary>
    public bool HasHeard(Address member)
    {
        lock (_gate)
            return _others.ContainsKey(member);
    }

    /// <summary>Takes the pace of another process.</summary>
    public void Hear(Address member, Pace pace, double now)
    {
        lock (_gate)
        {
            // A member of a pool stays at its address, but has a new table for each of its assignments.
            if (AnswersNewAssignments && _others.GetValueOrDefault(member).Pace?.Gradients.Keys.SequenceEqual(pace.Gradients.Keys) != true)
                _send(member, _own.ToLine());
            _others[member] = (pace, now);
            Combine();
        }
    }

    private void Combine() =>
        All = _others.Values.Aggregate(_own with { Need = 0 }, (all, other) =>
            new(Math.Max(all.Need, other.Pace.Need), all.Gradients.SetItems(other.Pace.Gradients))
            {
                Slowest = Slowest.Of(all.Slowest, other.Pace.Slowest),
            }
        );
}

using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Tests;

/// <summary>Nodes move between processes that die with or without their disks, while lines are lost and overtake each other.</summary>
public class Spent_privacy_in_simulated_time
{
    private const int Nodes = 4;

    [Fact]
    public void Is_never_spent_twice_while_one_member_remains() => Effort.Seeds(3000, seed =>
        {
            Members members = new(seed);
            members.Start([0, 1, 2, 3], []);
            List<Dictionary<int, Spending>> disks = [];
            for (int change = 0; change < 12; change++)
            {
                members.Run(members.Below(40));
                int[] moving = [.. Enumerable.Range(0, Nodes).Where(_ => members.Below(2) == 0).DefaultIfEmpty()];
                Dictionary<int, Spending> disk = disks.Count > 0 && members.Below(2) == 0 ? new(disks[members.Below(disks.Count)]) : [];
                Life newcomer = members.Start(moving, disk);
                members.Run(members.Below(40));
                foreach (Life rival in members.All.Where(life => life != newcomer && life.Nodes.Intersect(moving).Any()).ToArray())
                {
                    while (!members.All.Any(life => life != rival && life.Spending.IsEstablished))
                        members.Run(1);
                    members.Kill(rival);
                    disks.Add(rival.Disk);
                }
            }
            long before = members.Releases;
            members.Run(300);
            members.Releases.ShouldBeGreaterThan(before);
        });

    [Fact]
    public void Stays_unknown_until_all_nodes_are_there_or_somebody_who_remembers()
    {
        Members members = new(1);
        Life first = members.Start([0, 1], []);
        members.Start([2], []);
        members.Run(300);
        members.Releases.ShouldBe(0);
        first.Spending.Unknown.ShouldBe([0, 1]);

        members.Start(
            [],
            new()
            {
                [0] = new(34, 3),
                [1] = new(20, 2),
                [2] = new(0, 0),
                [3] = new(35, 3.1),
            }
        );
        while (!first.Spending.IsEstablished)
            members.Run(1);
        first.Spending.WaitForCount(0).ShouldNotBeNull().ShouldBeInRange(34, 35);
        first.Spending.Epsilon.ShouldBe(3.1);
    }

    [Fact]
    public void Is_denied_to_a_node_whose_process_has_left()
    {
        SharedSpending spending = new(new Dictionary<int, Spending> { [0] = new(5, 1) }, (_, _) => { });
        spending.WaitForCount(0).ShouldBeNull();
        spending.WaitForMembers(0, new(6, 1)).ShouldBeFalse();
    }

    private sealed class Life
    {
        public Life(string name, int[] nodes, Dictionary<int, Spending> disk)
        {
            (Name, Nodes, Disk) = (name, nodes, disk);
            Spending = new(disk, (_, table) => Disk = new(table));
            // a process without nodes stands for one whose nodes are beyond those of the test
            Spending.Host(nodes.Length > 0 ? nodes : [Spent_privacy_in_simulated_time.Nodes], Spent_privacy_in_simulated_time.Nodes);
        }

        public string Name { get; }
        public int[] Nodes { get; }
        public Dictionary<int, Spending> Disk { get; private set; }
        public SharedSpending Spending { get; }

        /// <summary>The number of the release that each node has announced and not yet made.</summary>
        public Dictionary<int, long> Waiting { get; } = [];
    }

    private sealed class Members(ulong seed)
    {
        private readonly List<(string To, string Line)> _lines = [];
        private readonly long[] _last = new long[Nodes];
        private Draws _draws = new CounterStream(seed, RandomStreamId.Solver, 0).From();
        private int _lives;

        public List<Life> All { get; } = [];

        public long Releases { get; private set; }

        public int Below(int count) => _draws.Below(count);

        public Life Start(int[] nodes, Dictionary<int, Spending> disk)
        {
            All.Add(new($"life-{_lives++}", nodes, disk));
            All.ForEach(Beat);
            return All[^1];
        }

        public void Kill(Life life)
        {
            All.Remove(life);
            All.ForEach(Beat);
        }

        public void Run(int steps)
        {
            for (int step = 0; step < steps; step++)
            {
                Life life = All[Below(All.Count)];
                if (Below(8) == 0)
                    Beat(life);
                Deliver();
                Deliver();
                if (life.Nodes.Length > 0)
                    Release(life, life.Nodes[Below(life.Nodes.Length)]);
            }
        }

        private void Beat(Life life)
        {
            Dictionary<string, IReadOnlyList<int>> others = All.Where(other => other != life)
                .ToDictionary(other => other.Name, IReadOnlyList<int> (other) => other.Nodes);
            life.Spending.See(new(life.Name, others, ReachesAll: true, (to, line) => _lines.Add((to, line))));
        }

        private void Deliver()
        {
            if (_lines.Count == 0)
                return;
            int at = Below(_lines.Count);
            (string to, string line) = _lines[at];
            _lines.RemoveAt(at);
            if (Below(5) > 0)
                All.Find(life => life.Name == to)?.Spending.Hear(line).ShouldBeTrue();
        }

        /// <summary>A node runs at the oldest of the members that claim it.</summary>
        private void Release(Life life, int node)
        {
            if (All.First(member => member.Nodes.Contains(node)) != life || !life.Spending.IsEstablished)
                return;
            if (life.Waiting.TryAdd(node, life.Spending.WaitForCount(node)!.Value + 1))
                life.Spending.Announce(node, new(life.Waiting[node], 0));
            if (!life.Spending.IsConfirmed(node))
                return;
            life.Waiting.Remove(node, out long number);
            number.ShouldBeGreaterThan(_last[node]);
            _last[node] = number;
            Releases++;
        }
    }
}

using Gossip.Serving;
using Gossip.Topology;

namespace Gossip.Experiments.Tests.Serving;

/// <summary>Nodes that learn a line, against the conditions of the methods on a graph, and against those of their operators.</summary>
public class A_service_under_all_conditions
{
    private static readonly Dictionary<string, Action<SimulatedService>> s_conditions = new()
    {
        ["slow node"] = run => run.IsFrozen = node => node == 2 && run.Now % 1 > 0.1,
        ["link slows"] = run => Spoil(run, new(Delay: 0.15)),
        ["link thins"] = run => Spoil(run, new(Busy: 0.2)),
        ["link loses"] = run => Spoil(run, new(Lost: 0.2)),
        ["link heals"] = run => Spoil(run, new(Delay: 1.5), seconds: 10),
        ["link is cut"] = run => Spoil(run, new(Lost: 1), seconds: 8),
        ["pause"] = run => run.IsFrozen = node => node == 0 && run.Now < 12,
        ["quick return"] = run => Crash(run, returnsAfter: 3),
        ["late return"] = run => Crash(run, returnsAfter: 25),
    };

    public static TheoryData<string> Cells =>
        [.. s_conditions.Keys, "slow node + late return", "link loses + pause", "link slows + quick return", "link thins + slow node"];

    [Theory]
    [MemberData(nameof(Cells))]
    public void Follows_a_drift_agrees_learns_each_label_once_and_falls_silent(string conditions) => Effort.Seeds(16, seed =>
        {
            Graph? ring = (seed + (ulong)conditions.Length) % 2 == 0 ? new(4, [new(0, 1), new(1, 2), new(2, 3), new(0, 3)]) : null;
            using SimulatedService run = new(4, ring, seed);
            long rows = TeachAll(run, slope: 2, seconds: 2);
            for (int id = 0; id < 12; id++)
                run.Predict(id % 4, $"{id}");
            run.Run(3);
            Array.ForEach(conditions.Split(" + "), condition => s_conditions[condition](run));
            for (int id = 0; id < 12; id++)
            {
                while (run.Label(id % 3, $"{id}", y: -2) is var outcome and not Acceptance.Accepted)
                {
                    outcome.ShouldBeNull();
                    rows += TeachAll(run, slope: -2, seconds: 1);
                }
            }
            rows += TeachAll(run, slope: -2, seconds: 10);
            run.Run(30);

            run.Ready.Length.ShouldBe(4);
            run.Ready.Select(run.Slope).Distinct().ShouldHaveSingleItem().ShouldBe(-2, 0.05);
            run.Ready.Sum(node => run[node].Figures.Rows).ShouldBe(rows + 12);
            run.Ready.ShouldAllBe(node => run[node].Figures.OpenIds == 0);
            long before = run.BytesSent;
            run.Run(10);
            ((run.BytesSent - before) / 10 / 4).ShouldBeLessThan(300);
        });

    /// <summary>The node that returns has even more rows that the others have not heard of, but older ones.</summary>
    [Fact]
    public void Is_not_pulled_back_by_an_idle_or_a_returning_node()
    {
        using SimulatedService run = new(3);
        TeachAll(run, slope: 2, seconds: 5);
        run.Cables = (_, other) => new(Lost: other == 2 ? 1 : 0);
        run.Teach(2, slope: 2, rows: 50_000);
        run.Run(30);
        run.Teach(0, slope: -2, rows: 5000);
        run.Cables = (_, _) => new();
        run.Run(5);
        run.Ready.Select(run.Slope).ShouldBe([-2, -2, -2], 0.05);
    }

    [Fact]
    public void Grows_shrinks_and_is_updated_while_labels_come_late()
    {
        using SimulatedService run = new(3);
        long rows = TeachAll(run, slope: 2, seconds: 2);
        run.After(10, () => Scale(5));
        run.After(30, () => Scale(2));
        run.After(40, () => Replace(1));
        run.After(50, () => Replace(0));
        Queue<(double At, string Id)> late = new();
        for (int turn = 0; run.Now < 60 || late.Count > 0; turn++)
        {
            if (run.Now < 60)
            {
                run.Predict(run.Ready[turn % run.Ready.Length], $"{turn}").ShouldBe(2.05, 0.1);
                late.Enqueue((run.Now + 15, $"{turn}"));
                rows++;
            }
            if (late.Peek().At < run.Now && run.Label(run.Ready[turn / 3 % run.Ready.Length], late.Peek().Id, 2.05) is { } outcome)
                outcome.ShouldBe(Acceptance.Accepted, late.Dequeue().Id);
            run.Run(0.1);
        }
        Scale(5);
        run.Run(2);
        run.Ready.Sum(node => run[node].Figures.Rows).ShouldBe(rows);
        run.Ready.ShouldAllBe(node => run[node].Figures.OpenIds == 0 && run[node].Weights.Rows == rows);

        void Scale(int replicas)
        {
            (int before, run.Replicas) = (run.Replicas, replicas);
            for (int node = before; node < replicas; node++)
                run.Start(node);
            for (int node = replicas; node < before; node++)
                run.Stop(node);
        }

        void Replace(int node)
        {
            run.Stop(node);
            run.After(5, () => run.Start(node));
        }
    }

    [Fact]
    public void Learns_a_line_once_that_is_repeated_at_another_node()
    {
        using SimulatedService run = new(3);
        run.Predict(0, "late");
        Acceptance?[] outcomes = [.. ((int[])[1, 0, 2]).Select(node => run.Label(node, "late", 1))];
        outcomes.ShouldBe([Acceptance.Accepted, Acceptance.ClosedId, Acceptance.ClosedId]);
        run.Ready.Select(node => run.Label(node, "whole", 1, withX: true)).ShouldAllBe(outcome => outcome == Acceptance.Accepted);
        run.Label(0, "never", 1).ShouldBe(Acceptance.UnknownId);
        run.Ready.Sum(node => run[node].Figures.Rows).ShouldBe(2);
    }

    [Fact]
    public void Has_no_new_replica_ready_before_it_has_the_model()
    {
        using SimulatedService run = new(1);
        run.Teach(0, slope: 2, rows: 1000);
        (run.Replicas, run.Cables) = (3, (one, _) => new(Lost: one == 0 ? 1 : 0));
        run.Start(1);
        run.Start(2);
        run.Run(120);
        run.Ready.ShouldBe([0]);
        run.Cables = (_, _) => new();
        run.Run(3);
        run.Ready.Select(run.Slope).ShouldBe([2, 2, 2], 0.05);
    }

    [Fact]
    public void Returns_to_the_start_of_a_higher_generation_and_keeps_its_ids()
    {
        using SimulatedService run = new(3);
        TeachAll(run, slope: -9, seconds: 2);
        run.Predict(1, "kept");
        run.Run(3);
        run.Kill(1);
        run.Run(1);
        run.Start(1, generation: 1, start: [2, 0]);
        run.Run(3);
        run.Ready.Select(run.Slope).ShouldBe([2, 2, 2]);

        // The same generation starts only once, and a node with the old keys stays in it.
        TeachAll(run, slope: 3, seconds: 5);
        run.Run(3);
        Array.ForEach(run.Ready, run.Kill);
        for (int node = 0; node < 3; node++)
            run.Start(node, generation: node % 2, start: [2, 0]);
        run.Run(3);
        run.Ready.Select(run.Slope).ShouldBe([3, 3, 3], 0.05);
        run.Label(0, "kept", 3).ShouldBe(Acceptance.Accepted);
    }

    [Fact]
    public void Saves_only_what_has_changed_and_survives_a_torn_journal()
    {
        using SimulatedService run = new(1);
        string state = Path.Combine(run.Disk(0), "node-0.checkpoint.service");
        for (int id = 0; id < 10_000; id++)
            run.Predict(0, $"{id}");
        run.Run(3);
        LabelAndSave("0");
        byte[] whole = File.ReadAllBytes(state);
        LabelAndSave("1");
        double slope = run.Slope(0);
        LabelAndSave("2");
        File.ReadAllBytes(state).ShouldBe(whole);
        byte[] journal = File.ReadAllBytes(state + ".journal");
        journal.Length.ShouldBeInRange(1, whole.Length / 100);

        run.Kill(0);
        File.WriteAllBytes(state + ".journal", journal[..^5]);
        run.Start(0);
        (run.Slope(0), run[0].Figures.Rows, run[0].Figures.OpenIds).ShouldBe((slope, 22, 9998));
        (run.Label(0, "1", 2), run.Label(0, "2", 2)).ShouldBe((Acceptance.ClosedId, Acceptance.Accepted));

        void LabelAndSave(string id)
        {
            run.Teach(0, slope: 2, rows: 10);
            run.Label(0, id, 2);
            run.Run(3);
        }
    }

    [Fact]
    public void Serves_on_without_its_disk_and_saves_all_when_that_is_back()
    {
        using SimulatedService run = new(1);
        Directory.Delete(run.Disk(0), recursive: true);
        File.WriteAllText(run.Disk(0), "");
        long rows = TeachAll(run, slope: 2, seconds: 10);
        run.Notices.ShouldHaveSingleItem().ShouldStartWith("checkpoints cannot be written");
        File.Delete(run.Disk(0));
        run.Run(3);
        run.Kill(0);
        run.Start(0);
        run[0].Figures.Rows.ShouldBe(rows);
    }

    [Fact]
    public void Keeps_the_rows_from_before_and_after_a_crash_that_its_checkpoint_lacks()
    {
        using SimulatedService run = new(2, new(2, [new(0, 1)]));
        run.Teach(1, slope: 2, rows: 100);
        run.Run(1.5);
        run.Teach(1, slope: 2, rows: 200);
        run.Run(0.5);
        run.Kill(1);
        run.Start(1);
        run.Teach(1, slope: 2, rows: 50);
        run.Run(3);
        (run[1].Figures.Rows, run[0].Weights.Rows).ShouldBe((150, 350));
    }

    [Fact]
    public void Gets_the_last_weights_of_a_paused_replica_that_leaves()
    {
        using SimulatedService run = new(2);
        run.Pause(1);
        run.Teach(1, slope: 2, rows: 100);
        run.Run(1);
        run[0].Weights.Rows.ShouldBe(0);
        run.Stop(1);
        run.Run(1);
        run[0].Weights.Rows.ShouldBe(100);
    }

    [Fact]
    public void Closes_an_id_at_all_replicas_that_have_predicted_it_also_after_a_refusal()
    {
        using SimulatedService run = new(3);
        run.Predict(0, "twice");
        run.Predict(1, "twice");
        Task<FoundIds> search = run[2].Search!(["twice"]);
        run.Run(0.5);
        run.Label(0, "twice", 1).ShouldBeNull();
        run.Stop(2);
        Should.Throw<ServiceRefusal>(() => run[2].Labels.Accept([], search.Result));
        run.Run(0.5);
        (run.Label(0, "twice", 1), run.Label(1, "twice", 1)).ShouldBe((Acceptance.Accepted, Acceptance.ClosedId));
    }

    /// <summary>Gives each node that serves 400 rows a second, and returns their number.</summary>
    private static long TeachAll(SimulatedService run, double slope, double seconds)
    {
        long rows = 0;
        for (double end = run.Now + seconds; run.Now < end; run.Run(SimulatedService.Tick))
        {
            Array.ForEach(run.Ready, node => run.Teach(node, slope, 20));
            rows += 20 * run.Ready.Length;
        }
        return rows;
    }

    private static void Spoil(SimulatedService run, Cable cable, double seconds = double.PositiveInfinity)
    {
        run.Cables = (one, other) => (one, other) == (0, 1) ? cable : new();
        run.After(seconds, () => run.Cables = (_, _) => new());
    }

    private static void Crash(SimulatedService run, double returnsAfter)
    {
        run.Kill(3);
        run.After(returnsAfter, () => run.Start(3));
    }
}

using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Views;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;

namespace Gossip.Dashboard.Tests;

/// <summary>What the page of a cluster says of pauses, absences and moves.</summary>
public sealed class What_happened
{
    private readonly DashboardState _board = new();
    private readonly Clock _clock = new();
    private readonly ClusterFeed _feed;

    public What_happened() => _feed = new(_board, "demo") { Timeline = new(_clock) };

    [Fact]
    public void A_run_that_pauses_waits_although_the_last_answer_of_a_dead_process_says_nothing_of_it()
    {
        ProcessReport dead = Process("b", 2, 3);
        See(0, Process("a", 0, 1), dead).Present.Nodes.ShouldAllBe(node => node.State == "takes part");

        RunStatus paused = See(1, dead, Without(Process("a", 0, 1), 2, 3) with { Paused = "paused: it would spoil the model" }).Present;

        (paused.State, paused.Words).ShouldBe(("waiting", "it would spoil the model"));
        paused.Nodes.Select(node => node.State).ShouldBe(["waits", "waits", "away", "away"]);
        paused.Tiles.Single(tile => tile.Name == "nodes").Value.ShouldBe("2 of 4");
    }

    [Fact]
    public void The_nodes_of_a_process_that_has_started_again_are_away_until_they_are_in_the_epoch()
    {
        See(0, Process("a", 0, 1), Process("b", 2));

        RunStatus status = See(1, Process("a", 0, 1), Process("b", 2) with { Epoch = 0 }).Present;

        (status.State, status.Words).ShouldBe(("running", "without node 2"));
        status.Nodes.Select(node => node.State).ShouldBe(["takes part", "takes part", "away"]);
    }

    [Fact]
    public void An_absence_is_a_band_of_its_seconds_as_the_largest_part_sees_it()
    {
        ProcessReport cutOff = Without(Process("b", 2), 0, 1) with { Epoch = 9, Paused = "paused: not a majority" };
        See(0, Process("a", 0, 1), Process("b", 2));
        See(10, cutOff, Without(Process("a", 0, 1), 2));

        Update during = See(15, cutOff, Without(Process("a", 0, 1), 2));
        during.Present.State.ShouldBe("running");
        during.ToJson().ShouldContain("""absences":[{"words":"node 2 away for 5 s","from":1,"fromSeconds":10}""");

        See(23, Process("a", 0, 1), Process("b", 2)).Present.Absences.ShouldBe([new("node 2 away for 13 s", 1, 1, 10, 23)]);
    }

    [Fact]
    public void The_curves_are_drawn_against_seconds_and_take_up_a_measure_that_comes_later()
    {
        See(0, Process("a", 0) with { Seconds = 40, Measured = Cells(("time", 1), ("loss", 0.7)) });

        Update page = See(13, Process("a", 0) with { Measured = Cells(("time", 2), ("accuracy", 0.9), ("loss", 0.6)) });

        page.Columns.ShouldBe(["time", "loss", "seconds", "accuracy"]);
        page.Points.ShouldBe([
            [1, 0.7, 40, double.NaN],
            [2, 0.6, 53, 0.9],
        ]);
        page.Charts!.ShouldAllBe(chart => chart.Across == "seconds");
        page.Charts!.Select(chart => chart.Series[0].Name).ShouldBe(["training loss", "node-weighted training accuracy"]);
        (page.Present.Tiles[0].Name, page.Present.Tiles[0].Label).ShouldBe(("loss", "training loss"));
    }

    [Fact]
    public void A_process_that_answers_late_is_not_away_while_the_register_counts_its_nodes()
    {
        ProcessReport prompt = Process("a", 0, 1) with { Lacking = [] };
        See(0, prompt, Process("b", 2));
        See(3, prompt);

        RunStatus late = See(6, prompt).Present;

        late.State.ShouldBe("running");
        late.Nodes.Select(node => node.State).ShouldBe(["takes part", "takes part", "no answer"]);
        late.Absences.ShouldBeEmpty();
    }

    [Fact]
    public void Without_a_measurement_the_points_have_the_columns_of_earlier_releases_first() =>
        See(0, Process("a", 0, 1)).Columns.ShouldBe(["time", "consensus_distance", "rounds", "updates", "seconds"]);

    [Theory]
    [InlineData("6176e78f/stored/federated-cluster", "seconds")]
    [InlineData("c2a6ad55/stored/sites-dadao/bern", "time")]
    [InlineData("c2a6ad55/stored/sites-newton/bern", "time")]
    public async Task A_stored_folder_is_drawn_against_seconds_only_if_it_has_them(string folder, string across)
    {
        await using FolderFeed feed = new(Repository.PathOf($"tests/data/releases/{folder}"), _board);
        Cursor start = default;
        Update page = _board.Read(ref start);

        page.Charts![0].Across.ShouldBe(across);
        int column = page.Columns!.ToList().IndexOf(across);
        page.Points[^1][column].ShouldBeGreaterThan(page.Points[0][column]);
    }

    [Fact]
    public void A_late_answer_does_not_lengthen_the_next_absence()
    {
        ProcessReport a = Process("a", 0, 1) with { Lacking = [] };
        ProcessReport alone = Without(a, 2);
        See(0, a, Process("b", 2));
        See(1, alone);
        See(5, a, Process("b", 2));
        See(8, a);
        See(10, alone);

        See(12, alone).Present.Absences.Select(band => band.Words).ShouldBe(["node 2 away for 4 s", "node 2 away for 2 s"]);
    }

    [Fact]
    public void A_job_that_has_started_again_shows_the_time_the_counts_and_the_seconds_of_its_measurements()
    {
        Dictionary<string, double> measured = Cells(("time", 242), ("gradients", 900), ("elapsed_seconds", 30));

        RunStatus status = See(0, Process("a", 0) with { Time = 524, Measured = measured }).Present;

        status.Tiles.Where(tile => tile.Name is "time" or "gradients").Select(tile => tile.Value).ShouldBe(["242", "900"]);
        status.Seconds.ShouldBe(30);
    }

    [Fact]
    public void A_member_that_has_slept_draws_no_band_for_what_it_has_not_heard()
    {
        PoolReport pool = new([new("a", [0]), new("b", [1])], [], Seconds: 20, HasResult: false);
        ProcessReport[] all = [Process("a", 0) with { Pool = pool }, Process("b", 1) with { Pool = pool }];
        See(0, all);
        See(15);
        See(16);

        See(17, all).Present.Absences.ShouldBeEmpty();
    }

    [Fact]
    public void The_loss_of_a_learner_is_not_that_of_training_rows() => Charts.TitleOf("loss", ["round", "loss"]).ShouldBe("loss");

    [Fact]
    public void A_pool_says_who_has_which_nodes_and_what_a_change_has_cost()
    {
        PoolReport before = new([new("b", [2, 3]), new("a", [0, 1]), new("c", [])], [], Seconds: 20, HasResult: false);
        ProcessReport dead = Process("b", 2, 3) with { Pool = before };
        Update first = See(0, Process("a", 0, 1) with { Pool = before }, dead);
        first.Present.Pool!.Members.ShouldBe(["a has nodes 0-1", "b has nodes 2-3", "c is a spare"]);

        PoolReport moving = before with { Members = [new("a", [0, 1, 2, 3])], Seconds = 21 };
        RunStatus during = See(1, Process("a") with { Epoch = 0, Pool = moving }).Present;
        (during.State, during.Words).ShouldBe(("waiting", "the pool is moving nodes"));

        PoolChange change = new(Time: 88, "b went", Seconds: 3) { Until = 23.5 };
        PoolReport moved = moving with { Changes = [change], Seconds = 24 };
        RunStatus after = See(4, Process("a", 0, 1, 2, 3) with { Epoch = 8, Pool = moved }, dead).Present;
        (after.State, after.Words).ShouldBe(("running", ""));
        after.Pool!.Members.ShouldBe(["a has nodes 0-3"]);
        after.Pool.Changes.ShouldBe(["after 21 s, b went, which cost 3.0 s"]);
        after.Absences.ShouldBe([new("b went: 3.0 s", 1, 1, 20.5, 23.5)]);
        after.Processes.Select(process => process.Nodes).ShouldBe(["0-3", ""]);
    }

    [Theory]
    [InlineData(0, 4, 0.5)]
    [InlineData(40, 4, 2)]
    [InlineData(1000, 4, 5)]
    [InlineData(0, 100, 5)]
    public void A_closed_page_looks_often_at_the_start_of_a_small_run(double seconds, int processes, double pause) =>
        ClusterSource.Unwatched(seconds, processes).TotalSeconds.ShouldBe(pause);

    [Fact]
    public void A_pool_without_room_says_what_it_lacks()
    {
        PoolReport pool = new([new("a", [0])], [], Seconds: null, HasResult: false);
        RunStatus status = See(0, Process("a") with { Epoch = 0, AllNodes = 3, Pool = pool }).Present;
        (status.State, status.Words).ShouldBe(("waiting", "the pool needs a machine with room for 2 more nodes"));
    }

    private static Dictionary<string, double> Cells(params (string, double)[] cells) => cells.ToDictionary();

    private static ProcessReport Process(string name, params int[] nodes) =>
        new(name, 1, Epoch: 7, 4, "", Time: 1, 0.01, 1, 0, [], [.. nodes.Select(node => new NodeReport(node, 0, 5, 6, 0, 0, [], [1]))]);

    private static ProcessReport Without(ProcessReport report, params int[] away) =>
        report with
        {
            Epoch = 8,
            Away = away.ToDictionary(node => node, _ => 0L),
        };

    /// <summary>The whole page, after it has seen some reports at some seconds.</summary>
    private Update See(long seconds, params ProcessReport[] reports)
    {
        _clock.Seconds = seconds;
        IReadOnlyDictionary<string, double>? cells = reports.FirstOrDefault()?.Measured;
        _feed.Take(new(reports) { Point = cells is null ? null : new(new(cells.Keys), [.. cells.Values]) });
        Cursor start = default;
        return _board.Read(ref start);
    }

    private sealed class Clock : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}

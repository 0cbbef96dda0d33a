using Gossip.Core;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Dashboard.Tests;

/// <summary>What the pages of seeds and of folders say before, between and after runs.</summary>
public sealed class Runs_begin_and_end : IDisposable
{
    private const string Table = "time,gradients,loss\n0,0,0.7\n1,4,0.5\n";

    private static readonly string s_finished = Repository.PathOf("tests/data/releases/c2a6ad55/stored/sites-dadao/bern");

    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-page-").FullName;
    private readonly DashboardState _board = new();
    private readonly ClusterFeed _feed;

    public Runs_begin_and_end() => _feed = new(_board, "gossip", isOutside: true);

    private Update Page
    {
        get
        {
            Cursor start = default;
            return _board.Read(ref start);
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_silence_after_an_end_is_no_loss_and_new_processes_are_another_run()
    {
        See(Member(time: 40) with { Run = "first" });
        _feed.End(
            new(RunEnd.Done, "reached it")
            {
                Figures = new Dictionary<string, double> { ["time"] = 42, ["loss"] = 0.25 },
            }
        );

        Update ended = See();
        (ended.Present.Title, ended.Present.State, ended.Present.Words).ShouldBe(("first", "done", "reached it"));
        Tile("loss").ShouldBe("0.25");
        ended.Points.Select(point => point[0]).ShouldBe([40, 42]);

        Update next = See(Member(time: 3) with { Run = "second", ProcessId = 2 });
        (next.Present.Title, next.Present.State).ShouldBe(("second", "running"));
        next.Points.Select(point => point[0]).ShouldBe([3]);
        next.Notices.ShouldAllBe(notice => notice.Line != "reached it");
        See().Present.State.ShouldBe("lost");
    }

    [Fact]
    public void A_pool_that_ends_right_after_a_move_has_all_its_nodes()
    {
        PoolReport pool = new([new("a", [0])], [], Seconds: 20, HasResult: false);
        See(Member(time: 40) with { Pool = pool });
        See(Member(time: 40) with { Pool = pool, Epoch = 0, Nodes = [] }).Present.Nodes.Single().IsThere.ShouldBeFalse();

        _feed.End(new(RunEnd.Done, "reached it"));

        (Page.Present.Nodes.Single().IsThere, Tile("nodes")).ShouldBe((true, "1"));
    }

    [Fact]
    public void The_time_stays_while_members_take_other_nodes()
    {
        See(Member(time: 40));

        See(Member(time: 0) with { Epoch = 0, Nodes = [], Measured = null });

        Tile("time").ShouldBe("40");
    }

    [Fact]
    public void A_node_that_has_moved_counts_both_gradients_and_exchanges_anew()
    {
        NodeReport moved = new(0, 0, Gradients: 105, Exchanges: 6, 0, 0, [], []) { EarlierGradients = 100 };

        NodeLine line = See(Member(time: 40) with { Nodes = [moved] }).Present.Nodes.Single();

        (line.Gradients, line.Exchanges).ShouldBe(("5", "6"));
    }

    [Fact]
    public void A_fit_of_fixed_nodes_runs_waits_and_takes_no_orders()
    {
        Dictionary<string, double> cells = new()
        {
            ["time"] = 6,
            ["loss"] = 0.5,
            ["optimum_distance"] = 2,
            ["passes"] = 7,
        };
        ProcessReport fits = Member(time: 0) with { Epoch = 0, Nodes = [], Measured = cells, Fit = new([0, 1], IsPassing: true) };

        Update page = See(fits);

        (page.Present.State, page.Present.TakesOrders).ShouldBe(("running", false));
        (Tile("passes"), Tile("loss"), Tile("nodes")).ShouldBe(("7", "0.5", "2"));
        page.Charts!.Select(chart => chart.Series[0].Column).ShouldBe(["optimum_distance", "loss"]);
        See(fits with { Fit = new([0, 1], IsPassing: false) }).Present.State.ShouldBe("waiting");
    }

    [Theory]
    [InlineData(5, false, "running")]
    [InlineData(5, true, "paused")]
    [InlineData(20, false, "lost")]
    [InlineData(20, true, "lost")]
    public async Task The_folder_of_a_pool_tells_its_state_by_the_latest_table(int age, bool isPaused, string state)
    {
        Write("experiment.yaml", "problem: { data: rows.csv }\ngraph: ring:4\n");
        Write(PoolMetrics.NameOf(1, "0000000b", number: 9, isPaused: !isPaused), Table);
        string latest = Write(PoolMetrics.NameOf(1, "0000000a", number: 10, isPaused), Table);
        File.SetLastWriteTimeUtc(latest, DateTime.UtcNow.AddSeconds(-age));

        await using FolderFeed feed = new(_folder, _board);

        (Page.Present.State, Page.Points.Count).ShouldBe((state, 2));
    }

    [Fact]
    public void A_longer_table_of_another_run_is_read_from_its_start()
    {
        GrowingTable table = new(Write("metrics.csv", Table));
        table.Read();

        Write("metrics.csv", "time,gradients,loss\n0,0,0.9\n1,4,0.8\n2,8,0.1\n");

        table.Read().IsNew.ShouldBeTrue();
        table.News.Select(row => row[2]).ShouldBe([0.9, 0.8, 0.1]);
    }

    [Fact]
    public async Task The_end_of_a_finished_folder_has_the_date_of_its_summary()
    {
        foreach (string file in (string[])["experiment.yaml", "metrics.csv", "summary.json"])
            File.Copy(Path.Combine(s_finished, file), Path.Combine(_folder, file));
        File.SetLastWriteTime(Path.Combine(_folder, "summary.json"), new(2020, 2, 3, 4, 5, 6, DateTimeKind.Local));

        await using FolderFeed feed = new(_folder, _board);

        Page.Notices[^1].At.ShouldBe("2020-02-03 04:05:06");
    }

    [Theory]
    [InlineData("summary.json", "{ \"name\": ", "summary.json: found a file that is not a summary")]
    [InlineData("summary.json", "[]", "summary.json: found a file that is not a summary")]
    [InlineData("sweep.yaml", "", "report.html in a browser")]
    public void A_folder_that_cannot_be_shown_is_refused_with_the_name_of_a_file(string file, string text, string words)
    {
        Write("experiment.yaml", "problem: { data: rows.csv }\ngraph: ring:4\n");
        Write(file, text);

        Should.Throw<InputException>(() => new FolderFeed(_folder, _board)).Message.ShouldContain(words);
    }

    [Theory]
    [InlineData("{ error: 0.1, time: 20 }", StopReason.Time, "missed")]
    [InlineData("{ time: 20 }", StopReason.Time, "done")]
    [InlineData("{ error: 0.6, time: 20 }", StopReason.Error, "done")]
    [InlineData("{ accuracy: 0.9, time: 20 }", StopReason.Time, "missed")]
    [InlineData("{ accuracy: 0.9, gradients: 100 }", StopReason.Goal, "missed")]
    [InlineData("{ accuracy: 0.7, gradients: 100 }", StopReason.Goal, "done")]
    [InlineData("{ error: 0.1, gradients: 100 }", StopReason.Goal, "missed")]
    [InlineData("{ gradients: 100 }", StopReason.Goal, "done")]
    [InlineData("{ error: 0.1 }", StopReason.Stalled, "missed")]
    [InlineData("{ error: 0.1 }", StopReason.StoppedByOperator, "stopped")]
    public void A_run_with_the_error_of_a_half_is_done_only_if_it_has_met_its_target(string keys, StopReason reason, string state)
    {
        string text = $"problem: {{ data: rows.csv, loss: logistic }}\ngraph: ring:4\nstop: {keys}\n";
        StopSettings stop = Experiments.Experiment.Read(Write("experiment.yaml", text)).Stop;
        Summary stored = Replay.ReadSummary(Path.Combine(s_finished, "summary.json"));

        Summary summary = stored with { StopReason = reason, Error = 0.5, Accuracy = 0.8, Gradients = 100 };

        Endings.ForPages(summary, stop).State.ShouldBe(state);
        Endings.ForPages(summary, stop, lack: "it lacks node 3").State.ShouldBe(state == "stopped" ? state : "failed");
    }

    private static ProcessReport Member(double time) =>
        new("a", 1, Epoch: 7, 1, "", time, 0.01, 1, 0, [], [new(0, 0, 5, 6, 0, 0, [], [1])])
        {
            Measured = new Dictionary<string, double> { ["time"] = time, ["loss"] = 0.5 },
        };

    private string Write(string file, string text)
    {
        Paper.Write(Path.Combine(_folder, file), text);
        return Path.Combine(_folder, file);
    }

    private string Tile(string name) => Page.Present.Tiles.Single(tile => tile.Name == name).Value;

    private Update See(params ProcessReport[] reports)
    {
        _feed.Take(new(reports) { Point = MemberRecord.RowOf(MemberRecord.Latest(reports)) });
        return Page;
    }
}

using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;
using Gossip.Sites;

namespace Gossip.Experiments.Tests;

/// <summary>
/// The table of second runs. A row is a change: a key of the schema, a file or the code. A column is a way to run, after a finished,
/// an interrupted or a failed first run. Each cell gives the result of a fresh folder, continues rightly, or is refused with nothing
/// changed. Columns in real time try every key only in long runs.
/// </summary>
public sealed class Second_runs : IDisposable
{
    private const string Nothing = "nothing";
    private const string Later = "stop.time=400";
    private const string Added = "a file added";
    private const string Removed = "a file removed";
    private const string Edited = "a file edited";
    private const string OtherCode = "other code";

    private readonly TempFolder _temp = new();
    private int _folders;

    public enum Way
    {
        Simulation,
        Node,
        FederatedJob,
        OwnCode,
        Sites,
        LocalCluster,
    }

    private enum First
    {
        Finished,
        Interrupted,
        Failed,
    }

    public void Dispose() => _temp.Dispose();

    [Fact]
    public Task Are_right_in_a_simulation() => Columns(Way.Simulation);

    [FullTheory]
    [InlineData(Way.Node)]
    [InlineData(Way.FederatedJob)]
    [InlineData(Way.OwnCode)]
    public Task Are_right_in_real_time(Way way) => Columns(way);

    [LongFact]
    public Task Are_right_at_sites() => Columns(Way.Sites);

    [LongFact]
    public Task Are_right_on_a_local_cluster() => Columns(Way.LocalCluster);

    [Theory]
    [InlineData("i,j\n0,1\n1,2\n2,3\n3,0\n", null)]
    [InlineData("i,j,rate\n0,1,9\n1,2,8\n2,3,7\n3,0,6\n", "edge-rates: found 'uniform', expected 'auto'")]
    public async Task Compare_the_rates_that_are_in_effect(string edges, string? refusal)
    {
        Place place = new(_temp["place"], Way.Simulation);
        place.WriteInputs();
        File.WriteAllText(place["edges.csv"], edges);
        File.WriteAllText(place["run.yaml"], File.ReadAllText(place["run.yaml"]).Replace("ring:4", "edges.csv"));
        Ended fresh = await Copy(place).Run([]);
        await place.Run([], interrupts: true);

        Ended second = await place.Run(["edge-rates=uniform"], resumes: true);
        if (refusal is null)
            second.Model.ShouldBe(fresh.Model, $"{fresh.Failure} {second.Failure}");
        else
            second.Failure.ShouldBeOfType<InputException>().Message.ShouldContain(refusal);
        fresh.Model.ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData("graph: ring:4\nedge-rates: table", "0 1 9\n1 2 9\n2 3 9\n3 0 1N\n")]
    [InlineData("graph: table", "0 1\n1 2\n2 3\n3 N\n")]
    [InlineData("graph: ring:4\nreplay-events: table", "time,event,i,j\n0.5,gradient,0,\n9,gradient,N,\n")]
    public async Task Notice_an_edited_file_whose_name_looks_like_a_word(string keys, string contents)
    {
        Place place = new(_temp["place"], Way.Simulation);
        place.WriteInputs();
        File.WriteAllText(place["run.yaml"], File.ReadAllText(place["run.yaml"]).Replace("graph: ring:4", keys));
        File.WriteAllText(place["table"], contents.Replace('N', '0'));
        (await place.Run([], interrupts: true)).Failure.ShouldBeOfType<OperationCanceledException>();

        File.WriteAllText(place["table"], contents.Replace('N', '1'));
        Ended second = await place.Run([], resumes: true);

        second.Failure.ShouldBeOfType<InputException>().Message.ShouldContain("different contents");
    }

    [FullTheory]
    [InlineData(Way.Node, "edge-rates=uniform nodes.overlap=true nodes.speed-correction=true record.formats=[csv]")]
    [InlineData(Way.FederatedJob, "clients.lost-updates=0 record.pictures=[svg]")]
    public async Task Of_an_interrupted_job_go_on_when_defaults_are_written_out(Way way, string defaults)
    {
        Place place = new(_temp["place"], way);
        place.WriteInputs();
        await place.Run([], interrupts: true);
        Ended second = await place.Run(defaults.Split(' '));

        second.Failure.ShouldBeNull();
        second.Says(way == Way.Node ? "resumes from its checkpoint" : "found a checkpoint of the server").ShouldBeTrue();
    }

    [FullFact]
    public async Task Of_a_plain_job_keep_the_result_when_defaults_are_written_out_and_tell_of_no_site()
    {
        Place place = new(_temp["place"], Way.Node);
        place.WriteInputs();
        Ended first = await place.Run([]);
        byte[] curve = File.ReadAllBytes(place["out/metrics.csv"]);
        Ended second = await place.Run(["edge-rates=uniform", "nodes.overlap=true", "record.formats=[csv]"]);

        second.Says("stored result").ShouldBeTrue();
        second.Model.ShouldBe(first.Model);
        File.ReadAllBytes(place["out/metrics.csv"]).ShouldBe(curve);
        string[] files = [File.ReadAllText(place["out/report.html"]), File.ReadAllText(place["out/experiment.yaml"])];
        foreach (string text in files.Concat(first.Notices).Concat(second.Notices))
            text.ShouldNotMatch(@"\b[Ss]ites?\b");
    }

    private static bool KeepsIdentity(string change) =>
        change == Nothing
        || change.Split('.')[0] is "stop" or "record"
        || change.StartsWith("problem.device")
        || change.Contains("timeout");

    private static IEnumerable<string> Changes(Way way, Place place)
    {
        IReadOnlyDictionary<string, string> usual = OpenKeys.AllValues(place.Read([]));
        string[] keys = [.. Every_key_counts.s_all.Select(pair => $"{pair.Key}={pair.Value.Split('|')[0]}").Where(Applies)];
        keys.Length.ShouldBeGreaterThan(20);
        int every = Effort.IsLong || way == Way.Simulation ? 1 : 25;
        string[] others = way switch
        {
            Way.OwnCode => [OtherCode],
            Way.Sites => [Edited],
            _ => [Added, Removed, Edited],
        };
        return [Nothing, Later, .. others, .. keys.Where((_, k) => k % every == (int)way % every)];

        bool Applies(string change)
        {
            try
            {
                Experiment changed = place.Read([change]);
                SupportTable.Require(changed, way == Way.Sites ? RunsOn.Sites : SupportTable.PlaceOf(changed), isNew: true);
                // Two sites would wait for the further ones of another graph, and their own tables replace problem.data.
                bool isIdle = way == Way.Sites && (change.StartsWith("graph") || change.StartsWith("problem.data="));
                return !isIdle && !OpenKeys.AllValues(changed).SequenceEqual(usual);
            }
            catch (InputException)
            {
                return false;
            }
        }
    }

    private static void Judge(Way way, First first, string change, Ended fresh, Ended second, bool isUnchanged)
    {
        if (second.Failure is InputException refusal)
        {
            bool mustRun = change is Nothing or Later || (first != First.Interrupted && !(way == Way.Sites && change == Edited));
            (mustRun && fresh.Failure is null).ShouldBeFalse(refusal.Message);
            // Members learn only from each other that a goal has no measure, or that a table does not fit.
            bool isMember = way is not (Way.Simulation or Way.LocalCluster);
            bool isLate = isMember && fresh.Failure is not null && (change.StartsWith("stop.") || way == Way.Sites);
            (isUnchanged || isLate).ShouldBeTrue($"a refusal has changed files: {refusal.Message}");
            return;
        }
        (second.Failure is null).ShouldBe(fresh.Failure is null, $"{second.Failure} {fresh.Failure}");
        bool isStored = second.Says("stored result");
        bool resumes = second.Says("resumes from its checkpoint") || second.Says("found a checkpoint of the server");
        bool continues = resumes || (way, first) is (Way.Simulation, First.Interrupted);
        if (first == First.Failed || !KeepsIdentity(change))
            (isStored || continues).ShouldBeFalse("it must train anew");
        else if (way != Way.Simulation && change is Nothing or Later)
            (change == Nothing && first == First.Finished && way != Way.LocalCluster ? isStored : continues).ShouldBeTrue("it must go on");
        if (second.Failure is not null)
            return;
        if (way == Way.Simulation)
            second.Model.ShouldBe(fresh.Model);
        // In real time, only runs that have reached the optimum repeat their result. Others overshoot an easy goal by chance.
        else if (
            (fresh.HasConverged && !change.StartsWith("stop.")) || change is Nothing or Later or Added or Removed or Edited or OtherCode
        )
            second.Model.ShouldBe(fresh.Model, 2e-3);
    }

    private async Task Columns(Way way)
    {
        Place blank = new(_temp["blank"], way);
        blank.WriteInputs();
        Dictionary<First, Place> firsts = [];
        foreach (First first in Enum.GetValues<First>())
        {
            Ended ended = await (firsts[first] = Copy(blank)).Run(first == First.Failed ? blank.Diverging : [], first == First.Interrupted);
            Type? expected =
                first == First.Finished ? null
                : first == First.Failed ? typeof(RunFailedException)
                : typeof(OperationCanceledException);
            (expected?.IsInstanceOfType(ended.Failure) ?? ended.Failure is null).ShouldBeTrue($"{first}: {ended.Failure}");
        }
        (await Copy(firsts[First.Failed]).Run(blank.Diverging)).Says("stored result").ShouldBeFalse("a failure is never replayed");

        ConcurrentQueue<string> wrong = [];
        string[] changes = [.. Changes(way, blank)];
        ParallelOptions some = new() { MaxDegreeOfParallelism = way is Way.Simulation or Way.LocalCluster ? 2 : 6 };
        await Parallel.ForEachAsync(changes, some, async (change, _) => await Row(change));
        TestContext.Current.TestOutputHelper!.WriteLine($"{way}: {3 * changes.Length} cells");
        wrong.ShouldBeEmpty();

        async Task Row(string change)
        {
            string[] keys = change.Contains('=') ? [change] : [];
            Ended fresh = await Copy(blank).Change(change).Run(keys);
            foreach ((First first, Place earlier) in firsts)
            {
                Place place = Copy(earlier).Change(change);
                string before = place.Bytes();
                Ended second = await place.Run(keys, resumes: first == First.Interrupted);
                if (Record.Exception(() => Judge(way, first, change, fresh, second, place.Bytes() == before)) is { } failure)
                    wrong.Enqueue($"\n{first}, {change}: {failure.Message.ReplaceLineEndings(" ")}");
            }
        }
    }

    private Place Copy(Place place)
    {
        Place copy = place with { Folder = _temp[$"{Interlocked.Increment(ref _folders)}"] };
        foreach (string file in Directory.GetFiles(place.Folder, "*", SearchOption.AllDirectories))
        {
            string to = copy[Path.GetRelativePath(place.Folder, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            File.Copy(file, to);
        }
        return copy;
    }

    private sealed record Ended(double[] Model, bool HasConverged, Exception? Failure, ConcurrentQueue<string> Notices)
    {
        public bool Says(string words) => Notices.Any(line => line.Contains(words));
    }

    /// <summary>A folder with the inputs and the outputs of one way to run.</summary>
    private sealed record Place(string Folder, Way Way)
    {
        private const string Rows = "problem: { loss: least-squares, data: shards, l2: 4 }\n";

        public string[] Diverging => Way == Way.FederatedJob ? ["method.local.step-size=50"] : ["method={ name: ad-psgd, step-size: 50 }"];

        private double Centre { get; init; } = 1;

        public string this[string file] => Path.Combine(Folder, file);

        public void WriteInputs()
        {
            Directory.CreateDirectory(this["shards"]);
            for (int node = 0; node < 4; node++)
                WriteTable(node, slope: node);
            string keys = Way switch
            {
                Way.FederatedJob => Rows + "method: fedavg",
                Way.OwnCode => "problem: { loss: process, command: given }\ngraph: ring:4",
                Way.Sites => Rows + "graph: complete:2",
                _ => Rows + "graph: ring:4",
            };
            Paper.Write(this["run.yaml"], $"{keys}\nstop: {{ time: 300 }}\n");
            if (Way == Way.Sites)
                File.WriteAllText(
                    this["invitation"],
                    Invitations.Make(this["run.yaml"], [], [new("127.0.0.1", 1)], null).Invitation.ToText()
                );
        }

        public Place Change(string change)
        {
            // Both sites change their table, since one alone would wait for the other.
            foreach (
                int node in change switch
                {
                    Added => [4],
                    Edited => Way == Way.Sites ? [0, 1] : [1],
                    _ => Array.Empty<int>(),
                }
            )
                WriteTable(node, slope: -9);
            if (change == Removed)
                File.Delete(this["shards/3.csv"]);
            return change == OtherCode ? this with { Centre = 3 } : this;
        }

        public Experiment Read(string[] keys) =>
            Experiment.Read(
                this["run.yaml"],
                [.. keys, .. Way == Way.Simulation ? [] : (string[])["runtime={ kind: cluster, processes: 1 }"]]
            );

        public string Bytes() =>
            string.Concat(
                Directory
                    .GetFiles(Folder, "*", SearchOption.AllDirectories)
                    .Order()
                    .Select(file => file + Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file))))
            );

        public async Task<Ended> Run(string[] keys, bool interrupts = false, bool resumes = false)
        {
            ConcurrentQueue<string> notices = [];
            using CancellationTokenSource stop = new(Effort.Patience(20));
            // A run that is to be interrupted would take a minute.
            keys = interrupts && Way != Way.Simulation ? ["cluster.min-time-scale=0.2"] : keys;
            try
            {
                (double[] model, Summary summary) = Way is Way.Simulation or Way.LocalCluster
                    ? await Task.Factory.StartNew(Launch, TaskCreationOptions.LongRunning)
                    : await Host();
                return new(model, summary.Error < 1e-9 || summary.MeasureOf("error_bound") < 1e-9, null, notices);
            }
            catch (Exception failure) when (failure is InputException or RunFailedException or OperationCanceledException)
            {
                return new([], false, failure, notices);
            }

            void See(Progress progress)
            {
                if (interrupts && progress.Time >= 2)
                    stop.Cancel();
            }

            (double[], Summary) Launch()
            {
                RunOptions options = new()
                {
                    Folder = this["out"],
                    Resume = resumes && Way == Way.Simulation,
                    Predicts = false,
                    Progress = See,
                    Stop = stop.Token,
                    Cluster = new()
                    {
                        Command = [Repository.PathOf($"{Repository.OutputOf("src/Cli")}/gossip")],
                        Checkpoint = this["kept"],
                        Told = notices.Enqueue,
                    },
                };
                if (interrupts && Way == Way.Simulation)
                    InterruptSimulation(options);
                Summary summary = Runner.Run(Read(keys), options).Summary;
                stop.Token.ThrowIfCancellationRequested();
                if (summary.StopReason == StopReason.Diverged)
                    throw new RunFailedException(summary.Outcome);
                JsonNode model = JsonNode.Parse(File.ReadAllText(this["out/model.json"]))!;
                return ([.. model["outputs"]![0]!["coefficients"]!.AsObject().Select(pair => (double)pair.Value!)], summary);
            }

            async Task<(double[], Summary)> Host()
            {
                GossipNode[] members = Members(
                    keys,
                    new()
                    {
                        Notice = notices.Enqueue,
                        Progress = new AtOnce(See),
                        Folder = this["out"],
                    }
                );
                Task<TrainingResult>[] runs = [.. members.Select(member => member.RunAsync(stop.Token))];
                // The other site would wait until a refused one is mended.
                if ((await Task.WhenAny(runs)).Exception?.InnerException is InputException)
                    await stop.CancelAsync();
                TrainingResult[] results = await Task.WhenAll(runs);
                return ([.. results[0].Parameters], results[0].Summary);
            }
        }

        /// <summary>Leaves what an interruption at time 1 does. The whole run is too short for a signal.</summary>
        private void InterruptSimulation(RunOptions options)
        {
            RunFolder folder = new(Directory.CreateDirectory(options.Folder).FullName);
            using Setup setup = Setup.Of(Read([]));
            using Session session = new(setup, end: 1);
            RunOutput.Prepare(setup, folder, options, isNew: true);
            using RowFile metrics = new(folder[RunFolder.Metrics], setup.Columns, []);
            session.Run(metrics, folder, options);
            session.SaveTo(folder);
            throw new OperationCanceledException();
        }

        private GossipNode[] Members(string[] keys, GossipNodeOptions options)
        {
            if (Way == Way.FederatedJob)
                return [new(Read(keys), options with { Name = "job-0", Layout = new(0, 1, 1), Checkpoint = this["kept"] })];
            Bowl[]? code = Way == Way.OwnCode ? [new(0), new(Centre), new(2), new(5)] : null;
            if (Way != Way.Sites)
                return [new(Read(keys), options with { Nodes = [0, 1, 2, 3], Objectives = code })];
            int port = Ports.Reserve();
            options = options with { Seeds = $"127.0.0.1:{port}", Changes = [.. keys.Select(Runs.Config.Yaml.Change.OfOption)] };
            return [Site(0, port), Site(1, 0)];

            GossipNode Site(int k, int own) =>
                GossipNode.Invited(
                    this["invitation"],
                    options with
                    {
                        Name = $"s{k}",
                        Port = own,
                        Data = this[$"shards/{k}.csv"],
                        Folder = this[$"out-{k}"],
                    }
                );
        }

        private void WriteTable(int node, double slope) =>
            File.WriteAllLines(
                this[$"shards/{node}.csv"],
                Enumerable
                    .Range(20 * node, 20)
                    .Select(r => FormattableString.Invariant($"{Math.Sin(r)},{Math.Cos(3 * r)},{slope * Math.Sin(r) + r % 3}"))
                    .Prepend("a,b,y")
            );
    }

    private sealed class AtOnce(Action<Progress> see) : IProgress<Progress>
    {
        public void Report(Progress value) => see(value);
    }

    private sealed class Bowl(double centre) : IObjective
    {
        public int Dimension => 1;
        public double Mu => 1;
        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => Math.Pow(x[0] - centre, 2) / 2;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => gradient[0] = x[0] - centre;
    }
}

using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Experiments;
using Gossip.Experiments.Doctor;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;
using Gossip.Torch.Devices;
using Gossip.Torch.Rows;
using TorchSharp;

namespace Gossip.Torch.Tests;

/// <summary>The nodes of a cluster with their rows on the stand-in, against the same nodes with their rows on the host.</summary>
public sealed class Rows_on_a_device : OnTheStandIn
{
    private const string Linear = "problem: { data: rows.csv, loss: softmax, l2: 0.5 }\ngraph: ring:4\n";
    private const string Mlp = "problem: { data: rows.csv, loss: torch, model: mlp, hidden: [32], batch: 8, l2: 0.01 }\ngraph: ring:4\n";

    public static TheoryData<string> Experiments =>
        [
            $"{Linear}method: dadao",
            $"{Linear}method: {{ name: dadao, constants: tuned, falling-mu: true }}\nclients: {{ weights: [0.1, 0.2, 0.3, 0.4] }}",
            $"{Linear}method: {{ name: ad-psgd, memory: true }}",
            "problem: { data: rows.csv, loss: softmax, l2: 0.5, bias: true, free-intercept: true }\ngraph: ring:4\nmethod: dadao",
            $"{Mlp}method: {{ name: a2cid2, step-size: 0.05, decay: 1 }}",
            $"{Mlp}method: {{ name: ad-psgd, step-size: 0.05, outer: nesterov }}",
        ];

    [Theory]
    [MemberData(nameof(Experiments))]
    public void Take_the_events_of_the_host(string yaml)
    {
        double[] expected = RowsAfter("cpu", "float64");
        Difference(RowsAfter("round-robin", "float64"), expected).ShouldBeLessThan(1e-11);
        Difference(RowsAfter("round-robin", "float32"), expected).ShouldBeInRange(1e-9, 1e-4);

        double[] RowsAfter(string device, string type)
        {
            using LiveRehearsal run = Rehearse(yaml, $"problem.device={device}", $"problem.dtype={type}");
            run.Nodes.ShouldAllBe(node => node.Rows.Store is TensorRows == (device != "cpu"));
            run.Advance(30, TestContext.Current.CancellationToken);
            return [.. run.Nodes.SelectMany(node => (double[])[.. node.Rows.ToArray(), .. node.Estimate()])];
        }
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Reach_the_optimum_of_a_sparse_table_whose_columns_are_whitened(bool decorrelates)
    {
        IEnumerable<string> rows = Enumerable.Range(0, 60).Select(k => $"{k % 3} 1:{50_000 + 7 * k} {396 + k % 5}:1");
        File.WriteAllLines(Lab["rows.svm"], rows);
        const string Yaml = """
            problem: { data: rows.svm, loss: softmax, l2: 0.05, bias: true, whiten: true }
            graph: ring:4
            method: { name: dadao, constants: auto }
            """;
        using GossipSetup setup = SetupOf(Yaml);
        using LiveRehearsal run = Rehearse(Yaml, "problem.device=round-robin", $"problem.decorrelate={decorrelates}");

        run.Advance(400, TestContext.Current.CancellationToken);

        run.Nodes.ShouldAllBe(node => node.Rows.Store is TensorRows);
        foreach (LiveNode node in run.Nodes)
            setup.Problem.Value(Gossip.Core.Padding.Copy(node.Estimate())).ShouldBe(setup.Problem.Optimum.Value, 1e-8);
    }

    /// <summary>The constants follow the last digits of the sums, so only the results can be compared.</summary>
    [Theory]
    [InlineData("float64", false, 1e-6)]
    [InlineData("float64", true, 1e-6)]
    [InlineData("float32", true, 1e-3)]
    public void Reach_the_optimum_with_adaptive_constants(string type, bool whitens, double distance)
    {
        string yaml = $"{Linear}method: {{ name: dadao, constants: adaptive }}\nclients: {{ weights: [0.1, 0.2, 0.3, 0.4] }}";
        using GossipSetup setup = SetupOf(yaml);
        using LiveRehearsal run = Rehearse(yaml, "problem.device=round-robin", $"problem.dtype={type}", $"problem.whiten={whitens}");

        run.Advance(250, TestContext.Current.CancellationToken);

        run.Nodes.ShouldAllBe(node => node.Rows.Store is TensorRows);
        foreach (LiveNode node in run.Nodes)
            Difference(node.Estimate(), setup.Problem.Optimum.Point[..setup.Dimension]).ShouldBeLessThan(distance);
    }

    [Theory]
    [InlineData("cpu")]
    [InlineData("cuda:1")]
    public void Start_warm_and_pool_their_gradients_like_the_engines(string device)
    {
        using GossipSetup setup = SetupOf($"{Linear}clients: {{ weights: [0.1, 0.2, 0.3, 0.4] }}", $"problem.device={device}");
        (LinearMethod method, IObjective f) = (setup.Definition.Method, setup.Definition.Objectives[3]);
        double[] x = Made.Point(f.Dimension, 0.1);
        StartPoint start = new(method, x[..f.Dimension], IsWarm: true);
        using LiveRows rows = new(new(method, f.Dimension), f);
        rows.Start(start);
        Difference(rows.ToArray(), start.RowsOf(DeviceObjective.OnHost(f))).ShouldBeLessThanOrEqualTo(device == "cpu" ? 0 : 1e-14);

        Pooling pooling = Pooling.Of(0.7, 0.5);
        double[] expected = Made.Gradient(DeviceObjective.OnHost(f), x);
        pooling.Correct(x, expected);
        rows.Differentiate(0, pooling);
        Difference(rows[WorkVector.Gradient], expected[..f.Dimension]).ShouldBeLessThan(1e-14);
    }

    [Theory]
    [InlineData($"{Linear}method: dadao", 0)]
    [InlineData($"{Mlp}method: {{ name: a2cid2, step-size: 0.05 }}", 0)]
    [InlineData($"{Mlp}method: {{ name: ad-psgd, step-size: 0.05, outer: nesterov }}\nexchange: {{ bits: 4 }}", 4)]
    public void Let_nothing_but_messages_and_single_numbers_leave_it(string yaml, int bits)
    {
        using LiveRehearsal run = Rehearse(yaml, "problem.device=round-robin", "problem.dtype=float32");
        run.Advance(5, TestContext.Current.CancellationToken);
        (long gradients, long exchanges) = (-run.Nodes.Sum(node => node.Gradients), -run.Nodes.Sum(node => node.Exchanges));
        int d = run.Nodes[0].Dimension;

        Counters counted = StandIn.Count(large: bits == 0 ? sizeof(float) * d : d, () => run.Advance(30));

        gradients += run.Nodes.Sum(node => node.Gradients);
        exchanges += run.Nodes.Sum(node => node.Exchanges);
        Math.Min(gradients, exchanges).ShouldBeGreaterThan(20);
        (counted.Uploads, counted.Downloads).ShouldBe(bits == 0 ? (exchanges, exchanges) : (0, 0));
        // A code's blocks have a norm and a product in the place of their scales.
        long message = bits == 0 ? sizeof(float) * d : new RotatedCoder(bits).Bytes(d) + 12 * RotatedCoder.BlocksOf(d).Count();
        // A gradient waits for both streams, each time by one number.
        long ofEvents = exchanges * (message + sizeof(float)) + 2 * gradients * sizeof(float);
        // Once in the time that momentum lasts, each node remembers its model by 64 sums.
        (counted.Downloaded - ofEvents).ShouldBeOneOf(0, run.Nodes.Count * 64 * sizeof(float));
    }

    [Theory]
    [InlineData("float64", null, 1e-17)]
    [InlineData("float32", null, 1e-11)]
    [LongData("float64", 2, 1e-17)]
    [InlineData("float32", 4, 1e-11)]
    public void Reach_the_optimum_beside_nodes_on_the_host(string type, int? bits, double error)
    {
        const string Yaml = "problem: { data: rows.csv, loss: least-squares, l2: 20, device: 'cuda:0' }\ngraph: path:3\n";
        using GossipSetup setup = SetupOf(bits is null ? Yaml : $"{Yaml}exchange: {{ bits: {bits} }}", $"problem.dtype={type}");
        RunDefinition all = setup.Definition;
        IObjective[] objectives = [all.Objectives[0], DeviceObjective.OnHost(all.Objectives[1]), all.Objectives[2]];
        using LiveRehearsal run = new(all.Method, objectives, all.Schedule.Graphs[0], []);
        run.Advance(type == "float32" ? 300 : 450, TestContext.Current.CancellationToken);

        run.Nodes.Max(node => RunTrials.ErrorOf(node.Estimate(), setup)).ShouldBeLessThan(error);
        foreach (Link link in run.Nodes[1].Links.Where(link => link.Coded is not null))
        {
            double[] ofDevice = ((TensorEdge)run.Nodes[link.Peer].Links.Single().Coded!).Reference.Download().ToArray();
            ofDevice.ShouldBe(((HostRows.CodedEdge)link.Coded!).Reference[..ofDevice.Length]);
        }
    }

    [Fact]
    public void Compute_w_from_the_same_bits_whatever_types_the_ends_have()
    {
        (string Device, string Type, bool IsSingle)[] kinds =
        [
            ("cpu", "float64", false),
            ("cpu", "float64", true),
            ("cuda:0", "float64", false),
            ("cuda:0", "float64", true),
            ("cuda:1", "float32", true),
        ];
        foreach (var (one, other) in kinds.SelectMany(one => kinds.Select(other => (one, other))))
        {
            using LiveRows first = RowsOf(one.Device, one.Type, seed: 1);
            using LiveRows second = RowsOf(other.Device, other.Type, seed: 2);
            using MessageBuffer own = first.MessageAt(0.3, one.IsSingle);
            using MessageBuffer theirs = second.MessageAt(0.3, other.IsSingle);
            first.Store.Subtract(own, theirs).ShouldBe(second.Store.Subtract(theirs, own), 1e-5);
            // Only rows in float32 round the difference itself.
            bool rounds = first.Store.IsSingle || second.Store.IsSingle;
            first[WorkVector.Difference]
                .Select(w => rounds ? (float)w : w)
                .ShouldBe(second[WorkVector.Difference].Select(w => rounds ? (float)-w : -w));
        }

        LiveRows RowsOf(string device, string type, ulong seed)
        {
            using GossipSetup setup = SetupOf(Linear, $"problem.device={device}", $"problem.dtype={type}");
            LiveRows rows = new(new(setup.Definition.Method, setup.Dimension), setup.Definition.Objectives[0]);
            rows.Start(Made.Point(6 * setup.Dimension, 1, seed));
            return rows;
        }
    }

    /// <summary>Each target is the sum of its row, so a linear layer ends with weights of 1.</summary>
    [FullFact]
    public async Task Train_the_module_of_a_program_that_hosts_the_nodes()
    {
        const int Width = 8;
        Experiment experiment = Experiment.Parse(
            Paper.Of(
                """
                problem: { loss: torch, data: given, module: given, returns: loss, batch: full, scale: 1 }
                graph: complete:2
                method: { name: ad-psgd, step-size: 0.1 }
                edge-rates: { local-steps: 8 }
                stop: { gradients: 600 }
                record: { every: 100 }
                """
            ),
            Lab["experiment.yaml"]
        );
        double[][][] features = [.. ((ulong[])[1, 2]).Select(seed => Made.Point(40 * Width, 1, seed).Chunk(Width).ToArray())];
        await using GossipNode node = new(
            experiment,
            new()
            {
                Nodes = [0, 1],
                Port = Ports.Reserve(),
                Device = "cuda:0",
                Rows = [.. features.Select(rows => new GivenRows(rows, [.. rows.Select(row => row.Sum())]))],
                Module = () => torch.nn.Linear(Width, 1, hasBias: false),
                Loss = (outputs, targets) => outputs.squeeze(1).Minus(targets).square(),
            }
        );
        TrainingResult result = null!;

        Counters counted = await Task.Run(() => StandIn.Count(sizeof(float) * Width, () => result = node.RunAsync().Result));

        result.Parameters.ShouldAllBe(weight => Math.Abs(weight - 1) < 1e-4);
        counted.Downloads.ShouldBeLessThan(result.Summary.Gradients / 2);
    }

    [Fact]
    public void Drop_a_message_that_is_not_finite()
    {
        using GossipSetup setup = SetupOf(Linear, "problem.device=cuda:0", "problem.dtype=float32");
        using LiveRows rows = new(new(setup.Definition.Method, setup.Dimension), setup.Definition.Objectives[0]);
        rows.Start(Made.Point(6 * setup.Dimension));
        double[] before = rows.ToArray();
        List<int> reported = [];
        LiveExchange exchange = new(rows, new(0, null, new(new(), (peer, _) => reported.Add(peer)), setup.Dimension), isSingle: true);
        using LiveRehearsal nobody = Rehearse(Linear);
        using Link link = new(0, 1, setup.Dimension, nobody, 1);

        exchange.Begin(link, default, now: 0);
        link.Receive(default, MessagePool.Shared.Copy([.. Enumerable.Repeat(double.NaN, setup.Dimension)], isSingle: true), now: 0);

        exchange.TryApply(now: 0).ShouldBe(link);
        reported.ShouldBe([1]);
        Difference(rows.ToArray(), before).ShouldBeLessThan(1e-7);
    }

    [Theory]
    [InlineData("method: dadao\nproblem: { data: rows.csv, loss: softmax, l2: 0.5, regulariser: { l1: 0.01 } }")]
    [InlineData("method: ad-psgd\nproblem: { data: rows.csv, loss: softmax, l2: 0.5 }\nexchange: { clip: 1 }")]
    public void Stay_on_the_host_with_other_features(string yaml)
    {
        using LiveRehearsal device = Rehearse($"{yaml}\ngraph: ring:4", "problem.device=cuda:0");
        using LiveRehearsal host = Rehearse($"{yaml}\ngraph: ring:4");
        device.Nodes.ShouldAllBe(node => node.Rows.Store is HostRows);
        device.Advance(10, TestContext.Current.CancellationToken);
        host.Advance(10, TestContext.Current.CancellationToken);
        Difference(device.Nodes[0].Estimate(), host.Nodes[0].Estimate()).ShouldBeLessThan(1e-11);
    }

    [Fact]
    public void Have_the_codes_of_the_host() => Effort.Seeds(30, seed =>
        {
            using DisposeScope scope = torch.NewDisposeScope();
            CounterStream draws = new(seed, RandomStreamId.Message, 0);
            RotatedCoder host = new(2 << (int)(seed % 3));
            int d = (int)Math.Pow(20_000, draws.From(1000).Uniform());
            using TensorCoder coder = new(host, d, new(DeviceType.CUDA, 1));
            double[] v = Made.Point(d, Math.Pow(10, (int)(seed % 7) * 10 - 30), seed)[..d];
            // a block of zeros
            v.AsSpan(0, d > 8192 ? 4096 : 0).Clear();
            (byte[] code, byte[] ofHost) = (new byte[host.Bytes(d)], new byte[host.Bytes(d)]);

            coder.Encode(DeviceMemory.Upload(v, torch.ScalarType.Float64, new(DeviceType.CUDA, 1)), code, draws);
            host.Encode(v, ofHost, draws);

            Made.Distance(Decoded(code), v).ShouldBe(Made.Distance(Decoded(ofHost), v), 1e-3 * Made.Distance(v, new double[d]));
            coder.Decode(code, draws).Download().ToArray().ShouldBe(Decoded(code));
            coder.Decode(ofHost, draws).Download().ToArray().ShouldBe(Decoded(ofHost));

            double[] Decoded(byte[] bytes)
            {
                double[] numbers = new double[d];
                host.Decode(bytes, numbers, draws);
                return numbers;
            }
        });

    private GossipSetup SetupOf(string yaml, params string[] changes) =>
        (GossipSetup)
            Setup.Of(Experiment.Parse(Paper.Of(yaml), Lab["experiment.yaml"], ["stop.time=30", .. changes]), new() { Predicts = false });

    private LiveRehearsal Rehearse(string yaml, params string[] changes)
    {
        using GossipSetup setup = SetupOf(yaml, changes);
        RunDefinition all = setup.Definition;
        return new(all.Method, all.Objectives, setup.Schedule.Graphs[0], setup.Points?[0] ?? []) { Overlaps = true };
    }
}

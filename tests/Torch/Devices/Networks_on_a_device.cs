using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Runs.Running;

namespace Gossip.Torch.Tests;

/// <summary>Networks on the stand-in, against the same on the CPU.</summary>
public sealed class Networks_on_a_device : OnTheStandIn
{
    /// <summary>The parameters of the mlp below.</summary>
    private const int Dimension = 65 * 32 + 33 * 3;

    /// <summary>Four clients begin a round at each of the times 0 to 3.</summary>
    private const int LocalRounds = 4 * 4;

    private const string FedDyn = "method.local={ steps: 5, step-size: 0.01, correction: fedspeed, ascent: 0, mix: 0 }";
    private const string Mlp = "problem: { data: rows.csv, loss: torch, model: mlp, hidden: [32], batch: 8, dtype: float64 }";
    private const string OnGraph =
        $"{Mlp}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 0.1, decay: 0.5 }}\nedge-rates: {{ local-steps: 5 }}\nstop: {{ time: 40 }}";
    private const string AsPeers =
        "problem: { data: rows.csv, loss: torch, model: mlp, hidden: [32], batch: 8 }\ngraph: ring:4\nmethod: { name: peers, step-size: 0.01 }\nstop: { time: 200 }";
    private const string WithServer =
        $"{Mlp}\nclients: {{ count: 4 }}\nmethod: {{ name: fedavg, local: {{ steps: 5, step-size: 0.01 }} }}\nstop: {{ time: 3 }}";

    [Theory]
    [InlineData("softmax", null)]
    [InlineData("cnn", null)]
    [InlineData("transformer", null)]
    [InlineData(null, "positions.pt")]
    [InlineData(null, "recurrent.pt")]
    public void Have_the_gradients_of_the_CPU(string? model, string? script)
    {
        NetworkOptions options = new()
        {
            Model = model,
            Script = script is null ? null : Script(script),
            IsSingle = false,
        };
        (Network host, Table table) = (new(options, 64, 3), Made.Table(20, 64, 3));
        double[] found = [];
        Counters counted = StandIn.Count(1, () =>
        {
            Network device = new(options with { Device = "cuda:1" }, 64, 3);
            found = Made.Gradient(device.Objective(table, 0.1, 0), Made.Padded(host.Start));
        });
        Difference(found, Made.Gradient(host.Objective(table, 0.1, 0), Made.Padded(host.Start))).ShouldBeLessThan(1e-12);
        (counted.Touched, counted.Tf32, counted.Deterministic).ShouldBe(("1", 0, 1));
        if (script == "recurrent.pt")
            counted.Cudnn.ShouldBe(0);
    }

    [Theory]
    [InlineData("method.local.optimizer=sgd")]
    [InlineData("method.local.optimizer=momentum", "problem.l2=0.1")]
    [InlineData("method.local.optimizer=adam", "method.local.state=keep")]
    [InlineData("method.local.optimizer=adamw", "problem.batch=full")]
    [InlineData("method.local.optimizer=diffgrad", "problem.batch=600")]
    [InlineData("method.local.correction=fedprox", "method.local.clip=0.3")]
    [InlineData("method.local.correction=scaffold", "problem.l2=0.1")]
    [InlineData(FedDyn, "method.local.clip=0.3")]
    public void Take_the_local_steps_of_the_CPU(params string[] changes) =>
        Difference(Train(WithServer, "round-robin", changes).Model, Train(WithServer, "cpu", changes).Model).ShouldBeLessThan(1e-9);

    [Theory]
    [InlineData("method.local.optimizer=sgd", 1, 1)]
    [InlineData("method.local.optimizer=adamw", 1, 1)]
    [InlineData(FedDyn, 2, 1)]
    [InlineData("method.local.correction=scaffold", 2, 2)]
    public void Copy_so_many_vectors_up_and_down_in_a_round(string change, int up, int down)
    {
        Counters counted = CountRun(WithServer, change);
        (counted.Uploads, counted.Downloads).ShouldBe((LocalRounds * up, LocalRounds * down));
    }

    [Theory]
    [InlineData("runtime=sequential")]
    [InlineData("runtime=actors", "method.outer=nesterov", "exchange.bits=8")]
    public void Take_the_steps_between_exchanges_as_the_CPU(params string[] changes) =>
        Difference(Train(OnGraph, "round-robin", changes).Model, Train(OnGraph, "cpu", changes).Model).ShouldBeLessThan(1e-9);

    [Fact]
    public void Copy_the_model_at_most_once_each_way_for_an_exchange()
    {
        Summary run = Lab.Run(OnGraph);
        Counters counted = CountRun(OnGraph);
        counted.Downloads.ShouldBe(counted.Uploads);
        counted.Uploads.ShouldBeInRange(1, 2 * (run.Events - run.Gradients) + 4);
        (3 * counted.Uploads).ShouldBeLessThan(run.Gradients);
    }

    [Theory]
    [InlineData("sequential")]
    [InlineData("actors")]
    public void Copy_nothing_for_the_end_of_a_slice_unless_somebody_looks(string runtime)
    {
        Experiment experiment = Experiment.Parse(
            Paper.Of(OnGraph),
            Lab["experiment.yaml"],
            ["problem.device=cuda:0", $"runtime={runtime}"]
        );
        using Setup setup = Setup.Of(experiment, new() { Predicts = false });
        // The first run also uploads the rows.
        (string digest, long often) = Sliced(80, isSeen: true);
        long once = Sliced(1, isSeen: true).Uploads;
        Sliced(80, isSeen: false).ShouldBe((digest, once));
        once.ShouldBeLessThan(often / 2);

        (string Digest, long Uploads) Sliced(int slices, bool isSeen)
        {
            using Runnable run = setup.Begin();
            string digest = "";
            Counters counted = StandIn.Count(sizeof(double) * setup.Dimension, Advance);
            return (digest, counted.Uploads);

            void Advance()
            {
                Action<double> advance = isSeen ? run.Advance : run.AdvanceUnseen;
                for (int k = 1; k <= slices; k++)
                    advance(20.0 * k / slices);
                digest = run.Digest;
            }
        }
    }

    [Fact]
    public void Compute_the_same_bits_however_often_they_are_measured()
    {
        string[] single = ["problem.dtype=float32", "problem.device=round-robin"];
        Summary often = Lab.Run(OnGraph, "often", [.. single, "record.every=1", "runtime=actors"]);
        often.Digest.ShouldBe(Lab.Run(OnGraph, "seldom", [.. single, "record.every=40"]).Digest);
    }

    [Fact]
    public void Train_as_peers_like_the_CPU_and_copy_only_what_they_exchange()
    {
        Difference(Train(AsPeers, "round-robin").Model, Train(AsPeers, "cpu").Model).ShouldBeLessThan(1e-5);
        Summary run = Lab.Run(AsPeers);
        Counters counted = CountRun(AsPeers);
        long exchanges = run.Events - run.Gradients;
        // A step uploads the numbers of its rows and downloads its loss. Each end of an exchange moves at most one model each way.
        long ofModels = sizeof(float) * Dimension * (2 * exchanges + 4);
        counted.Uploaded.ShouldBeInRange(1, ofModels + 8 * sizeof(long) * run.Gradients);
        counted.Downloaded.ShouldBeInRange(1, ofModels + sizeof(float) * run.Gradients);
        (4 * exchanges).ShouldBeLessThan(run.Gradients);
    }

    [Fact]
    public void Mix_precision_on_the_device()
    {
        Counters counted = CountRun(WithServer, "problem.dtype=float32", "problem.mixed-precision=bfloat16");
        counted.Halves.ShouldBeGreaterThan(0);
        (counted.Uploads, counted.Downloads).ShouldBe((LocalRounds, LocalRounds));
        double[] single = Train(WithServer, "cpu", "problem.dtype=float32").Model;
        Difference(Train(WithServer, "cuda:0", "problem.dtype=float32", "problem.mixed-precision=bfloat16").Model, single)
            .ShouldBeInRange(1e-6, 1e-2);
        CountRun(WithServer, "problem.dtype=float32").Halves.ShouldBe(0);
    }

    [Fact]
    public void Take_TF32_and_varying_kernels_when_asked()
    {
        Counters counted = CountRun(WithServer, "problem.dtype=float32", "problem.mixed-precision=tf32", "problem.deterministic=false");
        (counted.Tf32, counted.Deterministic).ShouldBe((2, 0));
    }

    [Theory]
    [InlineData(OnGraph)]
    [InlineData("problem: { data: rows.csv, loss: softmax, l2: 1 }\ngraph: ring:4\nstop: { time: 1 }")]
    public void Tell_of_bits_that_do_not_repeat(string yaml)
    {
        const string Note = "cuda:0 answers the same gradient with different last bits";
        Train(yaml, "cuda:0").Setup.Warnings.ShouldNotContain(note => note.StartsWith(Note, StringComparison.Ordinal));
        (StandIn.Counters.Noise, StandIn.Counters.Large) = (1, 1024);
        Train(yaml, "cuda:0").Setup.Warnings.ShouldContain(note => note.StartsWith(Note, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(OnGraph, "sequential")]
    [InlineData(OnGraph, "actors")]
    [InlineData(WithServer, "actors")]
    [InlineData(AsPeers, "actors")]
    public void Tell_of_a_full_device_in_one_line(string yaml, string runtime)
    {
        using Setup setup = Setup.Of(
            Experiment.Parse(Paper.Of(yaml), Lab["experiment.yaml"], ["problem.device=cuda:0", $"runtime={runtime}"])
        );
        using Runnable run = setup.Begin();
        StandIn.Counters.Capacity = 0;
        Should
            .Throw<RunFailedException>(() => run.Advance(run.End))
            .Message.ShouldStartWith("cuda:0 is out of memory; lower problem.batch");
    }

    [Theory]
    [InlineData(OnGraph)]
    [InlineData(AsPeers)]
    [InlineData("problem: { data: rows.csv, loss: softmax, l2: 1 }\ngraph: ring:4\nstop: { time: 1 }")]
    public void Do_not_start_on_a_device_that_returns_zeros(string yaml)
    {
        StandIn.Counters.Zeros = 1;
        string line = Should.Throw<RunFailedException>(() => Train(yaml, "cuda:0")).Message;
        line.ShouldStartWith("cuda:0 computes another gradient than the host");
    }

    /// <summary>A row of the hidden layer has 16 kB. The device has room for a dozen, where a pass would take all 300.</summary>
    [Fact]
    public void Halve_their_passes_on_a_full_device_and_find_the_same()
    {
        NetworkOptions options = new()
        {
            Model = "mlp",
            Hidden = [2048],
            IsSingle = false,
        };
        (Network host, Table table) = (new(options, 2, 2), Made.Table(300, 2, 2));
        double[] x = Made.Padded(host.Start);
        (IFiniteSum expected, IFiniteSum found) = (host.Objective(table, 0, 0), OnDevice());
        IFiniteSum differentiated = OnDevice();
        StandIn.LeaveRoom(500_000);

        found.Value(x).ShouldBe(expected.Value(x), 1e-12);
        Difference(Made.Gradient(differentiated, x), Made.Gradient(expected, x)).ShouldBeLessThan(1e-12);

        IFiniteSum OnDevice() => new Network(options with { Device = "cuda:0" }, 2, 2).Objective(table, 0, 0);
    }

    [Fact]
    public void Need_no_more_memory_for_a_measurement_than_for_a_step()
    {
        const int Pixels = 128 * 128;
        Network network = new(
            new()
            {
                Model = "cnn",
                Device = "cuda:0",
                Batch = 2,
            },
            Pixels,
            2
        );
        (IFiniteSum rows, double[] x) = (network.Objective(Made.Table(24, Pixels, 2), 0, 0), Made.Padded(network.Start));
        long ofStep = Peak(() => rows.AddRowGradients(x, [0, 1], 1, new double[x.Length]));
        Peak(() => rows.Value(x)).ShouldBeLessThanOrEqualTo(ofStep);

        static long Peak(Action work)
        {
            StandIn.Counters.PeakFirst = 0;
            work();
            return StandIn.Counters.PeakFirst - StandIn.Counters.HeldFirst;
        }
    }

    [Fact]
    public void Blame_tracing_for_a_module_that_names_the_CPU()
    {
        string line = Should
            .Throw<InputException>(() => new Network(new() { Script = Script("fixed-device.pt"), Device = "cuda:0" }, 64, 3))
            .Message;
        line.ShouldContain("a module that fails on cuda:0 (Expected all tensors to be on the same device");
        line.ShouldContain("torch.jit.script");
    }

    private static string Script(string file) => Repository.PathOf($"tests/Torch/data/{file}");

    /// <summary>The copies of a whole model during a run without measurements. A first run uploads the rows and makes the modules.</summary>
    private Counters CountRun(string yaml, params string[] changes)
    {
        Experiment experiment = Experiment.Parse(Paper.Of(yaml), Lab["experiment.yaml"], ["problem.device=round-robin", .. changes]);
        using Setup setup = Setup.Of(experiment);
        using (Runnable first = setup.Begin())
            first.Advance(first.End);
        using Runnable run = setup.Begin();
        return StandIn.Count(sizeof(float) * Dimension, () => run.Advance(run.End));
    }
}

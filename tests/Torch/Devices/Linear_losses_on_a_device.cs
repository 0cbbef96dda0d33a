using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Privacy;
using Gossip.Torch.LinearLosses;

namespace Gossip.Torch.Tests;

/// <summary>Rows of linear losses on the stand-in, against the CPU's own kernels.</summary>
public sealed class Linear_losses_on_a_device : OnTheStandIn
{
    private const int Rows = 150;
    private const int Width = 20;
    private const int Outputs = 3;
    private const string Problem = "problem: { data: rows.csv, loss: softmax, l2: 0.5 }";

    public static MatrixTheoryData<string, bool> Losses =>
        new([.. Catalogue.Of<RowsLoss>().Select(choice => choice.Name).Where(IsLinear)], [false, true]);

    [Theory]
    [MemberData(nameof(Losses))]
    public void Have_the_gradients_of_the_CPU(string name, bool isSparse)
    {
        (IFiniteSum host, IFiniteSum device) = Objectives(name, isSparse);
        double[] x = Made.Point(host.Dimension, 0.2);
        Difference(Made.Gradient(device, x), Made.Gradient(host, x)).ShouldBeLessThan(1e-13);
        (device.Mu, device.L).ShouldBe((host.Mu, host.L));

        CounterStream draws = new(1, RandomStreamId.Minibatch);
        double[] ofBatch = Made.Gradient(new Minibatch(host, 100, draws), x, 3);
        Difference(Made.Gradient(new Minibatch(device, 100, draws), x, 3), ofBatch).ShouldBeLessThan(1e-13);

        (double[] clipped, double[] expected) = (new double[x.Length], new double[x.Length]);
        RowByRow.Of(device).ShouldBeSameAs(device);
        RowByRow.Of(device)!.AddClipped(x, [5, 0, 77, 5, 149], 2, clipped);
        RowByRow.Of(host)!.AddClipped(x, [5, 0, 77, 5, 149], 2, expected);
        Difference(clipped, expected).ShouldBeLessThan(1e-13);
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Move_one_vector_each_way_for_a_gradient(string name, bool isSparse)
    {
        IFiniteSum device = Objectives(name, isSparse).Device;
        double[] x = Made.Point(device.Dimension, 0.2);
        Made.Gradient(device, x);
        Counters counted = StandIn.Count(1, () => Made.Gradient(device, x));
        (counted.Uploads, counted.Downloads, counted.Touched).ShouldBe((1, 1, "1"));
        (counted.Uploaded, counted.Downloaded).ShouldBe((8L * device.Dimension, 8L * device.Dimension));
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Have_the_measures_of_the_CPU(string name, bool isSparse)
    {
        (IFiniteSum host, IFiniteSum device) = Objectives(name, isSparse);
        IGradientsOnDevice rows = ((DeviceObjective)device).Device;
        double[] x = Made.Point(host.Dimension, 0.2);
        double[] gradient = [.. x.Select(each => host.L2 * each)];

        RowScore score = rows.Score(x, 1, gradient);

        (score.Loss + host.L2 / 2 * x.Sum(each => each * each)).ShouldBe(host.Value(x), 1e-12);
        Difference(gradient, Made.Gradient(host, x)).ShouldBeLessThan(1e-13);
        ModelEvaluator evaluator = new(new([host]));
        if (host is IClassifier classifier)
        {
            classifier.Measure(x).ShouldBe((host.Value(x), classifier.Accuracy(x)));
            score.Accuracy.ShouldBe(classifier.Accuracy(x));
            rows.Confusion(x)
                .ShouldBe(
                    evaluator.Confusion(x, TestContext.Current.CancellationToken)!.SelectMany(row => row).Select(count => (double)count)
                );
            return;
        }
        IRegression regression = (IRegression)host;
        score.SquaredErrors.ShouldBe(Enumerable.Range(0, regression.Outputs).Select(SquaredError), 1e-12);

        double SquaredError(int output) =>
            Enumerable.Range(0, Rows).Average(r => Math.Pow(regression.Target(r, output) - regression.Predict(r, output, x), 2));
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Compute_and_travel_in_float32(string name, bool isSparse)
    {
        (IFiniteSum host, IFiniteSum device) = Objectives(name, isSparse, isSingle: true);
        double[] x = Made.Point(host.Dimension, 0.2);
        Difference(Made.Gradient(device, x), Made.Gradient(host, x)).ShouldBeInRange(1e-10, 1e-6);
        Counters counted = StandIn.Count(1, () => Made.Gradient(device, x));
        (counted.Uploaded, counted.Downloaded).ShouldBe((4L * device.Dimension, 4L * device.Dimension));
    }

    [Fact]
    public void Hold_one_label_for_each_row()
    {
        const int Classes = 5000;
        double[] x = new double[Classes * Width];
        IRowsOnDevice rows = OnSecond(new(TableOf(new SoftmaxLoss(), isSparse: false), new SoftmaxLoss(), Classes), isSingle: true);
        long before = StandIn.Counters.HeldSecond;
        rows.Score(x).Loss.ShouldBe(Math.Log(Classes), 1e-5);
        (StandIn.Counters.HeldSecond - before).ShouldBeLessThan(2 * sizeof(float) * (Rows * Width + Rows + Classes));
    }

    [Theory]
    [MemberData(nameof(Losses))]
    public void Give_fits_the_sums_of_the_CPU(string name, bool isSparse)
    {
        RowsLoss loss = RowsLoss.Named(name);
        Table table = TableOf(loss, isSparse);
        int[] columns = [.. Enumerable.Range(0, Width).Where(k => k != 4)];
        double[] weights = [.. Enumerable.Range(0, Rows).Select(r => r % 4 * 0.5)];
        // The dense rows of the logistic loss have proportions among their classes.
        for (int r = 0; loss is LogisticLoss && !isSparse && r < Rows; r += 3)
            table.Targets[r] *= 0.4;
        LinearData data = new(table, loss, Outputs)
        {
            Columns = columns,
            Weights = weights,
            Offsets = Made.Point(Rows, 0.1, 5)[..Rows],
        };
        ModelShape shape = new(
            columns.Length,
            data.Outputs,
            loss.Labels switch
            {
                Labels.Classes => Outputs,
                Labels.Signs => 2,
                _ => 0,
            }
        );
        FitRows rows = new(Design.Of(table, columns), table.Targets) { Weights = weights, Offsets = data.Offsets };
        Likelihood host = new(GlmFamily.Of(loss)!, shape, rows, null);
        Likelihood device = new(GlmFamily.Of(loss)!, shape, rows with { Device = OnSecond(data) }, null);

        const Wanted All = Wanted.Gradient | Wanted.Diagonal | Wanted.Kronecker | Wanted.Hessian | Wanted.Meat;
        foreach (Wanted wanted in (Wanted[])[Wanted.None, Wanted.Gradient, All, All | Wanted.FromTargets])
        {
            SumRequest request = new(Made.Point(shape.Dimension, 0.2)[..shape.Dimension], wanted);
            double[] found = [];
            StandIn.Count(1, () => found = device.Answer(request).Numbers).Downloaded.ShouldBe(8L * found.Length);
            found.ShouldBe(host.Answer(request).Numbers, 1e-9);
        }
    }

    [Theory]
    [InlineData($"{Problem}\ngraph: ring:4\nstop: {{ time: 20 }}")]
    [InlineData($"{Problem}\ngraph: ring:4\nruntime: actors\nclients: {{ weights: [0.1, 0.2, 0.3, 0.4] }}\nstop: {{ time: 20 }}")]
    [InlineData($"{Problem}\nmethod: {{ name: fedavg, local: {{ steps: 3, batch: 8 }} }}\nclients: {{ count: 4 }}\nstop: {{ time: 5 }}")]
    [InlineData("problem: { stream: { file: rows.csv, loss: softmax, batch: 4 } }\nmethod: { name: sea-omd, domain: ball }\ngraph: ring:4")]
    public void Train_the_model_of_the_CPU(string yaml)
    {
        double[] model = [];
        StandIn.Count(1, () => model = Train(yaml, "round-robin").Model).Touched.ShouldBe("0 1");
        Difference(model, Train(yaml, "cpu").Model).ShouldBeLessThan(1e-10);
        double single = Lab.Run(yaml, "single", "problem.device=round-robin", "problem.dtype=float32").Loss!.Value;
        Math.Abs(single - Lab.Run(yaml, "host").Loss!.Value).ShouldBeInRange(1e-13, 1e-4);
    }

    [Theory]
    [InlineData("newton")]
    [InlineData("lbfgs")]
    public void Are_fitted_in_the_passes_of_the_CPU(string method)
    {
        string yaml = $"{Problem}\ngraph: ring:4\nmethod: {method}";
        Summary device = null!;
        StandIn.Count(1, () => device = Lab.Run(yaml, "device", "problem.device=round-robin")).Touched.ShouldBe("0 1");
        Summary host = Lab.Run(yaml, "host");
        device.Gradients.ShouldBe(host.Gradients);
        device.Loss!.Value.ShouldBe(host.Loss!.Value, 1e-12);
    }

    [Fact]
    public void Keep_the_error_column_of_DADAO()
    {
        const string Yaml = "problem: { data: rows.csv, loss: least-squares, l2: 20 }\ngraph: complete:4\nstop: { error: 1e-12 }";
        Lab.Run(Yaml, "device", "problem.device=round-robin");
        Lab.Run(Yaml, "host");
        (string[] device, string[] host) = (File.ReadAllLines(Lab["device/metrics.csv"]), File.ReadAllLines(Lab["host/metrics.csv"]));
        (device[0], device.Length).ShouldBe((host[0], host.Length));
        double.Parse(device[^1].Split(',')[Array.IndexOf(device[0].Split(','), "relative_squared_distance")], null).ShouldBeLessThan(1e-12);
    }

    [Theory]
    [InlineData("problem: { stream: { dimension: 3 }, device: 'cuda:0' }\nmethod: sea-omd", "this stream has no file of rows")]
    [InlineData("problem: { data: rows.csv, loss: softmax, device: 'cuda:2' }\ngraph: ring:4", "libtorch sees cuda:0 to cuda:1 here")]
    [InlineData("problem: { data: rows.csv, loss: softmax, device: mps }\ngraph: ring:4", "mps needs a Mac")]
    public void Are_refused_with_a_pointer_to_the_doctor(string yaml, string reason)
    {
        string line = Lab.Refusal($"{yaml}\nstop: {{ time: 5 }}");
        line.ShouldContain(reason);
        line.ShouldContain("gossip doctor");
    }

    [Fact]
    public void Resume_from_a_file_that_says_auto_on_the_device_that_was_chosen()
    {
        const string Yaml = "problem: { data: rows.csv, loss: softmax, l2: 1, device: auto }\ngraph: ring:4\nstop: { time: 1e7 }";
        long before = GradientsUntilStopped(resumes: false);
        GradientsUntilStopped(resumes: true).ShouldBeGreaterThanOrEqualTo(before);
        Replay.Of(Lab["cut"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();

        long GradientsUntilStopped(bool resumes)
        {
            using CancellationTokenSource stop = new();
            RunOptions options = new()
            {
                Folder = Lab["cut"],
                Predicts = false,
                Resume = resumes,
                Stop = stop.Token,
                Progress = _ => stop.Cancel(),
            };
            return Runner.Run(Experiments.Experiment.Parse(Paper.Of(Yaml), Lab["experiment.yaml"]), options).Summary.Gradients;
        }
    }

    [Fact]
    public void Never_take_their_optimum_from_the_device()
    {
        (IFiniteSum host, IFiniteSum device) = Objectives("logistic", isSparse: false);
        StandIn.Counters.Zeros = 1;
        IObjective[] weighted = [device, new WeightedRows((IRowHessians)device, 1)];
        new Gossip.Objectives.Problem(weighted).Optimum.Point.ShouldBe(new Gossip.Objectives.Problem([host]).Optimum.Point, 1e-9);
    }

    [Fact]
    public void Sum_a_range_of_compressed_rows_as_dense_ones()
    {
        using TorchSharp.DisposeScope scope = TorchSharp.torch.NewDisposeScope();
        (Table table, TorchSharp.torch.Device device) = (TableOf(new SquareLoss(), isSparse: true), new("cuda:0"));
        const TorchSharp.torch.ScalarType Type = TorchSharp.torch.ScalarType.Float64;
        RowBlock sparse = SparseBlock.Of(table.Sparse!, Type, device).Range(40, 30);
        RowBlock dense = DenseBlock.Of(TableOf(new SquareLoss(), isSparse: false), null, Type, device).Range(40, 30);
        TorchSharp.torch.Tensor x = Devices.DeviceMemory.Upload(Made.Point(2 * Width).AsSpan(0, 2 * Width), Type, device).view(2, Width);
        sparse.Dense().allclose(dense.Dense()).ShouldBeTrue();
        sparse.Combine(sparse.Predict(x)).allclose(dense.Combine(dense.Predict(x))).ShouldBeTrue();
    }

    [Fact]
    public void Tell_of_a_full_device_in_one_line()
    {
        IFiniteSum device = Objectives("logistic", false).Device;
        StandIn.Counters.Capacity = 0;
        string line = Should.Throw<RunFailedException>(() => Made.Gradient(device, Made.Point(Width))).Message;
        line.ShouldStartWith("cuda:1 is out of memory; lower problem.batch");
    }

    /// <summary>Row r is r mod 7 in every column, so the gradient at zero is known.</summary>
    [FullFact]
    public void May_have_more_than_2_GB_of_rows()
    {
        (int rows, int width) = (270_004, 1000);
        byte[] features = new byte[rows * width];
        for (int r = 0; r < rows; r++)
            features.AsSpan(r * width, width).Fill((byte)(r % 7));
        Table table = new("large", new NumberedNames(width), new Numbers<byte>(features), [.. Enumerable.Repeat(1.0, rows)]);
        double[] gradient = new double[width];
        IRowsOnDevice held = OnSecond(new(table, new SquareLoss(), 1));
        StandIn.Count(1, () => held.AddGradients(new double[width], [], 1.0 / rows, gradient)).Uploaded.ShouldBeGreaterThan(int.MaxValue);
        gradient.ShouldAllBe(slope => Math.Abs(slope + 6) < 1e-9);

        // two classes with equal scores: the last row adds ±1/2 times its features
        Network network = new(new() { Model = "softmax", IsSingle = false }, width, 2);
        gradient = Made.Padded(network.Start);
        network.Objective(table, 0, 0).AddRowGradients(Made.Padded(network.Start), [rows - 1], 1, gradient);
        (gradient[0], gradient[width]).ShouldBe((3, -3));
    }

    private static bool IsLinear(string name) =>
        RowsLoss.Named(name) is var loss and not CoxLoss && loss.GetType().Assembly == typeof(RowsLoss).Assembly;

    private static IRowsOnDevice OnSecond(LinearData data, bool isSingle = false) =>
        new LinearDevices("cuda:1", "device", true, null, isSingle).Hold(data, 1)!;

    private static (IFiniteSum Host, IFiniteSum Device) Objectives(string name, bool isSparse, bool isSingle = false)
    {
        RowsLoss loss = RowsLoss.Named(name);
        Table table = TableOf(loss, isSparse);
        IFiniteSum host = loss.Of(table, 0.1, Outputs);
        return (host, DeviceObjective.Of(host, OnSecond(new(table, loss, Outputs), isSingle)));
    }

    /// <summary>Row r has r mod 6 entries, so some rows are empty.</summary>
    private static Table TableOf(RowsLoss loss, bool isSparse)
    {
        int[][] entries =
        [
            .. Enumerable.Range(0, Rows).Select(r => Enumerable.Range(0, r % 6).Select(k => (r + 3 * k) % Width).Order().ToArray()),
        ];
        int[] columns = [.. entries.SelectMany(row => row)];
        int[] starts = [.. Enumerable.Range(0, Rows + 1).Select(r => entries.Take(r).Sum(row => row.Length))];
        SparseRows rows = new(Width, starts, columns, Made.Point(columns.Length, 2, 2)[..columns.Length]);
        int outputs = loss.Labels == Labels.Vectors ? Outputs : 1;
        double[] targets =
        [
            .. Enumerable.Range(0, Rows * outputs).Select(k => loss.Labels == Labels.Signs ? k % 5 % 2 * 2 - 1.0 : k % 5 % Outputs),
        ];
        return new("made up", new NumberedNames(Width), isSparse ? rows : new Numbers<double>(rows.Wide()), targets, outputs: outputs);
    }
}

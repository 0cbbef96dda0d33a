using System.Runtime.InteropServices;
using Gossip.Core.Messages;
using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Objectives.Losses;
using Gossip.Runs.Running;
using Gossip.Torch.Devices;
using Gossip.Torch.Rows;
using TorchSharp;

namespace Gossip.Torch.Tests;

/// <summary>The stand-in keeps CUDA's rules of order, and a node's rows keep them too.</summary>
public sealed class Streams_of_a_device : OnTheStandIn
{
    private const string Unordered = "a buffer is used on two streams without an order between them";

    private static torch.Device Card => new(DeviceType.CUDA, 0);

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Refuse_a_buffer_that_one_writes_until_the_host_has_waited_for_the_first(bool firstWrites, bool secondWrites)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor shared = Zeros();
        Aside(() => Use(shared, firstWrites));

        Should.Throw<ExternalException>(() => Use(shared, secondWrites)).Message.ShouldContain(Unordered);
        // A wait for another stream orders nothing.
        Zeros();
        Should.Throw<ExternalException>(() => Use(shared, secondWrites)).Message.ShouldContain(Unordered);

        Aside(() => Zeros());
        Should.NotThrow(() => Use(shared, secondWrites));
    }

    [Fact]
    public void May_read_the_same_numbers_and_write_different_ones()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor[] parts = Zeros().chunk(3);

        Aside(() => parts[0].copy_(parts[1]));

        Should.NotThrow(() => parts[2].copy_(parts[1]));
        Aside(() => Zeros());
    }

    [Fact]
    public void Refuse_a_buffer_that_is_freed_under_the_work_of_another()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor shared = Zeros();
        Aside(() => shared.sum());

        shared.Dispose();

        Should.Throw<ExternalException>(Zeros).Message.ShouldContain("a buffer was freed while another stream had work on it");
    }

    /// <summary>The gradient hangs on the card meanwhile, so the stand-in refuses any event that touches its vectors.</summary>
    [Theory]
    [InlineData("method: dadao")]
    [InlineData("method: { name: dadao, constants: adaptive }", "problem.whiten=true")]
    public async Task Let_all_events_go_on_during_a_gradient(string method, params string[] changes)
    {
        string yaml =
            $"problem: {{ data: rows.csv, loss: softmax, l2: 0.5, device: 'cuda:0' }}\ngraph: ring:4\nstop: {{ time: 9 }}\n{method}";
        using Setup setup = Setup.Of(Experiment.Parse(Paper.Of(yaml), Lab["experiment.yaml"], changes), new() { Predicts = false });
        using LiveRows rows = new(new(setup.OnClocks!.Method, setup.Dimension), setup.OnClocks.Objectives[0]);
        rows.Start(Made.Point(rows.Method.Rows.Length * setup.Dimension));
        rows.AimAt(0);
        Differentiate();
        double[] expected = rows[WorkVector.Gradient];
        long products = StandIn.Counters.Products;
        StandIn.Counters.Hung = 1;

        rows.AimAt(0);
        Task gradient = Task.Run(Differentiate, TestContext.Current.CancellationToken);
        SpinWait.SpinUntil(() => StandIn.Counters.Products >= products + 2, Effort.Patience(1)).ShouldBeTrue();
        await Task.Run(TakeEvents, TestContext.Current.CancellationToken)
            .WaitAsync(Effort.Patience(1), TestContext.Current.CancellationToken);

        gradient.IsCompleted.ShouldBeFalse();
        StandIn.Counters.Hung = 0;
        await gradient;
        rows[WorkVector.Gradient].ShouldBe(expected);

        void Differentiate()
        {
            if (rows.Method.Adaptation is null)
                rows.Differentiate(0, Pooling.None);
            else
                rows.Measure(0, Pooling.None, mayOverflow: false, asked: null);
        }

        void TakeEvents()
        {
            using MessageBuffer own = rows.MessageAt(0.5, isSingle: false);
            using MessageBuffer theirs = MessagePool.Shared.Copy(new double[setup.Dimension], isSingle: false);
            rows.Store.Subtract(own, theirs).ShouldBeGreaterThan(0);
            rows.Jump();
            rows.Sketch(buckets: 8);
            rows.CopyEstimate(0.7).Dispose();
            rows.MoveTo(rows.EstimateAt(0.7));
        }
    }

    /// <summary>A blocking copy makes it, which waits for all earlier work of this thread's stream.</summary>
    private static torch.Tensor Zeros() => DeviceMemory.Upload(new double[6], torch.ScalarType.Float64, Card);

    private static void Use(torch.Tensor tensor, bool writes) => _ = writes ? tensor.zero_() : tensor.sum();

    private static void Aside(Action work)
    {
        using RowStream.Visit visit = RowStream.Of(Card).Enter();
        work();
    }
}

using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods.Rounds;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Virtual;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

public class Compressed_exchanges
{
    private static readonly CounterStream Signs = new(7);

    public static TheoryData<int> Rows => [.. Enumerable.Range(0, Reference.Rows("training", "dadao_compressed.csv").Count())];

    [Theory]
    [MemberData(nameof(Rows))]
    public void Meet_the_reference_with_any_compressor(int number)
    {
        Dictionary<string, string> row = Reference.Rows("training", "dadao_compressed.csv").ElementAt(number);
        RecordedEvent[] events = ReferenceProblem.Events[..int.Parse(row["events"])];
        Queue<int> draws = new(events.SelectMany((e, k) => e.J < 0 ? [] : (int[])[64 * k + 1, 64 * k + 33]));
        LinearMethod exact = Dadao.Create(ReferenceProblem.Mu, ReferenceProblem.L, 2.646967692490807);
        RunDefinition definition = Swarms.Dadao("ring:16") with
        {
            Method = exact with { ExchangeGain = exact.ExchangeGain.SetItem(4, -0.5 / (1 + Reference.Number(row["omega"]))), Compression = new(new Plain(row["compressor"], int.Parse(row["par"]), draws), 0) },
            Objectives = ReferenceProblem.Objectives,
            Recorded = RecordedClocks.From(events),
        };
        using SequentialRuntime run = new(definition, NodeStates.Start(definition.Method, definition.Objectives, ReferenceProblem.Start));
        run.Advance(double.MaxValue);
        (run.State.Row(0, 0)[0] / Reference.Number(row["x0_1"])).ShouldBe(1, 1e-8);
        (run.State.Row(5, 5)[3] / Reference.Number(row["zt5_4"])).ShouldBe(1, 1e-8);
    }

    [Fact]
    public void In_rounds_LEAD_and_CHOCO_meet_it_too()
    {
        foreach (IGrouping<(string Method, string Kind, string Parameter, double Eta, double Gamma), Dictionary<string, string>> rows in Reference.Rows("training", "rounds_compressed.csv")
            .GroupBy(row => (row["method"], row["compressor"], row["par"], Reference.Number(row["eta"]), Reference.Number(row["gamma"]))))
        {
            RoundRunDefinition definition = new()
            {
                Method = rows.Key.Method == "lead" ? Lead.Create(rows.Key.Eta, rows.Key.Gamma) : Choco.Create(rows.Key.Eta, rows.Key.Gamma),
                Objectives = ReferenceProblem.Objectives,
                Weights = TimeVaryingGraph.Constant(MixingWeights.AsRates(GraphSpec.Parse("ring:16", 0))),
                Outbox = new(new CodedMessages(new Plain(rows.Key.Kind, int.Parse(rows.Key.Parameter), [])), 0),
            };
            using RoundState state = RoundState.Start(definition, ReferenceProblem.Start);
            using SequentialRounds run = new(definition, state);
            foreach (Dictionary<string, string> row in rows)
            {
                run.Advance(int.Parse(row["round"]));
                (state.Row(0, 0)[0] / Reference.Number(row["x0_1"])).ShouldBe(1, 1e-8, $"{rows.Key}, round {row["round"]}");
            }
        }
    }

    [Theory]
    [InlineData(2, 10, 1)]
    [InlineData(4, 100, 1e-200)]
    [InlineData(4, 512, 1e200)]
    public void The_coder_follows_its_formula(int bits, int d, double unit)
    {
        double[] w = Spread(d), expected = PlainCompressors.Of("rotated", bits, w, k => (Signs.Bits(k / 64) >> k & 1) == 1);
        Coded(bits, [.. w.Select(v => unit * v)]).Select(v => v / unit).ShouldBe(expected, 3e-6 * w.Max(Math.Abs));
    }

    [Theory]
    [InlineData(2, 0.125, 0.14)]
    [InlineData(4, 0.008, 0.011)]
    [InlineData(8, 0.00007, 0.00015)]
    public void It_loses_what_rounding_normal_numbers_does(int bits, double least, double most)
    {
        double[] w = Spread(20_011);
        (Coded(bits, w).Zip(w, (c, v) => (c - v) * (c - v)).Sum() / w.Sum(v => v * v)).ShouldBeInRange(least, most);
        Coded(bits, [0, 0, 0]).ShouldAllBe(v => v == 0);
        Coded(bits, [1, double.PositiveInfinity]).ShouldAllBe(v => double.IsNaN(v));
    }

    [Fact]
    public void Go_on_from_a_checkpoint_on_actors_to_the_same_bits_and_allocate_nothing()
    {
        RunDefinition definition = Swarms.Dadao("barbell:8", d: 10).InBits(4);
        using SequentialRuntime whole = new(definition, definition.Start());
        using ActorRuntime rest = new(definition, definition.Start(), new(2, 3));
        using MemoryStream saved = new();
        whole.Advance(20);
        whole.Save(new(saved));
        saved.Position = 0;
        rest.Load(new(saved));
        long before = GC.GetAllocatedBytesForCurrentThread();
        whole.Advance(60);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(1000);
        rest.Advance(60);
        rest.State.Digest().ShouldBe(whole.State.Digest());
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(4, false)]
    [InlineData(8, true)]
    public void Of_long_vectors_have_the_same_bits_block_by_block(int bits, bool flows)
    {
        RunDefinition plain = Swarms.Minibatches("ring:4", d: 2 * 4096 + 301);
        LinearMethod method = flows ? Dadao.Create(0.1, 1000, 1) : new OuterNesterov().Create(0.001);
        RunDefinition whole = In(new WithoutBlocks(new(bits))), blocks = In(new RotatedCoder(bits));
        using SequentialRuntime expected = new(whole, whole.Start()), found = new(blocks, blocks.Start());
        using ActorRuntime onActors = new(blocks, blocks.Start(), new(2, 2));
        foreach (VirtualRuntime run in (VirtualRuntime[])[expected, found, onActors]) run.Advance(5);
        double.IsNormal(found.State.Row(0, 0)[2 * 4096 + 300]).ShouldBeTrue();
        found.State.Digest().ShouldBe(expected.State.Digest());
        onActors.State.Digest().ShouldBe(expected.State.Digest());

        RunDefinition In(Coder coder) => plain with { Method = method with { Compression = new(coder, 1) } };
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Reach_the_optimum_through_storms_deaths_and_returns(bool hasMemory) => Effort.Seeds(40, seed =>
    {
        string graph = ((string[])["ring:8", "path:5", "star:7", "barbell:8"])[seed % 4];
        using Simulation run = new(GraphSpec.Parse(graph, seed), Method, [.. Swarms.Dadao(graph, 10, seed).Objectives], [], new() { Lost = 0.1, Doubled = 0.1, Reordered = 0.1, MeanDelay = 0.02, GradientTime = 0.5 }, seed);
        run.Run(20);
        run.Kill((int)(seed % 5));
        run.Run(40);
        run.Join((int)(seed % 5), 2);
        run.RunTo(1500);
        run.Error().ShouldBeLessThan(1e-9);
        run.Settle();
        run.BothEndsAgree();
        if (!hasMemory) run.Imbalance().ShouldBeLessThan(1e-11);
        foreach (Link link in run.Alive.SelectMany(node => node.Links))
            ReferenceOf(link).ShouldBe(ReferenceOf(run.Nodes[link.Peer]!.Links.Single(back => back.Peer == link.Node)));

        static double[] ReferenceOf(Link link) => ((Cluster.Node.HostRows.CodedEdge)link.Coded!).Reference;

        LinearMethod Method(double chi1) => (hasMemory ? DriftMemory.AddTo(new OuterNesterov().Create(0.03), DriftMemory.Kappa(0.09, 0.5 / chi1)) : Dadao.Create(0.5, 6, chi1))
            with { Compression = new(new RotatedCoder(4), seed) };
    });

    /// <summary>Entries of very different sizes, as layers of a network have them.</summary>
    private static double[] Spread(int d) => [.. Enumerable.Range(1, d).Select(c => Math.Sin(c) * Math.Pow(10, c % 3))];

    private static double[] Coded(int bits, double[] w)
    {
        RotatedCoder coder = new(bits);
        (byte[] code, double[] arrived) = (new byte[coder.Bytes(w.Length)], new double[w.Length]);
        coder.Encode(w, code, Signs);
        coder.Decode(code, arrived, Signs);
        return arrived;
    }

    /// <summary>The same codes, from a coder that takes only whole vectors, and decodes what it has encoded.</summary>
    private sealed record WithoutBlocks(RotatedCoder Inner) : Coder
    {
        public override double Omega => Inner.Omega;

        public override int Bytes(int d) => Inner.Bytes(d);

        public override void Encode(ReadOnlySpan<double> v, Span<byte> code, CounterStream draws) => Inner.Encode(v, code, draws);

        public override void Decode(ReadOnlySpan<byte> code, Span<double> v, CounterStream draws) => Inner.Decode(code, v, draws);
    }

    /// <summary>With the draws of the reference; the code is C(v) itself.</summary>
    private sealed record Plain(string Kind, int Parameter, Queue<int> FirstDraws) : Coder
    {
        public override double Omega => 0;

        public override int Bytes(int d) => sizeof(double) * d;

        public override void Encode(ReadOnlySpan<double> v, Span<byte> code, CounterStream draws)
        {
            FirstDraws.TryDequeue(out int first);
            PlainCompressors.Of(Kind, Parameter, [.. v], k => (first + k) * 0.6180339887498949 % 1 < 0.5).CopyTo(MemoryMarshal.Cast<byte, double>(code));
        }

        public override void Decode(ReadOnlySpan<byte> code, Span<double> v, CounterStream draws) => MemoryMarshal.Cast<byte, double>(code)[..v.Length].CopyTo(v);
    }
}

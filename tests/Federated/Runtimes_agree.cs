using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Federated.Tests;

/// <summary>The same bits from one loop and from actors, on any number of threads, however a run is cut, and after a checkpoint.</summary>
public sealed class Runtimes_agree
{
    private static readonly Problem Problem = new ProblemOptions
    {
        Data = Repository.Data("federated", "dirichlet_softmax.csv"), Loss = "softmax", ClientColumn = "client", Target = "label", L2 = 0.001, Bias = true, Batch = 16,
    }.Build();

    public static TheoryData<string> Cases => [.. All.Keys];

    private static LocalUpdate Local { get; } = new() { Steps = 3, Rate = 0.05 };

    private static Dictionary<string, (FederatedMethod Method, ClientDurations Times)> All { get; } = new()
    {
        ["fedavg"] = (FederatedMethod.FedAvg(Local), ClientDurations.Spread(10, 80)),
        ["async, log-normal, lossy"] = (FederatedMethod.AsyncFedAvg(Local), new(ClientDurations.Spread(10, 80).Nominal, new LogNormalTime(0.7), 0.2)),
        ["fedfix, fedspeed"] = (FederatedMethod.FedFix(Local with { Correction = LocalCorrection.FedSpeed(5, 0.1, 0.7) }, 0.3), ClientDurations.Spread(10, 60)),
        ["fedfix, adam, exponential"] = (FederatedMethod.FedFix(Local with { Optimizer = new Adam() }, 0.3), new(ClientDurations.Spread(10, 60).Nominal, new ExponentialTime())),
        ["async, adam that lasts, lossy"] = (FederatedMethod.AsyncFedAvg(Local with { Optimizer = new Adam(), KeepsState = true }), new(ClientDurations.Spread(10, 80).Nominal, new LogNormalTime(0.7), 0.2)),
        ["fedfix, fedspeed, momentum that lasts"] = (FederatedMethod.FedFix(Local with { Optimizer = new Momentum(), KeepsState = true, Correction = LocalCorrection.FedSpeed(5, 0.1, 0.7) }, 0.3), ClientDurations.Spread(10, 60)),
        ["fedbuff, fedprox"] = (FederatedMethod.FedBuff(Local with { Correction = LocalCorrection.FedProx(0.3), Optimizer = new Momentum() }, 4), ClientDurations.Spread(10, 80)),
        ["nguyen, estimated"] = (FederatedMethod.FedBuff(Local with { Optimizer = new DiffGrad() }, 4, true) with { Weights = new EstimatedWeights() }, ClientDurations.Spread(10, 80)),
        ["fedfix on a ring, fedspeed"] = (FederatedMethod.FedFix(Local with { Correction = LocalCorrection.FedSpeed(5, 0.1, 0.7) }, 0.3), ClientDurations.Spread(10, 60)),
        ["fedfix on a ring, estimated, lossy"] = (FederatedMethod.FedFix(Local, 0.4) with { Weights = new EstimatedWeights() }, new(ClientDurations.Spread(10, 80).Nominal, new ExponentialTime(), 0.2)),
        ["fedbuff, limited, lossy"] = (FederatedMethod.FedBuff(Local, 3) with { Trigger = new BufferTrigger(3) { MaxStaleness = 1, StalenessExponent = 0.5, Concurrency = 6 }, Weights = new EstimatedWeights() }, new(ClientDurations.Spread(10, 80).Nominal, new ExponentialTime(), 0.2)),
        ["latest models, scaffold, lossy"] = (
            FederatedMethod.AsyncFedAvg(Local with { Correction = new Scaffold().With(0) }) with { Combine = CombineRule.LatestModels },
            new(ClientDurations.Spread(10, 80).Nominal, new LogNormalTime(0.7), 0.2)),
        ["poisson, normalised"] = (FederatedMethod.FedAvg(Local, new(SamplingKind.Poisson, 4)) with { Weights = new NormalisedWeights() }, ClientDurations.Spread(10, 80)),
        ["md"] = (FederatedMethod.FedAvg(Local, new(SamplingKind.Multinomial, 4)), ClientDurations.Spread(10, 80)),
        ["uniform, lossy"] = (FederatedMethod.FedAvg(Local, new(SamplingKind.Uniform, 4)), new(ClientDurations.Spread(10, 80).Nominal, new FixedTime(), 0.3)),
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void On_any_number_of_threads(string name)
    {
        string expected = Whole(name);
        foreach ((int threads, int each) in ((int, int)[])[(1, 1), (2, 0), (2, 3), (5, 1)])
        {
            Federation federation = Make(name);
            using ActorFederation run = new(federation, FederationState.Start(federation), new ActorOptions(threads, each));
            run.Advance(4.5);
            run.Advance(20);
            Told(run).ShouldBe(expected, $"{threads} threads, {each} clients an actor");
        }
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void After_a_checkpoint_anywhere(string name)
    {
        string expected = Whole(name);
        foreach (double at in (double[])[0, 0.05, 3.21, 12])
        {
            Federation federation = Make(name);
            using MemoryStream saved = new();
            using (ActorFederation first = new(federation, FederationState.Start(federation), new ActorOptions(2)))
            {
                first.Advance(at);
                first.Save(new BinaryWriter(saved));
            }
            saved.Position = 0;
            using SequentialFederation second = new(federation, FederationState.Start(federation));
            second.Load(new BinaryReader(saved));
            second.Advance(20);
            Told(second).ShouldBe(expected, $"cut at {at}");
        }
    }

    [Fact]
    public void And_a_client_that_throws_ends_the_run_with_its_own_exception()
    {
        Federation federation = Federation.ForHorizon(FederatedMethod.FedAvg(Local), [new Quadratic(1, [1.0]), new Broken()], ClientDurations.Spread(2, 0), 1);
        using ActorFederation run = new(federation, FederationState.Start(federation));
        Should.Throw<ArithmeticException>(() => run.Advance(3)).Message.ShouldBe("broken");
    }

    private static Federation Make(string name) => Federation.ForHorizon(All[name].Method, Problem.Objectives, All[name].Times, 20, seed: 3, graph: name.Contains("ring", StringComparison.Ordinal) ? GraphSpec.Parse("ring:10", 1) : null) with { AverageFrom = 5 };

    private static string Whole(string name)
    {
        Federation federation = Make(name);
        using SequentialFederation run = new(federation, FederationState.Start(federation));
        run.Advance(20);
        run.Rounds.ShouldBeGreaterThan(10);
        return Told(run);
    }

    private static string Told(FederatedRuntime run) =>
        $"{run.State.Digest()} {run.Rounds} {run.Updates} {string.Join(' ', run.State.Server.Weight)} {string.Join(' ', run.State.Server.MeanModel()!)}";

    private sealed class Broken : IObjective
    {
        public int Dimension => 1;
        public double Mu => 1;
        public double L => 1;
        public double Value(ReadOnlySpan<double> x) => 0;
        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => throw new ArithmeticException("broken");
    }
}

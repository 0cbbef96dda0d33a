using Gossip.Methods.Federated;

namespace Gossip.Federated.Tests;

/// <summary>
/// Asynchronous FedAvg and FedFix with the defaults of real time, under one or two conditions of a real cluster, in simulated time.
/// The data are sorted: each of five clients has a parabola around a centre of its own, so the pooled answer has a closed form, and any
/// change of a client's weight moves the model. The seed chooses the processes that are hit, which may hold or replicate the server.
/// </summary>
public class Federated_methods_under_conditions
{
    /// <summary>A run ends at most so many times as far from the pooled answer as the undisturbed run ever is, once that has converged.</summary>
    private const double Tolerance = 2;

    private const int Clients = 5;

    /// <summary>Units of time in which the undisturbed run converges.</summary>
    private const double Convergence = 100;

    /// <summary>Seconds within which all passing conditions are over.</summary>
    private const double Passing = 9;

    private static readonly LocalUpdate s_local = new() { Steps = 1, Rate = 0.005 };

    public enum Condition
    {
        None,
        CheapGradients,
        SlowClient,
        SlowLink,
        ThinLink,
        LossyLink,
        HealingLink,
        Pause,
        KillAndReturn,
    }

    public static TheoryData<string, Condition, Condition> Cells => [.. AllCells.Few()];

    private static IEnumerable<(string, Condition, Condition)> AllCells =>
        from method in (string[])["async-fedavg", "fedfix"]
        from first in Enum.GetValues<Condition>()
        from second in Enum.GetValues<Condition>()
        where first < second
        select (method, first, second);

    [Theory]
    [MemberData(nameof(Cells))]
    public void End_as_near_the_pooled_answer_as_the_undisturbed_run(string method, Condition first, Condition second)
    {
        double limit = Tolerance * s_undisturbed[method].Value;
        Effort.Seeds(20, seed =>
        {
            using LiveSimulation run = Converged(method, seed);
            Disturb(run, first, run.Below(Clients));
            Disturb(run, second, run.Below(Clients));

            double farthest = Math.Max(Farthest(run, () => run.Now, Passing), Farthest(run, () => run.Time, Convergence));

            Distance(run).ShouldBeLessThan(limit);
            // While a client is dead, the others rightly head for their own optimum.
            if (second != Condition.KillAndReturn)
                farthest.ShouldBeLessThan(limit);
        });
    }

    /// <summary>The oldest process holds the server, and the next two replicate it at first.</summary>
    [Theory]
    [InlineData(Condition.SlowClient, 0)]
    [InlineData(Condition.SlowClient, 1)]
    [InlineData(Condition.SlowLink, 1)]
    [InlineData(Condition.SlowLink, 3)]
    [InlineData(Condition.ThinLink, 2)]
    public void Let_the_other_clients_keep_their_pace(Condition condition, int hit)
    {
        using LiveSimulation run = Converged("async-fedavg", seed: 1);
        double before = UpdatesInTenSeconds();

        Disturb(run, condition, hit);

        UpdatesInTenSeconds().ShouldBeGreaterThan(0.85 * before);

        double UpdatesInTenSeconds()
        {
            long earlier = run.Server!.State.Updates[4];
            run.Run(run.Now + 10);
            return run.Server.State.Updates[4] - earlier;
        }
    }

    [Fact]
    public void Time_a_link_anew_that_has_slowed()
    {
        using LiveSimulation run = Converged("async-fedavg", seed: 1);
        Disturb(run, Condition.SlowLink, 4);
        run.Run(run.Now + 5);
        (long updates, int sent) = (run.Server!.State.AllUpdates, run.Lengths.Sum());

        run.Run(run.Now + 20);

        // An update and a model travel for each local round.
        double messagesEach = (double)(run.Lengths.Sum() - sent) / (run.Server.State.AllUpdates - updates);
        messagesEach.ShouldBeLessThan(2.1);
    }

    /// <summary>With clients of equal speed, each update has the weight 1.</summary>
    [Fact]
    public void Give_a_very_slow_client_its_share_in_small_steps()
    {
        using LiveSimulation run = Start(FederatedMethod.AsyncFedAvg(s_local), seed: 1);
        run.RoundSeconds = client => client == 2 ? 2 : 0.01;

        run.Run(60);

        run.History().Max(each => each.Record.Update.Weight).ShouldBeInRange(1.4, 1.5);
        Surrogate.Normalised(run.Server!.State.Weight).ShouldBe([0.2, 0.2, 0.2, 0.2, 0.2], 0.01);
        run.Notices.Single(line => line.Contains("is slow", StringComparison.Ordinal)).ShouldContain("client 2");
    }

    [Fact]
    public void Go_on_without_a_client_whose_updates_are_all_too_stale_and_name_it()
    {
        BufferTrigger limited = new(1) { MaxStaleness = 12 };
        using LiveSimulation run = Start(FederatedMethod.AsyncFedAvg(s_local) with { Trigger = limited }, seed: 1);
        run.RoundSeconds = client => client == 4 ? 1 : 0.05;

        run.Run(30);

        run.Notices.Single(line => line.Contains("max-staleness", StringComparison.Ordinal)).ShouldContain("client 4");
        run.Server!.State.Model[..2].ToArray().ShouldBe(Toy.Mean([1, 2, 3, 4, 0]), 0.05);
    }

    /// <summary>How far each method's undisturbed run strays from the pooled answer, once it has converged.</summary>
    private static readonly Dictionary<string, Lazy<double>> s_undisturbed = new()
    {
        ["async-fedavg"] = new(() => Undisturbed("async-fedavg")),
        ["fedfix"] = new(() => Undisturbed("fedfix")),
    };

    private static double Undisturbed(string method)
    {
        using LiveSimulation run = Converged(method, seed: 1);
        double farthest = Farthest(run, () => run.Time, Convergence);
        // The start is 1.9 away, and the loss of any one client moves the optimum by more than 0.13.
        farthest.ShouldBeLessThan(0.1);
        return farthest;
    }

    private static LiveSimulation Start(FederatedMethod method, ulong seed)
    {
        FederatedMethod estimated = method with { Weights = new EstimatedWeights() };
        LiveSimulation run = new(estimated, ClientDurations.Spread(Clients, 0), Clients, seed, trouble: 0, isMeasured: true);
        run.FollowNeeds();
        return run;
    }

    private static LiveSimulation Converged(string method, ulong seed)
    {
        LiveSimulation run = Start(method == "fedfix" ? FederatedMethod.FedFix(s_local, 0.25) : FederatedMethod.AsyncFedAvg(s_local), seed);
        run.RoundSeconds = _ => 0.05;
        Farthest(run, () => run.Time, Convergence);
        return run;
    }

    private static void Disturb(LiveSimulation run, Condition condition, int hit)
    {
        run.Uplinks.TryAdd(hit, new());
        (LiveSimulation.Uplink link, Func<int, double> seconds) = (run.Uplinks[hit], run.RoundSeconds!);
        switch (condition)
        {
            case Condition.CheapGradients:
                run.RoundSeconds = _ => 1e-4;
                break;
            case Condition.SlowClient:
                run.RoundSeconds = client => client == hit ? 0.25 : seconds(client);
                break;
            case Condition.SlowLink:
                link.Delay += 0.15;
                break;
            case Condition.ThinLink:
                link.Occupation = 0.04;
                break;
            case Condition.LossyLink:
                link.Loss = 0.1;
                break;
            case Condition.HealingLink:
                link.Delay += 0.15;
                run.After(Passing - 1, () => link.Delay -= 0.15);
                break;
            case Condition.Pause:
                run.Freeze(hit, seconds: 3);
                break;
            case Condition.KillAndReturn:
                run.Kill(hit);
                run.After(3, () => run.Restart());
                break;
        }
    }

    /// <summary>Runs until a clock has gone on by a span, and returns the model's largest distance from the pooled answer meanwhile.</summary>
    private static double Farthest(LiveSimulation run, Func<double> clock, double span)
    {
        double farthest = 0;
        for (double end = clock() + span; clock() < end; run.Run(run.Now + 0.02))
            if (run.Server is not null)
                farthest = Math.Max(farthest, Distance(run));
        return farthest;
    }

    private static double Distance(LiveSimulation run)
    {
        ReadOnlySpan<double> x = run.Server.ShouldNotBeNull().State.Model;
        return double.Hypot(x[0] - Toy.Different.Optimum[0], x[1] - Toy.Different.Optimum[1]);
    }
}

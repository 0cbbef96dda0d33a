using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Jobs of whole processes under the accidents of a <see cref="Schedule"/>. All seconds are simulated.</summary>
public sealed class Drawn_accidents
{
    /// <summary>Errors are squares, and DADAO's swing by some factor without any accident.</summary>
    private const double ErrorFactor = 10;

    /// <summary>
    /// Five times the distance. Where curvatures differ much, the nodes first move apart after a return, as they do after the start.
    /// </summary>
    private const double RiseFactor = 25;

    private const double TimeFactor = 1.2;

    /// <summary>With <c>GOSSIP_SCHEDULES=2000</c>, a long run draws so many, in about an hour.</summary>
    internal static ulong Count =>
        ulong.TryParse(Environment.GetEnvironmentVariable("GOSSIP_SCHEDULES"), out ulong count) ? count : Effort.Of(50UL, 120UL);

    /// <summary>In this schedule, a machine hears the others for some seconds while they do not hear it. It then trains alone.</summary>
    [Fact]
    public Task Give_no_weight_to_a_machine_that_nobody_hears() => World.With(768, async world =>
        {
            Play play = await new Schedule(768).Play(world);

            play.Accidents.ShouldContain(each => each.Accident.Kind == Mishap.Mute);
            play.RiseAtReturns().ShouldBeLessThan(RiseFactor);
        });

    /// <summary>In this schedule, each eviction after a machine is given up hits the model as it swings back from the one before.</summary>
    [Fact]
    public Task Do_not_swing_the_model_up_after_the_optimum_has_changed() => World.With(1535, async world =>
        {
            Play play = await new Schedule(1535).Play(world);

            play.Accidents.Count(each => each.Accident.Kind == Mishap.Term).ShouldBeGreaterThan(3);
            play.ResultOverBest().ShouldBeLessThan(ErrorFactor);
        });

    [Fact]
    public async Task Never_cost_the_best_model_nor_much_more_time_than_waiting()
    {
        foreach (ulong seed in World.Seeds(Count))
        {
            Schedule schedule = new(seed);
            Play play = null!;
            await World.With(seed, async world =>
            {
                play = await schedule.Play(world);
                play.RiseAtReturns().ShouldBeLessThan(RiseFactor, $"{schedule}");
                if (schedule.EndsByTime)
                    play.ResultOverBest().ShouldBeLessThan(ErrorFactor, $"{schedule}");
                else
                    Fleet.Distance(play.Fleet.Result!, play.Fleet.Optimum).ShouldBeLessThan(1e-8, $"{schedule}");
            });

            double seconds = play.Ended - play.Began;
            // No quiet job is faster than its limit of speed, so most need not be played.
            if (schedule.EndsByTime && seconds <= TimeFactor * (schedule.LeastSeconds + play.Waited))
                continue;
            double waiting = await schedule.QuietSeconds() + play.Waited;
            seconds.ShouldBeLessThanOrEqualTo(TimeFactor * waiting, $"GOSSIP_SEED={seed}: {schedule}");
        }
    }
}

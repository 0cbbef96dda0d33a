using Gossip.Nodes.Actors;

namespace Gossip.Nodes.Tests;

/// <summary>Gradients come at random moments, and share the processors of a machine where they outnumber them.</summary>
public sealed class A_machines_speed
{
    [Fact]
    public void Is_its_processors_over_the_seconds_of_a_gradient_however_busy_it_is() => Effort.Seeds(200, seed =>
        {
            Random random = new((int)seed);
            (int processors, int steps, double load) = (random.Next(1, 9), random.Next(5, 50), 0.1 + 0.8 * random.NextDouble());
            Steps clock = new();
            SpeedMeter meter = new(clock) { Processors = processors };
            meter.Hold(nodes: 8);
            List<(double Mark, double Left)> running = [];

            for (; clock.Count < 10_000; clock.Count++)
            {
                running.FindAll(task => task.Left <= 1e-9).ForEach(task => meter.End(task.Mark, gradients: 1));
                running.RemoveAll(task => task.Left <= 1e-9);
                for (int processor = 0; processor < processors; processor++)
                {
                    if (random.NextDouble() < load / steps)
                        running.Add((meter.Begin(), steps));
                }
                running = running.ConvertAll(task => task with { Left = task.Left - Math.Min(1, (double)processors / running.Count) });
            }

            // A gradient ends only with a step of the clock.
            meter.Speed!.Value.ShouldBeInRange(processors * 100.0 / (steps + 1), processors * 100.0 / steps * (1 + 1e-6));
        });

    private sealed class Steps : TimeProvider
    {
        public long Count { get; set; }

        public override long TimestampFrequency => 100;

        public override long GetTimestamp() => Count;
    }
}

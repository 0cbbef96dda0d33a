using System.Diagnostics;
using Akka.Actor;
using Gossip.Methods;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>
/// Takes a node's gradients, on threads where numeric work cannot keep messages waiting. A speed below one makes it take
/// as many times longer.
/// </summary>
internal sealed class GradientActor(IObjective objective, double speed, double[] x, double[] gradient) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        long began = Stopwatch.GetTimestamp();
        int steps = (message as Steps)?.Plan.Rates.Count ?? 1;
        Exception? failure = null;
        try
        {
            if (message is Steps some) Take(some);
            else objective.Gradient(x, (long)message, gradient);
        }
#pragma warning disable CA1031 // whatever an objective throws is the node's to tell
        catch (Exception cause)
#pragma warning restore CA1031
        {
            failure = cause;
        }
        double seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        if (speed < 1) FineSleep.For(seconds / speed - seconds);
        Sender.Tell(new GradientDone(seconds / steps / Math.Min(1, speed), failure), Self);
    }

    /// <summary>Leaves the sum of the steps' gradients: the way that the model has gone, over the step size.</summary>
    private void Take(Steps steps)
    {
        double rate = steps.Plan.Rates[0];
        x.CopyTo(gradient, 0);
        steps.Device.Take(steps.Plan, gradient);
        Vectors.SubtractFrom(x, gradient);
        Vectors.Scale(rate == 0 ? 0 : 1 / rate, gradient);
    }

    /// <summary>Asks for several steps of one size on a device, instead of one gradient.</summary>
    internal sealed record Steps(DeviceSteps Device, StepPlan Plan);
}

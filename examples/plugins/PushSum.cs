using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;

/// <summary>
/// Stochastic gradient push (Assran et al., 2019). In each round, a node sends half of its mass to one random neighbour. The round's
/// matrix is thus directed, and only its columns add up to 1. A node's model is its sum divided by its mass, which removes that bias.
/// A plug-in can only send to all neighbours, so a run counts two exchanges on every edge in each round.
/// </summary>
[Choice("push-sum", "a gradient step, and then half of the mass goes to one neighbour")]
public sealed record PushSum([Key("the step size; default 1/(10L)", Name = "step-size", Least = 0)] double? Rate = null) : RoundOptions
{
    // A node has two rows. The second holds two numbers, so the model needs at least two coefficients.
    private const int Model = 0;
    private const int Notes = 1;
    private const int Mass = 0;
    private const int Receiver = 1;

    public override Traits Traits => Traits.Biased;

    public override RoundMethod Build(IGossipFacts facts)
    {
        double rate = Rate ?? facts.Step(0.1);
        // A node learns its neighbours from a gossip step, so one comes first.
        RoundStep send = RoundStep.Gossip([Combination.Row(Model), Combination.Row(Notes)]);
        return new()
        {
            Name = "push-sum",
            Rows = ["x", "notes"],
            Rounds =
            [
                [send, RoundStep.Local(1, node => Push(node, rate)), send, RoundStep.Local(0, Receive)],
            ],
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0],
            Start = [1, 0],
        };
    }

    private static void Push(RoundNode node, double rate)
    {
        ref double mass = ref node.At(Notes, Mass);
        if (node.Round == 0)
            mass = 1;
        Span<double> gradient = node.Spare();
        node.Gradient(node.Row(Model), gradient);
        // The paper divides by any mass, which makes the steps of a light node too long.
        Vectors.Add(-rate / Math.Max(1, mass), gradient, node.Row(Model));
        Draws draws = node.Random();
        node.At(Notes, Receiver) = node.Neighbours[draws.Below(node.Neighbours.Length)];
        mass /= 2;
    }

    private static void Receive(RoundNode node)
    {
        ref double mass = ref node.At(Notes, Mass);
        foreach (int sender in node.Neighbours)
        {
            ReadOnlySpan<double> notes = node.Heard(sender, Notes);
            if (notes[Receiver] != node.Number)
                continue;
            mass += notes[Mass];
            Vectors.Mix(notes[Mass] / mass, node.Heard(sender, Model), node.Row(Model));
        }
    }
}

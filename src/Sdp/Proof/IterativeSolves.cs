using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.Proof;

/// <summary>G by conjugate gradients to eight digits, which is enough for the margins of a cautious plan.</summary>
internal sealed class IterativeSolves(RatedGraph rated) : IPseudoInverse
{
    private readonly ConjugateGradients _solver = new(new(rated), 1e-8);

    public double Lambda2 => _solver.Lambda2(1e-5);

    public void Solve(double[][] columns) => _solver.Solve(columns);
}

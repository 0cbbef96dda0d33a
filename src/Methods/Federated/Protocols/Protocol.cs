using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>
/// What a server and its clients do in a round of FedAvg beyond models and updates: who takes part, which rows make a gradient, what the sum becomes.
/// It runs with one server in virtual time.
/// </summary>
public abstract record Protocol
{
    /// <summary>Whether an update has to be −η times one gradient, and to arrive unchanged. Then local steps, compression and lies are refused.</summary>
    public virtual bool SendsGradients => false;

    /// <summary>Whether the model decides who takes part. Then all that foresees the rounds is refused.</summary>
    public virtual bool ChoosesClients => false;

    /// <summary>Whether runs get the column <c>batch</c>, from <see cref="ProtocolRun.Batch"/>.</summary>
    public virtual bool ChoosesBatches => false;

    /// <summary>Whether its server hides rows by the noise of <see cref="ProtocolFacts.Privacy"/>. With other protocols, privacy is refused.</summary>
    public virtual bool IsPrivate => false;

    /// <summary>What so many rounds of a private protocol cost: Gaussian releases without sampling, of which one with the sensitivity s counts s².</summary>
    public virtual double Releases(long rounds) => rounds;

    /// <summary>What is wrong with the rest of the experiment, by whole keys such as <c>method.sampling</c>.</summary>
    public virtual IEnumerable<Mistake> Mistakes(FedAvg method, ProtocolFacts facts) => [];

    /// <summary>The protocol before its first round.</summary>
    public abstract ProtocolRun Start(ProtocolFacts facts);
}

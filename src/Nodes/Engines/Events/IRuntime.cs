namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// Runs a run in virtual time. Every node handles its own events strictly in order, so the numbers are the same on
/// every runtime, whatever the number of threads and however the run is cut into slices.
/// </summary>
internal interface IRuntime : IDisposable
{
    /// <summary>The name an experiment file knows it by.</summary>
    string Name { get; }

    /// <summary>All events earlier than this have happened, and no other.</summary>
    double Time { get; }

    /// <summary>Gradient events so far.</summary>
    long Gradients { get; }

    /// <summary>Exchanges so far; both directions together count once.</summary>
    long Exchanges { get; }

    /// <summary>The rows of all nodes; to be read between calls only.</summary>
    StateVectors State { get; }

    /// <summary>Vectors of length d sent so far, those of both directions.</summary>
    long VectorsSent { get; }

    /// <summary>Runs every event earlier than <paramref name="until"/>.</summary>
    void Advance(double until);

    /// <summary>Writes all that a later run needs to go on from here. Clocks need nothing: they are functions of the seed.</summary>
    void Save(BinaryWriter to);

    /// <summary>Goes on from what <see cref="Save"/> of any runtime of the same run wrote; call it before the first slice.</summary>
    void Load(BinaryReader from);
}

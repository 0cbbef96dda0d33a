using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// The server's part of SCAFFOLD in real time: c = Σ pᵢcᵢ, kept up by the changes of cᵢ that come with the updates.
/// A cᵢ is lost with its process, and an update may be discarded; c would then be wrong for ever. So every change names the one before it.
/// Where the server has missed one, or a client has gone, an era begins: c and all cᵢ start from zero, as at the start of the run.
/// </summary>
/// <remarks>A model is followed by c and the era. An update is followed by the change of cᵢ, the era, and the local round of the change before.</remarks>
internal sealed class ServerControl
{
    /// <summary>Stands for the local round of a cᵢ that is still zero.</summary>
    public const double Never = -1;

    private readonly Federation _federation;
    private readonly int _dimension;

    /// <summary>The control of the first era.</summary>
    public ServerControl(Federation federation)
    {
        (_federation, _dimension) = (federation, federation.Dimension);
        Numbers = new double[Size(federation)];
        LastChanges.Fill(Never);
    }

    /// <summary>c, the era, and the local round of each client's last change, as replicas keep them.</summary>
    public double[] Numbers { get; }

    private ref double Era => ref Numbers[_dimension];

    private Span<double> LastChanges => Numbers.AsSpan(_dimension + 1);

    /// <summary>The length of <see cref="Numbers"/>; 0 for a method without controls.</summary>
    public static int Size(Federation federation) => IsIn(federation) ? federation.Dimension + 1 + federation.Clients : 0;

    /// <summary>How many numbers follow a model.</summary>
    public static int AfterModel(Federation federation) => IsIn(federation) ? federation.Dimension + 1 : 0;

    /// <summary>How many numbers follow an update.</summary>
    public static int AfterUpdate(Federation federation) => IsIn(federation) ? federation.Dimension + 2 : 0;

    /// <summary>Whether a method has controls.</summary>
    public static bool IsIn(Federation federation) => federation.Method.Local.Correction.HasControls;

    /// <summary>Takes what follows the update of a client's local round.</summary>
    public void Receive(int client, long round, ReadOnlySpan<double> numbers)
    {
        if (numbers[_dimension] != Era)
            return;
        if (numbers[_dimension + 1] != LastChanges[client])
        {
            BeginEra();
            return;
        }
        for (int k = 0; k < _dimension; k++)
            Numbers[k] += _federation.Importance[client] * numbers[k];
        LastChanges[client] = round;
    }

    /// <summary>Begins an era where c has a part of a client that is absent, and says whether it did.</summary>
    public bool Forget(ReadOnlySpan<bool> isPresent)
    {
        for (int client = 0; client < isPresent.Length; client++)
        {
            if (isPresent[client] || LastChanges[client] == Never)
                continue;
            BeginEra();
            return true;
        }
        return false;
    }

    /// <summary>Writes what follows a model, from <see cref="Numbers"/> as they were kept. c becomes the mean over the clients that are present.</summary>
    public void Write(ReadOnlySpan<double> kept, ReadOnlySpan<bool> isPresent, Span<double> to)
    {
        double share = 1;
        for (int client = 0; client < isPresent.Length; client++)
            share -= isPresent[client] ? 0 : _federation.Importance[client];
        for (int k = 0; k < _dimension; k++)
            to[k] = share > 0 ? kept[k] / share : 0;
        to[_dimension] = kept[_dimension];
    }

    private void BeginEra()
    {
        Numbers.AsSpan(0, _dimension).Clear();
        LastChanges.Fill(Never);
        Era++;
    }
}

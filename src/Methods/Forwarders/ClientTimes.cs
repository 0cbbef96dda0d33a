using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Methods.Federated;

/// <summary>The earlier name of <see cref="ClientDurations"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClientTimes
{
    private readonly ClientDurations _present;

    public ClientTimes(IReadOnlyList<double> Nominal, TimeLaw Law, double DropOut = 0) => _present = new(Nominal, Law, DropOut);

    private ClientTimes(ClientDurations present) => _present = present;

    public int Clients => _present.Clients;

    public double DropOut
    {
        get => _present.DropOut;
        init => _present = _present with { DropOut = value };
    }

    public bool IsRandom => _present.IsRandom;

    public TimeLaw Law
    {
        get => _present.Law;
        init => _present = _present with { Law = value };
    }

    public IReadOnlyList<double> Nominal
    {
        get => _present.Nominal;
        init => _present = _present with { Nominal = value };
    }

    public (double Time, bool IsLost) Draw(ulong seed, int client, long k) => _present.Draw(seed, client, k);

    public double Mean(int client) => _present.Mean(client);

    public double[]? Ticks(double interval) => _present.Ticks(interval);

    public static ClientTimes Spread(int clients, double percent) => Gossip.Methods.Federated.ClientDurations.Spread(clients, percent);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator ClientDurations?(ClientTimes? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator ClientTimes?(ClientDurations? present) => present is null ? null : new(present);
}

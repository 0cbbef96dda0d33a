using System.Runtime.InteropServices;

namespace Gossip.Methods.Federated;

/// <summary>A <see cref="BatchGrowth"/> at work, in rounds that wait for all their clients.</summary>
internal sealed class GrowingBatches(BatchGrowth rule, int clients)
{
    private double _noise;

    /// <summary>B, which goes to clients with the model.</summary>
    public int Size { get; private set; } = rule.First;

    /// <summary>What comes back with each client's update: B times its variance.</summary>
    public double[] Noise { get; } = new double[clients];

    /// <summary>A client's update has come, and counts ω.</summary>
    public void Receive(int client, double weight) => _noise += weight * weight * Noise[client];

    /// <summary>The round ends with D = Σ ωᵢδᵢ, padded.</summary>
    public void Test(ReadOnlySpan<double> displacement) => (Size, _noise) = (rule.After(Size, _noise, Vectors.Dot(displacement, displacement)), 0);

    /// <summary>Writes all of it.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Size);
        to.Write(_noise);
        to.Write(MemoryMarshal.AsBytes<double>(Noise));
    }

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    public void Load(BinaryReader from)
    {
        (Size, _noise) = (from.ReadInt32(), from.ReadDouble());
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Noise.AsSpan()));
    }
}

using System.Security.Cryptography;

namespace Gossip.Nodes.Tests;

public class A_digest
{
    [Fact]
    public void Is_the_sha256_of_all_rows()
    {
        using StateVectors state = With(0.25);
        state.Digest().ShouldBe(Convert.ToHexStringLower(SHA256.HashData([.. state.AllRows().SelectMany(row => row).SelectMany(BitConverter.GetBytes)])));
    }

    /// <summary>a + b and b + a are other NaNs where both are one, and runtimes may add the two ends of an edge in either order.</summary>
    [Theory]
    [InlineData(0x7FF8_0000_0000_0000)]
    [InlineData(0x7FFF_FFFF_E000_0000)]
    public void Does_not_tell_one_nan_from_another(long bits)
    {
        using StateVectors one = With(double.NaN), other = With(BitConverter.Int64BitsToDouble(bits)), infinite = With(double.PositiveInfinity), later = With(double.NaN);
        other.Digest().ShouldBe(one.Digest());
        infinite.Digest().ShouldNotBe(one.Digest());

        double[][] rows = later.AllRows();
        rows[1][^1]++;
        later.StartFrom(rows);
        later.Digest().ShouldNotBe(one.Digest());
    }

    private static StateVectors With(double number)
    {
        StateVectors state = Swarms.Dadao("path:2").Start();
        double[][] rows = state.AllRows();
        rows[1][1] = number;
        state.StartFrom(rows);
        return state;
    }
}

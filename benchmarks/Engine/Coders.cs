using Gossip.Methods.Messages;

namespace Gossip.Benchmarks.Engine;

/// <summary>How many bytes of doubles a core turns into codes and back, beside a copy of them.</summary>
internal static class Coders
{
    private const int D = 1_000_000;

    public static void Print(int rounds)
    {
        double[] v = [.. Enumerable.Range(0, D).Select(k => Math.Sin(k))], back = new double[D];
        foreach (RotatedCoder coder in (RotatedCoder[])[new(8), new(4), new(2)])
        {
            byte[] code = new byte[coder.Bytes(D)];
            double[] rates = Meter.Rates(rounds, Of("encode", () => coder.Encode(v, code, new(1))), Of("decode", () => coder.Decode(code, back, new(1))), Of("copy", () => v.CopyTo(back, 0)));
            Console.WriteLine($"{coder.Bits} bits, d = {D}: encode {rates[0]:F1} GB/s, decode {rates[1]:F1} GB/s, memory copy {rates[2]:F1} GB/s");
        }
    }

    private static Meter Of(string name, Action work) => new(name, () =>
    {
        work();
        return D * sizeof(double) / 1e9;
    });
}

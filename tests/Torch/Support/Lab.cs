using System.Buffers.Binary;
using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;

namespace Gossip.Torch.Tests;

/// <summary>A folder with small images of three classes as CSV and IDX, in which experiments run.</summary>
internal sealed class Lab : IDisposable
{
    public const int Side = 8, Classes = 3;

    public Lab(int rows = 240)
    {
        Draws draws = new CounterStream(5, RandomStreamId.Solver, 1).From();
        byte[] pixels = new byte[rows * Side * Side], labels = new byte[rows];
        for (int r = 0; r < rows; r++)
        {
            labels[r] = (byte)(r % Classes);
            for (int k = 0; k < Side * Side; k++)
            {
                // a bright row, a bright column, or a bright square, in noise
                int i = k / Side, j = k % Side;
                bool bright = labels[r] switch { 0 => i == 2 + r % 4, 1 => j == 2 + r % 4, _ => i is > 2 and < 6 && j is > 2 and < 6 };
                pixels[r * Side * Side + k] = (byte)Math.Clamp((bright ? 170 : 40) + 45 * draws.Normal(), 0, 255);
            }
        }
        Write("images-idx3-ubyte", [0, 0, 8, 3, .. Int(rows), .. Int(Side), .. Int(Side), .. pixels]);
        Write("labels-idx1-ubyte", [0, 0, 8, 1, .. Int(rows), .. labels]);
        File.WriteAllLines(this["rows.csv"], Enumerable.Range(0, rows).Select(r =>
            string.Join(',', pixels.Skip(r * Side * Side).Take(Side * Side).Select(p => (p / 255.0).ToString(CultureInfo.InvariantCulture))) + $",{labels[r]}"));
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("gossip-torch-").FullName;

    public string this[string file] => Path.Combine(Folder, file);

    public void Write(string file, byte[] bytes) => File.WriteAllBytes(this[file], bytes);

    public Summary Run(string yaml, string output = "out", params string[] changes) =>
        Runner.Run(Experiment.Parse(Paper.Of(yaml), this["experiment.yaml"], changes), new() { Folder = this[output] }).Summary;

    /// <summary>The message of what is refused before anything is written.</summary>
    public string Refusal(string yaml)
    {
        string message = Should.Throw<InputException>(() => Run(yaml, "refused")).Message;
        Directory.Exists(this["refused"]).ShouldBeFalse();
        message.ShouldNotContain("\n");
        return message.Replace(Folder + Path.DirectorySeparatorChar, "", StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static byte[] Int(int value)
    {
        byte[] four = new byte[4];
        BinaryPrimitives.WriteInt32BigEndian(four, value);
        return four;
    }
}

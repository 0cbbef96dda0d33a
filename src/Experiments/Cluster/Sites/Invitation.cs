using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments.Yaml;
using Gossip.Nodes.Wire;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>All that a site needs beside its own data, as one YAML file (docs/how-to/train-across-sites.md has the format).</summary>
/// <param name="Seeds">The sites that the others contact first.</param>
/// <param name="Experiment">The experiment, without any path of the machine that invites.</param>
/// <param name="Files">The files that the experiment names, by name.</param>
internal sealed record Invitation(IReadOnlyList<PeerAddress> Seeds, YamlMappingNode Experiment, IReadOnlyDictionary<string, byte[]> Files)
{
    /// <summary>What stands in the place of the data: each site names its own table.</summary>
    public const string OwnTable = "own-table";

    /// <summary>The largest invitation, in bytes.</summary>
    public const int MostBytes = 100_000_000;

    private const string Mark = "gossip-invitation",
        Expected = "a file that 'gossip invite' wrote";

    private const int Format = 1;

    /// <summary>The secret of the run; null where sites have certificates.</summary>
    public string? Secret { get; init; }

    /// <summary>The certificate of the authority whose members may take part, as PEM; null where sites share a secret.</summary>
    public string? Authority { get; init; }

    /// <summary>A hash that tells this invitation from others.</summary>
    public string Id => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(ToText())), 0, 16);

    /// <summary>Whether a file looks like an invitation.</summary>
    public static bool IsAt(string path) =>
        File.Exists(path) && InputFile.Lines(path, Expected).Take(5).Any(line => line.StartsWith($"{Mark}:", StringComparison.Ordinal));

    /// <exception cref="InputException">The file is no invitation, or one of a later version.</exception>
    public static Invitation Read(string path)
    {
        YamlMappingNode root = Document.Load(InputFile.Text(path, Expected, MostBytes), path) as YamlMappingNode ?? [];
        if (!int.TryParse(Word(root, Mark), out int format) || At(root, "experiment") is not YamlMappingNode experiment)
            throw InputException.At(path, "another kind of file", Expected);
        FileFormat.Require(path, format, Format);
        Dictionary<string, byte[]> files = [];
        foreach ((YamlNode name, YamlNode content) in (At(root, "files") as YamlMappingNode)?.Children ?? new YamlMappingNode().Children)
            files[$"{name}"] = InvitationFiles.IsPlainName($"{name}")
                ? Content(content, path)
                : throw InputException.At($"{path}: files", $"'{name}'", "a name without folders");
        Invitation read = new(PeerAddress.ParseAll(Word(root, "seeds") ?? "", $"{path}: seeds"), experiment, files)
        {
            Secret = Word(root, "secret"),
            Authority = Word(root, "authority"),
        };
        return read.Seeds.Count > 0 && (read.Secret ?? read.Authority) is not null
            ? read
            : throw InputException.At(path, "no seeds, or neither a secret nor an authority", Expected);
    }

    /// <summary>Writes the invitation so that only its owner can read it.</summary>
    public void Write(string path)
    {
        FileStreamOptions options = new() { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        string unfinished = $"{path}.{Environment.ProcessId}.tmp";
        try
        {
            using (FileStream file = new(unfinished, options))
                file.Write(Encoding.UTF8.GetBytes(ToText()));
            File.Move(unfinished, path, overwrite: true);
        }
        catch (Exception error) when (error is DirectoryNotFoundException or UnauthorizedAccessException || Directory.Exists(path))
        {
            throw InputException.At(path, "a place that cannot be written to", "a file in a writable folder");
        }
        finally
        {
            if (File.Exists(unfinished))
                File.Delete(unfinished);
        }
    }

    public string ToText()
    {
        YamlMappingNode root = new() { { Mark, $"{Format}" }, { "seeds", string.Join(',', Seeds) } };
        if (Secret is not null)
            root.Add("secret", Secret);
        if (Authority is not null)
            root.Add("authority", new YamlScalarNode(Authority) { Style = ScalarStyle.Literal });
        root.Add("experiment", Experiment);
        if (Files.Count > 0)
            root.Add(
                "files",
                new YamlMappingNode(Files.Select(file => KeyValuePair.Create<YamlNode, YamlNode>(file.Key, NodeOf(file.Value))))
            );
        StringWriter text = new() { NewLine = "\n" };
        text.WriteLine("# Send this file to the sites alone: whoever has it can take part.");
        text.WriteLine("# Each site runs: gossip join FILE --data TABLE --name SITE");
        new YamlStream(new YamlDocument(root)).Save(text, assignAnchors: false);
        return text.ToString();
    }

    /// <summary>Text stays readable where it comes back as the same bytes; all else is Base64.</summary>
    private static YamlNode NodeOf(byte[] content)
    {
        string text = Encoding.UTF8.GetString(content);
        bool isText =
            System.Text.Unicode.Utf8.IsValid(content)
            && !text.Any(c => (char.IsControl(c) && c is not ('\n' or '\t')) || c is '\uFEFF' or '\u2028' or '\u2029');
        return isText
            ? new YamlScalarNode(text) { Style = ScalarStyle.Literal }
            : new YamlMappingNode { { "base64", Convert.ToBase64String(content) } };
    }

    private static byte[] Content(YamlNode node, string path) =>
        node switch
        {
            YamlScalarNode text => Encoding.UTF8.GetBytes(text.Value ?? ""),
            YamlMappingNode coded when Word(coded, "base64") is { } digits && System.Buffers.Text.Base64.IsValid(digits) =>
                Convert.FromBase64String(digits),
            _ => throw InputException.At($"{path}: files", "a damaged file", Expected),
        };

    private static YamlNode? At(YamlMappingNode section, string key) =>
        section.Children.TryGetValue(key, out YamlNode? value) ? value : null;

    private static string? Word(YamlMappingNode section, string key) => (At(section, key) as YamlScalarNode)?.Value;
}

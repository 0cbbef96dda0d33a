using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Runs.Config.Yaml;
using Gossip.Wire;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Gossip.Sites;

/// <summary>All that a site needs beside its own data, as one YAML file (docs/reference/sites.md has the format).</summary>
/// <param name="Seeds">The sites that the others contact first.</param>
/// <param name="Experiment">The experiment, without any path of the machine that invites.</param>
/// <param name="Files">The files that the experiment names, by name.</param>
internal sealed record Invitation(IReadOnlyList<PeerAddress> Seeds, YamlMappingNode Experiment, IReadOnlyDictionary<string, byte[]> Files)
{
    /// <summary>The largest invitation, in bytes.</summary>
    public const int MostBytes = 100_000_000;

    private const string Mark = "gossip-invitation",
        Expected = "a file that 'gossip invite' wrote";

    /// <summary>The format with <see cref="Members"/>, which earlier releases refuse. Other invitations keep the format 1.</summary>
    private const int ListFormat = 2;

    /// <summary>Who may come; null where a secret or an authority admits.</summary>
    public IReadOnlyList<ListedMember>? Members { get; private init; }

    /// <summary>What tells two invitations with the same members apart, so that each starts its own run.</summary>
    private string? Serial { get; init; }

    /// <summary>The secret of the run; null where sites have keys or certificates.</summary>
    public string? Secret { get; init; }

    /// <summary>The certificates of the authorities whose members may take part, as PEM; null where sites have keys or a secret.</summary>
    public string? Authority { get; init; }

    /// <summary>A hash that tells this invitation from others.</summary>
    public string Id => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(ToText())), 0, 16);

    public static InputException TooLarge(string place) =>
        InputException.At(place, "files that are too large for an invitation", $"at most {MostBytes / 1_000_000} MB in all");

    /// <summary>Whether a file looks like an invitation.</summary>
    public static bool IsAt(string path)
    {
        using StreamReader? text = File.Exists(path) ? InputFile.Skim(path, Expected) : null;
        return Enumerable.Range(0, 5).Any(_ => text?.ReadLine()?.StartsWith($"{Mark}:", StringComparison.Ordinal) == true);
    }

    /// <exception cref="InputException">The file is no invitation, or one of a later version.</exception>
    public static Invitation Read(string path)
    {
        (YamlMappingNode root, int format, YamlMappingNode experiment) = Load(path);
        FileFormat.Require(path, format, ListFormat);
        Dictionary<string, byte[]> files = [];
        foreach ((YamlNode name, YamlNode content) in (At(root, "files") as YamlMappingNode)?.Children ?? new YamlMappingNode().Children)
            files[$"{name}"] = InvitationFiles.IsPlainName($"{name}")
                ? Content(content, path)
                : throw InputException.At(
                    $"{path}: files",
                    $"'{name}'",
                    $"a name without folders, of at most {InvitationFiles.LongestName} bytes"
                );
        Invitation read = new(PeerAddress.ParseAll(Word(root, "seeds") ?? "", $"{path}: seeds"), experiment, files)
        {
            Secret = Word(root, "secret"),
            Authority = Word(root, "authority"),
        };
        if (format == ListFormat || At(root, "members") is not null)
        {
            if (format != ListFormat || At(root, "members") is not { } members || (read.Secret ?? read.Authority) is not null)
                throw InputException.At(path, "a list of members that was added, removed or mixed with a secret or an authority", Expected);
            read = read with { Members = InvitedMembers.Read(members, path), Serial = Word(root, "serial") };
        }
        return read.Seeds.Count > 0 && (read.Members is not null || (read.Secret ?? read.Authority) is not null)
            ? read
            : throw InputException.At(path, "no seeds, or no members, secret or authority", Expected);
    }

    /// <summary>The same invitation for these members alone, without a secret or an authority.</summary>
    public Invitation For(IReadOnlyList<ListedMember> members) =>
        this with
        {
            Members = members,
            Serial = RandomNumberGenerator.GetHexString(16, lowercase: true),
            Secret = null,
            Authority = null,
        };

    /// <summary>Writes the invitation so that only its owner can read it.</summary>
    public void Write(string path) => PrivateFile.Write(path, Encoding.UTF8.GetBytes(ToText()));

    public string ToText()
    {
        YamlMappingNode root = new() { { Mark, $"{(Members is null ? 1 : ListFormat)}" }, { "seeds", string.Join(',', Seeds) } };
        if (Serial is not null)
            root.Add("serial", Serial);
        if (Members is not null)
            root.Add("members", new YamlSequenceNode(Members.Select(member => new YamlScalarNode(InvitedMembers.LineOf(member)))));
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
        if (Members is null)
            text.WriteLine("# Send this file to the sites alone: whoever has it can take part.");
        text.WriteLine($"# Each site runs: gossip join FILE --data TABLE {(Members is null ? "--name SITE" : "--key KEY")}");
        new YamlStream(new YamlDocument(root)).Save(text, assignAnchors: false);
        return text.ToString();
    }

    /// <summary>Parses the file. Mail programs wrap lines, change spaces and cut texts off, which YAML alone explains badly or misses.</summary>
    private static (YamlMappingNode Root, int Format, YamlMappingNode Experiment) Load(string path)
    {
        string text = InputFile.Text(path, Expected, MostBytes);
        bool wasInvitation = text.Contains($"{Mark}:", StringComparison.Ordinal);
        YamlMappingNode root;
        try
        {
            root = Document.Load(text, path) as YamlMappingNode ?? [];
        }
        catch (InputException mistake) when (wasInvitation)
        {
            throw Changed(mistake.Message);
        }
        if (!int.TryParse(Word(root, Mark), out int format) || At(root, "experiment") is not YamlMappingNode experiment)
            throw wasInvitation ? Changed("it has no format or no experiment") : InputException.At(path, "another kind of file", Expected);
        // Files of format 1 have always been accepted without YAML's mark for the end of a document.
        if (format == ListFormat && !text.Contains("\n...", StringComparison.Ordinal))
            throw Changed("its last line, '...', is missing");
        return (root, format, experiment);

        InputException Changed(string how) =>
            InputException.At(path, $"an invitation that was changed or cut off ({how})", $"{Expected}; have it sent as an attachment");
    }

    /// <summary>Text stays readable where it comes back as the same bytes; all else is Base64.</summary>
    private static YamlNode NodeOf(byte[] content)
    {
        string text = Encoding.UTF8.GetString(content);
        bool isText =
            System.Text.Unicode.Utf8.IsValid(content)
            && !text.Any(c => (char.IsControl(c) && c is not ('\n' or '\t')) || c is '\uFEFF' or '\u2028' or '\u2029');
        YamlScalarNode literal = new(text) { Style = ScalarStyle.Literal };
        return isText && ComesBack(literal) ? literal : new YamlMappingNode { { "base64", Convert.ToBase64String(content) } };
    }

    /// <summary>YAML changes some texts, or cannot read them again, such as one whose first line has only spaces.</summary>
    private static bool ComesBack(YamlScalarNode text)
    {
        using StringWriter written = new() { NewLine = "\n" };
        YamlMappingNode files = new() { { "file", text }, { "next", "file" } };
        new YamlStream(new YamlDocument(new YamlMappingNode { { "files", files } })).Save(written, assignAnchors: false);
        try
        {
            return (Document.Load(written.ToString(), "an invitation")?["files"]["file"] as YamlScalarNode)?.Value == text.Value;
        }
        catch (InputException)
        {
            return false;
        }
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

using System.CommandLine;
using System.Security.Cryptography.X509Certificates;
using Gossip.Core;
using Gossip.Hosting.Node;
using Gossip.Sites;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip key</c>.</summary>
internal static class KeyCommand
{
    private static readonly Argument<string> s_name = new("NAME") { Description = "The name of this site in the study." };

    private static readonly Option<bool> s_relay = new("--relay") { Description = "The key is for a relay, which has no data." };

    private static readonly Option<string> s_out = new("--out")
    {
        Description = "The key's file. A key that is there already is kept. Default: NAME.key.",
        HelpName = "FILE",
    };

    public static Command Create()
    {
        Command command = new("key", "Make this site's key, and print the line by which an invitation admits it.")
        {
            s_name,
            s_relay,
            s_out,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        Options.RefuseAsArgument(parsed.GetValue(s_name), parsed.CommandResult.Command);
        string name = ProcessSettings.Name(parsed.GetValue(s_name)!, s_name.Name);
        string path = parsed.GetValue(s_out) is { Length: > 0 } given ? given : UsualFile(name);
        bool isNew = !File.Exists(path);
        if (isNew)
            PrivateFile.Write(path, SiteKey.Make());
        using X509Certificate2 key = SiteKey.Read(path);
        Console.Error.WriteLine(
            $"{path}: {(isNew ? "a new key" : "the key that was there")}. It stays here; send only this line to whoever invites:"
        );
        Console.Out.WriteLine(InvitedMembers.LineOf(new(name, parsed.GetValue(s_relay), SiteKey.FingerprintOf(key))));
        return ExitCode.Done;
    }

    private static string UsualFile(string name) =>
        InvitationFiles.IsPlainName(name) && !name.EndsWith(".key", StringComparison.Ordinal)
            ? $"{name}.key"
            : throw InputException.At(s_name.Name, $"'{name}'", "the site's name, such as bern; --out names the key's file");
}

using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.InCluster;
using Gossip.Sites;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip invite</c>.</summary>
internal static class InviteCommand
{
    private static readonly Argument<string> s_file = new("FILE") { Description = "The experiment file. Its data need not be here." };

    private static readonly Option<string> s_seeds = new("--seeds")
    {
        Description = "The sites that the others contact first; one is enough.",
        HelpName = "HOST:PORT,...",
    };

    private static readonly Option<string?> s_sites = new("--sites")
    {
        Description = "The number of sites, for a file without a graph.",
        HelpName = "N",
    };

    private static readonly Option<string> s_out = new("--out")
    {
        Description = "The invitation to write. One that is there is moved aside. Default: the run's name with .gossip.",
        HelpName = "FILE",
    };

    private static readonly Option<string> s_members = new("--members")
    {
        Description = "Admit only these sites and relays: the lines that 'gossip key' has printed for them. No secret is made.",
        HelpName = "FILE",
    };

    private static readonly Option<string> s_authority = new("--authority")
    {
        Description = "Admit the holders of certificates from the authorities in this file, instead of making a secret.",
        HelpName = "FILE",
    };

    public static Command Create()
    {
        Command command = new("invite", "Write the one file that sites need to train together, each on its own data.")
        {
            s_file,
            s_seeds,
            s_sites,
            s_out,
            s_members,
            s_authority,
            Execution.Set,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string file = parsed.GetValue(s_file)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        IReadOnlyList<PeerAddress> seeds = PeerAddress.ParseAll(parsed.GetValue(s_seeds) ?? "", s_seeds.Name);
        if (seeds.Count == 0)
            throw InputException.At(
                s_seeds.Name,
                "nothing",
                "host:port of a site that all others can reach, such as bern.example.org:4053"
            );
        if (parsed.GetValue(s_members) is not null && parsed.GetValue(s_authority) is not null)
            throw InputException.At(s_members.Name, $"{s_authority.Name} too", "one of the two");
        IEnumerable<Change> changes = (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption);
        (Invitation invitation, Experiment experiment) = Invitations.Make(
            file,
            changes,
            seeds,
            parsed.GetValue(s_authority),
            Options.Whole(parsed, s_sites)
        );
        if (parsed.GetValue(s_members) is { } members)
            invitation = invitation.For(InvitedMembers.Read(members, experiment));
        string path = parsed.GetValue(s_out) ?? $"{experiment.Name}.gossip";
        if (File.Exists(path) && !Invitation.IsAt(path))
            throw InputException.At(s_out.Name, $"'{path}', which is another kind of file", "a new name");
        if (Unpacking.NameOf(path) != path)
            throw InputException.At(s_out.Name, $"'{path}', the name of a compressed file", "a name such as study.gossip");
        Invitations.TryOut(invitation, file);
        if (File.Exists(path))
            Console.Error.WriteLine($"note: an earlier invitation was here, and is kept as {MoveAside(path)}");
        invitation.Write(path);
        foreach (string note in experiment.Choices)
            Console.Error.WriteLine($"note: {note}");
        Console.Out.WriteLine(Instructions(path, invitation, experiment));
        return ExitCode.Done;
    }

    /// <summary>Sites may still need an invitation, since their checkpoints belong to it. Returns its new name.</summary>
    private static string MoveAside(string path)
    {
        string aside = Enumerable
            .Range(1, int.MaxValue)
            .Select(k => Path.ChangeExtension(path, $"earlier{(k == 1 ? "" : $"-{k}")}{Path.GetExtension(path)}"))
            .First(name => !Path.Exists(name));
        DiskFile.Move(path, aside, overwrite: false);
        return aside;
    }

    private static string Instructions(string path, Invitation invitation, Experiment experiment)
    {
        IEnumerable<string>? listed = invitation.Members?.Where(member => !member.IsRelay).Select(member => member.Name);
        string[] sites = [.. listed ?? NodeCount.GraphOf(experiment)?.Names ?? []];
        string names = sites.Length > 0 ? $" ({WordList.Of(sites, 8)})" : "";
        string carried = invitation.Files.Count == 0 ? "" : $", with {string.Join(", ", invitation.Files.Keys)}";
        string programs = InvitationFiles.Programs(invitation.Experiment).Any() ? " --allow-programs" : "";
        string certificate = invitation.Authority is null ? "" : " --certificate FILE";
        string join =
            $"gossip join {Path.GetFileName(path)} {(experiment.Serves ? "--http HOST:PORT" : "--data TABLE")} {(listed is null ? "--name SITE" : "--key KEY")}{programs}{certificate}";
        IEnumerable<string> atSeeds = invitation.Seeds.Select(seed => $"At {seed.Host}:\n  {join} --port {seed.Port}");
        return $"""
            {path}: an invitation to {experiment.Name} for {NodeCount.Of(experiment)} sites{names}{carried}
            Send it to these sites alone{(invitation.Secret is null ? "" : ": it holds the run's secret")}.
            {string.Join('\n', atSeeds)}
            At every other site:
              {join}
            A site that can open no port adds --outbound-only. A seed without data takes --relay instead of --data.
            """;
    }
}

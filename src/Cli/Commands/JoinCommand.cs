using System.CommandLine;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Yaml;
using Gossip.Sites;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip join</c>.</summary>
internal static class JoinCommand
{
    private const string HowToConsent = "--allow-programs, once you have read it in the invitation; a dry run runs nothing even then";

    private static readonly Argument<string> s_file = new("INVITATION") { Description = "The file that 'gossip invite' wrote." };

    private static readonly NodeOption s_data = new("data", "FILE", "This site's table. A program finds the path in OBJECTIVE_DATA.");

    private static readonly NodeOption s_name = new(
        "name",
        "NAME",
        "This site's name, the same at every start. Default: the name of its key or certificate, or the machine's name."
    );

    private static readonly NodeOption s_host = new(
        "host",
        "ADDRESS",
        "The address to listen on. Default: the one that leads to the first seed."
    );

    private static readonly NodeOption s_port = new(
        "port",
        "PORT",
        "The one port of this site; at a seed, the seed's port. Default: any free port."
    );

    private static readonly Option<string> s_out = new("--out")
    {
        Description = "The folder for the results. Default: runs/<name>.",
        HelpName = "DIR",
    };

    private static readonly Option<bool> s_dryRun = new("--dry-run")
    {
        Description = "Print the whole experiment and all that would leave this site, without connecting or running its code.",
    };

    private static readonly Option<bool> s_allowPrograms = new("--allow-programs")
    {
        Description = "Run the programs and plug-ins that the invitation names, with your rights.",
    };

    private static readonly Option<bool> s_relay = new("--relay")
    {
        Description = "Take part without data, as the meeting point of sites that cannot open a port. It runs until Ctrl-C.",
    };

    public static Command Create()
    {
        Command command = new("join", "Train with the other sites of an invitation on this site's own data, and write the common model.")
        {
            s_file,
            s_data.Option,
            s_name.Option,
            s_out,
            s_dryRun,
            s_allowPrograms,
            GuardOptions.Columns,
            GuardOptions.MinCount,
            GuardOptions.AllowIds,
            s_host.Option,
            s_port.Option,
            NodeOptions.OutboundOnly,
            s_relay,
        };
        foreach (NodeOption option in NodeOptions.OfSites)
            command.Add(option.Option);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        ClusterProcess.PrepareThreads();
        string file = parsed.GetValue(s_file)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        Invitation invitation = Invitation.Read(file);
        GossipNodeOptions options = NodeOptions.Of(parsed, s_name, s_host, s_port) with
        {
            Data = s_data.Of(parsed),
            Folder = parsed.GetValue(s_out),
            AllowPrograms = parsed.GetValue(s_allowPrograms),
            Guards = GuardOptions.Of(parsed),
            Changes = [.. (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption)],
        };
        AnnounceCode(invitation, file, options.AllowPrograms);
        if (parsed.GetValue(s_dryRun))
            return Consent.Withheld(HowToConsent, () => DryRun(invitation, file, options, parsed.GetValue(s_relay)));
        if (parsed.GetValue(s_relay))
            return options.AllowPrograms
                ? Relay(invitation, file, options)
                : Consent.Withheld(HowToConsent, () => Relay(invitation, file, options));
        using GossipNode node = GossipNode.Invited(invitation, file, options, HowToConsent);
        return new ClusterProcess(parsed, node).Run();
    }

    private static int Relay(Invitation invitation, string file, GossipNodeOptions options)
    {
        // The digest of a study leaves out the name of the table.
        InvitedProcess relay = new(invitation, file, options with { Data = "none.csv" });
        ClusterSecurity security = InvitedSecurity.Of(invitation, options.Security);
        string name = relay.Name(security.Certificate, isRelay: true);
        MemberAddress address = relay.Address();
        if (address.IsOutboundOnly || options.Data is not null)
            throw InputException.At(s_relay.Name, address.IsOutboundOnly ? "--outbound-only too" : "--data too", "one of the two");
        if (address.Port == 0)
            throw InputException.At(
                s_port.Option.Name,
                "nothing",
                $"the port at which the sites call this relay, such as {invitation.Seeds[0].Port}"
            );
        byte[] digest = InvitationFiles.InScratch(folder => MemberDigest.Of(relay.Open(folder)));
        return RelayProcess.Run(name, address, security, digest).GetAwaiter().GetResult();
    }

    private static int DryRun(Invitation invitation, string file, GossipNodeOptions options, bool isRelay) =>
        InvitationFiles.InScratch(folder =>
        {
            InvitedProcess site = new(invitation, file, options);
            string name = site.Name(InvitedSecurity.ListedKey(invitation, options.Key), isRelay);
            if (OpenWithoutPlugins(invitation, file, options, folder) is not { } experiment)
            {
                ShowExperiment(invitation, YamlText.Of(invitation.Experiment));
                Console.Out.WriteLine("Only its plug-ins can tell what would leave the site, and a dry run does not load them.");
                return ExitCode.Done;
            }
            SiteTable table = ProgressView.Watch(experiment.Name, "reading", (progress, stop) =>
                SiteTable.Describe(experiment, name, site.Data, options.Guards, new(progress, stop) { Cache = new() })
            );
            if (table.Refusal is { } refusal)
                throw refusal;
            ShowExperiment(invitation, experiment.Source.Resolved());
            foreach (string line in table.Disclosure(experiment, name))
                Console.Out.WriteLine(line);
            return ExitCode.Done;
        });

    /// <summary>Prints an experiment, but not the temporary folder in which it was opened.</summary>
    private static void ShowExperiment(Invitation invitation, string yaml)
    {
        Console.Out.WriteLine($"This site would contact {string.Join(", ", invitation.Seeds)}. Nothing has been sent.");
        Console.Out.WriteLine(InvitedMembers.Admitted(invitation));
        Console.Out.WriteLine("The experiment:");
        foreach (string line in yaml.TrimEnd().Split('\n').Where(line => !line.StartsWith("folder:", StringComparison.Ordinal)))
            Console.Out.WriteLine($"  {ControlCharacters.Show(line.TrimEnd())}");
        foreach ((string name, byte[] content) in invitation.Files)
            Console.Out.WriteLine($"The invitation carries {name} ({content.Length} bytes).");
        foreach (string program in InvitationFiles.Programs(invitation.Experiment))
            Console.Out.WriteLine($"Code can send more than is listed here: {ControlCharacters.Show(program)}");
    }

    /// <summary>The experiment of a dry run; null if it cannot be read without the invitation's plug-ins.</summary>
    private static Experiment? OpenWithoutPlugins(Invitation invitation, string file, GossipNodeOptions options, string folder)
    {
        if (!InvitationFiles.HasPlugins(invitation.Experiment))
            return new InvitedProcess(invitation, file, options).Open(folder);
        _ = Invitations.Checked(invitation, file);
        Invitation without = invitation with { Experiment = new(invitation.Experiment.Where(key => $"{key.Key}" != PluginKey.Name)) };
        try
        {
            return new InvitedProcess(without, file, options).Open(folder);
        }
        catch (InputException mistake)
        {
            Console.Error.WriteLine($"note: without the plug-ins, {mistake.Message}");
            return null;
        }
    }

    /// <summary>Names all code of an invitation at once. <see cref="Consent"/> guards each place where code is loaded or started.</summary>
    private static void AnnounceCode(Invitation invitation, string file, bool isAllowed)
    {
        string programs = string.Join("; ", InvitationFiles.Programs(invitation.Experiment));
        if (programs.Length == 0)
            return;
        if (!isAllowed)
            throw Consent.Refusal(file, programs, HowToConsent);
        Console.Error.WriteLine($"note: the invitation runs {ControlCharacters.Show(programs)}");
    }
}

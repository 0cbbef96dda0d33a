using System.CommandLine;
using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Sites;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary>What commands share that come to a running cluster from outside: whom to ask, and what lets them in.</summary>
internal static class OutsideOptions
{
    private const int MostSearches = 3;
    public static readonly Argument<string?> File = new("FILE") { Description = "An invitation, for its seeds and whom it admits; or the experiment file, to measure the error where the data of all nodes are here.", Arity = ArgumentArity.ZeroOrOne };
    public static readonly Option<bool> Json = new("--json") { Description = "Print one JSON object on standard output, everything else on standard error." };
    private static readonly NodeOption Seeds = new("seeds", "HOST:PORT,...", "Processes of the cluster to contact, as in their own --seeds; one that answers is enough.");
    private static readonly TimeSpan UsualPatience = TimeSpan.FromSeconds(10);

    /// <summary>Whom to ask, and what lets a command in.</summary>
    public static IEnumerable<Option> Access => ((NodeOption[])[Seeds, NodeOptions.Secret, NodeOptions.SecretFile, NodeOptions.Certificate, NodeOptions.CertificateKey, NodeOptions.CertificatePassword, NodeOptions.Authority]).Select(option => option.Option);

    /// <summary>Whether seeds were given, also by the environment.</summary>
    public static bool HasSeeds(ParseResult parsed) => Seeds.Of(parsed) is not null;

    /// <summary>The invitation that stands for seeds and secret where none are given; null for none.</summary>
    public static string? InvitationOfEnvironment => ProcessSettings.ValueOf("invitation");

    /// <summary>Adds the options to a command.</summary>
    public static void AddTo(Command command)
    {
        foreach (Option option in Access) command.Add(option);
        command.Add(NodeOptions.Key.Option);
        command.Add(Json);
    }

    /// <summary>The experiment, where one was given.</summary>
    public static Experiment? Experiment(ParseResult parsed)
    {
        string? file = parsed.GetValue(File);
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        return file is null || Invitation.IsAt(file) ? null : Gossip.Experiments.Experiment.Read(file, parsed.GetValue(Execution.Set) ?? []);
    }

    /// <summary>Comes to the cluster, does something there, and answers with the exit code: failed where nobody is there.</summary>
    public static int Visit(ParseResult parsed, Experiment? experiment, Func<ClusterInspector, CancellationToken, Task<int>> act) => VisitAsync(parsed, experiment, act).GetAwaiter().GetResult();

    /// <summary>What measures the cluster, where an experiment was given and all its data are here; reading its data may take long.</summary>
    public static OutsideMeter? Meter(Experiment? experiment, ClusterInspector visit) => experiment is null ? null
        : ProgressView.Watch(experiment.Name, "reading", (told, stop) => OutsideMeter.Where(experiment, visit.Digest, new() { Told = told, Stop = stop }));

    private static TimeSpan Patience(IReadOnlyList<PeerAddress> seeds) => seeds.Any(DnsCache.MayHold) ? DnsCache.Lifetime : UsualPatience;

    /// <summary>A search that took twice its time has run on an overloaded machine, and says nothing about the cluster: it is repeated.</summary>
    private static async Task<ClusterInspector?> Come(string who, IReadOnlyList<PeerAddress> seeds, ClusterSecurity security, CancellationToken stop)
    {
        for (int searches = 1; ; searches++)
        {
            long began = Stopwatch.GetTimestamp();
            ClusterInspector? visit = await ClusterInspector.Begin(who, seeds, security, Patience(seeds), stop).ConfigureAwait(false);
            if (visit is not null || searches == MostSearches || Stopwatch.GetElapsedTime(began) < 2 * Patience(seeds)) return visit;
        }
    }

    private static async Task<int> VisitAsync(ParseResult parsed, Experiment? experiment, Func<ClusterInspector, CancellationToken, Task<int>> act)
    {
        bool takesFile = parsed.CommandResult.Command.Arguments.Contains(File);
        Invitation? invitation = takesFile && parsed.GetValue(File) is { } file && Invitation.IsAt(file) ? Invitation.Read(file)
            : !HasSeeds(parsed) && InvitationOfEnvironment is { } named ? Invitation.Read(named) : null;
        IReadOnlyList<PeerAddress> seeds = Seeds.Of(parsed) is { } text ? PeerAddress.ParseAll(text, Seeds.Place(parsed))
            : invitation is not null ? invitation.Seeds
            : throw InputException.At("--seeds", "nothing", "host:port of a process of the cluster (or GOSSIP_SEEDS)");
        SecuritySources given = NodeOptions.Security(parsed);
        ClusterSecurity security = invitation is not null ? InvitedSecurity.Of(invitation, given) : experiment is null ? ClusterSecurity.Of(given) : ClusterSecurity.Of(experiment, given);
        using Signals signals = new();
        Task<ClusterInspector?> coming = Come($"gossip {parsed.CommandResult.Command.Name} {Environment.ProcessId}", seeds, security, signals.Token).WaitAsync(signals.Token);
        await Waits.Explain(coming, () => Console.Error.WriteLine($"contacting {string.Join(", ", seeds)} for up to {Patience(seeds).TotalSeconds:0} s")).ConfigureAwait(false);
        ClusterInspector? visit = await coming.ConfigureAwait(false);
        if (visit is null)
        {
            string hint = security is { Secret: null, Certificate: null } ? " (if they use a secret or certificate, pass it here too)" : " (have they ended, are they overloaded, or do they use another secret or certificate?)";
            Console.Error.WriteLine($"error: no process answers at {string.Join(", ", seeds)}{hint}");
            return ExitCode.Failed;
        }
        visit.Waits += Console.Error.WriteLine;
        await using (visit.ConfigureAwait(false)) return await act(visit, signals.Token).ConfigureAwait(false);
    }
}

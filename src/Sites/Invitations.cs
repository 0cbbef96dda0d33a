using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Hosting;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Resolving;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;
using Gossip.Wire;
using YamlDotNet.RepresentationModel;

namespace Gossip.Sites;

/// <summary>From an experiment file to an invitation, and from an invitation to the experiment of a site.</summary>
internal static class Invitations
{
    /// <summary>Makes an invitation, and refuses what its sites could not run.</summary>
    /// <param name="path">The experiment file.</param>
    /// <param name="changes">Changes to the file.</param>
    /// <param name="seeds">The sites that the others contact first.</param>
    /// <param name="sites">The number of sites; null where the file gives it.</param>
    /// <param name="authority">The file of the authority's certificate; null makes a secret.</param>
    public static (Invitation Invitation, Experiment Experiment) Make(
        string path,
        IEnumerable<Change> changes,
        IReadOnlyList<PeerAddress> seeds,
        string? authority,
        int? sites = null
    )
    {
        string text = Experiment.TextOf(path, "an experiment file");
        Change[] all = [.. changes, ProcessPlan.ToCluster("gossip invite"), new("runtime.time", RuntimeSettings.Real, "gossip invite")];
        Document given = Document.Parse(text, path, all);
        all = [.. all, .. sites is { } count ? ForSites(given, path, count) : []];
        Change[] own = [.. all, .. FromOwnRows(text, path, all), .. DataChanges(given.Given, SiteNames.OwnTable, "gossip invite")];
        Experiment experiment = Experiment.Parse(text, path, own);
        Refuse(experiment);
        YamlMappingNode tree = Copy(Document.Parse(text, path, own).Given);
        tree.Children["name"] = experiment.Name;
        tree.Children.Remove("runtime");
        InvitationFiles.RemoveLocal(tree);
        Dictionary<string, byte[]> files = InvitationFiles.Collect(tree, experiment.Folder);
        StoredFile.Close(tree, OpenKeys.Of(experiment));
        InvitationFiles.RefuseLocal(tree, path);
        authority ??= experiment.Cluster.Authority is { } named ? experiment.Locate(named) : null;
        Invitation invitation = new(seeds, tree, files)
        {
            Secret = authority is null ? SecretKey.Make() : null,
            Authority = authority is null ? null : CertificateText(authority),
        };
        return invitation.ToText().Length <= Invitation.MostBytes ? (invitation, experiment) : throw Invitation.TooLarge(path);
    }

    /// <summary>Unpacks an invitation into a folder, and reads its experiment for a site. This loads its plug-ins.</summary>
    /// <param name="invitation">The invitation.</param>
    /// <param name="folder">A folder that holds nothing else.</param>
    /// <param name="data">The site's table; null for none.</param>
    /// <param name="changes">The site's changes.</param>
    /// <param name="place">The invitation's file, for messages.</param>
    public static Experiment Open(Invitation invitation, string folder, string? data, IEnumerable<Change> changes, string place)
    {
        YamlMappingNode tree = Checked(invitation, place);
        InvitationFiles.Unpack(invitation, tree, folder);
        tree.Children["folder"] = Path.GetFullPath(folder);
        Change[] table = [.. DataChanges(tree, data ?? "", "--data")];
        if (table.Length > 0 && data is null)
            throw InputException.At("--data", "nothing", "this site's table, such as --data patients.csv");
        Experiment experiment = Experiment.Parse(YamlText.Of(tree), place, [ProcessPlan.ToCluster("gossip join"), .. changes, .. table]);
        Refuse(experiment);
        return experiment;
    }

    /// <summary>A copy of an invitation's experiment, with the keys of today.</summary>
    /// <exception cref="InputException">It names something of one machine.</exception>
    public static YamlMappingNode Checked(Invitation invitation, string place)
    {
        YamlMappingNode tree = Copy(invitation.Experiment);
        StoredFile.UpgradeInvitation(tree);
        InvitationFiles.RefuseLocal(tree, place);
        return tree;
    }

    /// <summary>Opens an invitation as a site will, so that its sender hears first what every site would refuse.</summary>
    public static void TryOut(Invitation invitation, string place) =>
        InvitationFiles.InScratch(folder => Open(invitation, folder, SiteNames.OwnTable, [], place));

    /// <summary>The name of an invitation's run, which names its folder.</summary>
    public static string NameOf(Invitation invitation, string place) =>
        invitation.Experiment.Children.TryGetValue("name", out YamlNode? name) && InvitationFiles.IsPlainName($"{name}")
            ? $"{name}"
            : throw InputException.At($"{place}: name", $"'{name}'", "a valid folder name, without slashes");

    /// <summary>
    /// The keys that no site may choose by its own rows. They are the purpose that the sender's data imply, the defaults that follow from
    /// their targets, and that sparse files keep their scale.
    /// </summary>
    private static IEnumerable<Change> FromOwnRows(string text, string path, Change[] changes)
    {
        Document file = Document.Parse(text, path, changes);
        file.Survey.StandsForAll = true;
        Givens given = new(file, path, Purpose.Of(file));
        if (given.IsAsWritten && !given.Has(Purposes.Key) && given.Has("problem.data"))
            yield return new(Purposes.Key, Purposes.Paper, path);
        if (given.IsAsWritten || given.IsLive || given.IsNetwork)
            yield break;
        IEnumerable<Default> defaults = given.Files is null ? [] : Experiment.Of(file, path).Source.Defaults ?? [];
        foreach (Default each in defaults.Where(each => each.IsOfTargets))
            yield return new(each.Key, each.Value, path);
        bool isSparse = given.IsSparse || FileKind.OfName(given.Word("problem.data") ?? "") == FileKind.Libsvm;
        if (isSparse && !given.Has("problem.standardise"))
            yield return new("problem.standardise", "false", path);
    }

    /// <summary>The nodes of so many sites, for the method that the file has without them.</summary>
    private static Change[] ForSites(Document file, string path, int sites)
    {
        const string Place = "--sites";
        Givens given = new(file, path, Purpose.Of(file));
        if (given.Has("graph") || given.Has("clients.count"))
            throw InputException.At(Place, "a file that has its nodes", "no --sites, or no graph and no clients.count");
        if (MethodDefaults.Is<Methods.Federated.ServerOptions>(given.Method))
            return [new("clients.count", $"{sites}", Place)];
        Change graph = new("graph", $"complete:{sites}", Place);
        bool isFit = given is { Method: null, IsStream: false, IsNetwork: false, IsPrivate: false, IsForEstimates: false };
        return isFit && !given.IsAsWritten ? [graph, new("method.name", "lbfgs", Place)] : [graph];
    }

    /// <summary>Each site's own table takes the place of the data, and of the keys that would divide them.</summary>
    private static IEnumerable<Change> DataChanges(YamlMappingNode tree, string data, string place)
    {
        if (!tree.Children.TryGetValue("problem", out YamlNode? node) || node is not YamlMappingNode problem)
            yield break;
        if (problem.Children.ContainsKey("command"))
            yield break;
        YamlNode? stream = problem.Children.TryGetValue("stream", out YamlNode? given) ? given : null;
        if (stream is not null && (stream as YamlMappingNode)?.Children.ContainsKey("file") != true)
            yield break;
        yield return new(
            stream is null ? "problem.data" : "problem.stream.file",
            YamlText.Flow(new YamlScalarNode(data)),
            $"{SiteNames.PlaceOfOwnTable} {place}"
        );
        if (problem.Children.ContainsKey("split"))
            yield return new("problem.split", "null", place);
    }

    private static void Refuse(Experiment experiment)
    {
        SupportTable.Require(experiment, RunsOn.Sites, isNew: true);
        if (experiment.Problem is { Loss: null, Stream: null })
            throw experiment.Refusal("problem.loss", $"one of {string.Join(", ", Objectives.ProblemOptions.Losses)}");
        if (experiment.Defaults.Any(usual => usual.Path == "graph") || NodeCount.Of(experiment) is null)
            throw InputException.At(
                experiment.Source.Name,
                "no number of sites",
                "a graph, such as complete:3, clients.count for a method with a server, or --sites"
            );
        TargetUnits.Require(experiment);
        if (experiment.Nodes.Speed is not null && NodeCount.GraphOf(experiment) is { } graph)
            _ = SimulatedMachines.Speeds(experiment, graph);
        if (experiment.Profile.IsOnGraph && experiment.Rates.Plan is null)
            _ = Networks.Rate(experiment, Networks.Graphs(experiment), experiment.LargestChiProduct, null);
        if (experiment.Exchange.Secure == true && experiment.Profile.IsFit && NodeCount.Of(experiment) < 3)
            throw experiment.Refusal("exchange.secure", "false, or at least 3 sites: each of two could subtract its own share");
        if (experiment is { Privacy: not null, Problem.Stream.File: not null, Stop.Rounds: null })
            throw experiment.Refusal("stop.rounds", "a number: with privacy, sites do not tell each other how many rows they have");
        if (experiment is { Privacy: not null, Problem.Network: not null } && Tuning.LeavesScaleOpen(experiment))
            throw experiment.Refusal("problem.scale", "a number: with privacy, no extreme of the rows leaves a site");
        // A method that needs strong convexity refuses such a loss, whatever the rows are.
        if (SiteRules.IsNeverStronglyConvex(experiment) && experiment.Method is Methods.Linear.Dadao)
            _ = GossipSetup.Method(AdaptiveRules.WhereNeeded(experiment, new(0, 1)), new(0, 1), 1, () => 0.5);
    }

    private static string CertificateText(string path) => ClusterCertificate.ReadAuthorities(path).ExportCertificatePems() + "\n";

    /// <summary>A copy of a tree, which shares no node with it.</summary>
    private static YamlMappingNode Copy(YamlMappingNode tree) => (YamlMappingNode)Document.Load(YamlText.Of(tree), "the experiment");
}

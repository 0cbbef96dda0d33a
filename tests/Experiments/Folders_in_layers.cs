using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using Gossip.Experiments.Running;
using Gossip.Experiments.Support.Contracts;
using Gossip.Methods;

namespace Gossip.Experiments.Tests;

/// <summary>The order of the folders in the three large projects. docs/architecture.md says what each folder holds.</summary>
public partial class Folders_in_layers
{
    /// <summary>A folder may use the folders before it.</summary>
    private static readonly Dictionary<string, string[]> s_layers = new()
    {
        ["Objectives"] =
        [
            "Contracts",
            "Kernels",
            "Formulas",
            "Data/Tables",
            "Data/Formats",
            "Losses",
            "Data/Preparation",
            "Models",
            "Likelihoods",
            "Programs",
            "Terms",
            "Privacy",
            "Problems",
            "Measures",
            "Dispatch",
            "Streams",
            "Worth",
        ],
        ["Nodes"] =
        [
            "Engines/Machines",
            "Engines/Clocks",
            "Engines/State",
            "Engines/Events",
            "Engines/Rounds",
            "Engines/Timing",
            "Engines/Federated/Secure",
            "Engines/Federated",
            "Engines/Online",
            "Cluster/Wire",
            "Cluster/Connections",
            "Cluster/Sums",
            "Cluster/Churn",
            "Cluster/Agreements",
            "Cluster/Reports",
            "Cluster/Node",
            "Actors",
            "Cluster/Membership",
            "Cluster/Pacing",
            "Cluster/Process",
            "Cluster/Gossip",
            "Cluster/Server",
            "Cluster/VirtualTime",
            "Cluster/Diagnostics",
        ],
        ["Experiments"] =
        [
            "Cache",
            "Config/Columns",
            "Config/Yaml",
            "Config",
            "Support/Contracts",
            "Drawing",
            "Results",
            "Inputs",
            "Features/Privacy",
            "Features/Robustness",
            "Features/Constraints",
            "Support",
            "Building",
            "Reports",
            "Running",
            "Families/Graphs",
            "Families/Federated",
            "Families/Online",
            "Cluster/Node",
            "Cluster/Members",
            "Cluster/Pools",
            "Cluster/Monitoring",
            "Cluster/Launch",
            "Cluster/Hosting",
            "Products/Studies",
            "Products/Peers",
            "Products/Serving",
            "Products",
            "Tools",
            "Tools/Sweeps",
            "Tools/Listing",
            "Tools/Figures",
            "Tools/Worth",
            "Tools/Doctor",
            "Tools/Designs",
            "Tools/Inspection",
            "Tools/Hosting",
        ],
    };

    /// <summary>The only uses of later folders.</summary>
    private static readonly string[] s_exceptions =
    [
        // Entry points hand over to the reader, and to the method's family.
        "Experiment: ExperimentReader MethodProfile",
        "ExperimentReader: FamilyList",
        "SupportTable: FamilyList",
        "Setup: Family FamilyList",
        "NodeSetup: FamilyList",
        // Advice names a method of another family.
        "FarFromOptimum: FamilyList",
        "GossipFacts: FamilyList",
        "MemberDescription: FamilyList",
        // The experiment lists the keys of the features, and the summary lists their results.
        "Experiment: AuditOptions LocalSettings PrivacySettings",
        "Summary: Dispatch OneProcess PrivacyFacts Sparsity",
        // These look at the properties of the two records.
        "SummaryJson: AuditFault AuditResult Dispatch NodePrice NodePrivacy OneProcess PrivacyFacts Sparsity",
        "KnownKey: Experiment",
        "Column: Summary",
        // Public signatures that a release has had.
        "SetupOptions: Ledger",
        "PrivacyFacts: Setup",
        "Fingerprint: GossipSetup",
        "NodeStates: NodeReport",
        "ILayered: Minibatch Problem",
        "Minibatch: PrivateGradient",
        // An edge knows its remote end without an interface call in the loop of events.
        "EdgeEnd: RemoteEdge",
        // The platform makes the parts that a simulation replaces.
        "Platform: ClockThread IPort TcpPort Ticker",
        // The options of a table carry the sums of all sites.
        "AllSums: FeatureMap RowSums",
    ];

    public static TheoryData<string> Projects => [.. s_layers.Keys];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Use_only_the_folders_before_them(string project)
    {
        Dictionary<string, string> folders = FoldersOfTypes(project);
        folders.Values.Distinct().ShouldBe(s_layers[project], ignoreOrder: true, "every folder has its place in the list");
        string[] upward =
        [
            .. from use in TypeUses.Of(Assembly.Load($"Gossip.{project}"))
            where Layer(use.User) >= 0 && Layer(use.User) < Layer(use.Used)
            select $"{NameOf(use.User)}: {NameOf(use.Used)}",
        ];
        HashSet<string> names = [.. folders.Keys.Select(type => type.Split('.')[^1])];
        string[] allowed = [.. Pairs().Where(pair => names.Contains(pair.User)).Select(pair => $"{pair.User}: {pair.Used}")];
        upward.Except(allowed).ShouldBeEmpty("these use a later folder");
        allowed.Except(upward).ShouldBeEmpty("these exceptions are no longer needed");

        int Layer(Type type) => Array.IndexOf(s_layers[project], folders.GetValueOrDefault($"{type.Namespace}.{NameOf(type)}"));
    }

    /// <summary>The sources are read, since compiled code does not show where a constant came from.</summary>
    [Theory]
    [InlineData("Peers")]
    [InlineData("Serving")]
    // A training loop may join by an invitation.
    [InlineData("Studies", "Products/Peers/PeerStart.cs")]
    public void Let_only_the_list_of_families_and_the_tools_name_a_product(string product, params string[] others)
    {
        string root = Path.Combine(Repository.Root, "src", "Experiments");
        IEnumerable<string> namers =
            from file in Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories)
            let path = Path.GetRelativePath(root, file).Replace('\\', '/')
            where path.Split('/')[0] is not ("obj" or "bin" or "Tools") && !path.StartsWith($"Products/{product}/")
            where File.ReadAllText(file).Contains($"Products.{product}")
            select path;
        namers.ShouldBe(["Products/FamilyList.cs", .. others], ignoreOrder: true);
    }

    [Fact]
    public void Leave_the_question_for_a_family_to_the_rules_the_families_and_the_entry_points()
    {
        Dictionary<string, string> folders = FoldersOfTypes("Experiments");
        IEnumerable<string> askers =
            from test in TypeUses.Tests(typeof(Experiment).Assembly)
            where test.Tested.IsSubclassOf(typeof(Setup)) || (test.Tested.IsAbstract && test.Tested.IsSubclassOf(typeof(MethodOptions)))
            let folder = folders.GetValueOrDefault($"{test.User.Namespace}.{NameOf(test.User)}")
            where folder is not null && folder.Split('/')[0] is not ("Support" or "Families" or "Products")
            select NameOf(test.User);
        askers.Distinct().ShouldBe(["NodeSetup"], ignoreOrder: true);
    }

    /// <summary>The flags of a profile also name a family. This list may only get shorter.</summary>
    [Fact]
    public void Let_no_further_type_ask_the_flags_of_a_family()
    {
        const string Known =
            "ClusterRunner Disclosure Experiment FarFromOptimum MemberCluster MemberMeter MemberRecord NetworkModels Networks NodeSetup "
            + "OneProcess ProcessPlan RunOutput RunTrials Runner Terms Tuning Valuation";
        Dictionary<string, string> folders = FoldersOfTypes("Experiments");
        IEnumerable<string> askers =
            from type in TypeUses.Readers(typeof(MethodProfile), "IsFit", "IsOfPeers", "HasServer", "IsOnline")
            let folder = folders.GetValueOrDefault($"{type.Namespace}.{NameOf(type)}")
            where
                folder is not null && folder.Split('/')[0] is not ("Support" or "Families" or "Products") && !NameOf(type).EndsWith("Rules")
            select NameOf(type);
        askers.Order(StringComparer.Ordinal).ShouldBe(Known.Split(' '));
    }

    /// <summary>Shared code asks the contracts of a process instead. The page only shows the reports of other processes.</summary>
    [Fact]
    public void Let_at_most_25_lines_outside_the_files_of_the_pool_ask_for_one()
    {
        string root = Path.Combine(Repository.Root, "src");
        string[] askers =
        [
            .. from file in Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories)
            let path = Path.GetRelativePath(root, file).Replace('\\', '/')
            where !Regex.IsMatch(path, @"^Dashboard/|/(obj/|bin/|Pool|Deal)")
            from line in File.ReadLines(file)
            where Regex.IsMatch(line, @"[iI]sOfPool|IsDealt|AnyNodes|\bPool(\?| is )") && !Regex.IsMatch(line, @"^\s*(//|public .*bool )")
            select $"{path}: {line.Trim()}",
        ];
        askers.Length.ShouldBeInRange(1, 25, string.Join('\n', askers));
    }

    private static IEnumerable<(string User, string Used)> Pairs() =>
        from line in s_exceptions
        let parts = line.Split(": ")
        from used in parts[1].Split(' ')
        select (parts[0], used);

    internal static string NameOf(Type type) => type.Name.Split('`')[0];

    /// <summary>The folder of each type by its full name. The migrations of stored data stand outside the layers.</summary>
    internal static Dictionary<string, string> FoldersOfTypes(string project)
    {
        string root = Path.Combine(Repository.Root, "src", project);
        Dictionary<string, string> folders = [];
        foreach (string file in Directory.EnumerateFiles(root, "*.cs", SearchOption.AllDirectories))
        {
            string folder = Path.GetRelativePath(root, Path.GetDirectoryName(file)!).Replace('\\', '/');
            if (folder.Split('/')[0] is "obj" or "bin" or "Stored")
                continue;
            string text = File.ReadAllText(file);
            foreach (Match type in Declaration().Matches(text))
                folders[$"{Namespace().Match(text).Groups[1]}.{type.Groups[1]}"] = folder;
        }
        return folders;
    }

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"^(?:public|internal)[a-z ]* (?:class |record |struct |interface |enum |delegate \S+ )(\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();
}

using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using Gossip.Methods;
using Gossip.Runs.Running;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>The order of the folders in some libraries. Between projects, their references hold it.</summary>
public partial class Folders_in_layers
{
    /// <summary>A folder may use the folders before it.</summary>
    private static readonly Dictionary<string, string[]> s_layers = new()
    {
        ["Data"] = ["Formulas", "Tables", "Formats", "Preparation"],
        ["Objectives"] =
        [
            "Contracts",
            "Kernels",
            "Losses",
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
            "Engines/Simulated",
            "Engines/Clocks",
            "Engines/State",
            "Engines/Events",
            "Engines/Rounds",
            "Engines/Timing",
            "Engines/Federated/Secure",
            "Engines/Federated",
            "Engines/Online",
            "Cluster",
            "Cluster/Sums",
            "Cluster/Churn",
            "Cluster/Agreements",
            "Cluster/Reports",
            "Cluster/Node",
            "Actors",
            "Cluster/Membership",
            "Cluster/Pacing",
            "Cluster/Process",
            "Cluster/OnGraph",
            "Cluster/Server",
            "Cluster/VirtualTime",
            "Cluster/Diagnostics",
        ],
    };

    /// <summary>The only uses of later folders.</summary>
    private static readonly string[] s_exceptions =
    [
        // Public signatures that a release has had.
        "NodeStates: NodeReport",
        "ILayered: Minibatch Problem",
        "Minibatch: PrivateGradient",
        // An edge knows its remote end without an interface call in the loop of events.
        "EdgeEnd: RemoteEdge",
        // The platform makes the parts that a simulation replaces.
        "Platform: ClockThread IPort TcpPort Ticker",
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

    /// <summary>Public types keep the namespaces that users' programs name.</summary>
    [Fact]
    public void Give_their_name_to_the_namespace_of_internal_types()
    {
        IEnumerable<string> strays =
            from file in Directory.EnumerateFiles(Repository.PathOf("src"), "*.cs", SearchOption.AllDirectories)
            let path = Path.GetRelativePath(Repository.PathOf("src"), file).Split(Path.DirectorySeparatorChar)
            where !path.Contains("obj") && !path.Contains("bin")
            let text = File.ReadAllText(file)
            where Namespace().Match(text) is { Success: true } own && own.Groups[1].Value != $"Gossip.{string.Join('.', path[..^1])}"
            where !Declaration().Matches(text).Any(type => type.Value.StartsWith("public", StringComparison.Ordinal))
            select string.Join('/', path);
        strays.ShouldBeEmpty();
    }

    [Fact]
    public void Leave_the_question_for_a_family_to_the_rules_and_the_families()
    {
        IEnumerable<string> askers = SharedTypesAmong(library =>
            from test in TypeUses.Tests(library)
            where test.Tested.IsSubclassOf(typeof(Setup)) || (test.Tested.IsAbstract && test.Tested.IsSubclassOf(typeof(MethodOptions)))
            select test.User
        );
        askers.ShouldBeEmpty();
    }

    /// <summary>The flags of a profile also name a family. This list may only get shorter.</summary>
    [Fact]
    public void Let_no_further_type_ask_the_flags_of_a_family()
    {
        const string Known =
            "Disclosure Experiment FarFromOptimum LaunchedTraining MemberCluster MemberMeter MemberRecord NetworkModels Networks "
            + "OneProcess ProcessPlan RunOutput RunTrials Runner Terms Tuning Valuation";
        IEnumerable<string> askers = SharedTypesAmong(library =>
            TypeUses.Readers(library, typeof(MethodProfile), "IsFit", "IsOfPeers", "HasServer", "IsOnline")
        );
        askers.Where(name => !name.EndsWith("Rules")).ShouldBe(Known.Split(' '), ignoreOrder: true);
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

    /// <summary>The names of the found types that all families share.</summary>
    private static IEnumerable<string> SharedTypesAmong(Func<Assembly, IEnumerable<Type>> find) =>
        from project in (string[])["Runs", "Hosting", "Experiments"]
        let folders = FoldersOfTypes(project)
        from type in find(Assembly.Load($"Gossip.{project}")).Distinct()
        where
            folders.GetValueOrDefault($"{type.Namespace}.{NameOf(type)}")?.Split('/')[0]
                is not (null or "Support" or "Resolving" or "Families")
        select NameOf(type);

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

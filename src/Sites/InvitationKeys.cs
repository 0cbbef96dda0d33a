using Gossip.Runs.Config.Yaml;

namespace Gossip.Sites;

/// <summary>What the value of a key means for a site that gets it in an invitation.</summary>
internal enum KeyRole
{
    /// <summary>A number or a word, which opens no file and starts nothing.</summary>
    Setting,

    /// <summary>It may name a file, which the invitation must then carry.</summary>
    File,

    /// <summary>It names code, which runs only with the site's consent.</summary>
    Code,

    /// <summary>It stands for the site's own table.</summary>
    Table,

    /// <summary>It concerns one machine, so no invitation may have it.</summary>
    Local,
}

/// <summary>The role of every key of an experiment. An invitation with any other key is refused, so a new key must be listed here.</summary>
internal static class InvitationKeys
{
    /// <summary>Each line has a section, and some of its keys. A line that begins with a colon has keys of the file itself.</summary>
    private const string Settings = """
        : name purpose seed format method problem models local clients actors messages exchange privacy cluster nodes links stop record
        : checkpoint
        method: name step-size decay warm-up memory kappa outer curvature optimism averaging map diameter gradient-bound smoothness
        method: strong-convexity exp-concavity beta ridge mixing schedule deviation multi-consensus as-published aggregation-weights
        method: server-step-size server aggregator local upper-step-size period warm-start validation shared particles alpha lambda dt
        method: sigma isotropic spread gossip-steps consensus-step chi1 falling-mu constants sampling sample protocol buffer clients
        method: interval steps radius directions queries window length nugget features tolerance penalty penalty-growth standard-errors
        method: largest-step-size weight-decay rho shape domain combine momentum max-staleness staleness-exponent concurrency cluster
        method: rank sharing noise arms local-steps
        method.shape: kind power smoothing
        method.outer: kind step-size beta
        method.domain: kind ball box ellipsoid radius simplex
        method.server: kind tau beta beta2 every energy optimism averaging diameter gradient-bound
        method.aggregator: kind clip liars nearest-neighbour-mixing
        method.local: steps epochs step-size decay warm-up shape optimizer beta beta2 epsilon weight-decay density gap free eta normalised
        method.local: window damping inner target-step state clip batch batch-noise correction proximal ascent mix
        method.local.shape: kind power smoothing
        method.protocol: kind initial test bound first largest as-published rows clients pacing a b rounds every difference-clip split row
        problem: loss delta outputs units target client-column classes positive columns drop categories dates missing header decimal l2
        problem: split test scale standardise bias batch stream mu l model returns hidden shape device dtype mixed-precision devices
        problem: timeout regulariser domain free-intercept offset row-weights reference features perturbation means deviations sheet
        problem: encoding not-missing deterministic time formula codes rank points low high whiten decorrelate
        problem.split: kind alpha shares classes
        problem.stream: input loss delta outputs units dimension sigma heterogeneity batch order passes label-shift-periods kind
        problem.stream: feature-rotation features classes on-invalid-line devices timeout amplitude corrupted-rounds periods segments
        problem.stream: rank points low high labels hash-bits open-ids id-lifetime generation count-unit
        problem.regulariser: kind elastic-net l1-ratio positive group groups l1 nuclear
        problem.domain: kind ball at-least at-most box ellipsoid radius simplex
        problem.features: gates
        problem.perturbation: kind radius norm steps step-size train
        graph: every draws link-failure parallel part weight sheet encoding ends columns decimal
        edge-rates: total objective gap local-steps
        clients: count distribution sigma lost-updates weights reweighting
        clients.reweighting: kind tau first-tau cooldown
        actors: nodes-per-actor
        messages: name bits codebooks levels
        exchange: bits clip adaptive-clip secure
        privacy: epsilon noise delta protects clip adaptive-clip generator levels levels-from-rows
        cluster: time-scale min-time-scale checkpoint-every screening stable-after wait-to-start wait-for-return exclude
        cluster.screening: longest jump exclude
        nodes: speed speed-correction gradient-times sigma downtime attack overlap timed-gradients
        nodes.downtime: fraction mean-duration file
        nodes.attack: kind value nodes factor
        links: latency gradient-ms bandwidth timing ends columns decimal
        start: far-levels
        stop: error time rounds at-once
        record: every at events state formats pictures optimum measures average-from predictions one-process curvature
        record.curvature: name damping absolute
        checkpoint: every
        """;

    private const string Files = """
        : graph edge-rates start
        method.shape: norms
        method.local.shape: norms
        problem.domain: equality quadrics
        problem.features: directions
        local: domain
        graph: spec schedule
        edge-rates: kind costs caps budgets
        clients: round-times
        start: kind from
        links: latencies
        record: comparators
        """;

    private const string Code = """
        : plugins
        problem: command module
        problem.stream: command
        """;

    private const string Tables = """
        problem: data
        problem.stream: file
        """;

    private const string Local = """
        : folder runtime replay-events
        problem: after
        runtime: kind threads processes time
        replay-events: file
        cluster: checkpoint secret-file certificate certificate-key authority
        """;

    /// <summary>The roles by the paths of the keys, such as <c>problem.l2</c>.</summary>
    public static IReadOnlyDictionary<string, KeyRole> Listed { get; } =
        Parse(Settings, KeyRole.Setting)
            .Concat(Parse(Files, KeyRole.File))
            .Concat(Parse(Code, KeyRole.Code))
            .Concat(Parse(Tables, KeyRole.Table))
            .Concat(Parse(Local, KeyRole.Local))
            .ToDictionary();

    /// <summary>The sections whose keys are all listed. Below other keys stand names of sites or columns, and below <c>stop</c> measures.</summary>
    private static HashSet<string> ClosedSections { get; } = [.. Listed.Keys.Select(SectionOf).Except(["stop"])];

    /// <summary>The role of a key; null for a key that is not listed.</summary>
    public static KeyRole? RoleOf(string key)
    {
        if (Listed.TryGetValue(key, out KeyRole role))
            return role;
        string section = SectionOf(key);
        return ClosedSections.Contains(section) ? null : RoleOf(section);
    }

    /// <summary>Whether a plug-in could have added a key: it stands in a section of settings.</summary>
    public static bool MayBeOfPlugin(string key) =>
        SectionOf(key) is [_, ..] section && (RoleOf(section) is { } role ? role == KeyRole.Setting : MayBeOfPlugin(section));

    private static string SectionOf(string key) => key[..Math.Max(0, key.LastIndexOf('.'))];

    private static IEnumerable<(string Key, KeyRole Role)> Parse(string lines, KeyRole role) =>
        from line in lines.Split('\n', StringSplitOptions.TrimEntries)
        let parts = line.Split(": ")
        from key in parts[1].Split(' ')
        select (KnownKey.Join(parts[0], key), role);
}

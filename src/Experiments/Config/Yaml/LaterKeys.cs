using Gossip.Core;

namespace Gossip.Experiments.Config.Yaml;

/// <summary>
/// Tells the keys that were added after the third release. That release hashed every default into the digests by which sites, nodes and
/// servers find their checkpoints. A later key therefore counts in a digest only where it differs from its default.
/// </summary>
internal static class LaterKeys
{
    /// <summary>The keys that had a default in the third release, by the types that own them. Never add a key to this list.</summary>
    internal const string OfThirdRelease = """
        ActorSettings: nodes-per-actor
        AdAdaGrad: initial test bound first as-published
        AdAdaGradNorm: initial test bound first as-published
        AdaGrad: curvature domain optimism map
        Adam: beta beta2 epsilon
        AdamW: weight-decay beta beta2 epsilon
        Ader: curvature domain optimism map
        AdomPlus: multi-consensus as-published
        Adversarial: radius norm steps train
        AsyncFedAvg: aggregation-weights server
        Ball: ball
        BoRep: upper-step-size beta period warm-start validation
        Cbo: shared alpha lambda dt isotropic spread
        CentredClipping: clip liars nearest-neighbour-mixing
        Choco: consensus-step
        ClientSettings: round-times weights
        ClusterSettings: time-scale min-time-scale float32 checkpoint-every
        Codebook: bits codebooks
        ConstantLie: value
        Continuized: as-published
        Curriculum: rows clients pacing a b
        DelayedNesterov: every beta
        Diff2: every split row
        DiffGrad: beta beta2 epsilon
        Dither: levels
        DowntimeSettings: fraction mean-duration
        EkFac: damping absolute
        ElasticNet: l1-ratio positive
        Ellipsoid: radius
        Equivocating: value
        Experiment: seed folder reading method
        FZooS: steps queries radius window length nugget features
        FedAvg: aggregation-weights server
        FedBuff: buffer aggregation-weights server
        FedFix: interval aggregation-weights server
        FedSpeed: ascent mix
        FiniteDifferences: steps radius
        Frugal: density free beta beta2 epsilon
        GeometricMedian: liars nearest-neighbour-mixing
        GossipSgd: memory
        Harpg: normalised
        Huber: delta
        Igt: normalised
        InnerProduct: factor
        Krum: liars nearest-neighbour-mixing
        Lasso: positive
        LbfgsOptions: tolerance
        Lead: consensus-step
        LittleIsEnough: factor
        LocalOptions: steps optimizer batch correction
        LogNormalTime: sigma
        LvHba: penalty penalty-growth validation
        Median: liars nearest-neighbour-mixing
        Mfac: window damping beta
        Momentum: beta
        MultiKrum: liars nearest-neighbour-mixing
        NetworkSettings: returns device dtype
        NewtonOptions: tolerance
        Oftl: curvature domain optimism map
        Ogd: curvature domain optimism map
        OptimisticFtrl: curvature domain optimism map
        Orthogonal: energy
        OuterNesterov: step-size beta
        PeerMethod: step-size weight-decay
        PlanSettings: objective gap
        PrivacySettings: delta protects clip adaptive-clip
        ProblemSettings: categories dates missing decimal scale standardise bias batch
        ProgramSettings: timeout
        RateSettings: kind
        RecordSettings: every events
        RefinedSchedule: power smoothing
        ReluNetwork: units
        RuntimeSettings: kind threads processes time
        Screening: jump exclude
        SeaEnsemble: curvature domain optimism map
        SeaOmd: curvature domain optimism map
        SeaServer: optimism
        ServerAdagrad: tau
        ServerAdam: beta beta2 tau
        ServerMomentum: beta
        ServerNesterov: beta
        ServerYogi: beta beta2 tau
        SignFlip: factor
        Slow: factor
        SplitSettings: kind alpha classes
        Sso: inner
        StartSettings: kind
        StreamSettings: loss dimension sigma heterogeneity order passes label-shift-periods feature-rotation on-invalid-line kind
        Temperature: tau
        TrimmedMean: liars nearest-neighbour-mixing
        """;

    private static readonly Dictionary<string, string[]> s_byOwner = OfThirdRelease
        .Split('\n', StringSplitOptions.TrimEntries)
        .Select(line => line.Split(": "))
        .ToDictionary(parts => parts[0], parts => parts[1].Split(' '));

    /// <summary>Whether a key with a default is a later one. A plug-in's keys are not: its contents are in the digest.</summary>
    public static bool Has(Entry owner, Key key) =>
        Catalogue.AddedBy(owner.Type) is null or "papers" && !s_byOwner.GetValueOrDefault(owner.Type.Name, []).Contains(key.Name);
}

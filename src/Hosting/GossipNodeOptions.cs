using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;
using Gossip.Wire;
using static TorchSharp.torch;

namespace Gossip.Experiments;

/// <summary>
/// What is particular to one <c>GossipNode</c>: its nodes, their data, its address and its folders. Most properties are the
/// options of <c>gossip node</c> and <c>gossip join</c> with the same names. Their environment variables are not read.
/// </summary>
public sealed record GossipNodeOptions
{
    /// <summary>The numbers of the nodes or clients to host, from 0. An invitation needs none, since its sites get one node each.</summary>
    public IReadOnlyList<int> Nodes { get; init; } = [];

    /// <summary>Whether this member is one of a pool, and hosts whatever nodes it is dealt, in the place of <see cref="Nodes"/>.</summary>
    public bool AnyNodes { get; init; }

    /// <summary>
    /// The most nodes that this member of a pool can hold. Default: as many as prove to fit into its memory and its GPUs.
    /// </summary>
    public int? MostNodes { get; init; }

    /// <summary>Gives the table of a node that this member of a pool is dealt, in the place of <see cref="Rows"/>.</summary>
    public Func<int, GivenRows>? RowsOf { get; init; }

    /// <summary>Gives the objective of a node that this member of a pool is dealt, in the place of <see cref="Objectives"/>.</summary>
    public Func<int, IObjective>? ObjectiveOf { get; init; }

    /// <summary>A name that is unique in the cluster, and the same at every start. Default: n and the nodes, or the machine's.</summary>
    public string? Name { get; init; }

    /// <summary>The table of each of the <see cref="Nodes"/>, or the one table of a site. They take the place of <c>problem.data</c>.</summary>
    public IReadOnlyList<GivenRows>? Rows { get; init; }

    /// <summary>
    /// The objective of each of the <see cref="Nodes"/>, or the one of a site. They take the place of the program of <c>loss: process</c>,
    /// or of the own rows of <c>loss: quadratic</c>. Several threads may call one at the same time.
    /// </summary>
    public IReadOnlyList<IObjective>? Objectives { get; init; }

    /// <summary>
    /// Makes the network of <c>loss: torch</c>, in the place of <c>problem.module</c>. It is called for each thread and device, with
    /// libtorch's generator at the experiment's seed, so all members start from equal weights.
    /// </summary>
    public Func<nn.Module<Tensor, Tensor>>? Module
    {
        get => (Func<nn.Module<Tensor, Tensor>>?)Given.Module;
        init => Given = Given with { Module = value };
    }

    /// <summary>
    /// The loss of the <see cref="Module"/>'s outputs and the targets, for <c>problem.returns: loss</c>: one number for each row, or their
    /// mean. Default: the cross-entropy of scores for classes.
    /// </summary>
    public Func<Tensor, Tensor, Tensor>? Loss
    {
        get => (Func<Tensor, Tensor, Tensor>?)Given.Loss;
        init => Given = Given with { Loss = value };
    }

    /// <summary>The device for gradients: cpu, auto, cuda:0, cuda:1, …, round-robin or mps. Default: that of the experiment.</summary>
    public string? Device { get; init; }

    /// <summary>The members to contact first, as <c>host:port,host:port</c>. Default: those of the invitation, or none for the first member.</summary>
    public string? Seeds { get; init; }

    /// <summary>The address to listen on. Default: 127.0.0.1, or at a site the address that leads to the first seed.</summary>
    public string? Host { get; init; }

    /// <summary>The name or address at which others reach this member. Default: <see cref="Host"/>.</summary>
    public string? PublicHost { get; init; }

    /// <summary>The one port of this member. Default: any free port.</summary>
    public int Port { get; init; }

    /// <summary>Whether this member listens on nothing, and is called through the members that do.</summary>
    public bool OutboundOnly { get; init; }

    /// <summary>The cluster's secret, from <c>gossip secret</c>. Members on one machine need none, and an invitation brings its own.</summary>
    public string? Secret
    {
        get => Security.Secret;
        init => Security = Security with { Secret = value };
    }

    /// <summary>The file of this site's key from <c>gossip key</c>, for an invitation that lists its members.</summary>
    public string? Key
    {
        get => Security.Key;
        init => Security = Security with { Key = value };
    }

    /// <summary>The file of this member's certificate: a .pfx file, or PEM with <see cref="CertificateKey"/>.</summary>
    public string? Certificate
    {
        get => Security.Certificate;
        init => Security = Security with { Certificate = value };
    }

    /// <summary>The PEM file of the certificate's key.</summary>
    public string? CertificateKey
    {
        get => Security.CertificateKey;
        init => Security = Security with { CertificateKey = value };
    }

    /// <summary>The password of the .pfx file.</summary>
    public string? CertificatePassword
    {
        get => Security.Password;
        init => Security = Security with { Password = value };
    }

    /// <summary>
    /// The folder for the model, the report and the checkpoints, from which the next start continues. Default: none, so nothing is
    /// written; for an invitation, <c>runs/</c> and its name.
    /// </summary>
    public string? Folder { get; init; }

    /// <summary>Another folder for the checkpoints, in which they outlast the run.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>The file of a site's table, for an invitation.</summary>
    public string? Data { get; init; }

    /// <summary>Whether to run the programs and plug-ins that an invitation names, with this process's rights.</summary>
    public bool AllowPrograms { get; init; }

    /// <summary>The fewest rows that a sum may rest on when it leaves an invited site. Default: 3.</summary>
    public int? MinCount
    {
        get => Guards.MinCount;
        init => Guards = Guards with { MinCount = value };
    }

    /// <summary>The only columns that may leave an invited site. Default: all.</summary>
    public IReadOnlyList<string>? Columns
    {
        get => Guards.Columns;
        init => Guards = Guards with { Columns = value };
    }

    /// <summary>The columns that may leave an invited site although most of their levels have very few rows.</summary>
    public IReadOnlyList<string> AllowIds
    {
        get => Guards.AllowedIds;
        init => Guards = Guards with { AllowedIds = value };
    }

    /// <summary>Whether a hosted service whose node fails stops its host, and sets the exit code 1. Default: the host goes on.</summary>
    public bool StopHostOnFailure { get; init; }

    /// <summary>Receives what a person should know, a line each, from any thread.</summary>
    public Action<string>? Notice { get; init; }

    /// <summary>Receives the time and the loss of the common model, at each measurement.</summary>
    public IProgress<Progress>? Progress { get; init; }

    /// <summary>The clock of the nodes' ticks, checkpoints and waits. Akka's heartbeats and the sockets keep the system's.</summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    internal GivenParts Given { get; private init; } = new();

    internal SecuritySources Security { get; init; } = new();

    internal SiteGuards Guards { get; init; } = new();

    /// <summary>Where a setting such as <c>public-host</c> was given, for messages.</summary>
    internal Func<string, string> Place { get; init; } =
        setting => string.Concat(setting.Split('-').Select(word => char.ToUpperInvariant(word[0]) + word[1..]));

    /// <summary>The nodes as people write them, such as <c>0-3,7</c>.</summary>
    internal string NodeText
    {
        get => field ?? string.Join(',', Nodes);
        init;
    }

    /// <summary>The process's place among equal ones, from which its nodes follow; null where they are given.</summary>
    internal NodeAssignment? Layout { get; init; }

    /// <summary>The seeds, where they follow from the <see cref="Layout"/>.</summary>
    internal IReadOnlyList<PeerAddress> Replicas { get; init; } = [];

    /// <summary>What tells the scheduler's job that has started the process from other jobs; null for nothing.</summary>
    internal string? Job { get; init; }

    /// <summary>Changes to the experiment of an invitation.</summary>
    internal IReadOnlyList<Change> Changes { get; init; } = [];

    /// <inheritdoc cref="HostOptions.Insecure"/>
    internal bool IsInsecure { get; init; }

    /// <summary>Whether the process runs beyond the experiment's <c>stop</c>, until somebody stops it.</summary>
    internal bool IsEndless { get; init; }

    /// <summary>Whether the process belongs to <c>gossip cluster</c>, which shows the run and writes its results.</summary>
    internal bool WithParent { get; init; }

    /// <inheritdoc cref="MemberRequest.ReadsAllRows"/>
    internal bool ReadsAllRows { get; init; }

    /// <summary>The file for the nodes' events; null records none.</summary>
    internal string? Events { get; init; }

    /// <summary>The folder of the plans that the process must take; null finds them.</summary>
    internal RunFolder? Plans { get; init; }

    /// <summary>The name and the nodes alone, so that no secret reaches a log.</summary>
    public override string ToString() => $"{nameof(GossipNodeOptions)} {{ Name = {Name}, Nodes = {NodeText} }}";
}

using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives.Models;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Hosting.Members;

/// <summary>The setup of a member whose nodes have clocks: on a graph, with a server, or online. It knows only its own rows.</summary>
internal sealed class MemberSetup(MemberModel model, IReadOnlyList<string> warnings, Ledger? ledger) : Setup(model.Experiment, "time")
{
    private MemberRecord? _record;
    private RunFolder? _folder;

    /// <summary>Whether the member is a site of a study, and its report speaks of sites.</summary>
    public bool IsInvited { get; init; }

    /// <summary>Measures in the place of sums; null where the members see only their own rows.</summary>
    public AllRowsMeter? AllRows { get; init; }

    public override IReadOnlyList<string> Warnings => warnings;

    public override IReadOnlyList<Plan> Plans => model.Plans;

    public override Fingerprint Fingerprint => throw new NotSupportedException("a member has the checkpoints of its nodes");

    internal override FeatureMap? Features => model.Features;

    internal override IReadOnlyList<string>? Classes => Features?.Classes is [_, ..] known ? known : null;

    internal override bool SavesTorchState => model.Problem?.Objectives[0] is Objectives.Programs.ProgramObjective { IsOfTorch: true };

    internal override RunWords Words => new("time", "loss", "events", IsInvited ? "site" : "node");

    internal override int Nodes => model.Nodes;

    internal override int Dimension => model.Dimension;

    internal override RatedGraph? Drawn => model.Schedule?.Shown;

    internal override MemberDescription Description => new(model, IsInvited);

    internal override Runnable Begin(IProcesses? processes = null) => throw new NotSupportedException("a member runs with other members");

    internal override IMemberRun AsMember(IMemberContext member)
    {
        MemberMeter meter = new(model) { Work = member.Ownership.Work };
        _record = new(model, meter.ProgramMeasures, member);
        _folder = member.Folder;
        return new MemberTraining(model, member, meter, _record, ledger) { AllRows = AllRows };
    }

    internal override Outcome OutcomeOf(byte[] result)
    {
        MemberResult agreed = MemberResult.Parse(result);
        if (agreed.Model.Length is > 0 and var stored && stored != Dimension)
            throw InputException.At(
                _folder?.Path ?? Experiment.Name,
                $"a finished run of a model with {stored} parameters",
                $"{Dimension}, as this model has; or new folders at all members"
            );
        Row[] rows = _record!.Close(agreed.Last);
        return Outcome.Agreed(new Witness(this, model, agreed), agreed.Reason, rows, agreed.Seconds) with
        {
            SecondsOfRows = [.. rows.Select(row => row[Columns.ElapsedSeconds])],
            Away = agreed.Away,
            Absences = agreed.Absences,
            Lag = agreed.Lag,
            Missing = agreed.Lacking.Count == 0 ? "" : $"the model lacks the data of {string.Join(", ", agreed.Lacking)}",
            Model = () => agreed.Model,
            Warnings = [.. RealTimeNotes.OfWeights(Experiment, agreed.Underweighted)],
            Privacy = ledger?.Account is { } account ? MemberPrivacy.Facts(account, agreed) : null,
        };
    }

    internal override IReadOnlyList<string> LackingIn(byte[] result) => AgreedResult.Unpack<MemberResult>(result, out _).Lacking;

    internal override void WriteModel(RunFolder folder, ReadOnlySpan<double> x)
    {
        double[] numbers = [.. x];
        model.Write(folder, numbers);
        if (CoefficientsOf(numbers) is [_, ..] coefficients)
            folder.Write(RunFolder.Coefficients, Coefficient.Writer(coefficients, each => each));
        bool hasNames = File.Exists(folder[RunFolder.Model]) || File.Exists(folder[RunFolder.Parameters]);
        if (hasNames && Experiment.Record.State != true)
            return;
        folder.Write(RunFolder.State, text =>
        {
            StateFile.WriteHead(text, numbers.Length);
            StateFile.WriteRow(text, "all", 0, "x", numbers);
        });
    }

    internal override TrainedModel? LinearModel(ReadOnlySpan<double> x) =>
        model.Problem is { OfRows: { } loss, Features: { } features } ? TrainedModel.Of(loss, features, x[..Dimension]) : null;

    /// <summary>The coefficients of a model with a penalty or a domain; none for other models.</summary>
    internal override Coefficient[] CoefficientsOf(double[] x) => model.Problem is { Term: not null } own ? Coefficient.Of(own, x) : [];

    private sealed class Witness(MemberSetup setup, MemberModel model, MemberResult result) : IWitness
    {
        /// <summary>The columns that a summary has properties for.</summary>
        private static readonly string[] s_usual =
        [
            .. "time gradients exchanges rounds updates bytes consensus_distance".Split(' '),
            .. "loss accuracy r2 test_loss test_accuracy test_r2".Split(' '),
            Columns.ElapsedSeconds,
        ];

        public string Digest
        {
            get
            {
                using StateDigest digest = new();
                digest.Add(result.Model);
                return digest.ToString();
            }
        }

        private bool HasModel => result.Reason != StopReason.Diverged;

        public void Leave(RunFolder folder)
        {
            if (HasModel)
                setup.WriteModel(folder.Lacking(result.Lacking), result.Model);
        }

        public Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
            summary with
            {
                Edges = model.Schedule?.Union.Edges.Length ?? model.Nodes,
                Events = summary.Gradients + summary.Communications,
                EventsPerSecond = (summary.Gradients + summary.Communications) / result.Seconds,
                Threads = result.Sites.Count,
                Mu = model.Problem?.Mu ?? double.NaN,
                L = model.Problem?.L ?? double.NaN,
                Chi1 = model.Schedule?.Chi1 ?? double.NaN,
                Chi2 = model.Schedule?.Chi2 ?? double.NaN,
                TotalRate = model.Schedule?.Graphs[0].TotalRate ?? double.NaN,
                Rounds = (long?)Summary.Known(run.Last["rounds"]),
                Updates = (long?)Summary.Known(run.Last["updates"]),
                R2 = Summary.Known(run.Last["r2"]),
                TestR2 = result.Last.TryGetValue(MemberScore.TestR2, out double testR2) ? Summary.Known(testR2) : null,
                ConfusionMatrix = result.Confusion,
                Sparsity = HasModel && setup.CoefficientsOf(result.Model) is [_, ..] all ? Sparsity.Of(all) : null,
                Advice = setup.Description.Advice(run),
                Measures = new(result.Last.ExceptBy(s_usual, cell => cell.Key).ToDictionary(cell => cell.Key, cell => Json(cell.Value)))
                {
                    [RunFolder.Sites] = Json(result.Sites),
                    [RunFolder.Lacks] = Json(result.Lacking),
                    ["measuring_bytes"] = Json(result.MeasuringBytes),
                },
            };

        private static JsonElement Json<T>(T value) => JsonSerializer.SerializeToElement(value, Summary.Options);
    }
}

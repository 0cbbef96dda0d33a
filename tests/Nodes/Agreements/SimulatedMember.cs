using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Tests.Agreements;

public enum Phase
{
    RollCall,
    SetUp,
    Training,
    End,
}

/// <summary>A site with a disk that outlives its process. Its table is one number, and the result names all numbers that were trained on.</summary>
internal sealed class SimulatedMember(SimulatedNetwork network, AgreementPlan plan, string name, int number) : IMember
{
    private const int Steps = 8;

    private SimulatedNetwork.Life _life = null!;
    private AgreementState _disk = AgreementState.Blank;
    private (Phase Phase, int Actions, Action Then)? _doom;
    private Phase _phase;
    private int _steps;

    public string Name => name;

    /// <summary>Its table; a negative one does not fit.</summary>
    public int Number { get; set; } = number;

    public Task Running { get; private set; } = Task.CompletedTask;

    /// <summary>The set-ups that it has built on and the results that it has written, in all its lives.</summary>
    public HashSet<string> SetUps { get; } = [];

    /// <inheritdoc cref="SetUps"/>
    public HashSet<string> Results { get; } = [];

    public List<string> Told { get; } = [];

    public bool IsOver => _disk.IsOver;

    public bool WasKilled { get; private set; }

    public double Now => network.Now;

    public AbsenceRegister Register { get; private set; } = null!;

    public string? SettingsHash { get; private set; }

    public void Start()
    {
        SimulatedNetwork.Life life = _life = network.Start(name, _disk.Attempt);
        (SettingsHash, _phase, life.Sends) = (null, Phase.RollCall, Act);
        Register = new(() => Now);
        Agreement study = new(plan, _disk, this);
        Running = life.Run(async () =>
        {
            Task taking = study.Run(life.Sums);
            try
            {
                await await Task.WhenAny(Build(study), taking);
                await taking;
            }
            finally
            {
                life.End();
            }
        });
    }

    /// <summary>Kills the process at one of its packets or writes, counted from the beginning of a phase.</summary>
    public void KillIn(Phase phase, int actions, Action then) => _doom = (phase, actions, then);

    public Task Delay(double seconds, CancellationToken stop) => _life.Delay(seconds, stop);

    public void Store(AgreementState state)
    {
        Act();
        if (!_life.HasEnded)
            _disk = state;
    }

    public void Stand(Quorum quorum, double patience, bool ends, bool trainsOn) { }

    public void Tell(string line) => Told.Add(line);

    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        _phase = Phase.Training;
        do
        {
            await Delay(network.Random.NextDouble(), round.Over);
            _steps = (int)(await round.Sum(new() { Maxima = [_steps + 1] })).Maxima[0];
        } while (_steps < Steps);
        int[] numbers = await round.Union(Number);
        _phase = Phase.End;
        // No two trainings end with the same bits.
        return Encoding.UTF8.GetBytes(
            $"{string.Join('+', numbers.Order())} without [{string.Join(',', quorum.Missing)}] {network.Random.Next()}"
        );
    }

    public Task Write(byte[] result)
    {
        Act();
        if (!_life.HasEnded)
            Results.Add(Encoding.UTF8.GetString(result));
        return Task.CompletedTask;
    }

    private async Task Build(Agreement study)
    {
        Decision sites = await study.Ask(new(Decision.Sites, [], _ => new Dictionary<string, string>()));
        if (!Roster.Of(sites.Members, [], plan.Nodes).TryGetValue(name, out int node))
            throw new InputException("late");
        _phase = Phase.SetUp;
        await Delay(network.Random.NextDouble(), default);
        Share own = new(name, node, JsonSerializer.SerializeToElement(Number));
        Decision tables = await study.Ask(new("tables", [own], Misfits));
        SetUps.Add(string.Join(' ', Folds.Items<Share>(tables.Value).Select(share => $"{share.Node}:{share.Json}")));
        await Delay(network.Random.NextDouble(), default);
        SettingsHash = "the same";
    }

    private static Dictionary<string, string> Misfits(IReadOnlyList<Share> shares) =>
        shares.Where(share => share.Json.GetInt32() < 0).ToDictionary(share => share.Member, share => $"{share.Member} does not fit");

    private void Act()
    {
        if (_doom is not var (phase, actions, then) || _phase < phase)
            return;
        _doom = actions > 0 ? (phase, actions - 1, then) : null;
        if (_doom is not null)
            return;
        WasKilled = true;
        _life.End();
        then();
    }
}

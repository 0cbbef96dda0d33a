using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// The server while a process holds it: takes updates, ends rounds, hands out models. Whatever it decides becomes a version of its
/// book, and is told to clients when the processes that keep it for the next holder have that version. So an update that has been
/// answered is counted by every later holder, and one that has not is sent again by its client.
/// </summary>
internal sealed class LeadingServer : IDisposable
{
    /// <summary>How long a tick waits for updates that are due by then, and what it may be late without the later ones being later too; over the interval.</summary>
    private const double Grace = 1, Slack = 0.5;

    /// <summary>A client whose update comes late goes on as if it had come when it was due, up to so many units of time.</summary>
    private const double Late = 0.5;

    private const double AnnounceSeconds = 0.5, Rounding = 1e-9;
    private readonly LiveFederation _all;
    private readonly ulong _term;
    private readonly Replica _own;
    private readonly ServerMessageWriter _mail;
    private readonly LeaderCallbacks _calls;
    private readonly ReplicatedServerState _book;
    private readonly Replication _replication;
    private readonly SecureRounds? _secure;
    private readonly SilentClients? _silent;
    private readonly double _interval;
    private readonly bool _isCohort, _restartsAtOnce;
    private readonly int? _concurrency;
    private readonly bool[] _isPresent, _isGathered;
    private readonly double[] _freeAt, _due, _difference, _modelWithControl, _change;
    private readonly Dictionary<int, (EdgeHeader Header, double[] Vector)> _early = [];
    private readonly HashSet<int> _shutOut = [];
    private bool _hasNamedSlowest;
    private IReadOnlyList<int> _excluded = [];
    private bool _awaitsSome;
    private double[] _sent, _settled;
    private List<int> _changed = [], _telling = [];
    private long _sentRounds, _settledRounds;
    private int _out;
    private double _tick, _lastTick = double.NegativeInfinity, _announcedAt = double.NegativeInfinity;
    private bool _isChanged = true, _isSettled, _hasForgotten;

    /// <summary>Takes the server over, from the newest state that was found, or from the start where there is none.</summary>
    public LeadingServer(LiveFederation all, LeaderElection from, Replica own, ServerMessageWriter mail, LeaderCallbacks calls)
    {
        (_all, _term, _own, _mail, _calls) = (all, from.Term, own, mail, calls);
        _book = new(all, () => mail.Time);
        _replication = new(_term, mail, all.NewRoundTrip());
        _secure = all.IsSecure ? new(all.Federation, _term, mail) : null;
        int clients = all.Federation.Clients, numbers = ReplicatedServerState.Size(all.Federation);
        (_sent, _settled) = (new double[numbers], new double[numbers]);
        _change = new double[own.Changes.MostNumbers];
        (_isPresent, _isGathered) = (new bool[clients], new bool[clients]);
        (_freeAt, _due, _difference) = (new double[clients], new double[clients], new double[Padding.Of(all.Federation.Dimension)]);
        _modelWithControl = _book.Control is null ? [] : new double[all.Federation.Dimension + ServerControl.AfterModel(all.Federation)];
        FederatedMethod method = all.Federation.Method;
        _interval = method.Trigger is TimerTrigger timer ? timer.Interval : double.PositiveInfinity;
        _silent = method.KeepsLatestModels ? new(State, calls.Notice) : null;
        _isCohort = method.Trigger is CohortTrigger;
        _restartsAtOnce = method.Trigger is BufferTrigger { RestartsAtOnce: true };
        _concurrency = (method.Trigger as BufferTrigger)?.Concurrency;
        Array.Fill(_freeAt, double.NaN);
        if (from.State is { } state) _book.Read(state);
        else Server.Open();
        Version = from.Version;
        foreach (int client in Server.Gathered) _isGathered[client] = true;
        for (int i = 0; i < clients; i++)
        {
            if (Lines[i].Phase != ClientPhase.Out) continue;
            _out++;
            Server.HandOut(i);
            _due[i] = DueOf(i);
        }
        _tick = mail.Time + _interval;
        calls.Began(new(_term, from.OfTerm, Version));
    }

    /// <summary>The version of the book: how often it was written down.</summary>
    public long Version { get; private set; }

    /// <summary>Rounds, updates and all that the method's server knows.</summary>
    public ServerState State => _book.State;

    /// <summary>How long it takes until a version is kept, in seconds.</summary>
    public double KeepSeconds => _replication.Seconds;

    /// <summary>How long a secure sum takes, in seconds; 0 without them.</summary>
    public double SecureSeconds => _secure?.Seconds ?? 0;

    /// <summary>States that were sent again.</summary>
    public long Resends => _replication.Resends;

    /// <summary>The latest rounds in a row that had too few clients for a secure sum or an aggregator.</summary>
    public long Skipped { get; private set; }

    /// <summary>The clients whose updates are overdue, where the model is a mean of latest models.</summary>
    public int[] Silent => _silent?.Found ?? [];

    /// <summary>Whether a client takes part.</summary>
    public bool IsPresent(int client) => _isPresent[client];

    /// <summary>The version of <see cref="Settled"/>.</summary>
    public long SettledVersion { get; private set; }

    /// <summary>The book as it was last kept by all that ought to; null before the first time in this term.</summary>
    public double[]? Settled => _isSettled ? _settled : null;

    private FederatedServer Server => _book.Server;

    private ClientEntry[] Lines => _book.Lines;

    /// <summary>The members have changed.</summary>
    public void See(MemberList roll, double now)
    {
        (_excluded, State.Excluded) = (roll.Excluded, roll.Excluded.Count);
        _awaitsSome = roll.Awaited.Count > 0;
        _calls.Screen?.Forget();
        foreach (int client in _excluded) _early.Remove(client);
        Array.Clear(_isPresent);
        foreach (MemberEntry member in roll.Members)
            if (!member.IsLeaving)
                foreach (int client in member.Clients.Except(_excluded)) _isPresent[client] = true;
        State.Latest?.KeepOnly([.. _isPresent.Select((isPresent, client) => isPresent || roll.Awaited.Contains(client))]);
        if (Server.Credits is { } credits)
        {
            _isPresent.CopyTo(credits.IsPresent, 0);
            foreach (int client in roll.Members.Where(member => !member.IsReachable).SelectMany(member => member.Clients)) credits.IsPresent[client] = false;
        }
        for (int i = 0; i < Lines.Length; i++)
        {
            if (_isPresent[i] || Lines[i].Phase != ClientPhase.Out) continue;
            Put(i, Lines[i] with { Phase = ClientPhase.Gone });
        }
        _isChanged |= _book.Control?.Forget(_isPresent) == true;
        _isChanged |= _replication.See(roll, _sent);
        _announcedAt = double.NegativeInfinity;
        Beat(roll, now);
    }

    /// <summary>A message of a client, or of a process that keeps the book.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector, double now)
    {
        if (header.Kind == EdgeMessageKind.Stored)
        {
            if (header.Epoch == _term) _replication.Stored(header);
        }
        else if (header.From >= 0 && header.From < Lines.Length && !_excluded.Contains(header.From))
        {
            if (header.Kind == EdgeMessageKind.Ready) Ready(header);
            else if (header.Kind == EdgeMessageKind.SecureAnswer) _secure?.Receive(header, vector);
            else if (vector.Length == (_secure is null ? _all.Federation.Dimension + ServerControl.AfterUpdate(_all.Federation) : 0)) Update(header, vector);
        }
        Step(now);
    }

    /// <summary>To be called often: ticks, announces itself, sends again.</summary>
    public void Beat(MemberList roll, double now)
    {
        if (now >= _announcedAt + AnnounceSeconds)
        {
            _announcedAt = now;
            _silent?.Look(Lines, roll.Awaited, now, _mail.Time);
            foreach (MemberEntry member in roll.Members) _mail.Send(EdgeMessageKind.Announce, member.Seat, _term);
        }
        _replication.Beat(_sent, now);
        TakeRipe();
        while (_mail.Time >= _tick && (_mail.Time >= _tick + Grace * _interval || AllAreBack())) Tick();
        Step(now);
    }

    /// <inheritdoc/>
    public void Dispose() => _book.Dispose();

    private void Update(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        (int i, ClientEntry line) = (header.From, Lines[header.From]);
        double at = ArrivalOf(i);
        if (header.Sequence > line.Assigned)
        {
            Forgotten(i, header.Sequence);
        }
        else if (header.Sequence < line.Assigned && line.Phase == ClientPhase.Gone)
        {
            // it was away before its last model reached it, and what it has in hand is counted
            Ready(header);
        }
        else if (header.Sequence < line.Assigned || line.Phase == ClientPhase.Idle)
        {
            Answer(i, header.Sequence);
        }
        else if (IsEarly(at))
        {
            _early[i] = (header, vector.ToArray());
        }
        else if (_secure is not null && line.Phase == ClientPhase.Out && Server.IsDrawn(i))
        {
            _secure.Offer(header);
        }
        else
        {
            _freeAt[i] = at;
            Put(i, line with { Phase = ClientPhase.Idle });
            if (_secure is not null) return;
            if (Server.IsDrawn(i)) Count(header, vector, at);
            else _calls.Notice($"discarded a late update of client {i}: its round is over, and each round samples its clients");
        }
    }

    private void Count(in EdgeHeader header, ReadOnlySpan<double> vector, double at)
    {
        int i = header.From;
        ReadOnlySpan<double> control = vector[^ServerControl.AfterUpdate(_all.Federation)..];
        vector = vector[..^control.Length];
        vector.CopyTo(_difference);
        // the optimum moves only now, when a client that has returned counts again
        if (State.Latest?.LacksWeight(i) == true) _calls.Screen?.Forget();
        if (_calls.Screen is { } screen && LengthOf(i, control) is var length && screen.Suspects(i, length) && screen.Drops(i, length)) Array.Clear(_difference);
        else _book.Control?.Receive(i, header.Sequence, control);
        if (Server.Receive(i, _difference, StrideOf(i), baseRound: (long)header.Era) is not { } weight)
        {
            if (Server.Credits?.IsShutOut(i) == true && _shutOut.Add(i))
                _calls.Notice($"method.max-staleness drops update after update of client {i}, so its data weigh less or nothing; raise the limit");
            return;
        }
        if (Server.Credits is { Share: < 0.5 } credits && !_hasNamedSlowest)
        {
            _hasNamedSlowest = true;
            _calls.Notice($"client {credits.Slowest} is slow, so the others' updates count less than half to keep its weight; the same training needs more rounds than among equal clients");
        }
        _isGathered[i] = true;
        _calls.Counted?.Invoke(new(_term, Version + 1, header.Sequence, new(at, i, State.Rounds, (long)header.Era, weight)), vector);
        if (Server.IsFull) Close(at);
    }

    /// <summary>How far an update moves the model, and the change of its control a client.</summary>
    private double LengthOf(int i, ReadOnlySpan<double> control) =>
        Methods.Vectors.Norm(_difference) + (control.IsEmpty ? 0 : StrideOf(i) * Methods.Vectors.Norm(Padding.Copy(control[.._all.Federation.Dimension])));

    /// <summary>Ends the round with a secure sum, or without one. Each update counts as zeros, and the sum stands for them all.</summary>
    private void CountSecure(EdgeHeader[] offers, double[]? sum)
    {
        (double at, long round, double ω) = (offers.Max(offer => Math.Min(_due[offer.From], _mail.Time)), State.Rounds, _all.Federation.Weights[0].Max());
        Skipped = sum is null ? Skipped + 1 : 0;
        if (Skipped == 1) _calls.Notice($"rounds are skipped from round {round + 1} on: too few clients stay for secure aggregation");
        if (sum?.Any(double.IsNaN) == true && double.IsFinite(Methods.Vectors.Norm(State.Model)))
            _calls.Notice($"an update of round {round + 1} is not finite, or too large for secure aggregation, so the run diverges");
        for (int k = 0; k < sum?.Length; k++) State.Sum[k] = ω * sum[k];
        foreach (EdgeHeader offer in offers)
        {
            if (Lines[offer.From].Assigned == offer.Sequence) Put(offer.From, Lines[offer.From] with { Phase = ClientPhase.Idle });
            if (sum is not null) Count(offer, [], at);
        }
        if (State.Rounds == round) Close(at);
    }

    /// <summary>A client has nothing in hand.</summary>
    private void Ready(in EdgeHeader header)
    {
        (int i, ClientEntry line) = (header.From, Lines[header.From]);
        if (header.Sequence > line.Assigned)
        {
            Forgotten(i, header.Sequence);
        }
        else if (line.Phase == ClientPhase.Gone || (line.Phase == ClientPhase.Out && header.Sequence == line.Assigned))
        {
            // its local round is lost, or it has come back without it
            if (IsEarly(ArrivalOf(i))) return;
            _freeAt[i] = ArrivalOf(i);
            Put(i, line with { Phase = ClientPhase.Idle });
        }
        else
        {
            Answer(i, header.Sequence);
        }
    }

    /// <summary>A client knows of a later local round than the book does: all that kept the book have died since.</summary>
    private void Forgotten(int i, long round)
    {
        if (!_hasForgotten) _calls.Notice("the latest server state was lost; resuming from an older copy");
        _hasForgotten = true;
        _freeAt[i] = double.NaN;
        Put(i, new(round, ClientPhase.Idle, double.NaN));
    }

    private void Put(int i, ClientEntry line)
    {
        if (Lines[i].Phase == ClientPhase.Out) _out--;
        if (line.Phase != ClientPhase.Out) State.Latest?.Release(i);
        if (line.Phase == ClientPhase.Out) _out++;
        Lines[i] = line;
        _changed.Add(i);
        _isChanged = true;
    }

    private void Tick()
    {
        // where rounds take too long, all that is to come moves, and nothing is made up for
        double at = _mail.Time > _tick + Slack * _interval ? _mail.Time : _tick;
        Close(at);
        _lastTick = _tick;
        _tick = at + _interval;
        TakeRipe();
    }

    /// <summary>Updates that came before they were due are taken in when they are.</summary>
    private void TakeRipe()
    {
        if (_early.Count == 0) return;
        foreach (int client in (int[])[.. _early.Keys.Where(i => !IsEarly(ArrivalOf(i))).Order()])
        {
            _early.Remove(client, out (EdgeHeader Header, double[] Vector) early);
            Update(early.Header, early.Vector);
        }
    }

    /// <summary>Whether nobody is at work who is due by the tick; whoever has missed the last one is not waited for again.</summary>
    private bool AllAreBack()
    {
        for (int i = 0; i < Lines.Length; i++)
            if (Lines[i].Phase == ClientPhase.Out && _due[i] <= _tick + Rounding && _due[i] > _lastTick + Rounding) return false;
        return true;
    }

    private void Close(double at)
    {
        Array.Clear(_isGathered);
        long? before = _all.Federation.Method.Aggregator is null || State.Gathered == 0 ? null : State.SkippedRounds;
        foreach (int client in Server.Close()) _freeAt[client] = at;
        if (before is not null) Skipped = State.SkippedRounds > before ? Skipped + 1 : 0;
        _isChanged = true;
    }

    private void Step(double now)
    {
        if (_replication.IsDone) Settle(now);
        if (_replication.IsUnderWay) return;
        if (_secure?.Advance(Lines, _out, State.Model, now) is var (offers, sum)) CountSecure(offers, sum);
        // nobody is at work and nobody will be: whoever the round waited for has gone
        bool isIdle = double.IsInfinity(_interval) && _out == 0 && !_awaitsSome && (_isCohort || State.Gathered > 0);
        if (isIdle && _isPresent.Contains(true) && !Enumerable.Range(0, Lines.Length).Any(IsFree)) Close(_mail.Time);
        Publish(now);
    }

    /// <summary>Whether a client is to get the model.</summary>
    private bool IsFree(int i) =>
        Lines[i].Phase == ClientPhase.Idle && _isPresent[i] && Server.IsDrawn(i) && (_restartsAtOnce || !_isGathered[i]) && State.Latest?.IsWaiting(i) != true;

    /// <summary>Hands the model to all free clients, or to as many as the concurrency admits.</summary>
    private void HandOut()
    {
        if (_concurrency is not { } places)
        {
            for (int i = 0; i < Lines.Length; i++)
                if (IsFree(i)) Hand(i, _freeAt[i]);
            return;
        }
        // a client begins when the place became free, not when it became idle itself
        while (_out < places && Enumerable.Range(0, Lines.Length).Any(IsFree))
            Hand(Server.DrawIdle(Lines.Sum(line => line.Assigned + 1), IsFree), _freeAt.Max());
    }

    private void Hand(int i, double freeAt)
    {
        double at = double.IsNaN(freeAt) ? _mail.Time : Math.Max(freeAt, _mail.Time - Late);
        Put(i, new(Lines[i].Assigned + 1, ClientPhase.Out, at));
        Server.HandOut(i);
        _due[i] = DueOf(i);
    }

    /// <summary>Hands out the model, writes the book down and has it kept.</summary>
    private void Publish(double now)
    {
        HandOut();
        if (!_isChanged) return;
        Version++;
        _book.Write(_sent);
        _sentRounds = State.Rounds;
        ReadOnlySpan<double> change = _isSettled ? _own.Changes.Write(_settled, _sent, _change) : [];
        if (!_own.TryAdvance(_term, SettledVersion, Version, change)) _own.Keep(_term, Version, _sent);
        if (_isChanged = !_own.IsSafe()) return;
        (_changed, _telling) = (_telling, _changed);
        _changed.Clear();
        _replication.Begin(Version, _sent, SettledVersion, change, now);
        if (_replication.IsDone) Settle(now);
    }

    private void Settle(double now)
    {
        _replication.End(now);
        (_sent, _settled) = (_settled, _sent);
        (_settledRounds, SettledVersion, _isSettled) = (_sentRounds, Version, true);
        foreach (int i in _telling.Distinct()) Tell(i, _book.LineIn(_settled, i), mayRefer: _all.SharesModels);
        _telling.Clear();
    }

    /// <summary>A client has asked for what it ought to know by now: local round <paramref name="round"/> is its last.</summary>
    private void Answer(int i, long round)
    {
        if (!_isSettled) return;
        ClientEntry line = _book.LineIn(_settled, i);
        if (line != Lines[i]) return; // what has been decided since is told when it is kept
        if (line.Assigned > round || (line.Assigned == round && line.Phase != ClientPhase.Out)) Tell(i, line, mayRefer: false);
    }

    /// <summary>Tells a client what is settled. A message that refers to the client's own replica has the version in the place of the model.</summary>
    private void Tell(int i, ClientEntry line, bool mayRefer)
    {
        if (line.Phase == ClientPhase.Out)
            _mail.Send(EdgeMessageKind.Model, _mail.Seat, i, _term, _settledRounds, line.Assigned, Wait(i, line), mayRefer && HasModel(i) ? [SettledVersion] : SettledModel(i));
        else if (line.Phase == ClientPhase.Idle && line.Assigned >= 0)
            _mail.Send(EdgeMessageKind.Done, _mail.Seat, i, _term, _settledRounds, line.Assigned, 0, []);
    }

    /// <summary>Whether the replica in a client's process has the model that the client is to get.</summary>
    private bool HasModel(int client) =>
        _replication.IsKeptBeside(client, SettledVersion) && StateChanges.AreSame(SettledModel(client), ReplicatedServerState.Model(_settled, _all.Federation.Dimension));

    /// <summary>The model that is kept, followed by the control where the method has one.</summary>
    private ReadOnlySpan<double> SettledModel(int client)
    {
        int d = _all.Federation.Dimension;
        // a model that is sent again must be the one that the table will add the client's difference to
        ReadOnlySpan<double> model = State.Latest is { } table ? table.HandedTo(client)[..d] : ReplicatedServerState.Model(_settled, d);
        if (_book.Control is not { } control) return model;
        model.CopyTo(_modelWithControl);
        control.Write(_book.ControlIn(_settled), _isPresent, _modelWithControl.AsSpan(model.Length));
        return _modelWithControl;
    }

    /// <summary>How many seconds from now a client is to wait at least with what it makes of its model.</summary>
    private double Wait(int i, ClientEntry line)
    {
        double length = _all.Draw(i, line.Assigned).Time;
        // A new holder's clock may still be behind its book.
        return Math.Max(0, Math.Min(length, line.Handed + length - _mail.Time)) * _mail.Pace;
    }

    /// <summary>The sum of the step sizes in a client's last local round.</summary>
    private double StrideOf(int i) => _all.Federation.Method.Local.StepsOf(i) * _all.Federation.Method.Local.RateAt(Lines[i].Handed, _all.Federation.Times.Nominal[i]);

    private double DueOf(int i) => _all.IsMeasured ? double.PositiveInfinity : Lines[i].Handed + _all.Draw(i, Lines[i].Assigned).Time;

    /// <summary>When what a client is at counts as having come: when it is due, or now where times are not given.</summary>
    private double ArrivalOf(int i) => Lines[i].Phase == ClientPhase.Out && !_all.IsMeasured ? _due[i] : _mail.Time;

    /// <summary>Whether something is not due yet, or not before the next tick while this one waits for others.</summary>
    private bool IsEarly(double at) => at > _mail.Time + Rounding || at > _tick + Rounding;
}

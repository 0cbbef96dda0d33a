using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Any machine may be killed, stopped, cut off, hung or caught in a loop of crashes. Others have stale rows or keys, and the folders
/// fail, hang, fill up, or list files late. No healthy member ends early, none sees its run set back, and the result is the pool's optimum.
/// </summary>
public sealed class A_pool_under_drawn_accidents
{
    /// <summary>The last host is the stale one.</summary>
    private const int Hosts = 5;

    [Fact]
    public async Task Ends_at_the_optimum_of_its_own_inputs()
    {
        foreach (ulong seed in World.Seeds(Drawn_accidents.Count))
            await World.With(seed, world => new Play(world, seed).Run());
    }

    private sealed class Play
    {
        private readonly World _world;
        private readonly Random _random;
        private readonly string _method;
        private readonly PoolJob _job;
        private readonly Dictionary<Process, List<(double At, double Time, double Left)>> _measured = [];
        private readonly HashSet<Process> _stopped = [];
        private readonly List<Process> _stale = [];

        public Play(World world, ulong seed)
        {
            (_world, _random) = (world, world.RandomFor("schedule"));
            _method =
                seed % 20 == 0 ? "async-fedavg"
                : seed % 4 == 0 ? "lbfgs"
                : "dadao";
            world.CableOf = (_, _) => new(Delay: _method == "lbfgs" ? 0.3 : 1e-3);
            _job = new(world, _random.Next(3, 7), _method, Hosts + 1, gradientSeconds: 0.3) { IsShared = _random.Next(3) > 0 };
            world.Storage.Lateness = _job.IsShared && _random.Next(2) == 0 ? 20 * _random.NextDouble() : 0;
            // The rounds until a loss is noticed count too, so a server gets some to spare.
            if (_method == "async-fedavg")
                _job.Changes = ["stop={ rounds: 120, time: 100000 }"];
        }

        private IEnumerable<Process> Healthy => _job.Running.Except(_stale);

        private bool HasResult => _measured.Keys.Any(process => process.Code == 0);

        public async Task Run()
        {
            foreach (int host in Enumerable.Range(0, _random.Next(1, Hosts)))
                Start(host);
            for (int count = _random.Next(2, 8); count > 0; count--)
            {
                await _world.Run(12 * _random.NextDouble());
                Strike();
            }

            for (double began = _world.Now; !HasResult || Healthy.Any(); await _world.Run(1))
            {
                (_world.Now - began).ShouldBeLessThan(1500, "the job has no end");
                if (!HasResult && !Healthy.Any())
                    Start(0);
            }

            if (_job.IsShared)
            {
                await _world.Run(_world.Storage.Lateness);
                await _world.Until(() => _world.Now >= Math.Max(_world.Storage.GoneUntil, _world.Storage.Silent.Until));
                await _world.Codes([.. _stale, StartStale(_random.GetItems(Enum.GetValues<Stale>(), 1)[0])]);
                _stale.ShouldAllBe(process => process.Code == 2 || process.Code == 137);
            }
            foreach ((Process process, var measured) in _measured)
                Check(process, measured);
        }

        private void Check(Process process, List<(double At, double Time, double Left)> measured)
        {
            if (process.Code == 0)
                _job.ShouldHaveOptimum(_job.OutOf(process), tolerated: _method == "dadao" ? 1e-7 : 1e-4);
            // Without a common folder, only the pool that is there can say which inputs are the right ones.
            else if (process.Code == 2 && !_job.IsShared)
                (process.Said.Contains("pool: "), _stale.Any(stale => stale.Time > 0)).ShouldBe(
                    (false, true),
                    $"{process.Name} is refused"
                );
            else
                (process.Code == 137 || (process.Code == 130 && _stopped.Contains(process))).ShouldBeTrue(
                    $"{process.Name} has ended early"
                );
            measured.Select(each => each.Time).ShouldBeInOrder($"the time of {process.Name} has fallen");
            // A stage may overshoot before it is undone, so several measurements count on each side.
            foreach (double dealt in _world.TimesOf($" {process.Name}: pool: p"))
            {
                double before = measured.Where(each => each.At < dealt).TakeLast(3).Select(each => each.Left).DefaultIfEmpty(1).Max();
                double after = measured.Where(each => each.At > dealt).Take(3).Select(each => each.Left).DefaultIfEmpty(0).Min();
                after.ShouldBeLessThan(30 * before + 1e-7, $"the deal at {dealt} s has set the model of {process.Name} back");
            }
        }

        private void Strike()
        {
            int host = _random.Next(Hosts);
            double seconds = 2 + 25 * _random.NextDouble();
            switch (_random.Next(11))
            {
                case 0:
                    _world.Note("folders", $"(gone for {seconds:0.#} s)");
                    _world.Storage.GoneUntil = _world.Now + seconds;
                    break;
                case 1:
                    _world.Note("folders", $"(full for {2 * seconds:0.#} s)");
                    _world.Storage.FullUntil = _world.Now + 2 * seconds;
                    break;
                case 2:
                    // The pool's inputs are the first only once another machine could know of them.
                    if (_job.IsShared ? _world.Storage.ShowsOwner() : _job.Time > 0)
                        StartStale(_random.Next(2) == 0 ? Stale.Rows : Stale.Penalty);
                    break;
                case 3:
                    CrashAgainAndAgain(host, period: seconds / 2, times: _random.Next(2, 6));
                    break;
                case 4:
                    _world.Note("folders", $"(silent for {seconds:0.#} s)");
                    _world.Storage.Silent = (_random.Next(2) == 0 ? "checkpoints" : "", _world.Now + seconds);
                    break;
                default:
                    StrikeMachine(host, seconds);
                    break;
            }
        }

        private void StrikeMachine(int host, double seconds)
        {
            if (_job.All[host] is not { Code: null } victim)
            {
                if (_job.All[host] is { Code: not 0 } dead && _random.Next(2) == 0)
                    Directory.Delete(dead[""], recursive: true);
                _world.LoadSeconds[$"p{host}"] = _random.Next(2) * seconds;
                Start(host);
                return;
            }
            Mishap kind = _random.GetItems([Mishap.Kill, .. Enum.GetValues<Mishap>()], 1)[0];
            if (kind == Mishap.Term)
                _stopped.Add(victim);
            new Accident(kind, 0, kind is Mishap.Kill or Mishap.Term ? double.PositiveInfinity : seconds).Strike(
                _world,
                [victim, Healthy.First()],
                hang: () => _world.HangsUntil[victim.Name] = _world.Now + 2 * seconds
            );
        }

        private void CrashAgainAndAgain(int host, double period, int times)
        {
            if (HasResult)
                return;
            _world.LoadSeconds[$"p{host}"] = _random.Next(2) * 2 * period;
            Start(host);
            if (times > 0)
                _world.Agenda.After(period, () => CrashAgainAndAgain(host, period, times - 1));
        }

        private void Start(int host)
        {
            _job.Start(host);
            Process process = _job[host];
            _measured[process] = [];
            process.Measured = () => _measured[process].Add((_world.Now, process.Time!.Value, _job.FractionLeft(process)));
        }

        private Process StartStale(Stale how)
        {
            _job.StartStale(how, Hosts);
            _stale.Add(_job[Hosts]);
            return _job[Hosts];
        }
    }
}

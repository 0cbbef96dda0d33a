using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using static TorchSharp.torch;

namespace Gossip.Cluster.Tests;

/// <summary>All members here are in the test's process, except those that <see cref="Lab"/> starts. Some tests put them into a simulation.</summary>
public sealed class A_program_hosts_a_node : IDisposable
{
    private const string OwnObjectives = "problem: { loss: process, command: given }\n";
    private const string Pair = OwnObjectives + "graph: complete:2\n";
    private const string Endless = "stop: { time: 1e9 }";

    private readonly Lab _lab = new();
    private readonly ConcurrentQueue<string> _notices = [];
    private readonly int _port = Ports.Reserve();
    private readonly TextWriter _out = Console.Out;
    private readonly TextWriter _error = Console.Error;
    private readonly StringWriter _console = new();

    /// <summary>Where the members run; null for real sockets, actors and clocks.</summary>
    private World? _world;

    public A_program_hosts_a_node()
    {
        Console.SetOut(_console);
        Console.SetError(_console);
    }

    private static CancellationToken Never => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        Console.SetOut(_out);
        Console.SetError(_error);
        _world?.Dispose();
        _lab.Dispose();
        _console.ToString().ShouldBeEmpty();
        _console.Dispose();
    }

    [Theory]
    [InlineData("graph: complete:2\nstop: { error: 1e-12 }", 1e-5)]
    [InlineData("graph: complete:2\nmethod: { name: ad-psgd, step-size: 0.02 }\nstop: { time: 400 }", 0.15)]
    [InlineData("clients: 2\nmethod: { name: async-fedavg, combine: latest-models }\nstop: { error: 1e-12 }", 1e-5)]
    [InlineData("clients: 2\nmethod: fedavg\nstop: { error: 1e-12 }", 1e-5)]
    public async Task With_its_own_objective_beside_its_own_actor_system(string keys, double tolerance)
    {
        using ActorSystem own = ActorSystem.Create("gossip", "akka { loglevel = OFF, stdout-loglevel = OFF }");
        Experiment experiment = Parse(OwnObjectives + keys);
        TrainingResult[] results = await Ends(Member(experiment, 0), Member(experiment, 1));
        results[0].Parameters.ShouldBe([2.0 / 3, 4.0 / 3], tolerance);
        results[1].Parameters.ShouldBe(results[0].Parameters);
        // Clients need only a few updates here, which may all come before the first measurement.
        results[0].Measurements.Count.ShouldBeGreaterThan(keys.Contains("clients") ? 0 : 1);
        results[0].Measurements[^1]["loss"].ShouldBe(5.0 / 6, tolerance);
        own.WhenTerminated.IsCompleted.ShouldBeFalse();
        using TcpListener again = new(IPAddress.Loopback, _port);
        again.Start();
    }

    [Fact]
    public async Task Reads_it_while_it_runs_and_goes_on_after_a_stop()
    {
        await Simulate();
        Experiment experiment = Parse(Pair + Endless);
        GossipNode first = Member(experiment, 0);
        GossipNode second = Member(experiment, 1, options => options with { Folder = _lab["second"] });
        using CancellationTokenSource stop = new();
        (first.Members.Count, first.Progress, first.Parameters.Count).ShouldBe((0, null, 0));
        _ = first.RunAsync(Never);
        Task<TrainingResult> leaving = second.RunAsync(stop.Token);
        await _world.Until(() => first.Parameters is [var x, _] && Math.Abs(x - 2.0 / 3) < 1e-6);
        first.Members.ShouldBe(["n0", "n1"], ignoreOrder: true);
        first.Progress!.Value.ShouldBe(5.0 / 6, 1e-5);
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(_world.Await(leaving));
        await _world.Until(() => first.Members.Count == 1);
        double time = first.Progress.Time;

        GossipNode again = Member(experiment, 1, options => options with { Folder = _lab["second"] });
        _ = again.RunAsync(Never);
        await _world.Until(() => again.Progress?.Time > time);
        _notices.ShouldContain(line => line.StartsWith("node 1 resumes from its checkpoint", StringComparison.Ordinal));
        await Leave(first, again);
    }

    /// <summary>With all files, <c>gossip node</c> asks nobody. With only its own, it learns L from the others.</summary>
    [FullTheory]
    [LongData(true)]
    [InlineData(false)]
    public async Task With_arrays_beside_gossip_node(bool hasAllFiles)
    {
        int[] own = [7, 4, 5, 6];
        GivenRows[] rows = [.. own.Select(RowsOf)];
        foreach (int node in hasAllFiles ? [] : own)
            File.Delete(_lab[$"shards/node-{node:00}.csv"]);
        _lab.Write("run.yaml", "problem: { loss: least-squares, data: shards, l2: 4 }\ngraph: exponential:8\nstop: { error: 1e-12 }\n");
        Running command = _lab.Start("node", "run.yaml", "--nodes", "0-3", "--port", $"{_port}", "--out", "out");
        TrainingResult result = (await Ends(new GossipNode(Experiment.Read(_lab["run.yaml"]), Options(own) with { Rows = rows })))[0];
        command.Code().ShouldBe(0, command.Said);
        Lab.Distance(
                [
                    [.. result.Model!.Terms[0].Coefficients],
                ],
                Enumerable.Range(0, Lab.Nodes)
            )
            .ShouldBeLessThan(1e-5);
        result.Summary.Digest.ShouldBe(_lab.Summary("out")["digest"]!.GetValue<string>());
    }

    [FullFact]
    public async Task By_an_invitation_beside_gossip_join()
    {
        _lab.Write("fit.yaml", "problem: { loss: least-squares, l2: 4 }\nmethod: newton\ngraph: complete:2\n");
        InProcess.Gossip(_lab.Folder, "invite", "fit.yaml", "--seeds", $"127.0.0.1:{_port}", "--out", "fit.invitation").Code.ShouldBe(0);
        Running command = _lab.Start("join", "fit.invitation", "--data", "shards/node-00.csv", "--name", "a", "--port", $"{_port}");
        GossipNodeOptions options = new()
        {
            Name = "b",
            Rows = [RowsOf(1)],
            Folder = _lab["b"],
        };
        TrainingResult result = (await Ends(GossipNode.Invited(_lab["fit.invitation"], options)))[0];
        command.Code().ShouldBe(0, command.Said);
        Lab.Distance(
                [
                    [.. result.Model!.Terms[0].Coefficients],
                ],
                [0, 1]
            )
            .ShouldBeLessThan(1e-8);
        File.ReadAllText(_lab["b/model.json"]).ShouldBe(File.ReadAllText(_lab["runs/fit/model.json"]));
    }

    /// <summary>A linear layer with the squared error is least squares, whose optimum the lab knows.</summary>
    [FullTheory]
    [InlineData("graph: complete:2\nmethod: dadao")]
    [InlineData("clients: 2\nmethod: { name: fedavg, local: { step-size: 0.05, steps: 1 } }")]
    public async Task With_a_module_and_a_loss(string keys)
    {
        string problem = "{ loss: torch, data: given, module: given, returns: loss, dtype: float64, l2: 4, mu: 4, l: 10, batch: full }";
        Experiment experiment = Parse($"problem: {problem}\n{keys}\nstop: {{ time: 200 }}");
        GossipNode WithModule(int node) =>
            new(
                experiment,
                Options(node) with
                {
                    Rows = [RowsOf(node)],
                    Module = () => nn.Linear(Lab.Dimension, 1, hasBias: false),
                    Loss = (outputs, targets) => (outputs.squeeze(1) - targets).square(),
                }
            );
        TrainingResult[] results = await Ends(WithModule(0), WithModule(1));
        Lab.Distance(
                [
                    [.. results[0].Parameters],
                ],
                [0, 1]
            )
            .ShouldBeLessThan(1e-4);
    }

    [Fact]
    public async Task Is_refused_by_name_if_its_objective_does_not_fit_the_others()
    {
        await Simulate();
        Experiment experiment = Parse(OwnObjectives + "graph: complete:3\n" + Endless);
        GossipNode first = Member(experiment, 0);
        GossipNode second = Member(experiment, 1);
        _ = Task.WhenAll(first.RunAsync(Never), second.RunAsync(Never));
        await _world.Until(() => first.Members.Count == 2);
        GossipNode wide = Member(experiment, 2, options => options with { Name = "wide", Objectives = [new Bowl(2) { Dimension = 3 }] });
        (await Should.ThrowAsync<InputException>(Ends(wide))).Message.ShouldMatch("^wide has .* a model of another size than n[01];");
        first.Progress.ShouldBeNull();
        await Leave(first, second);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task Hears_of_a_gradient_that_throws(int draw)
    {
        GossipNodeOptions options = Options(0, 1) with { Objectives = [new Bowl(0), new Bowl(1) { ThrowsFrom = draw }] };
        RunFailedException failure = await Should.ThrowAsync<RunFailedException>(Ends(new GossipNode(Parse(Pair + Endless), options)));
        failure.Message.ShouldBe("Objectives[1]: its gradient failed: FormatException: a mistake");
        failure.InnerException.ShouldBeOfType<FormatException>().StackTrace!.ShouldContain("Bowl.Gradient");
    }

    [Fact]
    public async Task Never_gets_the_result_of_other_objectives_or_rows()
    {
        await Simulate();
        Experiment own = Parse(Pair + "stop: { time: 5 }");
        GossipNode OfBowls(int second) => new(own, Options(0, 1) with { Objectives = [new Bowl(0), new Bowl(second)], Folder = _lab["a"] });
        IReadOnlyList<double> first = (await Ends(OfBowls(1)))[0].Parameters;
        TrainingResult stored = (await Ends(OfBowls(1)))[0];
        stored.Parameters.ShouldBe(first);
        stored.Warnings[0].ShouldStartWith("this is a stored result");
        (await Ends(OfBowls(2)))[0].Parameters.ShouldNotBe(first);

        string keys = "clients: { count: 2, weights: samples }\nmethod: fedavg\nstop: { time: 5 }";
        Experiment rows = Parse("problem: { loss: least-squares, data: given, l2: 4 }\n" + keys);
        GossipNode OfRows(int second) => new(rows, Options(0, 1) with { Rows = [RowsOf(0), RowsOf(second)], Folder = _lab["b"] });
        first = (await Ends(OfRows(1)))[0].Parameters;
        (await Ends(OfRows(2)))[0].Parameters.ShouldNotBe(first);
        _notices.ShouldContain(line => line.EndsWith("Rows (node 1) has changed"));
    }

    [FullFact]
    public async Task Keeps_a_finished_model_from_a_module_of_another_size()
    {
        string keys = "graph: complete:2\nmethod: { name: ad-psgd, step-size: 0.01 }\nstop: { time: 5 }";
        Experiment experiment = Parse("problem: { loss: torch, data: given, module: given, returns: loss }\n" + keys);
        GossipNodeOptions options = Options(0, 1) with
        {
            Rows = [RowsOf(0), RowsOf(1)],
            Loss = (outputs, targets) => (outputs.squeeze(1) - targets).square(),
            Folder = _lab["out"],
        };
        GossipNode With(bool bias) => new(experiment, options with { Module = () => nn.Linear(Lab.Dimension, 1, hasBias: bias) });
        await Ends(With(bias: true));
        byte[] model = File.ReadAllBytes(_lab["out/model.safetensors"]);
        (await Ends(With(bias: false)))[0].Parameters.Count.ShouldBe(Lab.Dimension);
        File.ReadAllBytes(_lab["out/earlier/model.safetensors"]).ShouldBe(model);
    }

    [FullFact]
    public async Task Is_refused_if_it_makes_its_module_only_once()
    {
        string keys = "graph: complete:2\nmethod: { name: ad-psgd, step-size: 0.1 }\nstop: { time: 5 }";
        Experiment experiment = Parse("problem: { loss: torch, data: given, module: given, returns: loss }\n" + keys);
        nn.Module<Tensor, Tensor>? only = null;
        GossipNodeOptions options = Options(0, 1) with
        {
            Rows = [RowsOf(0), RowsOf(1)],
            Module = () => only ??= nn.Linear(Lab.Dimension, 1),
            Loss = (outputs, targets) => (outputs.squeeze(1) - targets).square(),
        };
        (await Should.ThrowAsync<InputException>(Ends(new GossipNode(experiment, options)))).Message.ShouldContain(
            "a new module at each call"
        );
    }

    [Fact]
    public async Task Gives_up_on_absent_members_by_its_own_clock()
    {
        FakeTimeProvider wall = new();
        using GossipNode alone = Member(Parse(Pair + "cluster: { wait-to-start: 86400 }"), 0, options =>
            options with
            {
                TimeProvider = wall,
            }
        );
        Task run = alone.RunAsync(Never);
        Until(() => alone.Members.Count == 1);
        Until(() =>
        {
            wall.Advance(TimeSpan.FromHours(1));
            return run.IsCompleted;
        });
        (await Should.ThrowAsync<RunFailedException>(run)).Message.ShouldStartWith("only 1 of 2 nodes are present after");
    }

    [Fact]
    public void Tells_each_mistake_in_one_line()
    {
        Experiment rows = Parse("problem: { loss: logistic, data: given, l2: 1 }\ngraph: complete:2");
        GivenRows table = new(
            [
                [1, 2],
                [3, 4],
            ],
            [0, 1]
        );
        Refusal(rows, Options()).ShouldStartWith("Nodes: found nothing");
        Refusal(rows, Options(0, 1) with { Rows = [table] }).ShouldBe("Rows: found 1, expected 2, one for each node of this process");
        Refusal(
                rows,
                Options(1) with
                {
                    Rows =
                    [
                        table with
                        {
                            Features =
                            [
                                [1, 2],
                                [3],
                            ],
                        },
                    ],
                }
            )
            .ShouldBe("the given rows of node 1, record 2: found 1 features, expected 2, as in the first row");
        Refusal(rows, Options(1) with { Rows = [table with { Targets = [0, double.PositiveInfinity] }] }).ShouldContain("a finite number");
        Refusal(rows, Options(0) with { Objectives = [new Bowl(0)] }).ShouldContain("{ loss: process, command: given }");
        Refusal(rows, Options(0) with { Module = () => nn.Linear(1, 1) }).ShouldContain("{ loss: torch, module: given }");
        Refusal(Parse(Pair), Options(0) with { Objectives = [new Bowl(-3)] }).ShouldStartWith("Objectives[0]: found Mu -2 and L -2");
        Refusal(rows, Options(0)).ShouldContain("the option Rows");
        Refusal(Parse(Pair), Options(0) with { Objectives = [new Bowl(0)], Port = 70000 }).ShouldStartWith("Port: found '70000'");
        Should.Throw<ArgumentException>(() => new GossipNode(rows with { Seed = 2 }, Options(0)));

        static string Refusal(Experiment experiment, GossipNodeOptions options) =>
            Should.Throw<InputException>(() => new GossipNode(experiment, options)).Message;
    }

    [Theory]
    [InlineData("graph: complete:2", "a gradient of node 1")]
    [InlineData("clients: 2\nmethod: async-fedavg", "a local round of client 1")]
    public async Task Whose_health_fails_while_a_gradient_hangs_beyond_the_timeout(string keys, string work)
    {
        using ManualResetEventSlim answers = new(true);
        Experiment experiment = Parse($"problem: {{ loss: process, command: given, timeout: 2 }}\n{keys}\n{Endless}");
        GossipNode node = new(
            experiment,
            Options(0) with
            {
                Nodes = [0, 1],
                Objectives = [new Bowl(0), new Bowl(1) { Answers = answers }],
            }
        );
        using CancellationTokenSource stop = new();
        Task running = node.RunAsync(stop.Token);
        Until(() => node.Health.Ready().IsOk);

        answers.Reset();
        Until(() => node.Health.Live().Why.Any(why => why.StartsWith($"{work} has run for ")));
        answers.Set();
        Until(() => node.Health.Live().IsOk);

        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(running);
    }

    [Fact]
    public async Task As_two_hosted_services_with_a_log_and_a_health_check()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(new Lines(_notices));
        foreach (int node in Enumerable.Range(0, 2))
            builder.Services.AddGossipNode(Parse(Pair + Endless), Options(node) with { Objectives = [new Bowl(node)], Notice = null });
        using IHost host = builder.Build();
        HealthCheckService checks = host.Services.GetRequiredService<HealthCheckService>();
        HealthReportEntry Health() => checks.CheckHealthAsync(Never).GetAwaiter().GetResult().Entries["gossip"];
        Health().Status.ShouldBe(HealthStatus.Degraded);
        await host.StartAsync(Never);
        GossipNode[] nodes = [.. host.Services.GetServices<GossipNode>()];
        Until(() => Health().Status == HealthStatus.Healthy && nodes[1].Parameters is [var x, _] && Math.Abs(x - 2.0 / 3) < 1e-6);
        await host.StopAsync(Never);
        nodes.ShouldAllBe(node => node.Completion.IsCanceled);
        Health().Description.ShouldBe("n0: it has left; n1: it has left");
        _notices.ShouldContain($"Gossip.Experiments.GossipNode n0: n0 listens at 127.0.0.1:{_port}");
    }

    [Fact]
    public async Task Trains_anew_when_only_another_member_has_changed()
    {
        await Simulate();
        Experiment experiment = Parse(Pair + "stop: { error: 1e-10 }\ncluster: { wait-to-start: 600 }");
        GossipNode With(int node, int bowl) =>
            new(experiment, Options(node) with { Objectives = [new Bowl(bowl)], Folder = _lab[$"{node}"] });
        await Ends(With(0, 0), With(1, 1));

        (await Ends(With(0, 0), With(1, 1))).ShouldAllBe(result => result.Warnings[0].EndsWith("with the same settings, data and code"));
        (await Ends(With(0, 0), With(1, 2)))[0].Parameters.ShouldBe([1.5, 3], 1e-3);
        _notices.ShouldContain(line => line.EndsWith("another member has other inputs, or has not finished"));
        (await Ends(With(0, 1), With(1, 2)))[1].Parameters.ShouldBe([1.6, 3.2], 1e-3);

        experiment = Parse(Pair + "stop: { error: 1e-11 }");
        (await Ends(With(0, 1), With(1, 1)))[0].Parameters.ShouldBe([1, 2], 1e-3);
        _notices.ShouldNotContain(line => line.Contains("resumes"));
        experiment = Parse(Pair + "stop: { error: 1e-14 }");
        await Ends(With(0, 1), With(1, 1));
        _notices.Count(line => line.Contains("resumes")).ShouldBe(2);

        // The folder of member 0 comes back from before the last run.
        Directory.Move(_lab["0"], _lab["backup"]);
        await Ends(With(0, 1), With(1, 2));
        Directory.Delete(_lab["0"], recursive: true);
        Directory.Move(_lab["backup"], _lab["0"]);
        experiment = Parse(Pair + "stop: { error: 1e-14 }\ncluster: { wait-to-start: 600 }");
        (await Ends(With(0, 1), With(1, 2)))[0].Parameters.ShouldBe([1.6, 3.2], 1e-3);

        experiment = Parse(Pair + "stop: { error: 1e-14 }\ncluster: { wait-to-start: 0 }");
        (await Ends(With(1, 2)))[0].Warnings[0].ShouldContain("not all inputs could be compared");
    }

    [FullTheory]
    [InlineData("clients: 2\nmethod: { name: async-fedavg, local: { step-size: 0.01 } }\n" + Endless)]
    [InlineData("graph: complete:2\nmethod: { name: ad-psgd, step-size: 0.01 }\n" + Endless)]
    [InlineData("graph: complete:2\nmethod: newton")]
    public async Task Never_trains_with_a_member_that_has_scaled_its_rows_otherwise(string keys)
    {
        await Simulate();
        GossipNode WithOwnCopy(int node)
        {
            for (int k = 0; k < 2; k++)
                _lab.Write($"copy-{node}/{k}.csv", k == node ? $"a,y\n{node},1\n3,7\n9,19\n" : "a,y\n0,1\n1,3\n2,5\n");
            return new(Parse($"problem: {{ loss: least-squares, data: copy-{node}, l2: 1, standardise: true }}\n{keys}"), Options(node));
        }
        GossipNode first = WithOwnCopy(0);
        GossipNode second = WithOwnCopy(1);

        Task refused = await _world.Await(Task.WhenAny(first.RunAsync(Never), second.RunAsync(Never)));
        (await Should.ThrowAsync<InputException>(refused)).Message.ShouldContain("another preparation of its data");
    }

    [FullFact]
    public async Task Never_spends_its_privacy_twice_in_one_folder()
    {
        GossipNode With(double l2) =>
            new(
                Parse(
                    $"problem: {{ loss: least-squares, data: shards, l2: {l2} }}\ngraph: ring:8\n"
                        + "method: { name: ad-psgd, step-size: 0.01 }\nprivacy: { epsilon: 2, clip: 1 }\nstop: { time: 5 }"
                ),
                Options([.. Enumerable.Range(0, 8)]) with
                {
                    Folder = _lab["out"],
                }
            );
        IReadOnlyList<double> first = (await Ends(With(1)))[0].Parameters;

        (await Should.ThrowAsync<InputException>(Ends(With(2)))).Message.ShouldContain("has spent its privacy, and problem.l2 has changed");
        (await Ends(With(1)))[0].Parameters.ShouldBe(first);
    }

    /// <summary>The constant that fits 0, 1 and 11 is their mean 4 by the squared error, and their median 1 by the absolute one.</summary>
    [FullFact]
    public async Task Trains_anew_for_another_loss_and_gives_the_weights_back_to_a_module()
    {
        string keys = "clients: 2\nmethod: { name: fedavg, local: { step-size: 0.02 } }\nstop: { time: 300 }";
        Experiment experiment = Parse(
            "problem: { loss: torch, data: given, module: given, returns: loss, batch: full, scale: 1 }\n" + keys
        );
        GivenRows rows = new([.. Enumerable.Repeat<double[]>([2], 3)], [0, 1, 11]);
        GossipNodeOptions options = Options(0, 1) with { Rows = [rows, rows], Module = () => nn.Linear(1, 1), Folder = _lab["out"] };
        async Task<double> Fit(Func<Tensor, Tensor> loss)
        {
            GossipNode node = new(experiment, options with { Loss = (outputs, targets) => loss(outputs.squeeze(1) - targets) });
            TrainingResult result = (await Ends(node))[0];
            using var module = options.Module!();
            using Tensor weights = tensor(result.Parameters.ToArray(), float32);
            nn.utils.vector_to_parameters(weights, module.parameters().Where(each => each.requires_grad));
            return module.forward(full(1, 1, 2f)).item<float>();
        }

        (await Fit(error => error.square())).ShouldBe(4, 0.01);
        (await Fit(error => error.abs())).ShouldBe(1, 0.1);
    }

    [Fact]
    public async Task Has_saved_and_freed_its_folder_when_it_is_disposed_of_and_claims_no_bound_for_a_wrong_gradient()
    {
        GossipNodeOptions options = Options(0, 1) with { Objectives = [new Bowl(0), new Bowl(1) { Factor = 3 }], Folder = _lab["out"] };
        using (GossipNode node = new(Parse(Pair + Endless), options))
        {
            _ = node.RunAsync(Never);
            Until(() => node.Progress?.Time > 0);
        }

        TrainingResult result = (await Ends(new GossipNode(Parse(Pair + "stop: { error: 0.1, time: 100 }"), options)))[0];
        _notices.ShouldContain(line => line.StartsWith("node 1 resumes from its checkpoint"));
        result.Warnings.ShouldContain(line => line.StartsWith("Objectives[1]: its gradient gives the slope"));
        result.Measurements.Select(row => row["error_bound"]).ShouldAllBe(bound => double.IsNaN(bound));
    }

    [Fact]
    public async Task Stops_its_host_after_a_failure_which_no_other_node_hears()
    {
        ConcurrentQueue<string> log = [];
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(new Lines(log));
        IObjective[] objectives = [new Bowl(0), new Bowl(1) { ThrowsFrom = 4 }];
        builder.Services.AddGossipNode(
            Parse(Pair + Endless),
            new()
            {
                Nodes = [0, 1],
                Objectives = objectives,
                StopHostOnFailure = true,
            }
        );
        await using GossipNode other = Member(Parse(Pair + Endless), 0);
        _ = other.RunAsync(Never);

        await builder.Build().RunAsync(Never).WaitAsync(Effort.Patience(20), Never);

        (int code, Environment.ExitCode) = (Environment.ExitCode, 0);
        code.ShouldBe(1);
        log.ShouldContain(line => line.Contains("Bowl.Gradient"));
        _notices.ShouldNotContain(line => line.Contains("failed"));
    }

    [Fact]
    public async Task As_a_service_that_is_alive_at_once_and_ready_with_its_model()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        string keys = "problem: { stream: { input: http, loss: logistic, features: [a] } }\nmethod: sea-omd\ngraph: complete:2";
        builder.Services.AddGossipNode(Parse(keys), Options(0, 1));
        using IHost host = builder.Build();
        HealthCheckService checks = host.Services.GetRequiredService<HealthCheckService>();
        HealthStatus Status(string tag) =>
            checks.CheckHealthAsync(check => check.Tags.Contains(tag), Never).GetAwaiter().GetResult().Status;
        (Status("live"), Status("ready")).ShouldBe((HealthStatus.Healthy, HealthStatus.Unhealthy));

        await host.StartAsync(Never);
        Until(() => Status("ready") == HealthStatus.Healthy);
        host.Services.GetRequiredService<GossipNode>().Model.ShouldNotBeNull();
        await host.StopAsync(Never);
    }

    /// <summary>A full table of 22 bits takes 288 MiB. The member has one node more than a quarter of the memory has room for.</summary>
    [Fact]
    public async Task Not_as_a_service_whose_tables_cannot_fit()
    {
        int count = 1 + (int)(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4 / (288 << 20));
        string keys = $"problem: {{ stream: {{ input: http, loss: logistic, hash-bits: 22 }} }}\nmethod: sea-omd\ngraph: ring:{count + 2}";
        await using GossipNode node = new(Parse(keys), Options([.. Enumerable.Range(0, count)]));
        InputException refusal = await Should.ThrowAsync<InputException>(Ends(node));
        refusal.Message.ShouldContain($"a table of weights that can grow to {288 * count} MiB");
        _notices.ShouldNotContain(line => line.Contains("listens"));
    }

    /// <summary>A service that runs must take further replicas.</summary>
    [Fact]
    public async Task As_such_a_service_with_a_warning_without_node_0()
    {
        int count = 1 + (int)(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4 / (288 << 20));
        string keys = $"problem: {{ stream: {{ input: http, loss: logistic, hash-bits: 22 }} }}\nmethod: sea-omd\ngraph: ring:{count + 2}";
        await using GossipNode node = new(Parse(keys), Options([.. Enumerable.Range(1, count)]));

        _ = node.RunAsync(Never);

        Until(() => _notices.Any(line => line.Contains("listens")));
        _notices.ShouldContain(line => line.StartsWith("warning:", StringComparison.Ordinal) && line.Contains("can grow to"));
    }

    [Fact]
    public async Task Goes_on_when_a_gradient_that_was_no_number_is_mended()
    {
        await Simulate();
        GossipNode With(Bowl f) =>
            new(Parse(Pair + "stop: { error: 1e-10 }"), Options(0, 1) with { Objectives = [new Bowl(0), f], Folder = _lab["out"] });
        RunFailedException failure = await Should.ThrowAsync<RunFailedException>(Ends(With(new(1) { NaNFrom = 0.3 })));
        failure.Message.ShouldStartWith("Objectives[1]: its gradient is not finite");

        (await Ends(With(new(1))))[0].Parameters.ShouldBe([2.0 / 3, 4.0 / 3], 1e-4);
    }

    [Fact]
    public async Task Trains_anew_for_code_that_differs_only_far_from_the_start()
    {
        await Simulate();
        GossipNode With(Bowl f) =>
            new(Parse(Pair + "stop: { time: 200 }"), Options(0, 1) with { Objectives = [f, f], Folder = _lab["out"] });
        (await Ends(With(new(20))))[0].Parameters[0].ShouldBe(20, 1e-3);

        (await Ends(With(new(20) { PushedFrom = 15 })))[0].Parameters[0].ShouldBe(19, 1e-3);
    }

    /// <summary>The simulation must own the thread pool before a node starts, or its time could pass while the node's first steps run.</summary>
    [MemberNotNull(nameof(_world))]
    private Task Simulate() => (_world = new()).Run(0);

    private async Task Leave(params GossipNode[] nodes)
    {
        Task left = Task.WhenAll(nodes.Select(node => node.DisposeAsync().AsTask()));
        await _world!.Until(() => left.IsCompleted);
        await Should.ThrowAsync<OperationCanceledException>(Task.WhenAll(nodes.Select(node => node.Completion)));
    }

    private Task<TrainingResult[]> Ends(params GossipNode[] nodes)
    {
        Task<TrainingResult[]> all = Task.WhenAll(nodes.Select(node => node.RunAsync(Never)));
        return _world?.Await(all) ?? all.WaitAsync(Effort.Patience(20), Never);
    }

    private Experiment Parse(string text) => Experiment.Parse(Paper.Of(text), _lab["own.yaml"]);

    private void Until(Func<bool> holds) => Wait.Until(holds, 20, () => string.Join('\n', _notices));

    private GossipNodeOptions Options(params int[] nodes) =>
        new()
        {
            Nodes = nodes,
            Seeds = $"127.0.0.1:{_port}",
            // A simulated member cannot ask for any free port.
            Port =
                nodes is [0, ..] ? _port
                : _world is null ? 0
                : nodes[0],
            Notice = _notices.Enqueue,
            TimeProvider = _world is null ? TimeProvider.System : new Machine(_world, $"host {nodes[0]}"),
        };

    private GossipNode Member(Experiment experiment, int node, Func<GossipNodeOptions, GossipNodeOptions>? change = null)
    {
        GossipNodeOptions options = Options(node) with { Objectives = [new Bowl(node)] };
        return new(experiment, change?.Invoke(options) ?? options);
    }

    private GivenRows RowsOf(int node)
    {
        string[][] lines = [.. File.ReadLines(_lab[$"shards/node-{node:00}.csv"]).Select(line => line.Split(','))];
        double[][] rows =
        [
            .. lines[1..].Select(cells => Array.ConvertAll(cells, cell => double.Parse(cell, CultureInfo.InvariantCulture))),
        ];
        return new([.. rows.Select(row => row[..^1])], [.. rows.Select(row => row[^1])]) { Columns = lines[0] };
    }

    /// <summary>(1 + i)/2 · |x − (i, 2i)|². Its gradient carelessly fills the padding too.</summary>
    private sealed class Bowl(int node) : IObjective
    {
        public int Dimension { get; init; } = 2;

        public double Factor { get; init; } = 1;
        public double NaNFrom { get; init; } = double.PositiveInfinity;
        public double PushedFrom { get; init; } = double.PositiveInfinity;
        public long ThrowsFrom { get; init; } = long.MaxValue;
        public ManualResetEventSlim? Answers { get; init; }

        public double Mu => 1 + node;

        public double L => 1 + node;

        public double Value(ReadOnlySpan<double> x) => Factor * L / 2 * (Math.Pow(x[0] - node, 2) + Math.Pow(x[1] - 2 * node, 2));

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            if (draw > 2)
                Answers?.Wait();
            if (draw >= ThrowsFrom)
                throw new FormatException("a mistake");
            for (int k = 0; k < gradient.Length; k++)
                gradient[k] = x[0] > NaNFrom ? double.NaN : L * (x[k] - (k + 1) * node + (x[k] > PushedFrom ? 1 : 0));
        }
    }

    private sealed class Lines(ConcurrentQueue<string> lines, string category = "") : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new Lines(lines, categoryName);

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel level, EventId id, TState state, Exception? error, Func<TState, Exception?, string> format) =>
            lines.Enqueue($"{category} {format(state, error)}{error}");

        public void Dispose() { }
    }
}

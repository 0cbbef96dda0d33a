// A program against GossipNode. usage: objective|rows FOLDER [interrupt], or learner FOLDER. Its folders are in stored/csharp-*.
using System;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Streams;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using static TorchSharp.torch.nn;

GossipNodeOptions options = new()
{
    Nodes = [0, 1],
    Name = "both",
    Folder = args[1],
    Notice = Console.WriteLine,
};
if (args[0] == "learner")
{
    using CancellationTokenSource stop = new();
    using GossipNode learner = new(Experiment.Read("files/service-nodes.yaml"), options);
    Task run = learner.RunAsync(stop.Token);
    await learner.Serving;
    Prediction first = learner.Predict(
        new()
        {
            X = new { links = 3, word = "cash" },
            Id = "mail",
            Node = 1,
        }
    );
    learner.Learn(
        new()
        {
            Id = "mail",
            Y = "spam",
            Weight = 2,
            Node = 1,
        }
    );
    while (learner.Predict(new() { X = new { links = 3, word = "cash" }, Node = 0 }).Label != "spam")
        await Task.Delay(50);
    stop.Cancel();
    await Task.WhenAny(run);
    return Verdict(first.Value == 0.5 && first.Probabilities!["ham"] == 0.5 && run.IsCanceled, $"the first prediction is {first.Value}");
}

// Both problems have the optimum (2, -1): the weighted mean of two points, and the plane through all rows.
bool hasRows = args[0] == "rows";
object problem = hasRows ? new { loss = "least-squares", data = "given" } : new { loss = "process", command = "given" };
object cluster = new { timeScale = 0.02, minTimeScale = 0.02 };
Experiment experiment = Experiment.From(
    new
    {
        problem,
        cluster,
        graph = "complete:2",
        stop = new { time = 400 },
        record = new { every = 20 },
    }
);
GivenRows Plane(params double[][] rows) => new(rows, [.. rows.Select(row => 2 * row[0] - row[1])]) { Columns = ["a", "b", "y"] };
options = hasRows
    ? options with
    {
        Rows = [Plane([1, 0], [0, 1], [1, 1]), Plane([1, -1], [1, 1], [0, 1])],
    }
    : options with
    {
        Objectives = [new Bowl(1, 0, 1), new Bowl(2, 3, -2)],
    };
HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
builder.Services.AddGossipNode(experiment, options);
using IHost host = builder.Build();
await host.StartAsync();
GossipNode node = host.Services.GetRequiredService<GossipNode>();
if (args is [_, _, "interrupt"])
{
    while (!(node.Progress?.Time >= 60) && !node.Completion.IsCompleted)
        await Task.Delay(20);
    bool isSeen = node.Members.Contains(node.Name) && node.Parameters.Count == 2;
    await host.StopAsync();
    return Verdict(isSeen && node.Completion.IsCanceled, "the node was not interrupted");
}
TrainingResult result = await node.Completion;
HealthStatus health = (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["gossip"].Status;
await host.StopAsync();
bool isOptimum = Math.Abs(result.Parameters[0] - 2) + Math.Abs(result.Parameters[1] + 1) < 1e-3;
return Verdict(
    isOptimum && health == HealthStatus.Healthy && hasRows == result.Model is not null,
    $"{health}, at {string.Join(' ', result.Parameters)}"
);

static int Verdict(bool holds, string what)
{
    Console.WriteLine(holds ? "as expected" : $"differs: {what}");
    return holds ? 0 : 1;
}

internal sealed class Bowl(double weight, double a, double b) : IObjective
{
    public int Dimension => 2;
    public double Mu => weight;
    public double L => weight;

    public double Value(ReadOnlySpan<double> x) => weight / 2 * (Math.Pow(x[0] - a, 2) + Math.Pow(x[1] - b, 2));

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> g) => (g[0], g[1]) = (weight * (x[0] - a), weight * (x[1] - b));
}

internal static class OnlyCompiled
{
    public static void Site(IServiceCollection services) =>
        services.AddGossipNode(_ =>
            GossipNode.Invited(
                "study.gossip",
                new()
                {
                    Module = () => Sequential(Linear(2, 1)),
                    Loss = (outputs, targets) => (outputs.squeeze(1) - targets).square(),
                    Device = "cpu",
                    Seeds = "",
                    Host = "",
                    PublicHost = "",
                    Port = 0,
                    OutboundOnly = false,
                    Secret = "",
                    Key = "",
                    Certificate = "",
                    CertificateKey = "",
                    CertificatePassword = "",
                    Checkpoint = "",
                    Data = "",
                    AllowPrograms = false,
                    MinCount = 5,
                    Columns = [],
                    AllowIds = [],
                    Progress = new Progress<Gossip.Experiments.Running.Progress>(),
                    TimeProvider = TimeProvider.System,
                }
            )
        );
}

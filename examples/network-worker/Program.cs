// One of three members that each see a third of a sine wave, and learn all of it. Start it with --node 0, --node 1 and --node 2.
using Gossip.Experiments;
using static TorchSharp.torch.nn;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
int node = builder.Configuration.GetValue<int>("node");
int port = builder.Configuration.GetValue("port", 4053);
object problem = new
{
    loss = "torch",
    data = "given",
    module = "given",
    returns = "loss",
};
object method = new { name = "ad-psgd", stepSize = 0.03 };
Experiment experiment = Experiment.From(
    new
    {
        problem,
        method,
        graph = "complete:3",
        stop = new { time = 3000 },
    }
);
double[] inputs = [.. Enumerable.Range(0, 40).Select(k => 2 * node - 3 + k / 20.0)];
GossipNodeOptions options = new()
{
    Nodes = [node],
    Rows = [new([.. inputs.Select(x => new[] { x })], [.. inputs.Select(Math.Sin)])],
    Module = () => Sequential(Linear(1, 16), Tanh(), Linear(16, 1)),
    Loss = (outputs, targets) => (outputs.squeeze(1) - targets).square(),
    Device = builder.Configuration["device"],
    Seeds = $"127.0.0.1:{port}",
    Port = port + node,
    Folder = $"runs/network-worker-{node}",
    StopHostOnFailure = true,
};
builder.Services.AddGossipNode(experiment, options);
builder.Build().Run();

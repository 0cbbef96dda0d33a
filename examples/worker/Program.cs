// One of three members that find the weighted mean of their points. Start it with --node 0, --node 1 and --node 2.
using Gossip.Experiments;
using Gossip.Objectives;

HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
int node = builder.Configuration.GetValue<int>("node");
int port = builder.Configuration.GetValue("port", 4053);
object problem = new { loss = "process", command = "given" };
Experiment experiment = Experiment.From(
    new
    {
        problem,
        graph = "complete:3",
        stop = new { time = 2000 },
    }
);
GossipNodeOptions options = new()
{
    Nodes = [node],
    Seeds = $"127.0.0.1:{port}",
    Port = port + node,
    Folder = $"runs/worker-{node}",
    StopHostOnFailure = true,
};
builder.Services.AddGossipNode(experiment, options with { Objectives = [new Bowl(weight: 1 + node, a: node, b: 2 * node)] });
builder.Build().Run();

/// <summary>The squared distance from the point (a, b), times half a weight.</summary>
internal sealed class Bowl(double weight, double a, double b) : IObjective
{
    public int Dimension => 2;
    public double Mu => weight;
    public double L => weight;

    public double Value(ReadOnlySpan<double> x) => weight / 2 * (Math.Pow(x[0] - a, 2) + Math.Pow(x[1] - b, 2));

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> g) => (g[0], g[1]) = (weight * (x[0] - a), weight * (x[1] - b));
}

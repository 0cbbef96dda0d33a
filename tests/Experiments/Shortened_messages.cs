using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Experiments.Tests;

/// <summary>The key <c>messages</c>: fewer bytes, and still the optimum as near as the numbers allow.</summary>
public sealed class Shortened_messages : IDisposable
{
    private const string OnAGraph = "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nstop: { time: 900 }", AtAServer = "problem: { loss: quadratic, data: q.csv }\nmethod: fedavg\nstop: { time: 400 }";
    private readonly TempFolder _temp = new();
    private int _runs;

    public Shortened_messages() => File.WriteAllText(_temp["q.csv"], "1,3,1\n2,3,5\n1.5,5,4\n");

    [Fact]
    public void Floats_halve_the_bytes_and_end_within_their_precision()
    {
        (Summary whole, Summary halved) = (Run(OnAGraph), Run(OnAGraph, "messages=float32"));
        halved.BytesSent.ShouldBe(whole.BytesSent / 2);
        whole.Error.ShouldBeLessThan(1e-25);
        halved.Error.ShouldBeInRange(1e-20, 1e-12);
        halved.ProvenRate.ShouldBeNull("nothing is proven about rounded messages");
    }

    [Fact]
    public void Clients_send_a_byte_a_number_and_get_whole_models()
    {
        Summary whole = Run(AtAServer), short8 = Run(AtAServer, "messages=dither");
        // q.csv has two coordinates: 16 bytes as they are; 8 for the scale and 2 for the numbers
        whole.BytesSent.ShouldBe(whole.Updates!.Value * (16 + 16));
        short8.BytesSent.ShouldBe(short8.Updates!.Value * (10 + 16));
        // what is rounded off is a share of an update, and updates vanish where clients agree; here they do not
        short8.Error.ShouldBeLessThan(1e-3);
    }

    [Theory]
    [InlineData(OnAGraph, "messages=dither", "messages: found 'dither', expected float32, or runtime.time: virtual")]
    [InlineData(AtAServer, "messages=float32", "messages does not apply: in real time, fedavg sends full vectors")]
    public void In_real_time_only_nodes_on_a_graph_send_floats(string text, string messages, string expected) =>
        Should.Throw<InputException>(() => NodeSetup.Of(Experiment.Parse(Paper.Of(text), _temp["run.yaml"], ["runtime=cluster", messages]),
            "0", "--nodes")).Message.ShouldContain(expected);

    public void Dispose() => _temp.Dispose();

    private Summary Run(string text, params string[] changes) => Runner.Run(Experiment.Parse(Paper.Of(text), _temp["run.yaml"], changes),
        new() { Predicts = false, Folder = _temp[$"out{_runs++}"] }).Summary;
}

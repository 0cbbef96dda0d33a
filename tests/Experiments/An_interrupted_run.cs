using Gossip.Experiments.Running;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

/// <summary>A run that somebody ends between two measurements.</summary>
public sealed class An_interrupted_run : IDisposable
{
    private const string Parabolas = "problem: { loss: quadratic, data: q.csv }\nstop: { time: 3e+7 }\nrecord: { every: 3e+7 }\n";
    private const string Stream = "problem: { stream: { kind: iid } }\nstop: { rounds: 1000000 }\nrecord: { every: 1e+6 }\n";
    private readonly TempFolder _temp = new();

    public An_interrupted_run() => File.WriteAllText(_temp["q.csv"], "1,0\n1,2\n2,1\n");

    [Theory]
    [InlineData(Parabolas + "method: { name: ad-psgd, step-size: 1e-9 }\ngraph: ring:3", "units of time")]
    [InlineData(Parabolas + "method: { name: dgd, step-size: 1e-9 }\ngraph: ring:3", "units of time")]
    [InlineData(Parabolas + "method: { name: fedavg, local: { step-size: 1e-9 } }", "units of time")]
    [InlineData(Stream + "method: ogd", "rounds")]
    public void Is_replayed_to_the_same_bits_and_tells_one_story(string yaml, string tile)
    {
        using CancellationTokenSource interruption = new();
        Summary summary = Runner.Run(Experiment.Parse(Paper.Of(yaml), _temp["run.yaml"]),
            new() { Folder = _temp["out"], Stop = interruption.Token, Progress = _ => interruption.Cancel() }).Summary;
        summary.StopReason.ShouldBe(StopReason.Interrupted);
        Replay.Of(_temp["out"], stop: TestContext.Current.CancellationToken).FirstDifference.ShouldBeNull();

        string page = File.ReadAllText(Path.Combine(_temp["out"], RunFolder.Report));
        page.ShouldContain("class=\"outcome unfinished\"");
        page.ShouldContain($"<dt>{tile}</dt><dd>{Display.Number(summary.Time)}</dd>");
    }

    public void Dispose() => _temp.Dispose();
}

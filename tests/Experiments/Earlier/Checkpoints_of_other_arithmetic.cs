using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Another release or processor computes other last bits of the optimum, and so another fingerprint of the same data.</summary>
public sealed class Checkpoints_of_other_arithmetic : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-").FullName;
    private readonly RunOptions _options;

    public Checkpoints_of_other_arithmetic()
    {
        File.Copy(Repository.Data("releases", "ca0e37a", "data", "two.csv"), Table);
        _options = new()
        {
            Folder = Directory.CreateDirectory(Path.Combine(_folder, "out")).FullName,
            Predicts = false,
            Resume = true,
        };
        RunFolder folder = new(_options.Folder);
        using Setup setup = Setup.Of(Read());
        using Session session = new(setup, end: 2);
        session.Run(CancellationToken.None);
        File.WriteAllLines(folder[RunFolder.Metrics], setup.Columns.Lines(session.Points));
        session.SaveTo(folder);
        Checkpoint saved = Checkpoint.Load(folder);
        ChecksummedFile.Write(folder[RunFolder.Checkpoint], folder[RunFolder.PreviousCheckpoint], WriteVersion3);

        void WriteVersion3(BinaryWriter to)
        {
            to.Write("gossip checkpoint 3");
            to.Write(0);
            saved.Identity!.Write(to);
            foreach (string hash in (string[])["other bits", setup.Fingerprint.Start, setup.Fingerprint.Graph, ""])
                to.Write(hash);
            to.Write(saved.Rows);
            to.Write(saved.Origin);
            to.Write(saved.Seconds);
            session.Runnable.Save(to);
        }
    }

    private string Table => Path.Combine(_folder, "two.csv");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Are_resumed_on_the_same_data()
    {
        string resumed = Runner.Run(Read(), _options).Summary.Digest;
        resumed.ShouldBe(Runner.Run(Read(), _options with { Resume = false }).Summary.Digest);
    }

    [Fact]
    public void Are_refused_for_a_change_too_small_for_any_measurement()
    {
        File.WriteAllText(Table, File.ReadAllText(Table).Replace("0.095,1.250", "0.095,1.2500000000001", StringComparison.Ordinal));
        Should.Throw<InputException>(() => Runner.Run(Read(), _options)).Message.ShouldContain("problem.data: found different contents");
    }

    private Experiment Read() =>
        Experiment.Parse(
            "problem: { data: two.csv, loss: logistic, l2: 0.01 }\ngraph: ring:4\nstop: { time: 5 }",
            Path.Combine(_folder, "run.yaml")
        );
}

using System.Diagnostics;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using TorchSharp;

namespace Gossip.EndToEnd.Tests;

/// <summary>Programs and options that use what was new in c2a6ad55. Never update the names in this file, or in the release's programs.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Programs_of_the_third_release : IDisposable
{
    private readonly Shell _shell = new();

    public Programs_of_the_third_release() => _shell.CopyAll(Repository.Data("releases", "c2a6ad55"));

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void A_trainer_gives_the_stored_fit()
    {
        Experiment experiment = Experiment.From(
            new
            {
                problem = new
                {
                    data = _shell["data/sites"],
                    target = "sick",
                    columns = (string[])["age", "dose", "ward"],
                    loss = "logistic",
                    standardise = true,
                    bias = true,
                    reference = (string[])["ward=north"],
                },
                graph = "complete:3",
                method = new { name = "newton", standardErrors = "classical" },
            }
        );
        Progress<Progress> progress = new(now => _ = (now.Time, now.Value));
        CancellationToken stop = TestContext.Current.CancellationToken;
        TrainingResult result = Trainer.Run(experiment, new() { Folder = _shell["again"], Progress = progress }, stop);
        StoredNumbers.FileShouldStay(_shell["stored/newton/model.json"], _shell["again/model.json"]);
        (result.Parameters.Count, result.Measurements.Count > 0).ShouldBe((result.Summary.Dimension, true));
    }

    [Theory]
    [InlineData("c2a6ad55")]
    [InlineData("8b1b222a")]
    [InlineData("2f12b770")]
    [InlineData("a166255a")]
    [InlineData("37bdf7cc")]
    [InlineData("80d3d3d8")]
    [InlineData("fc84f406")]
    public void Commands_keep_their_options(string release)
    {
        string flags = Repository.Data("releases", release, "programs", "flags.txt");
        foreach (string[] words in File.ReadLines(flags).Select(line => line.Split(' ')))
        {
            string help = _shell.Inside(words[0], "--help").Out;
            foreach (string option in words[1..])
                help.ShouldMatch($@"{option}\b");
        }
    }

    /// <summary>A function may gain parameters at its end.</summary>
    [Fact]
    public void Python_keeps_its_names_parameters_and_defaults()
    {
        using Process script = Start(Python.With("numpy"), Repository.PathOf("tests/EndToEnd/python/signatures.py"));
        Finished finished = Shell.Wait(script);
        finished.Code.ShouldBe(0, finished.Error);
        string[] present = finished.Out.Split('\n', StringSplitOptions.TrimEntries);
        File.ReadLines(Repository.Data("api", "python.txt")).Where(frozen => !present.Any(now => Keeps(now, frozen))).ShouldBeEmpty();

        static bool Keeps(string now, string frozen) => now == frozen || now.StartsWith($"{frozen[..^1]}, ", StringComparison.Ordinal);
    }

    [FullFact]
    public void Data_frames_give_the_stored_fit()
    {
        using Process script = Start(Python.With("pandas", "networkx"), "programs/frames.py");
        Finished finished = Shell.Wait(script);
        finished.Code.ShouldBe(0, finished.Error);
    }

    [FullFact]
    public void Two_loops_in_Python_end_with_one_model()
    {
        (string python, string port) = (Python.With("torch"), $"{Ports.Reserve()}");
        _shell.Write("loops.gossip", _shell.Read("stored/sites-newton.gossip").Replace(":24990", $":{port}", StringComparison.Ordinal));
        using Process first = Start(python, "programs/join.py", "0", "loops.gossip", port);
        using Process second = Start(python, "programs/join.py", "1", "loops.gossip", port);
        (Finished one, Finished other) = (Shell.Wait(first), Shell.Wait(second));
        (one.Code, other.Code).ShouldBe((0, 0), one.Error + other.Error);
        one.Out.Trim().Length.ShouldBe(64);
        other.Out.ShouldBe(one.Out);
    }

    /// <summary>Every member of <see cref="Peer"/> that the manual named. This has only to compile.</summary>
    internal static void Loop(torch.nn.Module model, torch.optim.Optimizer adam, CancellationToken stop)
    {
        PeerOptions all = new()
        {
            Seeds = "127.0.0.1:24996",
            Port = 24996,
            Peers = 2,
            Every = 6,
            OutboundOnly = false,
            Invitation = null,
            Secret = null,
            Name = "first",
            Notice = Console.WriteLine,
        };
        Peer.Join(model: model, optimizer: adam, options: all, loop: Train, stop: stop);

        static void Train(Peer peer)
        {
            peer.zero_grad();
            peer.step();
            (long, IReadOnlyList<string>, long, double) facts = (peer.Steps, peer.Members, peer.BytesSent, peer.Every);
            Console.WriteLine(facts);
        }
    }

    private Process Start(string python, params string[] arguments) =>
        ChildProcess.Start(
            new ProcessStartInfo(python, arguments)
            {
                WorkingDirectory = _shell.Folder,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python"),
                    ["GOSSIP_CACHE"] = _shell.Cache,
                    ["OMP_NUM_THREADS"] = "1",
                },
            }
        );
}

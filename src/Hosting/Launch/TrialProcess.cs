using System.Collections.Concurrent;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Launch;

/// <summary>The process that makes the <see cref="DeviceTrials"/> for one key. It has ended before the members open their GPUs.</summary>
internal static class TrialProcess
{
    /// <summary>The hidden command of that process.</summary>
    public const string Command = "devices";

    private const string AnswerWord = "answer: ";
    private const string ProgressWord = "progress: ";

    /// <summary>Starts the process, and waits for its answer.</summary>
    public static string[] Ask(Experiment experiment, string key, RunOptions options)
    {
        ClusterLaunch launch = options.Cluster!;
        string path = Path.GetFullPath(experiment.Source.Name);
        ConcurrentQueue<string> answer = [];
        using NodeProcess process = new(Command, [.. launch.Command, Command], new Dictionary<string, string>(), launch.Told, Hear);
        process.Send(JsonSerializer.Serialize<string[]>([key, path, experiment.ResolvedFor(Path.GetDirectoryName(path)!)]));
        using (options.Stop.Register(process.Kill))
            process.Ended.GetAwaiter().GetResult();
        options.Stop.ThrowIfCancellationRequested();
        string why = process.Error ?? $"the process that makes the trials on the GPUs has ended: {process.LastLine}";
        return process.Ended.Result switch
        {
            0 => [.. answer],
            2 => throw new InputException(why),
            _ => throw new RunFailedException(why),
        };

        void Hear(string line)
        {
            if (line.StartsWith(AnswerWord, StringComparison.Ordinal))
                answer.Enqueue(line[AnswerWord.Length..]);
            else if (line.StartsWith(ProgressWord, StringComparison.Ordinal))
                options.Planning?.Invoke(line[ProgressWord.Length..]);
        }
    }

    /// <summary>The work of that process. It stops when its input ends, so it does not outlive the launcher.</summary>
    public static void Answer(TextReader input, TextWriter output, Action<string> log)
    {
        if (input.ReadLine() is not { } request || JsonSerializer.Deserialize<string[]>(request) is not [var key, var path, var text])
            throw InputException.At("standard input", "no request", "that of 'gossip cluster', which starts this command");
        CancellationTokenSource orphaned = new();
        _ = Task.Run(input.ReadToEnd).ContinueWith(_ => orphaned.Cancel(), TaskScheduler.Default);
        SetupOptions options = new()
        {
            Predicts = false,
            Log = log,
            Told = phase => output.WriteLine(ProgressWord + phase),
            Stop = orphaned.Token,
        };
        foreach (string line in DeviceTrials.Answer(Experiment.Parse(text, path), key, options))
            output.WriteLine(AnswerWord + line);
    }
}

using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Streams;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments;

/// <summary>
/// Several learners on one live stream, which can be read only once: each is a run of its own in a folder of its own, and all are fed the same lines.
/// </summary>
internal sealed class LearnerComparison
{
    /// <summary>The key that makes a stream live.</summary>
    private const string Input = "problem.stream.input";

    private const string Method = "method";
    private readonly IReadOnlyList<(string Name, Experiment Experiment)> _learners;
    private readonly Experiment _whole;

    private LearnerComparison(IReadOnlyList<Experiment> learners, Experiment whole)
    {
        // two of one method are ogd and ogd-2
        _learners = [.. learners.Select((learner, k) => (learner.Method.Name + (learners.Take(k).Count(other => other.Method.Name == learner.Method.Name) is > 0 and var same ? $"-{same + 1}" : ""), learner))];
        _whole = whole;
        _whole.Source.Root.Fill(Method, new YamlSequenceNode(learners.Select(learner => learner.Source.Understood(Method))));
    }

    /// <summary>The name of all together.</summary>
    public string Name => _whole.Name;

    /// <summary>Reads an experiment file whose method is a list and whose stream is live; null for any other. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="path">The file.</param>
    /// <param name="changes">What <c>--set</c> was given.</param>
    public static LearnerComparison? Read(string path, IReadOnlyList<string> changes)
    {
        string text = Experiment.TextOf(path, "an experiment file");
        Document document = Document.Parse(text, path, changes);
        if (!document.Root.IsList(Method) || !document.IsGiven(Input)) return null;
        int count = ((YamlSequenceNode)document.Given.Children[Method]).Children.Count;
        if (count == 0) throw InputException.At(document.Root.Place(Method), "an empty list", "online learners, such as [adagrad, ogd]");
        return new([.. Enumerable.Range(0, count).Select(Learner)], Learner(0));

        Experiment Learner(int k)
        {
            Document own = Document.Parse(text, path, changes);
            own.Choose(Method, k);
            return Experiment.Of(own, path);
        }
    }

    /// <summary>
    /// Runs all learners until the stream ends, or until somebody stops it. Each leaves what it would leave alone, in a folder below that of the options.
    /// Throws <see cref="InputException"/> for the user's mistakes, and where no learner came to an end.
    /// </summary>
    public ComparisonResult Run(RunOptions options)
    {
        foreach ((_, Experiment learner) in _learners)
            using (Setup.Of(learner, new() { Lines = new TextLines("no lines", TextReader.Null) })) { }
        using FolderLock held = FolderLock.Take(options.Folder);
        RunFolder.KeepApart(options.Folder, RunFolder.Sweep, "a sweep");
        using LineSource source = OnlineSetup.LinesOf(_whole.Problem.Stream!, options.Notice);
        RunFolder folder = new(options.Folder);
        if (!options.Resume) RunFiles.RefuseToReplace(folder, [RunFolder.Experiment, RunFolder.Learners, RunFolder.Plot]);
        using EarlierResult earlier = new(options.Folder, options.Replace, options.Notice);
        if (!options.Resume) RunOutput.MakeRoom(folder, options with { Earlier = earlier });
        string resolved = _whole.ResolvedFor(folder.Path);
        folder.Write(RunFolder.Experiment, text => text.Write(resolved));

        if (_learners.Count > 1 && source is SocketLines) options.Notice?.Invoke($"{_learners[0].Name}, the first learner, answers the lines");
        using SharedLines lines = new(source, _learners.Count, options.Stop);
        HashSet<string> told = [];
        Task<RunResult>[] runs = [.. _learners.Select((learner, k) => Task.Factory.StartNew(() => Runner.Run(learner.Experiment, new()
        {
            Folder = folder[learner.Name],
            Resume = options.Resume,
            Replace = options.Replace,
            Lines = lines.Readers[k],
            Progress = k == 0 ? options.Progress : null,
            Notice = Tell,
        }), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))];
        Task.WhenAll(runs).ContinueWith(_ => { }, TaskScheduler.Default).Wait(CancellationToken.None);
        if (runs.All(run => run.IsFaulted)) runs[0].GetAwaiter().GetResult();
        ComparisonResult result = new(Name, folder.Path, [.. _learners.Zip(runs, (learner, run) => ComparedLearner.Of(learner.Name, run)).OrderBy(learner => learner.Loss)]);
        folder.Write(RunFolder.Learners, result.WriteTable);
        folder.Write(RunFolder.Plot, text => text.Write(result.Picture()));
        earlier.Settle(endedWell: !options.Stop.IsCancellationRequested);
        return result;

        // what is true of a line is told once, not by every learner
        void Tell(string message)
        {
            lock (told)
                if (told.Add(message)) options.Notice?.Invoke(message);
        }
    }
}

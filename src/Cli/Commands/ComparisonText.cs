using Gossip.Experiments;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>Runs several learners on one live stream, and says which was best.</summary>
internal static class ComparisonText
{
    public static int Run(LearnerComparison learners, string folder, bool resume, bool replace, bool json)
    {
        using Signals signals = new();
        using ProgressView view = new();
        ComparisonResult result = view.Show(learners.Name, "waiting for lines", told => learners.Run(new()
        {
            Folder = folder,
            Resume = resume,
            Replace = replace,
            Progress = progress => told(ProgressView.Words(progress)),
            Notice = view.Note,
            Stop = signals.Token,
        }));
        foreach (ComparedLearner learner in result.Learners.Where(learner => learner.Result is null)) Console.Error.WriteLine($"error: {learner.Name} could not go on: {learner.Error}");
        if (signals.Token.IsCancellationRequested) Console.Error.WriteLine($"{result.Name} interrupted; resume with: gossip run --resume {Execution.Shown(folder)}");
        if (json) Console.Out.WriteLine(result.ToJson());
        else Print(result);
        return signals.Token.IsCancellationRequested ? ExitCode.Interrupted : result.Learners.All(learner => learner.Result is not null) ? ExitCode.Done : ExitCode.Failed;
    }

    private static void Print(ComparisonResult result)
    {
        Console.Out.WriteLine($"{result.Name}: {result.Outcome}");
        int width = result.Learners.Max(learner => learner.Name.Length) + 3;
        Console.Out.WriteLine($"  {"learner".PadRight(width)}{"mean loss",-12}regret");
        foreach (ComparedLearner learner in result.Learners)
            if (learner.Result?.Summary is { Loss: { } loss, Regret: var regret } summary)
                Console.Out.WriteLine($"  {learner.Name.PadRight(width)}{NumberFormat.Number(loss),-12}{(regret is { } known ? NumberFormat.Number(known, summary.RegretStandardError) : "-")}");
        Console.Out.WriteLine($"table: {Execution.Shown(Path.Combine(result.Folder, RunFolder.Learners))}");
        Console.Out.WriteLine($"picture: {Execution.Shown(Path.Combine(result.Folder, RunFolder.Plot))}");
    }
}

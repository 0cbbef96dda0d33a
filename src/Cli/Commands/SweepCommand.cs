using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip sweep</c>.</summary>
internal static class SweepCommand
{
    private static readonly Argument<string?> File = new("FILE")
    {
        Description = "The sweep file. Optional with --resume.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string?> Resume = new("--resume")
    {
        Description = "Continue the sweep in a folder, like repeating the same command.",
        HelpName = "DIR",
    };

    private static readonly Option<bool> Fresh = new("--fresh") { Description = "Run all cells, even if this or another sweep has run them." };

    private static readonly Option<string?> Threads = new("--threads")
    {
        Description = "The number of cells that run at once. Default: one per processor.",
        HelpName = "N",
    };

    public static Command Create()
    {
        Command command = new("sweep", "Run and compare an experiment with many values and seeds.")
        {
            File, Execution.Set, Execution.Out, Execution.Replace, Resume, Fresh, Threads, Execution.Json,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string? resume = parsed.GetValue(Resume), file = parsed.GetValue(File), output = parsed.GetValue(Execution.Out);
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        if (file is null && resume is null) throw InputException.At("gossip sweep", "no file", "a sweep file, such as examples/sweep.yaml");
        if (resume is not null && output is not null && Path.GetFullPath(resume) != Path.GetFullPath(output))
            throw InputException.At("--out", $"'{output}' with --resume {resume}", "one of them: a sweep resumes in its own folder");
        if (resume is not null && parsed.GetValue(Fresh)) throw InputException.At("--fresh", $"--resume {resume} as well", "one of them");

        Sweep sweep = Sweep.Read(file ?? Path.Combine(resume!, "sweep.yaml"), parsed.GetValue(Execution.Set));
        string folder = resume ?? output ?? Path.Combine("runs", sweep.Name);
        using Signals signals = new();
        using ProgressView view = new();
        try
        {
            SweepSummary summary = view.Show(sweep.Name, $"{sweep.Cells} cells", told => SweepRunner.Run(sweep, new()
            {
                Folder = folder,
                Resume = resume is not null,
                Fresh = parsed.GetValue(Fresh) || (resume is null && parsed.GetValue(Execution.Replace)),
                Replace = parsed.GetValue(Execution.Replace),
                Cache = SweepOptions.UsualCache,
                Threads = Options.Threads(parsed.GetValue(Threads)),
                Progress = progress => told(ProgressView.Words(progress)),
                Notice = view.Note,
                Stop = signals.Token,
            }));
            Print(summary, parsed.GetValue(Execution.Json));
            return summary.Failed.Count == 0 ? ExitCode.Done : ExitCode.Failed;
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            Console.Error.WriteLine($"{sweep.Name} interrupted; finished cells are kept; resume with: gossip sweep --resume {Execution.Shown(folder)}");
            return ExitCode.Interrupted;
        }
    }

    private static void Print(SweepSummary summary, bool json)
    {
        foreach (IGrouping<string, SweepSummary.Failure> failure in summary.Failed.GroupBy(f => f.Reason))
            Console.Error.WriteLine($"error: {failure.Count()} {(failure.Count() == 1 ? "cell" : "cells")} ({Cell(failure.First())}{(failure.Count() == 1 ? "" : ", …")}) could not run: {failure.Key}");
        PrintNotes(summary);
        if (json)
        {
            Console.Out.WriteLine(summary.ToJson());
            return;
        }
        Console.Out.WriteLine($"{summary.Name}: {summary.Outcome}");
        Console.Out.WriteLine($"  cells           {summary.Groups.Count} {(summary.Groups.Count == 1 ? "combination" : "combinations")} with {summary.Seeds.Count} {(summary.Seeds.Count == 1 ? "seed" : "seeds")} each");
        Console.Out.WriteLine($"  took            {summary.Seconds.ToString("0.0", CultureInfo.InvariantCulture)} s on {summary.Threads} {(summary.Threads == 1 ? "thread" : "threads")}");
        PrintRanking(summary);
        Console.Out.WriteLine($"results: {Execution.Shown(Path.Combine(summary.Folder, "results.csv"))}");
        Console.Out.WriteLine($"report: {Execution.Shown(Path.Combine(summary.Folder, RunFolder.Report))}");
        if (summary.Verdict() is { } verdict) Console.Out.WriteLine($"best: {verdict}");
    }

    private static void PrintNotes(SweepSummary summary)
    {
        const int MostLines = 20;
        foreach (IGrouping<string, SweepSummary.Note> kind in summary.Notes.GroupBy(note => note.Kind))
        {
            foreach (SweepSummary.Note note in kind.Take(MostLines)) Console.Error.WriteLine($"{kind.Key}: {note}");
            if (kind.Count() > MostLines)
                Console.Error.WriteLine($"{kind.Key}: {kind.Count() - MostLines} more are in {RunFolder.Summary}");
        }
    }

    private static void PrintRanking(SweepSummary summary)
    {
        const int MostLines = 24;
        if (summary.Ranking is not [var first, ..]) return;
        SweepSummary.Rank[] shown = [.. summary.Ranking.Take(MostLines)];
        string[] keys = [.. first.Values.Keys];
        int[] widths = [.. keys.Select(key => shown.Max(rank => Math.Max(key.Length, rank.Values[key].Length)))];
        const string Load = "busiest node";
        bool hasLoads = shown.Any(rank => rank.BusiestNode is not null);
        Console.Out.WriteLine($"  rank  {Cells(keys)}{LoadCell(Load)}  {summary.RankedBy}");
        // leaders share the first place
        foreach ((int k, SweepSummary.Rank rank) in shown.GroupBy(summary.ProblemOf).SelectMany(Enumerable.Index))
            Console.Out.WriteLine(
                $"  {(rank.Leads ? 1 : k + 1), 4}  {Cells(keys.Select(key => rank.Values[key]))}"
                    + $"{LoadCell(Display.Number(rank.BusiestNode ?? double.NaN))}  {PagePlan.Read(rank.Estimate)}"
            );
        if (summary.Ranking.Count > MostLines) Console.Out.WriteLine($"        and {summary.Ranking.Count - MostLines} more in {RunFolder.Summary}");

        string LoadCell(string text) => hasLoads ? $"  {text.PadLeft(Load.Length)}" : "";

        string Cells(IEnumerable<string> texts) => string.Join("  ", texts.Zip(widths, (text, width) => text.PadRight(width)));
    }

    private static string Cell(SweepSummary.Failure failure) => string.Join(", ", failure.Values.Values.Append($"seed {failure.Seed}"));
}

using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using Gossip.Cli.Commands;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Cli;

/// <summary>The <c>gossip</c> command: parses, runs, and turns every failure into one line and an exit code.</summary>
internal static class App
{
    public static readonly Option<bool> Verbose = new("--verbose")
    {
        Description = "Also show internal hashes, such as a run's digest, the steps of a cluster's protocol, and the stack trace of an unexpected error.",
        Recursive = true,
    };

    private static readonly Option<bool> PlainText = new("--plain-text")
    {
        Description = "Write texts such as +ve to CSV as they are, for programs. Spreadsheets may take them for formulas.",
        Recursive = true,
    };

    /// <summary>Built once: a static option remembers each command that it is added to, which slows every later parse.</summary>
    private static readonly Lazy<RootCommand> s_root = new(CreateRoot);

    private static RootCommand CreateRoot()
    {
        RootCommand root = new("Decentralized optimization by actors on Poisson clocks, from one experiment file.")
        {
            NewCommand.Create(),
            ExamplesCommand.Create(),
            RunCommand.Create(),
            SweepCommand.Create(),
            KeyCommand.Create(),
            InviteCommand.Create(),
            JoinCommand.Create(),
            LaunchCommand.Create(),
            PeerCommand.Create(),
            DevicesCommand.Create(),
            ClusterCommand.Create(),
            NodeCommand.Create(),
            StatusCommand.Create(),
            ExportCommand.Create(),
            StopCommand.Create(),
            ExcludeCommand.Create(),
            PlanCommand.Create(),
            DesignCommand.Create(),
            CertifyCommand.Create(),
            GraphCommand.Create(),
            DataCommand.Create(),
            ScoreCommand.Create(),
            WorthCommand.Create(),
            AuditCommand.Create(),
            PlotCommand.Create(),
            ForecastCommand.Create(),
            ReplayCommand.Create(),
            DashboardCommand.Create(),
            InstallCommand.Create(),
            DoctorCommand.Create(),
            ListCommand.Create(),
            SecretCommand.Create(),
            PlainText,
            Verbose,
        };
        PluginOption.AddTo(root);
        ExampleHelp.Install(root);
        return root;
    }

    public static int Run(string[] args)
    {
        // opened while files can still be opened, for what is to be said when they cannot
        _ = (Console.Out, Console.Error);
        args = args switch { [] => ["--help"], ["help", .. var topic] => [.. topic, "--help"], _ => args };
        // this comes before the commands are made, because their libraries may use up a low limit
        if (!args.Any(word => word is "--help" or "-h") && OpenFiles.Allowed() is { } allowed && allowed < OpenFiles.Needed)
            return Tell($"ulimit -n: found a limit of {allowed} open files, expected at least {OpenFiles.Needed}; run 'ulimit -n 1024' in this shell", ExitCode.BadInput);
        // a word such as @timestamp is a name, and no file of further options
        ParseResult parsed = s_root.Value.Parse(args, new() { ResponseFileTokenReplacer = null });
        if (EarlierNames.In(parsed) is { } earlier) return Tell(earlier.Message, ExitCode.BadInput);
        if (parsed.Action is ParseErrorAction) return Refuse(parsed);
        try
        {
            PluginOption.Load(parsed);
            FormulaGuard.Use guard = FormulaGuard.Begin(parsed.GetValue(PlainText));
            IReadOnlyDictionary<string, string> held = AtomicFile.WriteBesideHeldFiles();
            int code = parsed.Invoke(new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null });
            if (guard.First is { } text) Console.Error.WriteLine($"note: in CSV, {text.ReplaceLineEndings(" ")} and similar texts got an apostrophe in front, so that no spreadsheet takes them for formulas; --plain-text leaves it out");
            foreach ((string file, string beside) in held)
                code = Tell($"{file} is open in another program, and has its old content; the new one is in {Path.GetFileName(beside)}", code == ExitCode.Done ? ExitCode.Failed : code);
            return code;
        }
        catch (InputException mistake)
        {
            if (mistake.Installable is { } part && InstallCommand.Offer(part)) return Run(args);
            return Tell(mistake.Message, ExitCode.BadInput);
        }
        catch (RunFailedException failure)
        {
            return Tell(failure.Message, ExitCode.Failed);
        }
        catch (System.Runtime.InteropServices.ExternalException error) when (Objectives.Programs.DeviceFault.In(error.Message) is { } fault)
        {
            return Tell(fault.On("the GPU").Message, fault.MayPass ? ExitCode.Failed : ExitCode.BadInput);
        }
        catch (OperationCanceledException)
        {
            return Tell("interrupted before anything was written", ExitCode.Interrupted);
        }
        catch (IOException error) when (DiskWrite.WhatIsFull(error) is { } full)
        {
            return Tell($"{full}: {error.Message}; free some space, or choose another folder", ExitCode.Failed);
        }
        catch (IOException error) when (DiskFile.IsHeld(error))
        {
            return Tell($"{error.Message.TrimEnd('.')}; close it there, and give the command again", ExitCode.BadInput);
        }
        catch (OutOfMemoryException) when (MemoryLimit.TryTellCure())
        {
            return ExitCode.BadInput;
        }
        catch (Exception error) when (OpenFiles.AreUsedUp(error))
        {
            return Tell($"too many open files: the limit is {OpenFiles.Allowed()}; raise it with 'ulimit -n' in this shell", ExitCode.Failed);
        }
        catch (Exception error)
        {
            if (!parsed.GetValue(Verbose)) return Tell($"unexpected {error.GetType().Name}: {error.Message} (--verbose shows where)", ExitCode.Failed);
            Console.Error.WriteLine(error);
            return ExitCode.Failed;
        }
        finally
        {
            Plugin.Forget();
        }
    }

    private static int Refuse(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        if (parsed.UnmatchedTokens is [string word, ..])
        {
            // an option that nobody knows may have been taken for the argument, so that its value is left over
            word = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens).Select(token => token.Value).FirstOrDefault(value => value.StartsWith('-')) ?? word;
            bool isOption = word.StartsWith('-');
            IEnumerable<string> known = isOption || command.Subcommands.Count == 0
                ? command.Options.Select(o => o.Name).Append("--help") : command.Subcommands.Select(c => c.Name);
            string what = isOption ? "option" : command.Subcommands.Count > 0 ? "command" : "argument";
            return Tell($"unknown {what} '{word}'{Nearest.Hint(word, known)}; see gossip {(command is RootCommand ? "" : command.Name + " ")}--help", ExitCode.BadInput);
        }
        return Tell($"{parsed.Errors[0].Message.TrimEnd('.')}; see gossip {(command is RootCommand ? "" : command.Name + " ")}--help", ExitCode.BadInput);
    }

    private static int Tell(string message, int code)
    {
        Console.Error.WriteLine($"error: {message.ReplaceLineEndings(" ")}");
        return code;
    }
}

using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Gossip.Core;
using Gossip.Hosting.Launch;
using Gossip.Hosting.Node;
using Gossip.Objectives.Programs;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip launch</c>.</summary>
internal static class LaunchCommand
{
    private const int MostProcesses = 256;

    /// <summary>How long the copies may take to end after a signal.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    private static readonly Argument<string[]> s_script = new("SCRIPT")
    {
        Description =
            "A Python file, which the python3 on the PATH runs, or any program; then its arguments. Put -- before it if these begin with a dash.",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<string> s_processes = new("--processes")
    {
        Description = "The number of copies. Each finds its number, from 0, in GOSSIP_REPLICA.",
        HelpName = "N",
        Required = true,
    };

    public static Command Create()
    {
        Command command = new("launch", "Start copies of a training script on this machine, as peers of each other.")
        {
            s_script,
            s_processes,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string text = parsed.GetValue(s_processes)!;
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int count) || count is < 1 or > MostProcesses)
            throw InputException.At("--processes", $"'{text}'", $"a whole number from 1 to {MostProcesses}");
        string[] command = CommandOf(parsed.GetValue(s_script)!);
        using ReservedPort seed = new();
        using Signals signals = new();
        string secret = PeerSecret();
        Console.Error.WriteLine(
            secret == Given("SECRET")
                ? $"further peers and gossip status find this run with the seed 127.0.0.1:{seed.Number}"
                : "this run has a secret of its own; set GOSSIP_SECRET to let further peers and gossip status in"
        );
        List<Process> copies = [];
        try
        {
            for (int k = 0; k < count; k++)
                copies.Add(Start(command, k, count, seed.Number, secret));
            return Wait(copies, signals.Token);
        }
        finally
        {
            copies.ForEach(copy => copy.Kill());
            copies.ForEach(copy => copy.Dispose());
        }
    }

    private static string? Given(string name) => ProcessSettings.ValueOf(name);

    private static string PeerSecret() => Given("SECRET") ?? SecretKey.Make();

    private static string[] CommandOf(string[] script)
    {
        if (!script[0].EndsWith(".py", StringComparison.Ordinal))
            return script;
        return File.Exists(script[0])
            ? [ChildProcess.Python, .. script]
            : throw InputException.At(script[0], "no such file", "a training script");
    }

    private static Process Start(string[] command, int number, int count, int port, string secret)
    {
        ProcessStartInfo start = new(command[0], command[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
        IDictionary<string, string?> variables = start.Environment;
        variables["GOSSIP_SEEDS"] = $"127.0.0.1:{port}";
        variables["GOSSIP_PORT"] = number == 0 ? $"{port}" : "0";
        variables["GOSSIP_SECRET"] = secret;
        variables["GOSSIP_NAME"] = $"p{number}";
        variables["GOSSIP_REPLICA"] = $"{number}";
        variables["GOSSIP_REPLICAS"] = variables["GOSSIP_PEERS"] = $"{count}";
        variables.TryAdd("OMP_NUM_THREADS", $"{Math.Max(1, Environment.ProcessorCount / count)}");
        variables.TryAdd("PYTHONUNBUFFERED", "1");
        PythonPath.AddTo(start);
        ChildProcess.MakePortable(start);
        if (OperatingSystem.IsLinux() || OperatingSystem.IsWindows())
            start.KillOnParentExit = true;
        try
        {
            Process copy = Process.Start(start)!;
            copy.OutputDataReceived += (_, line) => Pass(Console.Out, line.Data);
            copy.ErrorDataReceived += (_, line) => Pass(Console.Error, line.Data);
            copy.BeginOutputReadLine();
            copy.BeginErrorReadLine();
            return copy;
        }
        catch (Win32Exception)
        {
            throw InputException.At(command[0], "no such program", "a program on the PATH, or a Python file");
        }

        void Pass(TextWriter to, string? line)
        {
            if (line is not null)
                to.WriteLine($"[p{number}] {line}");
        }
    }

    /// <summary>The others go on without a copy that fails. Copies that all still wait for it are ended by the user.</summary>
    private static int Wait(List<Process> copies, CancellationToken stop)
    {
        Task<bool[]> all = Task.WhenAll(copies.Select(Succeeds));
        try
        {
            return all.WaitAsync(stop).GetAwaiter().GetResult().All(succeeded => succeeded) ? ExitCode.Done : ExitCode.Failed;
        }
        catch (OperationCanceledException)
        {
            // The copies have had the terminal's Ctrl-C too.
            all.Wait(s_patience, CancellationToken.None);
            return ExitCode.Interrupted;
        }

        static async Task<bool> Succeeds(Process copy, int number)
        {
            await copy.WaitForExitAsync(CancellationToken.None);
            if (copy.ExitCode != 0)
                await Console.Error.WriteLineAsync($"error: p{number} ended with code {copy.ExitCode}", CancellationToken.None);
            return copy.ExitCode == 0;
        }
    }
}

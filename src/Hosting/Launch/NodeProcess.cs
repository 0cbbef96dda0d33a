using System.Diagnostics;
using Gossip.Core;
using Gossip.Hosting.Node;

namespace Gossip.Hosting.Launch;

/// <summary>One life of a process of the cluster, as its parent sees it. It ends when its standard input does, so it cannot outlive the parent.</summary>
internal sealed class NodeProcess : IDisposable
{
    /// <summary>
    /// Many processes on few cores: the compiler's second look at every method (profiles, a new compilation after 30 calls) took half of what eight
    /// processes used in their first minute. Only what is called thousands of times is compiled again, without profiles, and not in the first second. Numbers are hexadecimal.
    /// </summary>
    private static readonly (string Key, string Value)[] Thrift = [("DOTNET_TieredPGO", "0"), ("DOTNET_TC_CallCountThreshold", "1000"), ("DOTNET_TC_CallCountingDelayMs", "3E8")];

    /// <summary>Begins the line in which a process tells its parent of an exception in one of its actors.</summary>
    public const string FaultWord = "fault: ";

    private readonly Process _process;
    private readonly TaskCompletionSource<NodeReady> _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _spokeAt = Stopwatch.GetTimestamp();

    /// <summary>Starts it. <paramref name="told"/> hears its lines for people, and <paramref name="printed"/> those for programs.</summary>
    public NodeProcess(
        string name,
        IReadOnlyList<string> command,
        IReadOnlyDictionary<string, string> environment,
        Action<string> told,
        Action<string> printed)
    {
        Name = name;
        ProcessStartInfo start = new(command[0], command.Skip(1)) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true };
        // what the parent was told about itself is not about its children
        foreach (string key in start.Environment.Keys.Where(k => k.StartsWith("GOSSIP_", StringComparison.Ordinal) && k is not ("GOSSIP_CACHE" or "GOSSIP_LIBTORCH" or "GOSSIP_TRUST_DEVICE")).ToList()) start.Environment.Remove(key);
        foreach ((string key, string value) in Thrift) start.Environment.TryAdd(key, value);
        foreach ((string key, string value) in environment) start.Environment[key] = value;
        _process = ChildProcess.Start(start);
        Id = _process.Id;
        Began = Stopwatch.GetTimestamp();
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is not { } text) return;
            if (text.StartsWith(FaultWord, StringComparison.Ordinal)) Fault = text[FaultWord.Length..];
            else if (text.StartsWith('{') && NodeReady.Parse(text) is { } ready) _ready.TrySetResult(ready);
            else printed(text);
        };
        _process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is not { Length: > 0 } text) return;
            LastLine = text;
            Volatile.Write(ref _spokeAt, Stopwatch.GetTimestamp());
            if (text.StartsWith("error: ", StringComparison.Ordinal)) Error = text["error: ".Length..];
            told($"{name}: {text}");
        };
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        Ended = Wait();
    }

    public string Name { get; }

    public int Id { get; }

    public long Began { get; }

    /// <summary>Done when it listens; failed when it ended before.</summary>
    public Task<NodeReady> Ready => _ready.Task;

    /// <summary>Its exit code, when it has ended: 128 plus the signal's number when it was killed.</summary>
    public Task<int> Ended { get; }

    /// <summary>What it said last to people.</summary>
    public string LastLine { get; private set; } = "";

    /// <summary>The time since it last said a line, or since its start.</summary>
    public TimeSpan Silence => Stopwatch.GetElapsedTime(Volatile.Read(ref _spokeAt));

    /// <summary>The exception that it ends with; null without one.</summary>
    public string? Fault { get; private set; }

    /// <summary>The last error that it has printed; null without one.</summary>
    public string? Error { get; private set; }

    /// <summary>Whether its parent has killed it.</summary>
    public bool WasKilled { get; private set; }

    public bool IsAlive => !Ended.IsCompleted;

    /// <summary>Writes a line to its standard input.</summary>
    public void Send(string line) => _process.StandardInput.WriteLine(line);

    /// <summary>Asks it to leave in good order.</summary>
    public void Leave()
    {
        try
        {
            _process.StandardInput.Close();
        }
        catch (IOException)
        {
            // it is gone
        }
    }

    public void Kill()
    {
        if (!IsAlive) return;
        WasKilled = true;
        _process.Kill();
    }

    public void Dispose() => _process.Dispose();

    private async Task<int> Wait()
    {
        await _process.WaitForExitAsync().ConfigureAwait(false);
        int code = _process.ExitCode;
        string line = LastLine.StartsWith("error: ", StringComparison.Ordinal) ? LastLine["error: ".Length..] : LastLine;
        string ended = $"{Name}: ended with code {code} before it was ready{(line.Length > 0 ? $": {line}" : "")}";
        // a fault that may pass, such as a busy GPU, keeps its code
        _ready.TrySetException(code == 1 ? new RunFailedException(ended) : new InputException(code == 2 && line.Length > 0 ? line : ended));
        return code;
    }
}

using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>One running copy of a program, which answers one question at a time. Whatever it does wrong is a <see cref="RunFailedException"/>.</summary>
internal sealed class ProgramCopy : IDisposable
{
    private static readonly TimeSpan s_farewell = TimeSpan.FromSeconds(2);

    private readonly ProgramOptions _options;
    private readonly string _device;
    private readonly Process _process;
    private readonly Stream _requests, _answers;
    private readonly Task _listening;
    private readonly Timer _watch;
    private Request _asked = new(Operation.Describe, -1);
    private long _askedAt;

    /// <summary>How it has ended, and at which question. A later question would only hide that.</summary>
    private RunFailedException? _death;
    private volatile bool _isLate;
    private volatile string _lastLine = "";

    public ProgramCopy(ProgramOptions options, string device)
    {
        (_options, _device) = (options, device);
        Consent.Require(options.Place, string.Join(' ', options.Command));
        try
        {
            _process = ChildProcess.StartDeaf(StartInfo(options, device));
        }
        catch (Win32Exception error)
        {
            string hint = options.Command is [var only] && only.Contains(' ', StringComparison.Ordinal) ? $"[{only.Replace(" ", ", ", StringComparison.Ordinal)}]" : "a program, followed by its arguments";
            throw InputException.At(options.Place, $"'{options.Command[0]}', which does not start ({new Win32Exception(error.NativeErrorCode).Message})", hint);
        }
        (_requests, _answers) = (_process.StandardInput.BaseStream, _process.StandardOutput.BaseStream);
        _listening = Listen();
        TimeSpan look = options.Patience / 10 < TimeSpan.FromSeconds(1) ? options.Patience / 10 : TimeSpan.FromSeconds(1);
        _watch = new(_ => Watch(), null, look, look);
    }

    /// <summary>What is asked at, and answered; there once it has been told.</summary>
    public SharedVectors Vectors { get; private set; } = null!;

    /// <summary>The text of the last answer.</summary>
    public string Text { get; private set; } = "";

    /// <summary>Shares vectors of a node's form, for so many nodes at once; the first answer is where to start from then.</summary>
    public void Open(int node, ProgramDescription said, int together)
    {
        Vectors = new(said.Dimension, together, said.IsSingle);
        Ask(new(Operation.Start, node), Vectors.Path);
        Vectors.Hide();
    }

    /// <summary>Asks, and waits for the answer.</summary>
    public double Ask(Request request, string text = "")
    {
        if (_death is not null) throw new RunFailedException(_death.Message);
        _asked = request;
        Volatile.Write(ref _askedAt, Environment.TickCount64);
        try
        {
            Send(request, text);
            Answer answer = default;
            Span<byte> frame = MemoryMarshal.AsBytes(new Span<Answer>(ref answer));
            int read = _answers.ReadAtLeast(frame, frame.Length, throwOnEndOfStream: false);
            if (answer.Status > 1) throw Failure($" printed '{Encoding.UTF8.GetString(frame[..read]).Split('\n', '\0')[0]}' to its standard output, which is for answers; print to standard error");
            if (read < frame.Length) throw _death = Failure(End());
            Text = answer.Length == 0 ? "" : Read(answer.Length);
            return answer.Status == 0 ? answer.Value : throw Reported(Text.Split('\n'));
        }
        catch (IOException)
        {
            throw _death = Failure(End());
        }
        finally
        {
            Volatile.Write(ref _askedAt, 0);
        }
    }

    public bool IsRunning => !_process.HasExited;

    /// <inheritdoc cref="ProcessTree.ProcessorSeconds"/>
    public double ProcessorSeconds => ProcessTree.ProcessorSeconds(_process.Id);

    /// <summary>What it did wrong, in one line with node, draw and what it last said.</summary>
    public RunFailedException Failure(string what)
    {
        // it may have said why just before
        if (_process.HasExited) Task.WaitAny([_listening], s_farewell);
        return new($"{_asked}: {string.Join(' ', _options.Command)}{what}{(_lastLine.Length > 0 ? $"; it last said: {_lastLine.Replace($"node {_asked.Node}: ", "", StringComparison.Ordinal)}{(_process.HasExited ? CureOf(_lastLine) : "")}" : "")}");
    }

    /// <summary>Ends it although somebody waits for an answer, who hears of it.</summary>
    public void Kill() => _process.Kill(entireProcessTree: true);

    /// <summary>Lets it end by itself, or else ends it.</summary>
    public void Dispose()
    {
        _watch.Dispose();
        try
        {
            _requests.Dispose();
        }
        catch (IOException)
        {
            // it is gone
        }
        if (!_process.WaitForExit(s_farewell)) Kill();
        Task.WaitAny([_listening], s_farewell);
        Vectors?.Dispose();
        _process.Dispose();
    }

    /// <summary>The failure that a program has reported: a line with its reason, and then details such as a traceback, which go to the log.</summary>
    private RunFailedException Reported(string[] lines)
    {
        foreach (string line in lines.Skip(1).Where(line => line.Length > 0)) _options.Log?.Invoke($"node {_asked.Node}: {line}");
        return Failure($": {lines[0]}{CureOf(lines[0])}");
    }

    /// <summary>The fault of its GPU behind a line of the program, with the cure; empty for none.</summary>
    private string CureOf(string line) => _device != "cpu" && DeviceFault.In(line) is { } fault ? $"; {_device} {fault.Problem}; {fault.CureOfProgram ?? fault.Cure}" : "";

    private static ProcessStartInfo StartInfo(ProgramOptions options, string device)
    {
        string program = options.Command[0];
        ProcessStartInfo start = new(Path.GetFileName(program) != program ? Path.GetFullPath(program, options.Folder) : program, options.Command.Skip(1))
        {
            WorkingDirectory = options.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        // a cluster's secret is none of its business
        foreach (string key in start.Environment.Keys.Where(key => key.StartsWith("GOSSIP_", StringComparison.Ordinal) && key != DeviceFault.TrustVariable).ToList()) start.Environment.Remove(key);
        start.Environment["OBJECTIVE_PROTOCOL"] = ProgramOptions.Protocol.ToString(CultureInfo.InvariantCulture);
        start.Environment["OBJECTIVE_NODES"] = options.Nodes.ToString(CultureInfo.InvariantCulture);
        start.Environment["OBJECTIVE_SEED"] = options.Seed.ToString(CultureInfo.InvariantCulture);
        start.Environment["OBJECTIVE_DEVICE"] = device;
        start.Environment["OBJECTIVE_EXACT"] = options.NeedsExact ? "1" : "0";
        start.Environment["OBJECTIVE_PRIVATE"] = options.IsPrivate ? "1" : "0";
        if (options.Data is not null) start.Environment["OBJECTIVE_DATA"] = options.Data;
        // sums over several threads have other bits, and copies would fight for the cores
        start.Environment.TryAdd("OMP_NUM_THREADS", "1");
        PythonPath.AddTo(start);
        return start;
    }

    private void Send(Request request, string text)
    {
        byte[] bytes = text.Length == 0 ? [] : Encoding.UTF8.GetBytes(text);
        request = request with { Length = bytes.Length };
        try
        {
            _requests.Write(MemoryMarshal.AsBytes(new ReadOnlySpan<Request>(in request)));
            if (bytes.Length > 0) _requests.Write(bytes);
            _requests.Flush();
        }
        catch (IOException)
        {
            // it has ended, and what it has printed by then says more
        }
    }

    private string Read(int length)
    {
        if (length is < 0 or > 1 << 24) throw Failure($" announced a text of {(uint)length} bytes");
        byte[] bytes = new byte[length];
        _answers.ReadExactly(bytes);
        return Encoding.UTF8.GetString(bytes);
    }

    /// <summary>Passes its standard error on. Lines that name no node have the program's name in front.</summary>
    private async Task Listen()
    {
        while (await _process.StandardError.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            if (line.Length == 0) continue;
            // CUDA's errors are followed by lines of general advice
            if (CureOf(_lastLine).Length == 0 || CureOf(line).Length > 0) _lastLine = line.Trim();
            _options.Log?.Invoke(line.StartsWith("node ", StringComparison.Ordinal) ? line : $"{_options.Command[^1]}: {line}");
        }
    }

    /// <summary>Ends a program that has not answered for too long, so that whoever waits for it goes on.</summary>
    private void Watch()
    {
        long since = Volatile.Read(ref _askedAt);
        if (since == 0 || Environment.TickCount64 - since < _options.Patience.TotalMilliseconds || _isLate) return;
        _isLate = true;
        Kill();
    }

    /// <summary>How it ended.</summary>
    private string End()
    {
        if (_isLate) return $" gave no answer within {_options.Patience.TotalSeconds:0.###} s; problem.{(_options.IsOnline ? "stream." : "")}timeout allows more";
        if (!_process.WaitForExit(s_farewell)) return " closed its standard output";
        return _process.ExitCode > 128 ? $" was ended by signal {_process.ExitCode - 128}" : $" ended with code {_process.ExitCode}";
    }
}

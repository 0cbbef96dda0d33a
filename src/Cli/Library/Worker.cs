using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Cli.Library;

/// <summary>
/// Answers the <see cref="Calls"/> of one Python process over standard input and output, where it cannot load the library or should not.
/// A message is a number of parts, and then each part behind its length. Numbers have eight bytes. The first part is the head, and the
/// others are the buffers of a request, or the file or the result of an answer. The end of the input ends the present call, and the worker.
/// </summary>
internal static unsafe class Worker
{
    /// <summary>The only argument with which the program is a worker.</summary>
    public const string Word = "--worker";

    private const int Step = 1 << 20;

    /// <summary>The seconds that a call has to end by itself, once nobody waits for it.</summary>
    private const int Grace = 10;

    /// <summary>The temporary folders of calls. The caller deletes them, unless it is killed.</summary>
    private static readonly ConcurrentBag<string> s_folders = [];

    public static int Serve()
    {
        using CancellationTokenSource ended = new();
        using BlockingCollection<Request> requests = [];
        Stream answers = Console.OpenStandardOutput();
        Console.SetOut(Console.Error);
        Thread calls = new(() => AnswerAll(requests, answers, ended.Token)) { IsBackground = true };
        calls.Start();
        using BinaryReader input = new(Console.OpenStandardInput());
        try
        {
            while (true)
                requests.Add(Read(input));
        }
        catch (IOException)
        {
            ended.Cancel();
            requests.CompleteAdding();
        }
        calls.Join(TimeSpan.FromSeconds(Grace));
        foreach (string folder in s_folders.Where(Directory.Exists))
            Directory.Delete(folder, recursive: true);
        return ExitCode.Done;
    }

    private static void AnswerAll(BlockingCollection<Request> requests, Stream answers, CancellationToken stop)
    {
        foreach (Request request in requests.GetConsumingEnumerable(CancellationToken.None))
        {
            Answer answer = AnswerTo(request, stop);
            bool hasResult = request.Head["result"] is not null && answer.Head["error"] is null;
            ReadOnlySpan<byte> rest = hasResult ? request[request.Head["result"]].As<byte>().Span : answer.File.Span;
            byte[] head = answer.HeadBytes();
            try
            {
                answers.Write([.. BitConverter.GetBytes(2L), .. BitConverter.GetBytes((long)head.Length), .. head]);
                answers.Write(BitConverter.GetBytes((long)rest.Length));
                answers.Write(rest);
            }
            catch (IOException)
            {
                return;
            }
            foreach (LentBuffer buffer in request.Buffers)
                NativeMemory.Free((void*)buffer.Address);
        }
    }

    /// <summary>Each call begins as a command does: in its caller's folder, and with its own plug-ins alone.</summary>
    private static Answer AnswerTo(Request request, CancellationToken stop)
    {
        try
        {
            if ((string?)request.Head["temporary"] is { } folder)
                s_folders.Add(folder);
            if ((string?)request.Head["directory"] is { } directory)
                Environment.CurrentDirectory = directory;
            Plugin.Given = Request.TextsOf(request.Head["plugins"]);
            foreach (string path in Plugin.Given)
                Plugin.Load(path, "plugins");
            return Calls.AnswerTo(request, stop);
        }
        catch (Exception error)
        {
            return new(new() { ["error"] = error.Message });
        }
        finally
        {
            Plugin.Forget();
        }
    }

    private static Request Read(BinaryReader input)
    {
        var buffers = new LentBuffer[input.ReadInt64() - 1];
        byte[] head = new byte[input.ReadInt64()];
        input.BaseStream.ReadExactly(head);
        JsonNode parsed = JsonNode.Parse(head)!;
        for (int k = 0; k < buffers.Length; k++)
        {
            nint bytes = (nint)input.ReadInt64();
            buffers[k] = new((nint)NativeMemory.Alloc((nuint)bytes), bytes);
            // The caller sends only the length of the result.
            for (nint at = 0; k != (int?)parsed["result"] && at < bytes; at += Step)
                input.BaseStream.ReadExactly(new((byte*)buffers[k].Address + at, (int)Math.Min(Step, bytes - at)));
        }
        return new(parsed, buffers);
    }
}

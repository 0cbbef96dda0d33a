using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Gossip.Experiments.Running;
using Gossip.Hosting.Launch;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>The rows of a file, sent one by one to a learner that listens.</summary>
internal static class Live
{
    /// <summary>Lets an experiment meet its rows live, some of them after it has gone on.</summary>
    /// <param name="file">The experiment, whose stream is a file.</param>
    /// <param name="rows">That file.</param>
    /// <param name="before">How many rows come before the learner goes away for a while.</param>
    /// <param name="folder">Where it leaves its numbers.</param>
    public static void Run(string file, string rows, int before, string folder)
    {
        using ReservedPort port = new();
        string[] lines = [.. File.ReadLines(rows).Skip(1).Select(Line)];
        int features = File.ReadLines(rows).First().Count(c => c == ',');
        string loss = Experiment.Read(file).Problem.Stream!.Loss;
        Experiment live = Experiment.Read(file, [$"problem.stream={{ input: 'tcp:{port.Number}', loss: {loss}, features: {features}{(loss == "softmax" ? ", classes: 3" : "")} }}", "record.comparators=null"]);
        Send(lines[..before], resume: false);
        // a child that another test is just starting has a copy of the closed listener, until it has loaded its program
        SpinWait.SpinUntil(() => !TryTalk(port.Number, []), Effort.Patience(1));
        Send(lines[before..], resume: true);

        void Send(string[] part, bool resume)
        {
            Task run = Task.Run(() => Runner.Run(live, new() { Folder = folder, Resume = resume }));
            while (!run.IsCompleted && !TryTalk(port.Number, part)) Thread.Sleep(1);
            run.GetAwaiter().GetResult();
        }
    }

    /// <summary>Sends lines and hears the answers; false where nobody listens yet, or the learner has had enough before the last line.</summary>
    private static bool TryTalk(int port, string[] lines)
    {
        using TcpClient client = new();
        try
        {
            client.Connect(IPAddress.Loopback, port);
            using NetworkStream stream = client.GetStream();
            using (StreamWriter to = new(stream, leaveOpen: true))
                foreach (string line in lines) to.WriteLine(line);
            client.Client.Shutdown(SocketShutdown.Send);
            // the learner ends the connection
            using StreamReader from = new(stream);
            from.ReadToEnd();
            return true;
        }
        catch (Exception cause) when (cause is SocketException or IOException)
        {
            return false;
        }
    }

    private static string Line(string row)
    {
        string[] cells = row.Split(',');
        return string.Create(CultureInfo.InvariantCulture, $$"""{"x": [{{string.Join(", ", cells[..^1])}}], "y": {{cells[^1]}}}""");
    }
}

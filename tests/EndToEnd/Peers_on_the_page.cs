using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Gossip.EndToEnd.Tests;

public sealed class Peers_on_the_page : IDisposable
{
    private const string Loop = """
        import sys, time, gossip, torch
        model = torch.nn.Linear(100, 50)
        optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
        name, seed = sys.argv[1:]
        with gossip.join(model, optimizer, seeds=f"127.0.0.1:{seed}", port=int(seed) if name == "a" else None, peers=2, name=f"<b>{name}", every=20):
            print("trains", flush=True)
            while True:
                model(torch.randn(4, 100)).square().mean().backward()
                optimizer.step()
                optimizer.zero_grad()
                time.sleep(0.01)
        """;

    private readonly Shell _shell = new();
    private readonly List<Process> _started = [];

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill(entireProcessTree: true);
            process.Dispose();
        }
        _shell.Dispose();
    }

    [FullFact]
    public void Show_their_members_bytes_and_achieved_H_where_loops_in_Python_have_joined()
    {
        Browser.Require();
        _shell.Write("train.py", Loop);
        string port = $"{Ports.Reserve()}";
        Array.ForEach([StartLoop("a", port), StartLoop("b", port)], loop => loop.StandardOutput.ReadLine().ShouldBe("trains"));
        _started.Add(_shell.Start("dashboard", "--seeds", $"127.0.0.1:{port}", "--http", "127.0.0.1:0"));

        JsonElement seen = Browser.Run("peers.mjs", The_page_in_a_browser.AddressOf(_started[^1], []));

        seen.GetProperty("errors").GetArrayLength().ShouldBe(0, $"{seen}");
        seen.GetProperty("state").GetString().ShouldBe("running");
        seen.GetProperty("isShown").GetBoolean().ShouldBeTrue();
        seen.GetProperty("tiles").Deserialize<string[]>().ShouldBe(["peers", "steps", "achieved H", "bytes sent"]);
        string[][] rows = seen.GetProperty("rows").Deserialize<string[][]>()!;
        rows.Select(row => (row[0], row[1], row[3])).ShouldBe([("<b>a", "trains", "2"), ("<b>b", "trains", "2")]);
        rows.ShouldAllBe(row => Number(row[4]) > 5050 && Number(row[5]) > 10 && Number(row[5]) < 60, $"{seen}");
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private Process StartLoop(string name, string port)
    {
        ProcessStartInfo start = new(Python.With("torch"), ["train.py", name, port])
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardOutput = true,
            Environment = { ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python"), ["OMP_NUM_THREADS"] = "1" },
        };
        _started.Add(Process.Start(start)!);
        return _started[^1];
    }
}

using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// Every <c>gossip</c> command in a bash fence of the documentation runs, page by page and in order, in a folder like the repository's
/// root: for a moment, on few data and without further processes (but for one on the page about clusters), or as it stands there with
/// <c>./test.sh --long</c>.
/// </summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class Docs_commands : IDisposable
{
    /// <summary>Before a command that reads what another one writes.</summary>
    private const string Piped = " | ";

    private readonly Shell _shell = new();

    public static TheoryData<string> PagesWithCommands => [.. Pages().Where(page => Commands(page).Any()).Some()];

    public Docs_commands()
    {
        Copy("examples");
        Copy("tests/data/linear_n16_s0");
        Copy("tests/data/federated");
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [MemberData(nameof(PagesWithCommands))]
    public void Run_as_they_stand(string page)
    {
        foreach (string command in Commands(page))
        {
            int own = command.LastIndexOf(Piped, StringComparison.Ordinal) + Piped.Length;
            bool isPiped = own >= Piped.Length;
            List<string> words = Words(isPiped ? command[own..] : command)[1..];
            string[] arguments = [.. Effort.IsLong ? words : Short(words, page), .. Served(words)];
            Finished finished = isPiped ? InPipe(command[..own], arguments) : _shell.Inside(arguments);
            finished.Code.ShouldBe(0, $"{page}: {command}\n{finished.Error}");
        }
    }

    [Theory]
    [InlineData("docs/how-to/run-an-experiment.md")]
    [InlineData("docs/how-to/use-your-own-data.md")]
    [InlineData("docs/how-to/graphs-and-rates.md")]
    [InlineData("docs/how-to/optimal-rates.md")]
    [InlineData("docs/how-to/design-a-network.md")]
    [InlineData("docs/how-to/cluster.md")]
    [InlineData("docs/how-to/federated.md")]
    [InlineData("docs/how-to/neural-networks.md")]
    [InlineData("docs/how-to/online.md")]
    [InlineData("docs/how-to/compare-methods.md")]
    [InlineData("docs/how-to/sweeps.md")]
    [InlineData("docs/how-to/forecast.md")]
    [InlineData("docs/how-to/use-the-results.md")]
    [InlineData("docs/how-to/use-python.md")]
    [InlineData("docs/how-to/plug-ins.md")]
    public void Are_on_every_page_about_the_command(string page) => Commands(page).ShouldNotBeEmpty();

    private static IEnumerable<string> Pages() => Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
        .Append(Path.Combine(Repository.Root, "README.md"))
        .Where(File.Exists)
        .Select(path => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/'))
        .Order(StringComparer.Ordinal);

    private Finished InPipe(string producer, string[] arguments)
    {
        using Process process = _shell.StartIn($"{producer}\"$@\"", arguments);
        return Shell.Wait(process);
    }

    /// <summary>The lines <c>gossip …</c> or <c>./gossip …</c> of a page's bash fences, also at the end of a pipe.</summary>
    private static IEnumerable<string> Commands(string page)
    {
        string? fence = null;
        foreach (string line in File.ReadLines(Path.Combine(Repository.Root, page)))
        {
            if (line.StartsWith("```", StringComparison.Ordinal)) fence = fence is null ? line[3..].Trim() : null;
            else if (fence == "bash" && (line.StartsWith("gossip ", StringComparison.Ordinal) || line.StartsWith("./gossip ", StringComparison.Ordinal) || line.Contains($"{Piped}./gossip ", StringComparison.Ordinal))) yield return line;
        }
    }

    /// <summary>Words as a shell takes them apart: blanks between, quotes around.</summary>
    private static List<string> Words(string command)
    {
        List<string> words = [];
        foreach (Match match in Word().Matches(command))
        {
            StringBuilder word = new();
            foreach (Capture part in match.Groups[1].Captures) word.Append(part.Value[0] is '\'' or '"' ? part.Value[1..^1] : part.Value);
            words.Add(word.ToString());
        }
        return words;
    }

    private List<string> Short(List<string> words, string page)
    {
        if (words[0] == "design") return words.Contains("--effort") ? words : [.. words, "--steps", "300"];
        if (words[0] is not ("run" or "cluster") || !File.Exists(_shell[words[1]])) return words;
        // worth is refused for a run that was cut short
        if (words[1] == "examples/hospitals.yaml") return words;
        bool isOnline = File.ReadAllText(_shell[words[1]]).Contains("stream:", StringComparison.Ordinal);
        string[] brief = ["--set", isOnline ? "stop.rounds=40" : "stop.time=5"];
        // the optimum of 650 numbers takes longer than all else
        if (words[1] == "examples/federated.yaml") brief = [.. brief, "--set", "record.optimum=never"];
        if (File.ReadAllText(_shell[words[1]]).Contains("loss: torch", StringComparison.Ordinal)) brief = [.. brief, "--set", "record.one-process=false"];
        if (words[0] == "run") return [.. words, .. brief];
        foreach (string option in (string[])["--processes", "--time"])
            if (words.IndexOf(option) is > 0 and var at) words.RemoveRange(at, 2);
        // five of the shortest units may pass before a busy machine takes a gradient
        if (page.EndsWith("/cluster.md", StringComparison.Ordinal)) brief = [.. brief, "--set", "cluster.min-time-scale=0.2"];
        return page.EndsWith("/cluster.md", StringComparison.Ordinal) || words.Contains("exchange.secure=true") ? [.. words, .. brief, "--processes", "1"] : ["run", .. words[1..], .. brief, "--set", "runtime=sequential"];
    }

    /// <summary>The first python3 on the path may have no numpy.</summary>
    private string[] Served(List<string> words)
    {
        if (words.Count < 2 || !File.Exists(_shell[words[1]])) return [];
        string text = File.ReadAllText(_shell[words[1]]), stream = text.Contains("stream:", StringComparison.Ordinal) ? "stream." : "";
        return Program().Match(text) is { Success: true } program ? ["--set", $"problem.{stream}command=[{Python.With("numpy")}, {program.Groups[1].Value}]"] : [];
    }

    private void Copy(string folder)
    {
        string from = Path.Combine(Repository.Root, folder);
        foreach (string file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            string to = _shell[Path.Combine(folder, Path.GetRelativePath(from, file))];
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            if (Effort.IsLong || Path.GetExtension(file) != ".csv" || !folder.StartsWith("examples", StringComparison.Ordinal) || new FileInfo(file).Length < 10_000) File.Copy(file, to);
            else File.WriteAllLines(to, File.ReadLines(file).Where((_, row) => row % 4 == 0)); // the names, and a quarter of the rows
        }
    }

    [GeneratedRegex("""(?:('[^']*'|"[^"]*"|[^\s'"]+))+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"command: \[python3, (\S+)\]")]
    private static partial Regex Program();
}

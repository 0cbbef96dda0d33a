using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Yaml;
using Gossip.Sites;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class An_invitation : IDisposable
{
    private const string Table = "age,ward,y\n30,east,0\n50,east,1\n70,west,1\n";

    private readonly Shell _shell = new();

    public An_invitation()
    {
        Paper.Write(_shell["run.yaml"], "problem: { data: absent.csv, loss: logistic, l2: 0.1 }\ngraph: net.edges\n");
        File.WriteAllText(_shell["net.edges"], "bern graz\ngraz oslo\n");
        File.WriteAllText(_shell["own.csv"], Table);
    }

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Needs_no_data_carries_the_graph_and_is_for_its_owner_alone()
    {
        Invite().Out.ShouldContain("for 3 sites (bern, graz");

        File.ReadAllText(_shell["run.gossip"]).ShouldContain("graz oslo");
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(_shell["run.gossip"]).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    [Fact]
    public void Carries_a_compressed_graph_as_it_is()
    {
        using (GZipStream packed = new(File.Create(_shell["net.edges.gz"]), CompressionLevel.Optimal))
            packed.Write(File.ReadAllBytes(_shell["net.edges"]));

        Invite("graph=net.edges.gz");

        Invitation.Read(_shell["run.gossip"]).Files["net.edges.gz"].ShouldBe(File.ReadAllBytes(_shell["net.edges.gz"]));
        DryRun();
    }

    [Fact]
    public void Gives_back_the_bytes_of_any_file()
    {
        string[] pieces =
        [
            .. "a # : - --- ... | > ' \" % & é 😀".Split(' '),
            " ",
            "  ",
            "\n",
            "\n",
            "\t",
            "\r\n",
            "\0",
            "\u00A0",
            "\uFEFF",
            "\uFFFE",
        ];
        Random random = new(65);
        Invite();
        Dictionary<string, byte[]> files = Enumerable
            .Range(0, 3000)
            .ToDictionary(
                k => $"file-{k}",
                k => k % 10 == 0 ? Bytes() : Encoding.UTF8.GetBytes(string.Concat(random.GetItems(pieces, k % 7)))
            );

        (Invitation.Read(_shell["run.gossip"]) with { Files = files }).Write(_shell["other.gossip"]);

        IReadOnlyDictionary<string, byte[]> carried = Invitation.Read(_shell["other.gossip"]).Files;
        files.Where(file => !carried[file.Key].SequenceEqual(file.Value)).Select(file => Convert.ToHexString(file.Value)).ShouldBeEmpty();

        byte[] Bytes() => [.. Enumerable.Range(0, 20).Select(_ => (byte)random.Next(256))];
    }

    [Fact]
    public void Shows_what_would_leave_a_site()
    {
        Invite();
        File.Delete(_shell["net.edges"]);

        Finished dry = DryRun();

        dry.Out.ShouldContain("age: 3 values, mean 50, sum of squared deviations 800");
        dry.Out.ShouldContain("ward: east (2), west (1)");
        Directory.Exists(_shell["runs"]).ShouldBeFalse();
    }

    [Fact]
    public void With_privacy_lets_no_sum_of_rows_leave()
    {
        Invite("privacy.epsilon=1", "stop.time=10", "problem.drop=ward");

        string told = DryRun().Out;

        told.ShouldContain("feature columns: age");
        told.ShouldNotContain("training rows");
        told.ShouldNotContain("mean 50");
    }

    [Theory]
    [InlineData("own.csv", "age,y\n1,2\n2,5\n", "poisson }, formula: y ~ age", "each feature of the formula")]
    [InlineData("own.csv", "age,y\n1,2\n2,5\n", "huber }", "the spread of the targets")]
    [InlineData("own.svm", "2 1:1\n5 900:1\n", "least-squares }", "the sum of squares of each column")]
    public void Of_the_live_learner_shows_the_sums_that_its_steps_need(string file, string rows, string keys, string line)
    {
        string problem = $"problem: {{ stream: {{ file: tables, loss: {keys} }}";
        Paper.Write(_shell["run.yaml"], $"{problem}\nmethod: {{ name: sea-omd, schedule: asynchronous }}\ngraph: ring:3\n");
        File.WriteAllText(_shell[file], rows);
        Invite();

        DryRun(file).Out.ShouldContain(line);
    }

    [Fact]
    public void That_names_a_program_shows_it_and_needs_consent()
    {
        File.WriteAllText(_shell["run.yaml"], "problem: { loss: process, command: [python3, model.py] }\ngraph: ring:3\n");
        File.WriteAllText(_shell["model.py"], "print('the program')\n");
        Invite();

        File.ReadAllText(_shell["run.gossip"]).ShouldContain("print('the program')");
        _shell.ShouldRefuse(
            "(problem.command: python3 model.py), expected --allow-programs",
            _shell.Inside,
            "join",
            "run.gossip",
            "--dry-run"
        );
    }

    [Fact]
    public void Has_a_role_for_every_key_of_the_catalogue()
    {
        string[] known = [.. KnownKey.Paths];

        known.Length.ShouldBeGreaterThan(300);
        known.Where(IsUndecided).ShouldBeEmpty("InvitationKeys must say whether an invitation may have these keys");

        // Every measure is a key of stop.
        static bool IsUndecided(string key) => !InvitationKeys.Listed.ContainsKey(key) && !key.StartsWith("stop.");
    }

    [Theory]
    [InlineData("experiment: { plugins: beside.cs }", "the key 'experiment.plugins'")]
    [InlineData("record: { new-key: 1 }", "the key 'record.new-key'")]
    [InlineData("runtime: { time: virtual }", "runtime.time: found 'virtual'")]
    public void Admits_only_listed_keys(string added, string refusal)
    {
        Invite();
        File.WriteAllText(_shell["beside.cs"], "no C#, so loading it would give another message");
        AddToInvitation(added);

        _shell.ShouldRefuse(refusal, _shell.Inside, "join", "run.gossip", "--data", "own.csv", "--dry-run");
    }

    [Fact]
    public void Is_shown_whole_by_a_dry_run_which_loads_no_plugin()
    {
        Invite();
        AddToInvitation("plugins: broken.cs");
        File.WriteAllText(_shell["run.gossip"], File.ReadAllText(_shell["run.gossip"]).Replace("files:\n", "files:\n  broken.cs: no C#\n"));

        string told = DryRun("own.csv", "--allow-programs").Out;

        foreach (string line in (string[])["loss: logistic", "l2: 0.1", "seed: 1", "plugins: broken.cs", "ward: east (2), west (1)"])
            told.ShouldContain(line);
    }

    /// <summary>These commands have no list of keys that would stop them first.</summary>
    [Theory]
    [InlineData("plugins: code.cs\nproblem: { data: own.csv, loss: logistic }", "(code.cs)")]
    [InlineData("problem: { loss: process, command: [no-such-program, model.py] }", "(no-such-program model.py)")]
    public void Needs_consent_where_its_code_is_loaded_or_started(string experiment, string code)
    {
        File.WriteAllText(_shell["code.cs"], "no C#");
        Paper.Write(_shell["run.yaml"], $"{experiment}\ngraph: ring:3\n");

        Finished refused = Consent.Withheld("consent", () => _shell.Inside("run", "run.yaml"));

        refused.Code.ShouldBe(2, refused.Error);
        refused.Error.ShouldContain($"code that would run with your rights {code}, expected consent");
    }

    [Fact]
    public void Needs_consent_for_a_TorchScript_module()
    {
        const string Network = "problem: { data: own.csv, drop: ward, loss: torch, module: net.pt }\nmethod: ad-psgd\nstop: { time: 1 }\n";
        File.WriteAllText(_shell["net.pt"], "no TorchScript, so loading it would give another message");
        Paper.Write(_shell["run.yaml"], Network + "graph: ring:3\n");
        Invite();

        _shell.ShouldRefuse("net.pt), expected --allow-programs", _shell.Inside, "join", "run.gossip", "--data", "own.csv", "--dry-run");
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture == Architecture.X64,
            "no libtorch for this machine"
        );
        Finished loading = Consent.Withheld("consent", () => _shell.Inside("run", "run.yaml"));
        loading.Error.ShouldContain("code that would run with your rights (net.pt), expected consent");
    }

    [Theory]
    [InlineData("graph: net.edges", "graph: ../net.edges", "graph: found '../net.edges'")]
    [InlineData("data: own-table", "data: other.csv", "problem.data: found 'other.csv'")]
    [InlineData("l2: 0.1", "l2: 0.1, test: other.csv", "problem.test: found 'other.csv'")]
    [InlineData("  net.edges: ", "  ../net.edges: ", "a name without folders")]
    public void Cannot_make_a_site_read_or_write_other_files(string honest, string changed, string refusal)
    {
        Invite();
        File.WriteAllText(_shell["run.gossip"], File.ReadAllText(_shell["run.gossip"]).Replace(honest, changed));

        _shell.ShouldRefuse(refusal, _shell.Inside, "join", "run.gossip", "--data", "own.csv", "--dry-run");
    }

    [Fact]
    public void And_a_node_refuse_a_method_that_takes_no_step_in_real_time()
    {
        const string Refusal = "dgd does not run on a cluster in real time";

        _shell.ShouldRefuse(Refusal, _shell.Inside, "node", "run.yaml", "--nodes", "0", "--set", "method=dgd");
        _shell.ShouldRefuse(Refusal, _shell.Inside, "invite", "run.yaml", "--seeds", "127.0.0.1:1", "--set", "method=dgd");
    }

    [Theory]
    [InlineData("a median needs the rows of all sites", "problem.missing=median")]
    [InlineData("a proof needs this constant", "problem.l2=0", "method={name: dadao, constants: certified}")]
    [InlineData("at least 3 sites", "method=newton", "graph=complete:2", "exchange.secure=true")]
    [InlineData("stop.error needs exact gradients", "problem.l2=0", "method=ad-psgd", "stop.error=0.001")]
    public void Is_not_written_if_no_site_could_join(string refusal, params string[] changes)
    {
        string[] invite = ["invite", "run.yaml", "--seeds", "127.0.0.1:1", .. changes.SelectMany(change => (string[])["--set", change])];

        _shell.ShouldRefuse(refusal, _shell.Inside, invite);

        File.Exists(_shell["run.gossip"]).ShouldBeFalse();
    }

    [Theory]
    [InlineData("events.csv", "which the run would replace"), InlineData("own.csv", "a file that no run has written")]
    public void Is_not_joined_where_a_file_of_the_site_would_be_replaced(string table, string refusal)
    {
        Invite();
        File.WriteAllText(_shell["events.csv"], Table);
        File.WriteAllText(_shell["report.html"], "our own report");
        string[] before = Directory.GetFileSystemEntries(_shell["."]);

        _shell.ShouldRefuse(refusal, _shell.Inside, "join", "run.gossip", "--data", table, "--name", "bern", "--out", ".");

        Directory.GetFileSystemEntries(_shell["."]).ShouldBe(before, ignoreOrder: true);
        File.ReadAllText(_shell["events.csv"]).ShouldBe(Table);
    }

    private Finished Invite(params string[] changes) =>
        Done(_shell.Inside(["invite", "run.yaml", "--seeds", "127.0.0.1:1", .. changes.SelectMany(change => (string[])["--set", change])]));

    private void AddToInvitation(string line) =>
        File.WriteAllText(
            _shell["run.gossip"],
            File.ReadAllText(_shell["run.gossip"]).Replace("experiment:\n", $"experiment:\n  {line}\n")
        );

    /// <summary>The tables have only a few rows.</summary>
    private Finished DryRun(string table = "own.csv", params string[] more) =>
        Done(_shell.Inside(["join", "run.gossip", "--data", table, "--name", "bern", "--dry-run", "--min-count", "1", .. more]));

    private static Finished Done(Finished finished)
    {
        finished.Code.ShouldBe(0, finished.Error);
        return finished;
    }
}

using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Gossip.Cli;

/// <summary>The usual help with examples below it. The overview of all commands is in groups.</summary>
internal sealed class ExampleHelp(HelpAction usual) : SynchronousCommandLineAction
{
    /// <summary>A command that no group names stands in the last.</summary>
    private static readonly (string Heading, string[] Commands)[] Groups =
    [
        ("Run experiments", ["examples", "new", "run", "sweep", "forecast", "replay", "list"]),
        ("Use data and results", ["data", "score", "plot", "worth", "audit"]),
        ("Study and design networks", ["graph", "optimize-rates", "verify-plan", "design"]),
        ("Run a cluster", ["cluster", "node", "status", "dashboard", "export", "exclude", "stop"]),
        ("Train across sites, or with your own loop", ["invite", "join", "launch"]),
        ("Set up", []),
    ];

    private static readonly Dictionary<string, string[]> Examples = new()
    {
        ["new"] = ["gossip new examples/data/breast_cancer.csv --network ring:8 --out mine.yaml", "gossip new examples/data/breast_cancer.csv --method async-fedavg --out federated.yaml"],
        ["examples"] = ["gossip examples"],
        ["run"] =
        [
            "gossip run examples/quickstart.yaml",
            "gossip run examples/quickstart.yaml --set graph=ring:16 --set stop.error=1e-6 --out runs/ring",
            "gossip run --resume runs/ring",
        ],
        ["sweep"] =
        [
            "gossip sweep examples/sweep.yaml",
            "gossip sweep examples/sweep.yaml --set seeds=10 --set 'sweep={graph: [ring:16, star:16]}' --out runs/more",
            "gossip sweep --resume runs/sweep",
        ],
        ["key"] = ["gossip key bern", "gossip key hub --relay"],
        ["invite"] =
        [
            "gossip invite run.yaml --seeds bern.example.org:4053 --members members.txt --out study.gossip",
            "gossip invite examples/sites/run.yaml --seeds 127.0.0.1:4053 --out study.gossip",
        ],
        ["join"] =
        [
            "gossip join study.gossip --data patients.csv --name bern --port 4053",
            "gossip join study.gossip --data ours.xlsx --key oslo.key",
            "gossip join study.gossip --data ours.xlsx --name oslo --dry-run",
        ],
        ["launch"] = ["gossip launch --processes 4 train.py", "gossip launch --processes 2 -- train.py --epochs 3"],
        ["cluster"] = ["gossip cluster examples/cluster.yaml --processes 4", "gossip cluster examples/cluster.yaml --restart --out runs/kill-some"],
        ["node"] =
        [
            "gossip node examples/cluster.yaml --nodes 0-3 --port 4053",
            "gossip node examples/cluster.yaml --nodes 4-7 --seeds 127.0.0.1:4053",
        ],
        ["status"] = ["gossip status --seeds 127.0.0.1:4053", "gossip status examples/cluster.yaml --seeds 127.0.0.1:4053 --secret-file secret.txt --json"],
        ["export"] = ["gossip export --seeds 127.0.0.1:4053 --out now", "gossip export examples/cluster.yaml --seeds 127.0.0.1:4053 --out now", "gossip export study.gossip --out - > model.tar"],
        ["stop"] = ["gossip stop --seeds 127.0.0.1:4053"],
        ["optimize-rates"] =
        [
            "gossip optimize-rates barbell:16 --out plan.json --svg plan.svg",
            "gossip optimize-rates grid:8x8 --objective connectivity --json",
        ],
        ["design"] =
        [
            "gossip design 16 --links 24 --effort 1s",
            "gossip design examples/data/abilene.gml --add 3 --gradient 20ms --exchange 5ms --out net.edges --svg net.svg",
        ],
        ["verify-plan"] = ["gossip verify-plan plan.json"],
        ["graph"] = ["gossip graph barbell:16", "gossip graph geometric:64,r=0.25 --seed 2 --svg geometric.svg"],
        ["data"] = ["gossip data examples/data/breast_cancer.csv", "gossip data examples/data/breast_cancer.csv --nodes 8 --split dirichlet --out shares.svg", "gossip data examples/quickstart.yaml"],
        ["score"] = ["gossip score runs/quickstart examples/data/breast_cancer.csv", "gossip score runs/quickstart/model.json new.csv --out predictions.csv"],
        ["audit"] = ["gossip audit examples/private.yaml", "gossip audit examples/private.yaml --fault clip-of-mean"],
        ["exclude"] = ["gossip exclude 3 --seeds 127.0.0.1:4053"],
        ["worth"] = ["gossip worth runs/quickstart", "gossip worth runs/quickstart --validation checked.csv --retrain"],
        ["plot"] =
        [
            "gossip plot runs/quickstart runs/ring --labels barbell,ring --out figure.svg",
            "gossip plot runs/sweep --x exchanges --grid graph --width double --out figure.pdf",
        ],
        ["forecast"] = ["gossip forecast examples/quickstart.yaml", "gossip forecast examples/quickstart.yaml --set graph=ring:16 --json"],
        ["replay"] = ["gossip replay runs/quickstart"],
        ["list"] = ["gossip list", "gossip list fedbuff", "gossip list --schema > experiment.schema.json"],
        ["install"] = ["gossip install torch", "gossip install torch --cuda"],
        ["doctor"] = ["gossip doctor", "gossip doctor --device cuda:0 examples/neural-network.yaml --json > doctor.json"],
        ["secret"] = ["gossip secret --out secret.txt"],
        ["dashboard"] =
            ["gossip dashboard runs/quickstart", "gossip dashboard --seeds 127.0.0.1:4053 --secret-file secret.txt --http 127.0.0.1:8081"],
    };

    /// <summary>Puts it in the place of the usual help.</summary>
    public static void Install(RootCommand root)
    {
        HelpOption help = root.Options.OfType<HelpOption>().Single();
        help.Action = new ExampleHelp((HelpAction)help.Action!);
    }

    public override int Invoke(ParseResult parsed)
    {
        TextWriter output = parsed.InvocationConfiguration.Output;
        if (parsed.CommandResult.Command is RootCommand root)
        {
            WriteOverview(output, root);
            return ExitCode.Done;
        }
        int code = usual.Invoke(parsed);
        if (!Examples.TryGetValue(parsed.CommandResult.Command.Name, out string[]? lines)) return code;
        output.WriteLine(lines.Length == 1 ? "Example:" : "Examples:");
        foreach (string line in lines) output.WriteLine($"  {line}");
        return code;
    }

    private static void WriteOverview(TextWriter output, RootCommand root)
    {
        output.WriteLine($"{root.Description}\n\nUsage: gossip COMMAND [options]\nStart with 'gossip run examples/quickstart.yaml'. 'gossip help COMMAND' shows options and examples.");
        Command[] commands = [.. root.Subcommands.Where(command => !command.Hidden)];
        Command[] others = [.. commands.ExceptBy(Groups.SelectMany(group => group.Commands), command => command.Name)];
        foreach ((string heading, string[] names) in Groups)
        {
            output.WriteLine($"\n{heading}:");
            foreach (Command command in names.Length == 0 ? others : names.Select(name => commands.Single(each => each.Name == name)))
                output.WriteLine($"  gossip {command.Name,-15} {FirstSentence(command.Description!)}");
        }
        output.WriteLine("\nOptions:");
        foreach (Option option in root.Options.Where(option => !option.Hidden)) output.WriteLine($"  {option.Name,-22} {option.Description}");
        output.WriteLine("\nExit codes: 0 done, 1 the run failed, 2 bad input, 130 interrupted (a run saves its state).");

        static string FirstSentence(string text) => text.Split(". ")[0].TrimEnd('.');
    }
}

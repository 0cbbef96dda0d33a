using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments.Figures;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip plot</c>.</summary>
internal static class PlotCommand
{
    private static readonly Argument<string[]> Runs = new("RUN") { Description = "Folders of runs, or the folder of one sweep.", Arity = ArgumentArity.OneOrMore };

    private static readonly Option<string> X = new("--x") { Description = "The quantity on the x-axis; or a swept key with numbers, for the last measurements against it.", HelpName = $"{string.Join('|', FigureSettings.Abscissas)}|KEY", DefaultValueFactory = _ => "time" };

    private static readonly Option<string?> Y = new("--y") { Description = "Columns of metrics.csv, separated by commas; each has its panel. Default: the error, the regret or the loss.", HelpName = "COLUMN" };

    private static readonly Option<bool> Together = new("--together") { Description = "Draw all columns of --y in one panel." };

    private static readonly Option<bool> Log = new("--log") { Description = "A logarithmic y-axis." };

    private static readonly Option<bool> Linear = new("--linear") { Description = "A linear y-axis." };

    private static readonly Option<string?> Grid = new("--grid") { Description = "Draw a panel for each value of a key, such as graph.", HelpName = "KEY" };

    private static readonly Option<string?> Width = new("--width") { Description = "The width on paper: one or two columns of a journal, or millimetres.", HelpName = "single|double|MM" };

    private static readonly Option<string?> Labels = new("--labels") { Description = "Names of the curves, separated by commas. Runs with the same name become one curve with a band.", HelpName = "A,B" };

    private static readonly Option<string?> Out = new("--out") { Description = "The file to write: .svg, .pdf or .png.", HelpName = "FILE", DefaultValueFactory = _ => "figure.svg" };

    public static Command Create()
    {
        Command command = new("plot", "Draw several runs, or a sweep, in one figure.") { Runs, X, Y, Together, Log, Linear, Grid, Width, Labels, Out };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string[] runs = parsed.GetValue(Runs)!;
        foreach (string run in runs)
        {
            Options.RefuseAsArgument(run, parsed.CommandResult.Command);
            if (!Directory.Exists(run)) throw InputException.At(run, "no such folder", "the folder of a run or of a sweep");
        }
        (string x, bool isLog, bool isLinear, string path) = (parsed.GetValue(X)!, parsed.GetValue(Log), parsed.GetValue(Linear), parsed.GetValue(Out)!);
        if (FigureSettings.Abscissas.Contains(x.Replace('-', '_'))) x = x.Replace('-', '_');
        if (isLog && isLinear) throw InputException.At("--log", "--linear as well", "one of them");
        FigureFile.Check(path, "--out");
        OutputFile written = OutputFile.Of(parsed, Out, FileMark.Picture)!;
        Figure figure = ProgressView.Watch("plot", "reading", (_, _) => Figure.Of(runs, new()
        {
            X = x,
            Y = List(Y),
            IsTogether = parsed.GetValue(Together),
            IsLog = isLog ? true : isLinear ? false : null,
            Grid = parsed.GetValue(Grid),
            Millimetres = parsed.GetValue(Width) is { } width ? FigureSettings.WidthOf(width, "--width") : null,
            Labels = List(Labels),
        }));
        using ProgressView view = new();
        foreach (string note in figure.Notes) view.Note(note);
        written.Write(to => FigureFile.Write(to, figure.Svg));
        Console.Out.WriteLine($"figure: {Execution.Shown(path)}");
        return ExitCode.Done;

        string[] List(Option<string?> option) => parsed.GetValue(option)?.Split(',', StringSplitOptions.TrimEntries) ?? [];
    }
}

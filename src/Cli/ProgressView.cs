using Gossip.Core.Texts;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;
using Spectre.Console;
using Spectre.Console.Rendering;
using Progress = Gossip.Experiments.Running.Progress;

namespace Gossip.Cli;

/// <summary>Progress on standard error: a live line on a terminal, plain lines now and then anywhere else.</summary>
internal sealed class ProgressView : IDisposable
{
    private readonly IAnsiConsole _console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new LiveOutput() });
    private readonly bool _live = !Console.IsErrorRedirected;

    /// <summary>Runs work that writes nothing, shows what it tells, and leaves it in the middle when a signal comes.</summary>
    /// <exception cref="OperationCanceledException">a signal came</exception>
    public static T Watch<T>(string name, string first, Func<Action<string>, CancellationToken, T> work)
    {
        using Signals signals = new();
        using ProgressView view = new();
        return view.Show(name, first, told => Interruptible.Run(() => work(told, signals.Token), signals.Token));
    }

    /// <summary>Runs some work and shows what it tells, at first <paramref name="first"/>.</summary>
    public T Show<T>(string name, string first, Func<Action<string>, T> work)
    {
        if (!_live)
        {
            using Heartbeat lines = new(name, first);
            return work(lines.Say);
        }
        return _console.Status().Start(Markup.Escape(ControlCharacters.Show($"{name}: {first}")), status => work(text => status.Status = Markup.Escape(ControlCharacters.Show($"{name}: {text}"))));
    }

    /// <summary>Says something that stays.</summary>
    public void Note(string text) => Line($"note: {text}");

    /// <summary>Says a line as it stands.</summary>
    public void Line(string text)
    {
        if (_live) _console.Write(new ErasingLine(ControlCharacters.Show(text)));
        else Console.Error.WriteLine(text);
    }

    public void Dispose() => Console.Error.Flush();

    /// <summary>How far a run is, in words.</summary>
    public static string Words(Progress p)
    {
        string measured = double.IsNaN(p.Value) ? "" : $", {p.Words.Measured} {NumberFormat.Number(p.Value)}{(p.Cluster is { } part && part.Nodes < part.AllNodes && double.IsFinite(part.ErrorOfAll) ? $" ({NumberFormat.Number(part.ErrorOfAll)} from the optimum of all)" : "")}";
        string cluster = p.Cluster is { Unit: not double.NaN } c ? $", unit of time {Unit(c.Unit, c.Margin)}" : "";
        string members = p.Cluster is { } all ? $", {all.Nodes} of {all.AllNodes} {p.Words.Node}s in {all.Processes} processes{(all.Paused.Length > 0 ? $", {all.Paused}" : "")}" : "";
        string time = p.Words.Clock == "round" ? Display.Count((long)p.Time) : NumberFormat.Number(p.Time);
        return $"{p.Words.Clock} {time}{measured}{cluster}, {Display.Count((long)p.EventsPerSecond)} {p.Words.Events}/s{members}{(p.Remaining is { } seconds ? $", {Duration(seconds)} left" : "")}";
    }

    /// <summary>A cluster's unit of time in words. The margin is that unit divided by the recommended one.</summary>
    public static string Unit(double seconds, double margin) =>
        $"{NumberFormat.Number(seconds * 1e3)} ms{(double.IsFinite(margin) && margin != 1 ? $" ({NumberFormat.Number(margin)} times the recommended unit)" : "")}";

    /// <summary>How far a sweep is, in words.</summary>
    public static string Words(SweepProgress p) =>
        $"{Display.Count(p.Done)} of {Display.Count(p.Cells)} cells{(p.Failed > 0 ? $", {p.Failed} could not run" : "")}{(p.Remaining is { } seconds ? $", {Duration(seconds)} left" : "")}, running {p.Running}";

    private static string Duration(double seconds) => seconds switch
    {
        < 99.5 => $"{seconds:0} s",
        < 5970 => $"{seconds / 60:0} min",
        < 356400 => $"{seconds / 3600:0} h",
        < 3e9 => $"{seconds / 86400:0} days",
        _ => "more than a century",
    };

    /// <summary>A line that first erases the line of progress, which it is written over.</summary>
    private sealed class ErasingLine(string text) : Renderable
    {
        private const string EraseToEndOfScreen = "\e[0J";

        protected override IEnumerable<Segment> Render(RenderOptions options, int maxWidth) =>
            [Segment.Control(options.Ansi ? EraseToEndOfScreen : ""), .. ((IRenderable)new Text(text)).Render(options, maxWidth), Segment.LineBreak];
    }
}

using System.Diagnostics;
using System.Text.Json;

namespace Gossip.EndToEnd.Tests;

/// <summary>One real browser for all tests of a class. It starts with its first tab.</summary>
public sealed class Tabs : IDisposable
{
    private Process? _browser;

    /// <summary>Opens an address in the tab of a name.</summary>
    internal Tab Open(string name, string address)
    {
        Tab tab = new(_browser ??= Browser.Start("tabs.mjs"), name);
        tab.Do("resize", "1280");
        tab.Do("open", address);
        return tab;
    }

    public void Dispose()
    {
        if (_browser is null)
            return;
        _browser.StandardInput.Close();
        if (!_browser.WaitForExit(Effort.Patience(10)))
            _browser.Kill(entireProcessTree: true);
        _browser.Dispose();
    }
}

/// <summary>A tab, with the commands of <c>browser/tabs.mjs</c>.</summary>
internal sealed class Tab(Process browser, string name)
{
    /// <summary>Gives a command, and returns what the tab shows then.</summary>
    public TabView Do(string command, string argument = "")
    {
        browser.StandardInput.WriteLine(JsonSerializer.Serialize(new Order(name, command, argument), JsonSerializerOptions.Web));
        string line = browser.StandardOutput.ReadLine() ?? throw new InvalidOperationException(browser.StandardError.ReadToEnd());
        TabView view = JsonSerializer.Deserialize<TabView>(line, JsonSerializerOptions.Web)!;
        view.Errors.ShouldBeEmpty();
        return view;
    }

    public TabView Until(Func<TabView, bool> holds)
    {
        long began = Stopwatch.GetTimestamp();
        while (true)
        {
            TabView view = Do("glance");
            if (holds(view))
                return view;
            if (Stopwatch.GetElapsedTime(began) > Effort.Patience(60))
                throw new TimeoutException($"the tab '{name}' stays at {JsonSerializer.Serialize(view)}");
        }
    }

    public TabView Until(string state) => Until(view => view.State == state);

    /// <summary>Checks that nothing is cut off on a phone or on a desktop. <c>GOSSIP_PICTURES</c> gets a picture of each.</summary>
    public void ShouldFit(string picture)
    {
        foreach (string width in (string[])["320", "1280"])
        {
            Do("resize", width);
            Until(view => view.CutOff == 0);
            Do("picture", $"{picture}-{width}");
        }
    }

    private sealed record Order(string Tab, string Command, string Argument);
}

/// <summary>What a dashboard or a report shows.</summary>
/// <param name="Errors">The exceptions of its script.</param>
/// <param name="Title">Its heading.</param>
/// <param name="State">The state of a dashboard.</param>
/// <param name="Words">The words beside the state, or the outcome of a report.</param>
/// <param name="IsGreen">Whether the state, or the sign of the outcome, is green.</param>
/// <param name="Tiles">The values of the tiles, by their labels.</param>
/// <param name="Corners">The corners of a dashboard's longest curve.</param>
/// <param name="Peers">The rows of the table of peers.</param>
/// <param name="CrossedOut">The nodes that are shown as missing.</param>
/// <param name="Events">The list of events.</param>
/// <param name="Links">The targets of the visible links.</param>
/// <param name="Ticks">The numbers in the bar charts of a sweep.</param>
/// <param name="CutOff">The pixels by which the page or the table of a sweep is too wide.</param>
/// <param name="LegendSize">The pixels of the smallest letters in the legend of a report's graph.</param>
internal sealed record TabView(
    string[] Errors,
    string Title,
    string State,
    string Words,
    bool IsGreen,
    Dictionary<string, string> Tiles,
    int Corners,
    int Peers,
    int CrossedOut,
    string Events,
    string[] Links,
    string[] Ticks,
    int CutOff,
    double LegendSize
)
{
    /// <summary>The number of a tile; NaN where there is none.</summary>
    public double this[string tile] =>
        double.TryParse(Tiles.GetValueOrDefault(tile), System.Globalization.CultureInfo.InvariantCulture, out double value)
            ? value
            : double.NaN;
}

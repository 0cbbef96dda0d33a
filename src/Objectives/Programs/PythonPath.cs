using System.Diagnostics;

namespace Gossip.Objectives.Programs;

/// <summary>Where a user's program finds the Python modules that came with this program.</summary>
internal static class PythonPath
{
    private const string Variable = "PYTHONPATH";

    /// <summary>Lets <c>import gossip</c> find them, unless the user's own path has another.</summary>
    public static void AddTo(ProcessStartInfo start)
    {
        string ours = Path.Combine(AppContext.BaseDirectory, "python");
        start.Environment[Variable] =
            start.Environment.TryGetValue(Variable, out string? own) && !string.IsNullOrEmpty(own) ? own + Path.PathSeparator + ours : ours;
    }
}

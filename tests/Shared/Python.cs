using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;

namespace Gossip.Tests;

/// <summary>A Python that has some modules; tests that need one are skipped, visibly, where there is none.</summary>
internal static class Python
{
    private static readonly ConcurrentDictionary<string, bool> s_has = [];

    /// <summary>The program, or a test that is skipped.</summary>
    public static string With(params string[] modules)
    {
        string ofCi = Repository.PathOf("tests/EndToEnd/obj");
        foreach (string program in (string[])["/usr/bin/python3", "python3", $"{ofCi}/python/bin/python3", $"{ofCi}/tables/bin/python3"])
            if (s_has.GetOrAdd($"{program} {string.Join(' ', modules)}", _ => Has(program, modules))) return program;
        Assert.Skip($"no python3 here has {string.Join(" and ", modules)}");
        return "";
    }

    private static bool Has(string program, string[] modules)
    {
        try
        {
            // The current folder may be that of another test, and go during the search.
            const string FindsAll = "import importlib.util, sys; sys.exit(not all(map(importlib.util.find_spec, sys.argv[1:])))";
            ProcessStartInfo start = new(program, ["-c", FindsAll, .. modules]) { RedirectStandardError = true, WorkingDirectory = AppContext.BaseDirectory };
            using Process process = Process.Start(start)!;
            process.StandardError.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}

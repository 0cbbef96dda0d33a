using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>Runs the sites of a study that a release stored. The site bern is the seed, at the port of the invitation.</summary>
internal static class StoredSites
{
    /// <summary>Lets some sites join, each with its own folder in <paramref name="folder"/>, and requires that all end with code 0.</summary>
    public static void Join(Shell shell, string study, string folder, string[] sites, params string[] options)
    {
        string invitation = $"stored/{study}.gossip";
        string port = Regex.Match(shell.Read(invitation), @"seeds: .*:(\d+)").Groups[1].Value;
        Process[] all = [.. sites.Select(Start)];
        try
        {
            foreach (Finished finished in all.Select(Shell.Wait))
                finished.Code.ShouldBe(0, finished.Error);
        }
        finally
        {
            foreach (Process process in all)
            {
                process.Kill();
                process.Dispose();
            }
        }

        Process Start(string site)
        {
            string[] join = ["join", invitation, "--data", $"data/sites/{site}.csv", "--name", site, "--out", $"{folder}/{site}"];
            return shell.Start(site == "bern" ? [.. join, .. options, "--port", port] : [.. join, .. options]);
        }
    }
}

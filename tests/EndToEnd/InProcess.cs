using System.Text.RegularExpressions;

namespace Gossip.Tests;

/// <summary>What a finished command left.</summary>
public sealed record Finished(int Code, string Out, string Error)
{
    /// <summary>Standard error without the lines of progress, which only a slow machine writes.</summary>
    public string Messages => Regex.Replace(Error, @"^(?!error:|note:)\S+: .*\n", "", RegexOptions.Multiline);
}

/// <summary>
/// <c>gossip</c> without a process of its own, which would take half a second of a core to start. One at a time, for it owns console,
/// current folder and environment.
/// </summary>
internal static class InProcess
{
    private static readonly Lock Gate = new();

    public static Finished Gossip(string folder, params string[] arguments) => Gossip(folder, new Dictionary<string, string>(), arguments);

    public static Finished Gossip(string folder, IReadOnlyDictionary<string, string> environment, params string[] arguments) => Within(folder, () =>
    {
        (TextWriter output, TextWriter error) = (Console.Out, Console.Error);
        using StringWriter told = new(), erred = new();
        try
        {
            Console.SetOut(told);
            Console.SetError(erred);
            foreach ((string key, string value) in environment) Environment.SetEnvironmentVariable(key, value);
            return new Finished(Cli.App.Run(arguments), told.ToString(), erred.ToString());
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
            foreach (string key in environment.Keys) Environment.SetEnvironmentVariable(key, null);
        }
    });

    /// <summary>Does something with <paramref name="folder"/> as the current one, which a process has only once.</summary>
    public static T Within<T>(string folder, Func<T> work)
    {
        lock (Gate)
        {
            string before = Environment.CurrentDirectory;
            Environment.CurrentDirectory = folder;
            try
            {
                return work();
            }
            finally
            {
                Environment.CurrentDirectory = before;
            }
        }
    }
}

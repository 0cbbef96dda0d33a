using System.Text.RegularExpressions;

namespace Gossip.Tests;

/// <summary>What a finished command left.</summary>
public sealed record Finished(int Code, string Out, string Error)
{
    /// <summary>Whether the command had a process of its own. Only there does its clock run, so that it may tell its progress.</summary>
    public bool IsOfProcess { get; init; }

    /// <summary>Standard error; of a real process, without the lines of progress at its beginning, which all have one name.</summary>
    public string Messages => IsOfProcess ? Regex.Replace(Error, @"\A(?!error:|note:)([\w-]+): .*\n(\1: .*\n)*", "") : Error;

    /// <summary>Equal when they left the same, in whichever process they ran.</summary>
    public bool Equals(Finished? other) => other is not null && (Code, Out, Error) == (other.Code, other.Out, other.Error);

    public override int GetHashCode() => HashCode.Combine(Code, Out, Error);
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
            Cli.Heartbeat.Clock = new StoppedClock();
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

    private sealed class StoppedClock : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }
}

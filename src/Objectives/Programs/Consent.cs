using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>
/// Whether code that an experiment names may run. Every place that loads or starts such code asks here first. Users consent to their own
/// experiments by running them; a command withholds consent while it works on the experiment of somebody else.
/// </summary>
internal static class Consent
{
    private static readonly AsyncLocal<string?> s_remedy = new();

    /// <summary>Does some work in which no code of an experiment may run, also on the threads and tasks that the work starts.</summary>
    /// <param name="remedy">How the user can consent, for the refusal.</param>
    /// <param name="work">The work.</param>
    public static T Withheld<T>(string remedy, Func<T> work)
    {
        string? before = s_remedy.Value;
        s_remedy.Value = remedy;
        try
        {
            return work();
        }
        finally
        {
            s_remedy.Value = before;
        }
    }

    /// <summary>Refuses to go on where consent is withheld. Code that an option of the command line names is the user's own.</summary>
    /// <param name="place">Where the code was named.</param>
    /// <param name="code">The file or the command.</param>
    public static void Require(string place, string code)
    {
        if (s_remedy.Value is { } remedy && !place.StartsWith("--", StringComparison.Ordinal))
            throw Refusal(place, code, remedy);
    }

    public static InputException Refusal(string place, string code, string remedy) =>
        InputException.At(place, $"code that would run with your rights ({code})", remedy);
}

using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Resolving;

/// <summary>
/// Fills in the defaults that depend on the purpose, on other keys or on the rows (docs/reference/defaults.md). Every experiment is read
/// through here, so files, commands, Python, C#, pools and sites come to the same keys. A default that the rules refuse is left out.
/// </summary>
internal static class Resolver
{
    /// <summary>The experiment of a file with its defaults.</summary>
    /// <param name="file">The file.</param>
    /// <param name="path">Where it stands.</param>
    /// <param name="read">Reads and checks a file that has its defaults.</param>
    /// <exception cref="InputException">A key is wrong, or the rows leave the loss open.</exception>
    public static Experiment Read(Document file, string path, Func<Document, Experiment> read)
    {
        Default purpose = Purpose.Of(file);
        Givens given = new(file, path, purpose);
        if (given.IsAsWritten || given.IsList("method"))
        {
            bool isStream = given.IsStream && !given.IsList("method");
            Default[] learner = isStream ? given.Open([MethodDefaults.Learner]) : [];
            return read(learner is [] && given.Has(Purposes.Key) ? file : given.With(learner));
        }
        Default[] loss = given.Open(ProblemDefaults.OfLoss(given));
        string? lossName = loss.FirstOrDefault()?.Value ?? given.Word($"{given.Section}.loss");
        Default[] ofProblem = [.. given.OfColumns, .. given.Open(ProblemDefaults.OfModel(given, lossName))];
        List<Attempt> attempts = [];
        foreach (Default[] method in MethodDefaults.Candidates(given, lossName))
        {
            Default[] needed = [.. loss, .. given.Open(method)];
            Default[] ofRun = given.Open(RunDefaults.Of(given, given.Bind([.. needed, .. ofProblem])));
            attempts.Add(WithMost(needed, [.. ofProblem, .. ofRun], defaults => Attempt.Of(() => read(given.With(defaults)))));
            if (attempts[^1].Runs)
                return attempts[^1].Experiment!;
        }
        return attempts.Find(attempt => attempt.Experiment is not null)?.Experiment ?? throw attempts[0].Mistake!;
    }

    /// <summary>The attempt with all needed defaults, and with as many wanted ones as the given keys admit.</summary>
    private static Attempt WithMost(Default[] needed, Default[] wanted, Func<Default[], Attempt> attempt)
    {
        Attempt whole = attempt([.. needed, .. wanted]);
        if (whole.Runs)
            return whole;
        Attempt best = attempt(needed);
        if (best.Rank <= whole.Rank)
            return whole.BlamesDefault && !best.BlamesDefault ? best : whole;
        Default[] kept = needed;
        foreach (Default each in wanted)
        {
            if (attempt([.. kept, each]) is var next && next.Rank >= best.Rank)
                (kept, best) = ([.. kept, each], next);
        }
        return best;
    }

    /// <summary>What reading a file with some defaults gives.</summary>
    /// <param name="Experiment">The experiment; null where it was refused.</param>
    /// <param name="Mistake">That refusal.</param>
    /// <param name="Runs">Whether the rules also let it start.</param>
    private sealed record Attempt(Experiment? Experiment, InputException? Mistake, bool Runs)
    {
        public int Rank => (Experiment is null ? 0 : 1) + (Runs ? 1 : 0);

        public bool BlamesDefault => Mistake?.Message.Contains(": the default of ", StringComparison.Ordinal) == true;

        public static Attempt Of(Func<Experiment> read)
        {
            Experiment? experiment = null;
            try
            {
                experiment = read();
                return new(experiment, Mistake: null, Runs: !SupportTable.Objections(experiment, Moment.Start).Any());
            }
            catch (InputException mistake)
            {
                return new(experiment, mistake, Runs: false);
            }
        }
    }
}

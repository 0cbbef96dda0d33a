using Gossip.Experiments;
using Gossip.Runs.Config;

namespace Gossip.Cli.Commands;

/// <summary>The block in which a run tells the defaults that it has taken.</summary>
internal static class ChoiceText
{
    private const int Width = 110;

    public static IEnumerable<string> Lines(Experiment experiment)
    {
        if (experiment.Purpose == Purposes.Paper)
            yield break;
        IEnumerable<string> keys = (experiment.Source.Defaults ?? [])
            .Where(each => each.Why is not null && each.Key != Purposes.Key)
            .Select(each => KeyValuePair.Create(each.Key, each.Value))
            .Concat(experiment.Source.Derived.OfProblem)
            .Select(each => $"{each.Key.Replace("problem.", "").Replace(".name", "")}: {each.Value}");
        string line = $"  chosen          purpose: {experiment.Purpose}";
        foreach (string key in keys)
        {
            bool isFull = line.Length + key.Length > Width;
            if (isFull)
                yield return $"{line},";
            line = isFull ? $"{"", -18}{key}" : $"{line}, {key}";
        }
        yield return line;
    }
}

using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Data.Formats;

namespace Gossip.Experiments.Inspection;

/// <summary>Tells the test files of a downloaded data set from its training files, by their names.</summary>
internal static partial class TestFiles
{
    /// <summary>The files of the training rows, their path, and the path of the test files that stand beside them.</summary>
    public static (DataSource Source, string Data, string? Test) Find(string data, Experiment keys, bool isTestGiven)
    {
        DataSource found = keys.FindData(data);
        string[] names = [.. found.Files.Select(file => Path.GetFileName(file))];
        string[] tests = [.. names.Where(name => NameOfTest().IsMatch(name))];
        bool isFolder = Directory.Exists(keys.Locate(data)) && found.Files.All(file => Path.GetDirectoryName(file) == found.Folder);
        string[] trains = [.. names.Except(tests).Where(name => NameOfTraining().IsMatch(name))];
        bool hasSplits =
            tests.Length > 0
            && trains.Length > 0
            && !tests.Any(NameOfTraining().IsMatch)
            && names.Except(tests).Except(trains).All(NameOfValidation().IsMatch);
        // Among the files of sites, only one that is named just so counts. Another may be that of a site.
        tests = hasSplits ? tests : Array.FindAll(tests, name => name.Split('.')[0].Equals("test", StringComparison.OrdinalIgnoreCase));
        string? test = null;
        if (isFolder && tests.Length > 0 && names.Length > tests.Length && !isTestGiven)
        {
            string folder = Path.TrimEndingDirectorySeparator(data);
            test = $"{folder}/{(tests is [var one] ? one : PatternOf(tests, "test"))}";
            data = hasSplits ? $"{folder}/{PatternOf(trains, "train")}" : data;
            found = keys.FindData(data).Without(keys.Locate(test));
        }
        if (found is not { PerNode: true, Files: [var only] })
            return (found, data, test);
        return (DataSource.Find(only), Path.GetRelativePath(keys.Locate("."), only).Replace('\\', '/'), test);
    }

    /// <summary>The pattern of files whose names have a word, as the first of them spells it.</summary>
    private static string PatternOf(string[] names, string word)
    {
        string spelt = names[0].Substring(names[0].IndexOf(word, StringComparison.OrdinalIgnoreCase), word.Length);
        return names.FirstOrDefault(name => !name.Contains(spelt)) is { } other
            ? throw InputException.At(other, $"another spelling of '{spelt}' than in {names[0]}", "the same spelling in all these names")
            : $"*{spelt}*";
    }

    [GeneratedRegex(@"(^|[\W_])test(ing)?[\W_]", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfTest();

    [GeneratedRegex("train", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfTraining();

    [GeneratedRegex(@"(^|[\W_])(val|valid|validation|dev)[\W_]", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfValidation();
}

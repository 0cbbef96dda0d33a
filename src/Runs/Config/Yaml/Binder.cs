using System.Collections;
using System.Reflection;
using Gossip.Core;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// Makes values of what a section says, as the <see cref="Catalogue"/> has them. A key that does not belong there is refused with what it
/// belongs to. Defaults are those of the code, and stand in the resolved file.
/// </summary>
internal static class Binder
{
    /// <summary>Stands between a site and its number in a list that was written as <c>{ north: 0.6, south: 0.4 }</c>.</summary>
    public const string SiteSeparator = ": ";

    /// <summary>What a whole section says.</summary>
    public static T Make<T>(this Section section) => (T)Make(section, Catalogue.Section(typeof(T)));

    private static object Make(Section section, Entry entry)
    {
        section.Owners.Add(entry);
        object made = entry.Make(key => Obstacle(section, entry, key, key.Name) is null ? Value(section, key) : Leave(section, entry, key));
        foreach (Mistake mistake in (made as IChecked)?.Mistakes() ?? []) section.Refuse(mistake.Key, mistake.Expected);
        return made;
    }

    /// <summary>What the word at a key chooses, made from the keys beside it.</summary>
    private static object? Pick(Section section, string word, Key key)
    {
        IReadOnlyList<Entry> choices = key.Choices;
        string[] names = [.. key.Options!];
        section.Applying.Add(word);
        if (key.Type == typeof(Methods.MethodOptions)) section.Respell(word, MethodNames.Usual);
        // a set may be named by its own key: { ball: 2 }
        string? usual = section.Has(word) ? key.Usual : names.FirstOrDefault(section.Has) ?? key.Usual;
        string? misplaced = section.Word(word) is { } given && !names.Contains(given) ? Elsewhere(given) : null;
        string? name = (string?)section.Value(word, usual, ValueFormat.Of(names, text => text) with { Advice = misplaced ?? "docs/how-to/plug-ins.md shows how to add one" }) ?? usual;
        Entry? chosen = choices.FirstOrDefault(choice => choice.Name == name);
        foreach (IGrouping<string, (Key Key, Entry Owner)> other in choices.SelectMany(choice => choice.Keys.Select(each => (Key: each, Owner: choice))).GroupBy(pair => pair.Key.Name))
        {
            if (chosen?.Keys.Any(own => own.Name == other.Key) == true) continue;
            section.KnowOfOthers(other.First().Key.Names);
            if (!section.Has(other.Key)) continue;
            string owners = Series([.. other.Select(pair => pair.Owner.Name)]);
            // what is meant may have its place further in: local.step-size
            Key? around = chosen?.Keys.FirstOrDefault(own => own.IsSection && Catalogue.Section(own.Type).Keys.Any(inner => inner.Name == other.Key));
            section.Refuse(other.Key, owners == other.Key && !section.Has(word) ? $"only one of {name} and {other.Key}" : around is null ? $"no {other.Key}: it belongs to {owners}" : $"{around.Name}.{other.Key}; {other.Key} alone belongs to {owners}");
        }
        if (chosen is null) return null;
        object made = Make(section, chosen);
        section.Document.Chosen.Add(made);
        return made;
    }

    /// <summary>Where a word is a choice; null where it is none.</summary>
    private static string? Elsewhere(string word) =>
        KnownKey.All.FirstOrDefault(known => known.Key.Choices.Any(choice => choice.Name == word)) is { } home ? $"{word} belongs in {home.Path}" : null;

    /// <summary>Why a key does not belong beside what else is there, told of one of its names; null where it does.</summary>
    private static string? Obstacle(Section section, Entry entry, Key key, string told)
    {
        KeyAttribute facts = key.Facts;
        List<object> chosen = section.Document.Chosen;
        if (facts.For is { } family && !chosen.Any(family.IsInstanceOfType)) return $"method: one of {string.Join(", ", Catalogue.Of(family).Select(choice => choice.Name))} as well";
        if (facts.Not is { } other && chosen.Any(other.IsInstanceOfType)) return $"no {told}: {other.GetCustomAttribute<ChoiceAttribute>()!.Name} {other.GetCustomAttribute<ChoiceAttribute>()!.Meaning}";
        if (facts.Beside?.Split(" | ") is { } needed && !needed.Any(each => Stands(each) && !IsDisplaced(each)))
            return $"{string.Join(" or ", needed)} as well";
        return facts.Without?.Split(" | ").FirstOrDefault(each => Stands(each) && !IsWrittenDefault(each)) is { } clash ? $"no {told} with {clash}" : null;

        // a resolved file has the default of a key beside this one, unless that key excludes this one too
        bool IsWrittenDefault(string name) => entry.Keys.FirstOrDefault(each => each.Name == name) is { Usual: { } usual } written
            && section.Word(name) == usual && written.Facts.Without?.Split(" | ").Contains(key.Name) != true;

        // such a default says nothing where another key has taken its place
        bool IsDisplaced(string name) => IsWrittenDefault(name)
            && entry.Keys.Any(other => section.Has(other.Name) && other.Facts.Without?.Split(" | ").Contains(name) == true);

        bool Stands(string condition) => condition.Split(": ") is [var name, var word]
            ? (section.Word(name) ?? entry.Keys.First(each => each.Name == name).Usual) == word : section.Has(condition);
    }

    /// <summary>Refuses what is said at a key that does not belong there; defaults of resolved files are left alone.</summary>
    private static object? Leave(Section section, Entry entry, Key key)
    {
        section.Know(key.Names);
        foreach (string name in key.Names)
            if (section.Has(name) && section.Word(name) != (key.Usual ?? "") && !entry.Keys.Any(other => other != key && other.Names.Contains(name) && Obstacle(section, entry, other, name) is null))
                section.Refuse(name, Obstacle(section, entry, key, name) + SingularHint(section, name));
        return null;
    }

    /// <summary>Names the key <c>device</c> to somebody who wrote <c>devices</c> in the wrong place.</summary>
    private static string SingularHint(Section section, string name) =>
        name.EndsWith('s') && KnownKey.Paths.Contains(KnownKey.Join(section.Path, name[..^1])) ? $" (did you mean '{name[..^1]}'?)" : "";

    private static object? Value(Section section, Key key)
    {
        (string name, KeyAttribute facts, Type type) = (key.Name, key.Facts, key.Type);
        section.Applying.Add(name);
        if (key.Choices.Count > 0)
            return facts.IsFlat ? Pick(section, name, key) : section.IsList(name) ? OfList(section, key) : Pick(section.Child(name, facts.Word ?? "name"), facts.Word ?? "name", key);
        if (!key.IsSimple)
        {
            section.Know(key.Names);
            if (!key.IsSection)
            {
                if (section.Has(name)) section.Refuse(name, $"no {name}, or a plug-in that has one, such as Gossip.Papers");
                return null;
            }
            // a section without a default is there where somebody says something of it
            if (key.Default is null && facts is { IsFlat: false, For: null } && !key.IsNeeded && !section.Has(name)) return null;
            return Make(facts.IsFlat ? section : section.Child(name, facts.Word), Catalogue.Section(type));
        }
        if (key.IsNeeded && !section.Has(name)) section.Refuse(name, facts.Meaning);
        if (facts.None is { } none && (section.Word(name) ?? (section.Has(name) ? "" : none)) == none)
        {
            section.Know([name]);
            section.Fill(name, none);
            return key.Default;
        }
        if (type == typeof(object)) return section.Node(name);
        if (type == typeof(IReadOnlyList<KeyValuePair<string?, double>>)) return section.ByNode(name, ValueFormat.Of(key, typeof(double)));
        if (MayNameSites(key) && section.Has(name) && !section.IsWord(name) && !section.IsList(name))
            return section.ByNode(name, ValueFormat.Of(key, typeof(double)))!.Select(site => $"{site.Key}{SiteSeparator}{Key.Text(site.Value)}").ToArray();
        if (!type.IsGenericType) return section.Value(name, key.Usual, ValueFormat.Of(key, type));
        Type item = type.GetGenericArguments()[^1];
        if (type.GetGenericTypeDefinition() == typeof(IReadOnlyDictionary<,>)) return ByName(section.Child(name), key with { Type = item });
        return section.List(name, item, ValueFormat.Of(key, item)) ?? (key.IsNeeded ? Array.CreateInstance(item, 0) : null);
    }

    /// <summary>A value of a key's kind under each name that the user has chosen; null where there is none.</summary>
    private static IDictionary? ByName(Section section, Key each)
    {
        IDictionary values = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), each.Type))!;
        foreach ((string name, _) in section.Entries())
            if (Value(section, each with { Name = name }) is { } value) values[name] = value;
        return values.Count > 0 ? values : null;
    }

    /// <summary>A list in the place of a word is the choice that takes nothing but a list.</summary>
    private static object? OfList(Section section, Key key)
    {
        if (key.Choices.FirstOrDefault(choice => choice.IsOfNumbers) is not { } chosen)
        {
            section.Know(key.Names);
            section.Refuse(key.Name, $"one of {string.Join(", ", key.Options!)}");
            return null;
        }
        object made = chosen.Make(only => section.List(key.Name, typeof(double), ValueFormat.Of(only, typeof(double))));
        foreach (Mistake mistake in (made as IChecked)?.Mistakes() ?? []) section.Refuse(key.Name, mistake.Expected);
        return made;
    }

    private static string Series(IReadOnlyList<string> names) => names.Count == 1 ? names[0] : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    /// <summary>Whether a key is one of the lists of <c>clients</c> that may be written by site.</summary>
    public static bool MayNameSites(Key key) => key.Name is "weights" or "round-times" && key.Type == typeof(IReadOnlyList<string>);
}

using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Gossip.Core;

/// <summary>A key of a type that files can make.</summary>
/// <param name="Name">The word in files.</param>
/// <param name="Type">What the code takes; of a value that may be null, the value.</param>
/// <param name="Facts">What it means and which numbers it takes.</param>
/// <param name="Default">What holds where a file says nothing; null where that is worked out from other things.</param>
/// <param name="IsNeeded">Whether a file has to say it.</param>
public sealed record Key(string Name, Type Type, KeyAttribute Facts, object? Default, bool IsNeeded)
{
    /// <summary>Whether it takes a number, a word or a list, and has no keys below it.</summary>
    public bool IsSimple => Type.IsEnum || Type.Namespace!.StartsWith(nameof(System), StringComparison.Ordinal);

    /// <summary>Whether it has keys below it that are always the same.</summary>
    public bool IsSection => !IsSimple && !Type.IsAbstract;

    /// <summary>What may be chosen there; nothing for simple values and for sections that stand alone.</summary>
    public IReadOnlyList<Entry> Choices => IsSimple || !Type.IsAbstract ? []
        : Except is null ? Catalogue.Of(Type) : [.. Catalogue.Of(Type).Where(choice => choice.Type != Except)];

    /// <summary>See <see cref="ExceptAttribute"/>; null for none.</summary>
    private Type? Except { get; init; }

    /// <summary>What may stand below it, or beside it where it is flat: the choices, or the one section; nothing for simple values.</summary>
    public IReadOnlyList<Entry> Inner => IsSection ? [Catalogue.Section(Type)] : Choices;

    /// <summary>The words that it takes; null where it takes others too.</summary>
    public IReadOnlyList<string>? Options =>
        Type.IsEnum ? [.. Enum.GetNames(Type).Select(Words)]
        : Choices.Count > 0 || Facts.Words is not null || Facts.NamesOf is not null
            ? [.. Choices.Select(choice => choice.Name), .. Facts.Words?.Split(" | ") ?? [], .. (Facts.NamesOf is { } named ? Catalogue.Of(named) : []).Select(choice => choice.Name)] : null;

    /// <summary>The default as files write it; null where there is none.</summary>
    public string? Usual => Default is null ? Facts.None : IsSimple ? Text(Default) : Choices.Count > 0 ? Catalogue.NameOf(Default) : null;

    /// <summary>The words for it in its section: its own, and where it is flat those of all that may stand beside it.</summary>
    public IEnumerable<string> Names => !Facts.IsFlat ? [Name] : Inner.SelectMany(entry => entry.Keys).SelectMany(key => key.Names).Concat(Choices.Count > 0 ? [Name] : []).Distinct();

    internal static Key Of(ParameterInfo parameter, KeyAttribute facts) =>
        Of(parameter.Name!, parameter.ParameterType, facts, parameter.HasDefaultValue ? parameter.DefaultValue : null, !parameter.HasDefaultValue)
            with { Except = parameter.GetCustomAttribute<ExceptAttribute>()?.Choice };

    internal static Key Of(PropertyInfo property, KeyAttribute facts, object owner) =>
        Of(property.Name, property.PropertyType, facts, property.GetValue(owner), property.IsDefined(typeof(RequiredMemberAttribute)));

    /// <summary>A simple value as files write it.</summary>
    public static string Text(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        Enum word => Words(word.ToString()),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };

    /// <summary>A name of the code as files write it: MinRate is min-rate.</summary>
    public static string Words(string code) =>
        string.Concat(code.Select((letter, k) => k > 0 && char.IsUpper(letter) ? $"-{char.ToLowerInvariant(letter)}" : $"{char.ToLowerInvariant(letter)}"));

    private static Key Of(string code, Type type, KeyAttribute facts, object? usual, bool isNeeded) => new(facts.Name ?? Words(code), Nullable.GetUnderlyingType(type) ?? type, facts, usual, isNeeded);
}

using System.Reflection;
using Gossip.Core.Choices;

namespace Gossip.Core;

/// <summary>A type that files can make: its keys are the parameters of its constructor and the properties with a <see cref="KeyAttribute"/>.</summary>
public sealed class Entry
{
    private readonly ConstructorInfo _constructor;
    private readonly (ParameterInfo Parameter, Key? Key)[] _parameters;
    private readonly (PropertyInfo Property, Key Key)[] _properties;

    internal Entry(Type type, ChoiceAttribute? choice)
    {
        (Type, Name, Meaning) = (type, choice?.Name ?? "", choice?.Meaning ?? "");
        _constructor = type.GetConstructors().MaxBy(c => c.GetParameters().Count(p => p.IsDefined(typeof(KeyAttribute)))) ?? throw new ArgumentException($"{type} has no public constructor");
        _parameters = [.. _constructor.GetParameters().Select(p => (p, p.GetCustomAttribute<KeyAttribute>() is { } facts ? Key.Of(p, facts) : null))];
        PropertyInfo[] properties = [.. type.GetProperties().Where(p => p.IsDefined(typeof(KeyAttribute)))];
        object? blank = properties.Length > 0 || typeof(IKeyed).IsAssignableFrom(type) ? Construct(_ => null) : null;
        _properties = [.. properties.Select(p => (p, Key.Of(p, p.GetCustomAttribute<KeyAttribute>()!, blank!)))];
        Keys = [.. _parameters.Select(p => p.Key).OfType<Key>(), .. _properties.Select(p => p.Key), .. (blank as IKeyed)?.Keys ?? []];
    }

    /// <summary>The word that chooses it; empty for a type that stands alone.</summary>
    public string Name { get; }

    /// <summary>What it is.</summary>
    public string Meaning { get; }

    /// <summary>What it makes.</summary>
    public Type Type { get; }

    /// <summary>Its keys, those of the constructor first.</summary>
    public IReadOnlyList<Key> Keys { get; }

    /// <summary>Whether it takes nothing but a list of numbers, which may then stand in the place of its name.</summary>
    public bool IsOfNumbers => Keys is [{ Type: var only }] && only == typeof(IReadOnlyList<double>);

    /// <summary>Makes a value of what a file says; where that is null the default holds.</summary>
    public object Make(Func<Key, object?> given)
    {
        object made = Construct(given);
        foreach ((PropertyInfo property, Key key) in _properties)
            if (given(key) is { } value) property.SetValue(made, value);
        foreach (Key key in (made as IKeyed)?.Keys ?? [])
            if (given(key) is { } value) ((IKeyed)made).Set(key, value);
        return made;
    }

    /// <summary>What a made value has at one of its keys; a parameter of a constructor is a property of the same name.</summary>
    public object? ValueOf(object made, Key key) =>
        (_properties.FirstOrDefault(own => own.Key == key).Property ?? Type.GetProperty(_parameters.First(own => own.Key == key).Parameter.Name!))?.GetValue(made);

    private object Construct(Func<Key, object?> given) => _constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, [.. _parameters.Select(p => (p.Key is null ? null : given(p.Key)) ?? Usual(p.Parameter))], null);

    private static object? Usual(ParameterInfo p) =>
        p.HasDefaultValue ? p.DefaultValue : p.ParameterType.IsValueType ? Activator.CreateInstance(p.ParameterType) : null;
}

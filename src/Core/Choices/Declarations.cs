using System.Collections.Concurrent;
using System.Reflection;

namespace Gossip.Core.Choices;

/// <summary>What the assemblies declare, looked up when it is first asked for. A base type's own assembly is searched, and then the added ones.</summary>
/// <param name="added">Added assemblies with what people know them by.</param>
internal sealed class Declarations(IReadOnlyList<(Assembly Assembly, string Name)> added)
{
    private const string Papers = "Gossip.Papers";

    private readonly ConcurrentDictionary<Type, Entry[]> _choices = new();
    private readonly ConcurrentDictionary<Type, Entry> _sections = new();
    private readonly ConcurrentDictionary<object, object> _derived = new(ReferenceEqualityComparer.Instance);

    /// <summary>With the plug-in of the papers, where that is among the program's libraries.</summary>
    public static Declarations OfProgram() =>
        new((AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") as string)?.Contains($"{Papers}.dll", StringComparison.Ordinal) == true ? [(Assembly.Load(Papers), "papers")] : []);

    public IReadOnlyList<Entry> Choices(Type contract) => _choices.GetOrAdd(contract, wanted =>
    {
        Entry[] choices = [.. added.Select(plugin => plugin.Assembly).Prepend(wanted.Assembly).Distinct().SelectMany(assembly => assembly.GetTypes())
            .Where(type => !type.IsAbstract && wanted.IsAssignableFrom(type))
            .Select(type => (type, Choice: type.GetCustomAttribute<ChoiceAttribute>()))
            .Where(found => found.Choice is not null)
            .Select(found => new Entry(found.type, found.Choice))
            .OrderBy(entry => entry.Name, StringComparer.Ordinal)];
        return choices.GroupBy(entry => entry.Name).FirstOrDefault(same => same.Count() > 1) is { } twice
            ? throw new InputException($"[Choice(\"{twice.Key}\", ...)] stands on {string.Join(" and on ", twice.Select(entry => $"{entry.Type.Name} of {AddedBy(entry.Type) ?? entry.Type.Assembly.GetName().Name}"))}: give each a name of its own")
            : choices;
    });

    public Entry Section(Type type) => _sections.GetOrAdd(type, static alone => new(alone, null));

    public T Derive<T>(Func<T> make) where T : class => (T)_derived.GetOrAdd(make, static made => ((Func<T>)made)());

    public string? AddedBy(Type type) => added.FirstOrDefault(plugin => plugin.Assembly == type.Assembly).Name;

    /// <summary>The same with one more assembly, all of whose names are free.</summary>
    public Declarations With(Assembly assembly, string name)
    {
        Declarations all = new([.. added, (assembly, name)]);
        foreach (Type choice in assembly.GetTypes().Where(type => type.IsDefined(typeof(ChoiceAttribute), inherit: false)))
            for (Type? contract = choice.BaseType; contract is not null && contract != typeof(object); contract = contract.BaseType) all.Choices(contract);
        return all;
    }
}

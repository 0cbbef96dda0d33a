using System.Collections.Concurrent;
using System.Reflection;
using Gossip.Core.Choices;

namespace Gossip.Core;

/// <summary>All that files can name. Nobody fills it: it is what the assemblies declare, those of the program and those of plug-ins.</summary>
public static class Catalogue
{
    private static readonly Lock s_gate = new();
    private static readonly ConcurrentDictionary<Type, string?> s_names = new();
    private static volatile Declarations s_all = Declarations.OfProgram();

    /// <summary>What may stand where a <typeparamref name="T"/> is wanted, by name.</summary>
    public static IReadOnlyList<Entry> Of<T>() => Of(typeof(T));

    /// <summary>What may stand where a value of a type is wanted, by name; nothing where there is no choice.</summary>
    public static IReadOnlyList<Entry> Of(Type contract) => s_all.Choices(contract);

    /// <summary>Their names, for messages.</summary>
    public static string Names<T>() => string.Join(", ", Of<T>().Select(entry => entry.Name));

    /// <summary>The keys of a type that stands alone.</summary>
    public static Entry Section(Type type) => s_all.Section(type);

    /// <summary>What follows from the catalogue: worked out when it is first asked for, and again after something was added.</summary>
    /// <param name="make">A static lambda, which is the same object at every call.</param>
    public static T Derive<T>(Func<T> make) where T : class => s_all.Derive(make);

    /// <summary>The name by which files choose a value's type.</summary>
    public static string NameOf(object value) =>
        s_names.GetOrAdd(value.GetType(), static type => type.GetCustomAttribute<ChoiceAttribute>()?.Name)
        ?? throw new ArgumentException($"{value.GetType()} has no name");

    /// <summary>Adds what another assembly declares to the choices of every base type that it derives from.</summary>
    /// <param name="assembly">The assembly.</param>
    /// <param name="name">What people know it by, such as the name of its file.</param>
    /// <exception cref="InputException">It has a name that is taken. Then nothing was added.</exception>
    public static void Add(Assembly assembly, string name)
    {
        lock (s_gate) s_all = s_all.With(assembly, name);
    }

    /// <summary>Takes back all that was added. The plug-in that comes with the program stays.</summary>
    public static void Forget()
    {
        lock (s_gate) s_all = Declarations.OfProgram();
    }

    /// <summary>The name of the added assembly that a type is from; null for the program's own.</summary>
    public static string? AddedBy(Type type) => s_all.AddedBy(type);
}

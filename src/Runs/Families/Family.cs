using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Families;

/// <summary>A family of methods, as the code that serves all families sees it.</summary>
/// <param name="Has">Whether an experiment belongs to the family.</param>
/// <param name="Rules">The combinations that it refuses.</param>
/// <param name="InOneProcess">Builds all nodes.</param>
/// <param name="InCluster">Builds the nodes of one process of a cluster.</param>
internal sealed record Family(
    Func<Experiment, bool> Has,
    Rule[] Rules,
    Func<Experiment, SetupOptions?, Setup> InOneProcess,
    NodeBuilder InCluster
)
{
    /// <summary>Whether its rules are asked before those that hold for all methods.</summary>
    public bool RefusesFirst { get; init; }

    /// <summary>Reads a document that the family divides into several experiments; returns null for other documents.</summary>
    public Func<Document, string, Experiment?>? Read { get; init; }

    /// <summary>Names its method that could solve another family's problem of some dimension; returns null for none.</summary>
    public Func<Experiment, int, string?>? Alternative { get; init; }

    /// <summary>A family that a project above this one builds. That project is loaded for the family's first run.</summary>
    /// <param name="has">Whether an experiment belongs to the family.</param>
    /// <param name="rules">The combinations that it refuses.</param>
    /// <param name="builder">The name of an <see cref="IFamilyBuilder"/>, with its assembly.</param>
    public static Family BuiltAbove(Func<Experiment, bool> has, Rule[] rules, string builder)
    {
        Lazy<IFamilyBuilder> above = new(() => (IFamilyBuilder)Activator.CreateInstance(Type.GetType(builder, throwOnError: true)!)!);
        return new(
            has,
            rules,
            (experiment, options) => above.Value.InOneProcess(experiment, options),
            (experiment, ownOf, options) => above.Value.InCluster(experiment, ownOf, options)
        );
    }
}

/// <summary>Builds the nodes of a family that lives in a project of its own.</summary>
internal interface IFamilyBuilder
{
    /// <summary>Builds all nodes.</summary>
    Setup InOneProcess(Experiment experiment, SetupOptions? options);

    /// <inheritdoc cref="NodeBuilder"/>
    NodeSetup InCluster(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options);
}

/// <summary>Builds the nodes that <paramref name="ownOf"/> chooses.</summary>
internal delegate NodeSetup NodeBuilder(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options);

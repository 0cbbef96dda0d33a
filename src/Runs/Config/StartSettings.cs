using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>start</c>.</summary>
public sealed record StartSettings(
    [Key("zero: all rows but x are zero | gradient: one local gradient first; with non-IID data the error may rise before it falls | a file: zero, from that file")] string Kind = StartSettings.Zero,
    [Key("x0: auto (from problem.json or the network; the mean target for a standardised regression; the nodes' own optima for averaging; else the origin) | origin (also start: zero) | a CSV file, one row per node | the model.json of an earlier run, or its model.safetensors", Name = "from", Scope = KeyScope.Member)] string? Source = null)
{
    /// <summary>The problem's own x₀ where it comes with one, the origin otherwise.</summary>
    public const string Auto = "auto";

    /// <summary>x₀ = 0.</summary>
    public const string Origin = "origin";

    /// <summary>Every row but x is zero.</summary>
    public const string Zero = "zero";

    /// <summary>Rows are filled from one local gradient.</summary>
    public const string Gradient = "gradient";

    /// <summary>Whether a level that separates the classes starts with its coefficient far out, where the least loss lies.</summary>
    [Key("dadao without a penalty: a level that separates the classes starts far out, so that stop.excess-loss is reached")]
    public bool FarLevels { get; init; }

    /// <summary>Where x₀ comes from: <see cref="Auto"/>, <see cref="Origin"/> or a file.</summary>
    public string From => Source ?? Auto;

    /// <summary>Whether the run starts from a model.json.</summary>
    internal bool IsModel => From.EndsWith(".json", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether all nodes of a network or a program start from the same model.</summary>
    internal bool IsCommon => From is Auto or Origin || IsModel || From.EndsWith(Safetensors.Ending, StringComparison.OrdinalIgnoreCase);

    /// <summary>The same with the kind and the place told apart where one word says both.</summary>
    internal StartSettings Settled(Section start, bool isWord)
    {
        if (Kind is Zero or Gradient) return this with { Source = start.Fill("from", Source ?? (isWord && Kind == Zero ? Origin : Auto)) };
        if (Source is not null) start.Refuse("kind", "zero or gradient");
        return new(start.Fill("kind", Zero), start.Fill("from", Kind)) { FarLevels = FarLevels };
    }
}

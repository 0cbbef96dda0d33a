using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// Cells that any sweep has run, a file each, named after what they compute (after Gillard et al., "Unified functional hashing", 2023).
/// The hash is of the settings with their defaults, the contents of files, the edges, and the program.
/// Names, paths and spellings are not in it. Nothing is run for it, since that would advance the cell's streams.
/// </summary>
/// <param name="folder">Where they are kept; one that cannot be used is passed over.</param>
/// <param name="inputs">Hashes of the files that the sweep reads, see <see cref="SweepInputs"/>.</param>
/// <param name="reads">Whether known cells are taken; else they are run and replaced.</param>
internal sealed class KnownCells(string folder, IReadOnlyDictionary<string, string> inputs, bool reads)
{
    private static readonly Lazy<string> s_program = new(() => string.Join(',', PluginContext.Program.Where(file => Path.GetFileName(file).StartsWith("Gossip.", StringComparison.Ordinal))
        .Order(StringComparer.Ordinal).Select(file => System.Reflection.Assembly.Load(Path.GetFileNameWithoutExtension(file)).ManifestModule.ModuleVersionId)));

    private int _taken;

    /// <summary>How many cells did not have to run.</summary>
    public int Taken => _taken;

    /// <summary>What a cell came to before, or else what <paramref name="run"/> gives.</summary>
    public CellResult Of(Sweep sweep, Setup setup, Func<CellResult> run)
    {
        // another program may answer differently today, and private results are not for a cache
        if (setup.Experiment is not { Problem: { Program: null, Stream: null or { Input: null, Program: null } }, Privacy: null } || sweep.Penalties is not null) return run();
        string path = Path.Combine(folder, "cells", $"{HashOf(sweep, setup)}.json");
        if (reads && File.Exists(path) && CellResult.TryRead(path) is { } known)
        {
            Interlocked.Increment(ref _taken);
            return known with { Summary = known.Summary with { Name = setup.Experiment.Name } };
        }
        CellResult result = run();
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            AtomicFile.Write(path, result.ToJson());
        }
        catch (Exception error) when (error is InputException or IOException or UnauthorizedAccessException)
        {
            // a full disk or a read-only home is no reason to stop a sweep
        }
        return result;
    }

    private string HashOf(Sweep sweep, Setup setup)
    {
        Experiment experiment = setup.Experiment;
        List<object?> facts = [s_program.Value, sweep.Measure?.Key, sweep.Target, setup.Fingerprint];
        // the fingerprint has the edges and their rates
        GraphFile? graph = experiment.Profile.IsOnGraph && experiment.Graph.Specs.Count == 1 ? Networks.Graphs(experiment)[0] : null;
        if (graph is not null) facts.AddRange([.. graph.Graph.Names, Convert.ToHexString(SHA256.HashData(MemoryMarshal.AsBytes(EdgeTimes.OfExchanges(experiment, graph, setup.Dimension).AsSpan())))]);
        // keys that a resumed run may change, such as further measures, still change what a cell reports
        IEnumerable<KeyValuePair<string, string>> settings = experiment.Settings().UnionBy(experiment.Source.Values(), each => each.Key);
        foreach ((string key, string value) in settings.Where(each => each.Key is not ("name" or "folder")))
        {
            bool isHashedByEdges = graph is not null && key is "graph" or "graph.spec";
            facts.AddRange([key, isHashedByEdges ? null : ContentOf(key, value) ?? value]);
            facts.AddRange(SweepInputs.PathsIn(key, value).Select(file => ContentOf(key, file)).OfType<string>());
        }
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', facts.Select(fact => FormattableString.Invariant($"{fact}"))))));

        string? ContentOf(string key, string path) => inputs.GetValueOrDefault(SweepInputs.NameOf(experiment, key, path));
    }
}

using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments.Plugins;
using Gossip.Experiments.Running;
using Gossip.Topology;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// Cells that any sweep has run, a file each, named after what they compute (after Gillard et al., "Unified functional hashing", 2023).
/// The hash is of a short trial, and of all that could show later: settings with their defaults, contents of files, edges, and the program.
/// Names, paths and spellings are not in it.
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
    public CellResult Of(Sweep sweep, Setup setup, Func<CellResult> run, CancellationToken stop)
    {
        // another program may answer differently today, and private results are not for a cache
        if (setup.Experiment is not { Problem: { Program: null, Stream: null or { Input: null, Program: null } }, Privacy: null } || sweep.Penalties is not null) return run();
        string path = Path.Combine(folder, "cells", $"{HashOf(sweep, setup, stop)}.json");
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

    private string HashOf(Sweep sweep, Setup setup, CancellationToken stop)
    {
        Experiment experiment = setup.Experiment;
        using Session trial = new(setup, end: Math.Min(1, experiment.Stop.Time ?? 1));
        if (trial.Run(stop) == StopReason.Interrupted) throw new OperationCanceledException(stop);
        List<object?> facts = [s_program.Value, sweep.Measure?.Key, sweep.Target, setup.Fingerprint, trial.Runnable.Digest, trial.Points[^1]];
        // the fingerprint has the edges and their rates
        GraphFile? graph = experiment.Profile.IsOnGraph && experiment.Graph.Specs.Count == 1 ? Networks.Graphs(experiment)[0] : null;
        if (graph is not null) facts.AddRange([.. graph.Graph.Names, Convert.ToHexString(SHA256.HashData(MemoryMarshal.AsBytes(EdgeTimes.OfExchanges(experiment, graph, setup.Dimension).AsSpan())))]);
        foreach ((string key, string value) in experiment.Settings().Where(each => graph is null || each.Key is not ("graph" or "graph.spec")))
            facts.AddRange([key, inputs.GetValueOrDefault($"{key}: {value}") ?? value, .. SweepInputs.PathsIn(key, value).Select(file => inputs.GetValueOrDefault($"{key}: {file}"))]);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', facts.Select(fact => FormattableString.Invariant($"{fact}"))))));
    }
}

using Gossip.Core;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Sweeps;

/// <summary>The keys of a sweep file (docs/reference/sweep.yaml).</summary>
internal sealed record SweepSettings(
    [Key("the name of the sweep; default: the file's name without .yaml. Output goes to runs/<name>")] string? Name = null,
    [Key("(required) an experiment file, or the experiment itself with its keys")] object? Experiment = null,
    [Key("plug-ins for all cells, beside those of the experiment (docs/how-to/plug-ins.md)")] IReadOnlyList<string>? Plugins = null,
    [Key("keys of the experiment, each with the values it takes; every combination is run")] object? Sweep = null,
    [Key("named groups of keys that change together, run with every combination of sweep")] object? Variants = null,
    [Key("the number of seeds, from the experiment's own, or a list. A seed determines splits, random graphs, clocks and minibatches for all combinations")] IReadOnlyList<ulong>? Seeds = null,
    [Key("the measure to compare: auto (the error where the optimum is known, a learner's regret, the loss otherwise), or any measure", Words = "auto | error | suboptimality | consensus | test-loss | test-accuracy | regret | dynamic-regret | relative-squared-distance", NamesOf = typeof(Measure))] string Measure = "auto",
    [Key("the value of the measure at which counts are taken; default: its value in `stop`")] double? Target = null,
    [Key("around curves and counts: quantiles (the median and the middle 80 % of the runs) | t (the mean with its t-interval; of errors the geometric mean)", Words = "quantiles | t")] string Band = "quantiles",
    [Key("the confidence of t-intervals, also in paired differences", Above = 0, Below = 1)] double Confidence = 0.95,
    [Key("one value of a swept key to compare with, seed by seed")] object? Pair = null,
    [Key("where the weight of a regulariser is swept: start each cell where that of the next larger weight ended; default true")] bool? WarmStart = null);

using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Results;
using Gossip.Torch;

namespace Gossip.Runs.Building;

/// <summary>From the section <c>problem</c> to a neural network. The room of TorchSharp is loaded by the first call.</summary>
internal static class NetworkModels
{
    /// <summary>What makes the network once features and classes are known.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static Func<int, int, IModel> Of(Experiment experiment, IReadOnlyList<int>? own = null)
    {
        NetworkOptions options = Options(experiment) with { Own = own, Noted = note => experiment.DeviceNotes?.Add(note) };
        if (own is null || experiment.Kept.IsNone) return (features, classes) => new Network(options, features, classes);
        // The nodes of a pool's member share the modules of one network, whenever they have come.
        return (features, classes) => experiment.Kept.Of("network", node: null, () => new Network(options, features, classes)).DealtTo(own);
    }

    /// <summary>Whether the modules that a caller's function makes have a layer of BatchNorm or dropout.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static bool HasTrainingMode(Experiment experiment, Delegate makeModule)
    {
        Libtorch.WantsGpu |= DeviceChoice.Of(experiment) != DeviceChoice.Cpu;
        Libtorch.Require(experiment.Place("problem", "loss"));
        return ModuleModes.HasLayerWithModes(makeModule);
    }

    /// <summary>The network that an experiment trained, with the parameters in a file.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static IPredictor Read(Experiment experiment, FeatureMap features, string parameters)
    {
        if (experiment.Problem.Network is null) throw InputException.At(experiment.Place("problem", "loss"), $"'{experiment.Problem.Loss}'", $"{ProblemOptions.Network}, as in {RunFolder.Model}");
        if (experiment.Problem.Network.ReturnsLoss) throw InputException.At(experiment.Place("problem", "returns"), "'loss'", "a module that returns scores: this one makes no predictions");
        Network network = new(Options(experiment) with { Device = "cpu", MixesPrecision = false }, features.Width, features.Classes.Count);
        network.ReadStatistics(parameters);
        return new TrainedNetwork(network, features, Safetensors.Read(parameters, network.Parameters));
    }

    /// <summary>About so many rows of all nodes at most, as one objective; null where the loss is not a mean over rows.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static IFiniteSum? Pool(Problem problem, int most) => Network.Pool(problem.Objectives, most);

    /// <summary>Privacy and moved inputs need the gradient of each row alone, a fit needs exact ones, and BatchNorm several rows.</summary>
    private static bool TakesTrainingMode(Experiment experiment) =>
        experiment is { Purpose: not Config.Purposes.Paper, Privacy: null, Problem.Perturbation: null, Profile.IsFit: false }
        && DeviceChoice.BatchOf(experiment) != 1;

    private static NetworkOptions Options(Experiment experiment)
    {
        NetworkSettings settings = experiment.Problem.Network!;
        bool isOnCpu = experiment.OnlyMeasures;
        return new()
        {
            Model = settings.Model,
            Module = (Func<TorchSharp.torch.nn.Module<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>>?)experiment.Given.Module,
            Loss = (Func<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>?)experiment.Given.Loss,
            SeedsModule = true,
            Script = settings.Module is { } file && experiment.Given.Module is null ? experiment.Locate(file) : null,
            ReturnsLoss = settings.ReturnsLoss,
            Hidden = settings.Hidden ?? [128],
            Shape = settings.Shape,
            Device = isOnCpu ? DeviceChoice.Cpu : settings.Device,
            Batch = DeviceChoice.BatchOf(experiment),
            Auto = experiment.Auto,
            Kept = experiment.Kept,
            IsSingle = settings.Type == "float32",
            AllowsTf32 = settings.MixedPrecision == "tf32" && !isOnCpu,
            MixesPrecision = settings.MixedPrecision == "bfloat16" && !(isOnCpu && settings.Device != DeviceChoice.Cpu),
            IsDeterministic = experiment.Problem.Deterministic ?? true,
            Seed = experiment.Seed,
            Trains = experiment.Profile.IsOfPeers || TakesTrainingMode(experiment),
            HasOwnModules = experiment.Profile.IsOfPeers,
            Place = key => experiment.Place("problem", key),
        };
    }
}

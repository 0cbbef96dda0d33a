using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives.Models;
using Gossip.Runs.Results;

namespace Gossip.Runs.Building;

/// <summary>Models that runs have left.</summary>
internal static class TrainedModels
{
    /// <summary>Reads the model of a run from its folder, or from its model.json; mistakes are <see cref="InputException"/>s.</summary>
    public static IPredictor Read(string path)
    {
        if (Directory.Exists(path))
        {
            if (!File.Exists(new RunFolder(path)[RunFolder.Model]))
                throw InputException.At(path, $"no {RunFolder.Model}", Results.RunFiles.ModelsOf(new(path)) is [_, ..] models
                    ? $"the folder of one of its models: {WordList.Of([.. models.Select(model => Path.Combine(path, model))])}"
                    : File.Exists(new RunFolder(path)[RunFolder.Parameters]) ? $"a linear model or loss: torch; this run's model is only arrays in {RunFolder.Parameters}, for a program of yours"
                    : "the folder of a run that trained a model on rows");
            path = new RunFolder(path)[RunFolder.Model];
        }
        if (ModelFile.ReadNetwork(path) is not (var features, var parameters)) return ModelFile.Read(path);
        RunFolder folder = new(Path.GetDirectoryName(Path.GetFullPath(path))!);
        return NetworkModels.Read(Experiment.Read(folder[RunFolder.Experiment]), features, folder[parameters]);
    }
}

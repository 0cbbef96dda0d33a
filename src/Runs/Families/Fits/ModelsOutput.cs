using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Runs.Families.Fits;

/// <summary>The summary and the report above the folders of several models.</summary>
internal static class ModelsOutput
{
    /// <summary>Writes both files. The summary has the work of all models, and the ending of one that has failed.</summary>
    public static Summary Write(Experiment experiment, IReadOnlyList<Summary> models, RunFolder folder)
    {
        Summary? failed = models.FirstOrDefault(model => model.StopReason is StopReason.Diverged or StopReason.Interrupted);
        Summary worst = failed ?? models.FirstOrDefault(model => model.StopReason != StopReason.Error) ?? models[0];
        string names = WordList.Of([.. models.Select(model => model.Name)], SeveralModels.Most);
        Summary summary = worst with
        {
            Name = experiment.Name,
            Folder = folder.Home,
            Outcome = worst.StopReason == StopReason.Error ? $"fitted {names}, each in its folder" : $"model {worst.Name} {worst.Outcome}",
            Dimension = models.Sum(model => model.Dimension),
            Time = models.Sum(model => model.Time),
            Gradients = models.Sum(model => model.Gradients),
            Communications = models.Sum(model => model.Communications),
            BytesSent = models.Sum(model => model.BytesSent),
            Events = models.Sum(model => model.Events),
            Seconds = models.Sum(model => model.Seconds),
            Digest = string.Concat(models.Select(model => model.Digest)),
            Loss = null,
            Accuracy = null,
            R2 = null,
            TestR2 = null,
            TestLoss = null,
            TestAccuracy = null,
            ConfusionMatrix = null,
            Sparsity = null,
            Measures = null,
            Fit = null,
            Models = models.Where(model => model.Fit is not null).ToDictionary(model => model.Name, model => model.Fit!),
        };
        folder.Write(RunFolder.Report, text => text.Write(ModelsPage.Html(summary)));
        folder.Write(RunFolder.Summary, text => text.WriteLine((summary with { Folder = StoredPath.OfOutput(folder.Home) }).ToJson()));
        return summary;
    }
}

using System.Formats.Tar;
using Gossip.Core;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;

namespace Gossip.Hosting.Members;

/// <summary>Lets a visitor without data have the files of a model written by a process that knows the names of its numbers.</summary>
internal static class ModelExport
{
    /// <summary>A visitor's request for the files of a model, with the privacy that the model has cost.</summary>
    public static byte[] Request(double[] x, double? epsilon) => new Tally { Vector = x, Maxima = [epsilon ?? double.NaN] }.ToBytes();

    /// <summary>The files of the requested model as a tar archive.</summary>
    public static byte[] Answer(MemberModel model, byte[] request)
    {
        using MemberSetup setup = new(model, [], null);
        Tally asked = Tally.Parse(request);
        DirectoryInfo scratch = Scratch();
        try
        {
            RunFolder folder = new(scratch.FullName);
            if (model.Experiment.Privacy is not null)
                folder = new ModelStamp(model.Experiment, asked.Maxima[0]).On(folder);
            setup.WriteModel(folder, asked.Vector.AsSpan(0, model.Dimension));
            // The visitor has written the states of all nodes under this name.
            DiskFile.Delete(Path.Combine(scratch.FullName, RunFolder.State));
            using MemoryStream archive = new();
            TarFile.CreateFromDirectory(scratch.FullName, archive, includeBaseDirectory: false);
            return archive.ToArray();
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private static DirectoryInfo Scratch()
    {
        try
        {
            return Directory.CreateTempSubdirectory("gossip-export-");
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"the temporary folder {Path.GetTempPath()} cannot be written to; set TMPDIR to one that can", cause);
        }
    }
}

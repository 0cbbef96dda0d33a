using Gossip.Core;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Hosting.Monitoring;
using Gossip.Runs.Results;
using Gossip.Serving;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Gossip.Cli;

/// <summary><c>/api/export</c>: the archive of <c>gossip export --out -</c> as a download, or 503 with the reason.</summary>
internal sealed class ExportRoom : IEndpointModule
{
    /// <summary>Returns the folder with the files, and may write them to the empty folder that it is given.</summary>
    public Func<string, CancellationToken, Task<string>> Prepare { get; set; } =
        (_, _) => throw new RunFailedException("the run has not started, so it has no model yet");

    /// <summary>Writes the export of a running cluster to a folder, and returns the folder. A download has no exit code, so it is whole or refused.</summary>
    public static async Task<string> OfCluster(ClusterInspector visit, string folder, CancellationToken stop)
    {
        ClusterStatus status = await visit.LookPastCache(ClusterExport.Apart, stop);
        await ClusterExport.Write(visit, status, null, new(folder), mustBeWhole: true, stop);
        return folder;
    }

    /// <summary>The services of the process, whose present models need no other process; null where it serves nothing.</summary>
    public ServedNodes? Services { get; init; }

    public void Map(IEndpointRouteBuilder routes) => routes.MapGet("/api/export", Download);

    private static string OfService(ServedNodes services, HttpRequest request, string folder)
    {
        if (services.Unavailable is { } why)
            throw new RunFailedException(why);
        new RunFolder(folder).WriteModel(services.Find(ServiceRoom.NodeOf(request)).Model());
        return folder;
    }

    private async Task Download(HttpContext context)
    {
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("gossip-export-");
        try
        {
            string folder = Services is null
                ? await Prepare(scratch.FullName, context.RequestAborted)
                : OfService(Services, context.Request, scratch.FullName);
            context.Response.ContentType = "application/x-tar";
            context.Response.Headers.ContentDisposition = "attachment; filename=model.tar";
            await ResultFiles.Archive(folder, context.Response.Body, context.RequestAborted);
        }
        catch (RunFailedException failure)
        {
            await Results.Text($"{failure.Message}\n", statusCode: StatusCodes.Status503ServiceUnavailable).ExecuteAsync(context);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }
}

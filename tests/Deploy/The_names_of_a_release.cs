using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Gossip.Deploy.Tests;

/// <summary>The registries are played by a server on loopback, which knows the NuGet id <c>gossip</c> and the wheel <c>ours</c>.</summary>
public sealed class The_names_of_a_release
{
    [Theory]
    [InlineData("gossip-optimizer.linux-x64", "gossip_optimizer", "we", "we/gossip", "")]
    [InlineData("Gossip", "ours", "they", "we/gossip", "")]
    [InlineData("Gossip", "ours", "we", "other/fork", "Gossip on NuGet, ours on PyPI")]
    public async Task Are_free_or_ours(string package, string wheel, string user, string repository, string taken)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(server => server.Listen(IPAddress.Loopback, 0));
        await using WebApplication registries = builder.Build();
        registries.Run(context => Answer(context, registries.Urls.Single()));
        await registries.StartAsync(TestContext.Current.CancellationToken);
        DirectoryInfo folder = Directory.CreateTempSubdirectory("gossip-names-");
        File.Create(Path.Combine(folder.FullName, $"{package}.1.2.3.nupkg")).Close();
        File.Create(Path.Combine(folder.FullName, $"{wheel}-1.2.3-py3-none-any.whl")).Close();
        string site = registries.Urls.Single();
        string[] words = [Repository.PathOf("deploy/check_names.py"), folder.FullName, user, repository];
        using Process check = Process.Start(
            new ProcessStartInfo("python3", [.. words, "--nuget", $"{site}/index", "--pypi", site]) { RedirectStandardError = true }
        )!;
        string said = await check.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        await check.WaitForExitAsync(TestContext.Current.CancellationToken);
        folder.Delete(recursive: true);
        said.Split(": ")[^1].Trim().ShouldBe(taken);
        check.ExitCode.ShouldBe(taken == "" ? 0 : 1);
    }

    private static Task Answer(HttpContext context, string site)
    {
        string? json = context.Request.Path.Value switch
        {
            "/index" => $$"""
                { "resources": [{ "@type": "PackageBaseAddress/3.0.0", "@id": "{{site}}/all/" }, { "@type": "SearchQueryService", "@id": "{{site}}/query" }] }
                """,
            "/all/gossip/index.json" => "{}",
            "/query" => """{ "data": [{ "owners": ["They"] }] }""",
            "/pypi/ours/json" => """{ "info": { "version": "1.0" }, "urls": [{ "filename": "a.whl" }] }""",
            "/integrity/ours/1.0/a.whl/provenance" => """{ "attestation_bundles": [{ "publisher": { "repository": "we/gossip" } }] }""",
            _ => null,
        };
        context.Response.StatusCode = json is null ? 404 : 200;
        return context.Response.WriteAsync(json ?? "");
    }
}

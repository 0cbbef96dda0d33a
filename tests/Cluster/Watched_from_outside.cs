using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

/// <summary>What those who look after real processes are told in numbers.</summary>
public sealed partial class Watched_from_outside : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Every_metric_of_the_board_the_alerts_and_the_page_is_exposed_and_no_other()
    {
        Certify();
        _lab.Write("fed.yaml", """
            problem: { loss: least-squares, data: shards, l2: 4, mu: 4, l: 10 }
            method: { name: fedavg, local: { step-size: 0.05 } }
            clients: { round-times: F80 }
            cluster: { min-time-scale: 0.02 }
            stop: { error: 1.0e-22 }
            """);
        Running[] processes =
        [
            _lab.Start("node", "lab.yaml", "--nodes", "0-7", "--http", "127.0.0.1:0", "--checkpoint", "kept", "--certificate", "own.pem", "--certificate-key", "own.key"),
            _lab.Start("node", "fed.yaml", "--nodes", "0-7", "--http", "127.0.0.1:0"),
        ];
        string page = File.ReadAllText(Path.Combine(Repository.Root, "docs/reference/metrics.md"));
        string[] told = [.. Row().Matches(page).Select(m => m.Groups[1].Value).Order(StringComparer.Ordinal)];
        string[] exposed = [];
        for (long began = Stopwatch.GetTimestamp(); !told.SequenceEqual(exposed) && Stopwatch.GetElapsedTime(began) < Effort.Patience(60);)
        {
            await Task.Delay(200, TestContext.Current.CancellationToken);
            string[] texts = await Task.WhenAll(processes.Select(async p => await p.Get("metrics") is { Code: HttpStatusCode.OK } answer ? answer.Body : ""));
            exposed = [.. texts.SelectMany(text => Name().Matches(text).Select(m => m.Groups[1].Value))
                .Distinct().Order(StringComparer.Ordinal)];
        }
        exposed.ShouldBe(told);
        foreach (string file in (string[])["deploy/grafana/gossip.json", "deploy/prometheus/gossip.yaml"])
        {
            string[] used = [.. Used().Matches(File.ReadAllText(Path.Combine(Repository.Root, file))).Select(m => m.Value).Distinct()];
            used.Length.ShouldBeGreaterThan(8);
            // these regressions have no accuracy and no test rows, and do not ask for R²
            string[] ofOtherRuns = ["gossip_accuracy", "gossip_r2", "gossip_test_loss", "gossip_test_accuracy"];
            used.Except(exposed).Except(ofOtherRuns.Where(name => page.Contains($"`{name}`", StringComparison.Ordinal))).ShouldBeEmpty(file);
        }
        (await processes[0].Get("metrics")).Body.ShouldMatch(@"gossip_edge_planned_rate\{.*edge=""0-1"".*\} [0-9.]+");
    }

    /// <summary>A certificate that is its own authority.</summary>
    private void Certify()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=lab", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        using X509Certificate2 made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(30));
        _lab.Write("own.pem", made.ExportCertificatePem());
        _lab.Write("own.key", key.ExportPkcs8PrivateKeyPem());
    }

    [GeneratedRegex(@"^\| `(gossip_[a-z0-9_]+)`", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"^(gossip_[a-z0-9_]+)\{", RegexOptions.Multiline)]
    private static partial Regex Name();

    [GeneratedRegex(@"\bgossip_[a-z0-9_]+")]
    private static partial Regex Used();
}

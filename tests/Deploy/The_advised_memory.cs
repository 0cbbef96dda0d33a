using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>A job under a limit that the kernel enforces: too low at first, and then as its pods have advised, with an export while it trains.</summary>
public sealed class The_advised_memory(TestCluster cluster)
{
    [LongFact]
    public void Suffices_for_a_wide_model()
    {
        using Operator user = new(cluster.Real, "wide");
        user.Files.Write("wide.svm", string.Concat(Enumerable.Range(1, 16).Select(target => $"{target} 1:1 600000:1\n")));
        user.Claim("patients", [user.Files["wide.svm"]]);
        ShouldSuffice(user, "loss: least-squares, data: /data/wide.svm, l2: 4, mu: 4, l: 10", "ring:8", pods: 1);
    }

    [LongFact]
    public void Suffices_for_long_tables()
    {
        using Operator user = new(cluster.Real, "long");
        string header = string.Concat(Enumerable.Range(0, 99).Select(column => $"x{column},")) + "y\n";
        string rows = string.Concat(Enumerable.Range(0, 1000).Select(Row));
        string[] files = [.. Enumerable.Range(0, 4).Select(node => user.Files[$"node-{node}.csv"])];
        foreach (string file in files)
            File.WriteAllText(file, header + string.Concat(Enumerable.Repeat(rows, 150)));
        user.Claim("patients", files);
        ShouldSuffice(user, "loss: logistic, data: /data, l2: 0.1, standardise: true", "ring:4", pods: 2);

        static string Row(int row) =>
            string.Concat(Enumerable.Range(1, 99).Select(column => $"{row * column % 997 % 10},")) + $"{row % 2}\n";
    }

    private void ShouldSuffice(Operator user, string problem, string graph, int pods)
    {
        const string HalfMinute = "stop: { time: 10 }\ncluster: { min-time-scale: 3 }\n";
        user.Files.Write("my.yaml", $"problem: {{ {problem} }}\ngraph: {graph}\nmethod: dadao\n{HalfMinute}");
        user.Run(
            $"""
            helm install gossip deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip,replicas={pods},job.retries=0 \
              --set-file experiment=my.yaml --set data.volume.persistentVolumeClaim.claimName=patients,resources.limits.memory=200Mi
            """
        );
        user.End("gossip").ShouldBe("Failed");
        Match advice = Regex.Match(string.Concat(user.Logs("gossip")), @"error: memory: .* raise the memory limit to about (\d+)Mi");
        long limit = long.Parse(advice.Groups[1].Value, CultureInfo.InvariantCulture) << 20;

        user.Run(
            $"""
            kubectl delete job gossip --cascade=foreground
            helm upgrade gossip deploy/helm/gossip --reuse-values --set resources.limits.memory={limit >> 20}Mi
            """
        );
        Task<string> end = Task.Run(() => ExportAndEnd(user));
        long peak = 0;
        while (!end.Wait(20))
            peak = Math.Max(peak, LargestUse(limit));
        end.Result.ShouldBe("Complete", string.Concat(user.Logs("gossip")));
        TestContext.Current.SendDiagnosticMessage($"{graph}: advised {limit >> 20}Mi, peak {peak >> 20}Mi");
        ((double)limit / peak).ShouldBeInRange(1.1, 1.6);
    }

    private static string ExportAndEnd(Operator user)
    {
        string files = user.Run(
            """
            kubectl rollout status deploy/gossip-results
            until kubectl exec deploy/gossip-results -- gossip export --out - > model.tar; do sleep 1; done
            tar -tf model.tar
            """
        );
        files.ShouldContain("state.csv");
        files.ShouldNotContain("report.html", customMessage: "the job had ended before its export");
        return user.End("gossip");
    }

    /// <summary>The most that a pod with this limit holds now, by the kernel's count, without the cache of files.</summary>
    private long LargestUse(long limit)
    {
        try
        {
            return Directory
                .GetDirectories($"{cluster.Real.State}/memory/kubepods/burstable")
                .Where(pod => File.ReadAllText($"{pod}/memory.limit_in_bytes").Trim() == $"{limit}")
                .Select(pod => Regex.Match(File.ReadAllText($"{pod}/memory.stat"), @"total_rss (\d+)").Groups[1].Value)
                .Select(bytes => long.Parse(bytes, CultureInfo.InvariantCulture))
                .DefaultIfEmpty()
                .Max();
        }
        catch (IOException)
        {
            // A pod has just gone.
            return 0;
        }
    }
}

using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>Online learners behind a Service, on a real kubelet with kube-proxy.</summary>
public sealed class A_service(TestCluster cluster)
{
    /// <summary>
    /// Asks for predictions and sends their labels until the file "done" exists. It keeps its connection, tries nothing twice, and prints
    /// how many labels were accepted.
    /// </summary>
    private const string Client = """
        import http.client, json, os, sys, time
        connection = http.client.HTTPConnection(sys.argv[1], 8080, timeout=60)
        def post(route, line):
            connection.request("POST", f"/api/{route}", json.dumps(line), {"Authorization": f"Bearer {sys.argv[2]}"})
            answer = connection.getresponse()
            text = answer.read()
            assert answer.status == 200, (answer.status, text)
            return json.loads(text)
        for accepted in range(100_000):
            if os.path.exists("done"):
                break
            order = {"id": f"load-{accepted}", "x": {"price": accepted % 7}}
            assert "prediction" in post("predict", order)
            assert post("learn", order | {"y": "returned" if accepted % 7 > 3 else "kept"})["accepted"]
            time.sleep(0.02)
        print(accepted)
        """;

    private const string Token = "token=$(kubectl get secret shop-gossip-auth -o jsonpath='{.data.http-token}' | base64 -d)";

    [LongFact]
    public async Task Fails_no_prediction_and_loses_no_label_in_a_rolling_update()
    {
        using Operator user = new(cluster.Real, "shop");
        string answers = string.Join('\n', user.Follow("Predictions and labels").Split('\n')[^2..]);
        Readme.Text.ShouldContain($"```text\n{answers}\n```");

        Ask(user, pod: 0, "predict", """{"id": "late", "x": {"price": 1}}""").ShouldContain("prediction");
        JsonNode refusal = JsonNode.Parse(Ask(user, pod: 1, "learn", """{"id": "late", "y": "kept"}"""))!;
        refusal["error"]!.GetValue<string>().ShouldContain("send x with it");

        user.Files.Write("client.py", Client);
        const string Address = "$(kubectl get service shop-gossip-http -o jsonpath='{.spec.clusterIP}')";
        Task<string> client = Task.Run(() => user.Run($"{Token}; python3 client.py {Address} $token"));
        user.Run(
            """
            helm upgrade shop deploy/helm/gossip --reuse-values --set podAnnotations.update=second
            kubectl rollout status statefulset/shop-gossip
            touch done
            """
        );
        long accepted = long.Parse(await client, CultureInfo.InvariantCulture);
        accepted.ShouldBeGreaterThan(0);
        user.Logs("shop-gossip").Length.ShouldBe(2 * 4);

        // The id has outlived its pod.
        Ask(user, pod: 0, "learn", """{"id": "late", "y": "kept"}""").ShouldContain("accepted");
        user.Until(() => Enumerable.Range(0, 4).Sum(pod => LearntRows(user, pod)) == accepted + 2);
    }

    private static string Ask(Operator user, int pod, string route, string line) => Curl(user, pod, $"api/{route} -d '{line}'");

    private static long LearntRows(Operator user, int pod)
    {
        Match rows = Regex.Match(Curl(user, pod, "metrics"), @"gossip_learner_rows_total{.*} (\d+)");
        return long.Parse(rows.Groups[1].Value, CultureInfo.InvariantCulture);
    }

    private static string Curl(Operator user, int pod, string request)
    {
        string address = user.Run($"kubectl get pod shop-gossip-{pod} -o jsonpath='{{.status.podIP}}'");
        return user.Run($"{Token}; curl --silent -H \"Authorization: Bearer $token\" http://{address}:8080/{request}");
    }
}

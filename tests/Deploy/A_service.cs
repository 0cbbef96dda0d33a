using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>Online learners behind a Service, on a real kubelet with kube-proxy.</summary>
public sealed class A_service(TestCluster cluster)
{
    /// <summary>
    /// One client predicts until the file "done" exists, and tries nothing twice. Another sends each label 15 seconds later, by its id
    /// alone, and repeats a request that got 503. Both often take a new connection, and so another pod. It prints the rows that it has sent.
    /// </summary>
    private const string Client = """
        import http.client, itertools, json, os, queue, sys, time
        from concurrent.futures import ThreadPoolExecutor
        def client():
            connection, count = http.client.HTTPConnection(sys.argv[1], 8080, timeout=60), itertools.count()
            def post(route, rows):
                if next(count) % 5 == 0:
                    connection.close()
                connection.request("POST", f"/api/{route}", json.dumps(rows), {"Authorization": f"Bearer {sys.argv[2]}"})
                answer = connection.getresponse()
                return answer.status, json.loads(answer.read().splitlines()[0])
            return post
        x, y, late = lambda k: {"item": f"item-{k % 2}"}, lambda k: ["kept", "returned"][k % 2], queue.Queue()
        def send_labels(post):
            for due, k in iter(late.get, None):
                time.sleep(max(0, due - time.time()))
                while (answer := post("learn", {"id": k, "y": y(k)}))[0] == 503:
                    print("repeated:", answer, flush=True)
                    time.sleep(1)
                assert answer == (200, {"accepted": True}), answer
        post = client()
        assert post("learn", [{"x": x(k), "y": y(k)} for k in range(500)])[0] == 200
        while not all(post("predict", {"x": x(1)})[1]["probabilities"][y(1)] > 0.9 for _ in range(100)):
            pass
        open("trained", "w").close()
        labels = ThreadPoolExecutor().submit(send_labels, client())
        try:
            for k in itertools.takewhile(lambda _: not os.path.exists("done"), itertools.count()):
                status, answer = post("predict", {"id": k, "x": x(k)})
                assert status == 200 and answer["probabilities"][y(k)] > 0.9, (status, answer)
                late.put((time.time() + 15, k))
                time.sleep(0.05)
        finally:
            late.put(None)
        labels.result()
        print(500 + k + 1)
        """;

    private const string Token = "token=$(kubectl get secret shop-gossip-auth -o jsonpath='{.data.http-token}' | base64 -d)";

    [LongFact]
    public async Task Fails_no_prediction_and_learns_each_late_label_once_while_it_is_scaled_and_updated()
    {
        using Operator user = new(cluster.Real, "shop");
        string answers = string.Join('\n', user.Follow("Predictions and labels").Split('\n')[^2..]);
        Readme.Text.ShouldContain($"```text\n{answers}\n```");

        user.Files.Write("client.py", Client);
        const string Address = "$(kubectl get service shop-gossip-http -o jsonpath='{.spec.clusterIP}')";
        Task<string> client = Task.Run(() => user.Run($"{Token}; python3 client.py {Address} $token", seconds: 600));
        user.Until(() => File.Exists(user.Files["trained"]) || client.IsCompleted);
        Upgrade(user, "replicas=5");
        user.Until(() => client.IsCompleted || (Metric(user, 3, "open_ids") > 0 && Metric(user, 4, "rows_total") > 0));
        Upgrade(user, "replicas=2");
        user.Until(() => user.Run("kubectl get pods -o name").Split('\n').Length == 2);
        user.Logs("shop-gossip").Length.ShouldBe(5);
        Upgrade(user, "podAnnotations.update=second");
        user.Files.Write("done", "");
        string said = await client;
        TestContext.Current.TestOutputHelper!.WriteLine(said);
        user.Logs("shop-gossip").Length.ShouldBe(5 + 2);

        // The rows of the pods that have gone are counted on their claims. The README has sent one more.
        Upgrade(user, "replicas=5");
        long sent = long.Parse(said.Split('\n')[^1], CultureInfo.InvariantCulture) + 1;
        Enumerable.Range(0, 5).Sum(pod => Metric(user, pod, "rows_total")).ShouldBe(sent);
        Enumerable.Range(0, 5).Sum(pod => Metric(user, pod, "open_ids")).ShouldBe(0);
    }

    [LongFact]
    public void Returns_to_an_exported_model()
    {
        using Operator user = new(cluster.Real, "return");
        user.Follow("Predictions and labels");
        user.Until(() => Chance(0) > 0.5);
        double good = Chance(0);
        Curl(user, 0, "api/export | tar -x");
        Ask(user, 1, "learn", string.Concat(Enumerable.Repeat("""{"x": {"price": 3}, "y": "kept"}""", 100)));
        user.Until(() => Chance(0) < 0.1);
        user.Follow("Return to an exported model", seconds: 300);
        Enumerable.Range(0, 3).Select(Chance).ShouldBe([good, good, good], 1e-9);

        double Chance(int pod) =>
            (double)JsonNode.Parse(Ask(user, pod, "predict", """{"x": {"price": 3}}"""))!["probabilities"]!["returned"]!;
    }

    private static void Upgrade(Operator user, string value) =>
        user.Run(
            $"helm upgrade shop deploy/helm/gossip --reuse-values --set {value}; kubectl rollout status statefulset/shop-gossip",
            seconds: 200
        );

    private static string Ask(Operator user, int pod, string route, string line) => Curl(user, pod, $"api/{route} -d '{line}'");

    private static long Metric(Operator user, int pod, string name)
    {
        Match rows = Regex.Match(Curl(user, pod, "metrics"), $@"gossip_learner_{name}{{.*}} (\d+)");
        return long.Parse(rows.Groups[1].Value, CultureInfo.InvariantCulture);
    }

    private static string Curl(Operator user, int pod, string request)
    {
        string address = user.Run($"kubectl get pod shop-gossip-{pod} -o jsonpath='{{.status.podIP}}'");
        return user.Run($"{Token}; curl --silent -H \"Authorization: Bearer $token\" http://{address}:8080/{request}");
    }
}

using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Online;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class Advice_in_refusals
{
    /// <summary>Each word that a refusal offers instead is taken.</summary>
    [Theory]
    [InlineData("oftl", "curvature", "exp-concave")]
    [InlineData("oftl", "map", "diagonal")]
    [InlineData("adagrad", "curvature", "exp-concave")]
    [InlineData("ader", "curvature", "strongly-convex")]
    [InlineData("ader", "map", "entropy")]
    [InlineData("sea-ensemble", "map", "diagonal")]
    [InlineData("ogd", "curvature", "exp-concave")]
    public void Is_accepted(string method, string key, string value)
    {
        string message = Should.Throw<InputException>(() => Read(value)).Message;
        message.ShouldStartWith($"--set method.{key}: found '{value}', expected ");
        foreach (string word in Regex.Match(message, "expected ([a-z-]+(?: or [a-z-]+)*):").Groups[1].Value.Split(" or ")) Read(word);

        Experiment Read(string word) => Experiment.Parse(Paper.Of($"problem: {{ stream: {{ kind: iid }} }}\nmethod: {method}"),
            "advice.yaml", [$"method.{key}={word}"]);
    }

    /// <summary>Every learner with every key that needs another one.</summary>
    [Fact]
    public void Asks_a_learner_only_for_what_it_can_do()
    {
        foreach (Entry learner in Catalogue.Of<MethodOptions>().Where(method => method.Type.IsSubclassOf(typeof(LearnerOptions))))
            foreach (string key in (string[])["averaging", "beta", "ridge", "exp-concavity", "strong-convexity"])
                if (Regex.Match(Refusal(learner, $"method.{key}=0.5") ?? "", "expected ([a-z]+): ([a-z-]+) as well") is { Success: true } asked)
                    Refusal(learner, $"method.{key}=0.5", $"method.{asked.Groups[1]}={asked.Groups[2]}").ShouldBeNull();

        static string? Refusal(Entry learner, params string[] changes) =>
            Record.Exception(() => Experiment.Parse(Paper.Of($"problem: {{ stream: {{ kind: iid }} }}\nmethod: {learner.Name}"),
                "advice.yaml", changes))?.Message;
    }

    public static TheoryData<string, string> Methods => [.. Catalogue.Of<MethodOptions>().SelectMany(method => (string[])(method.Type.IsSubclassOf(typeof(GossipOptions)) ? ["least-squares", "logistic", "quadratic"] : ["least-squares"]), (method, loss) => (method.Name, loss))];

    /// <summary>Every method with every key of <c>stop</c>: what a refusal offers instead is taken.</summary>
    [Theory]
    [MemberData(nameof(Methods))]
    public void Ends_a_run(string method, string loss)
    {
        using TempFolder temp = new();
        File.WriteAllText(temp["rows.csv"], "a,b,y\n" + string.Concat(Enumerable.Range(0, 24).Select(r => $"{r % 5 - 2},{r % 3},{r * r % 7 % 2}\n")));
        File.WriteAllText(temp["q.csv"], "1,0,1\n1,2,0\n2,1,3\n1,1,1\n");
        Type type = Catalogue.Of<MethodOptions>().Single(choice => choice.Name == method).Type;
        string[] usual = type.IsSubclassOf(typeof(LearnerOptions)) ? ["problem={ stream: { kind: iid } }", "stop.rounds=3"]
            : [loss == "quadratic" ? "problem={ data: q.csv, loss: quadratic }" : $"problem={{ data: rows.csv, loss: {loss}, l2: 0.1 }}", "stop.time=3", type.IsSubclassOf(typeof(ServerOptions)) ? "clients=4" : "graph=ring:4"];
        string[] needed = [.. Catalogue.Of<MethodOptions>().Single(choice => choice.Name == method).Keys.Where(key => key.IsNeeded).Select(key => $"method.{key.Name}=2")];
        Dictionary<string, string?> tried = [];
        if (Refusal() is { } other)
        {
            Refusal($"method={Regex.Match(other, "for this loss use ([a-z-]+)").Groups[1].Value}").ShouldBeNull(other);
            return;
        }
        foreach (string key in KnownKey.Paths.Where(path => path.StartsWith("stop.", StringComparison.Ordinal)))
        {
            if (Refusal(key == "stop.at-once" ? $"{key}=true" : $"{key}=1") is not { } message) continue;
            message.ShouldContain(key);
            if (message.Contains("does not apply", StringComparison.Ordinal)) continue;
            Match offered = Regex.Match(message, "expected a measure of this run: (.*), or another"), used = Regex.Match(message, "use (stop\\.[a-z]+)$");
            if (message.EndsWith("expected test rows: problem.test, such as 0.2", StringComparison.Ordinal)) Refusal($"{key}=1", "problem.test=0.2").ShouldBeNull(message);
            else if (used.Success) Refusal($"{used.Groups[1].Value}=1").ShouldBeNull(message);
            else foreach (string instead in offered.Success ? offered.Groups[1].Value.Split(", ") : throw new InvalidOperationException(message)) Refusal($"stop.{instead}=1").ShouldBeNull(message);
        }

        string? Refusal(params string[] changes) => tried.TryGetValue(string.Join(' ', changes), out string? known) ? known : tried[string.Join(' ', changes)] = Try(changes);

        string? Try(string[] changes)
        {
            try
            {
                using Setup setup = Setup.Of(Experiment.Parse(Paper.Of(""), temp["run.yaml"],
                    [$"method={method}", .. needed, .. usual, .. changes]), new() { Predicts = false });
                using Session session = new(setup);
                session.Run(TestContext.Current.CancellationToken);
                return null;
            }
            catch (InputException refusal)
            {
                return refusal.Message;
            }
        }
    }

    [Theory]
    [InlineData("loss: poisson, l2: 0.1", "extra", "method.step-size=0.01")]
    [InlineData("loss: logistic", "extra")]
    [InlineData("loss: logistic, l2: 0.1", "dadao")]
    public void Names_methods_that_take_the_loss(string problem, string first, params string[] needed)
    {
        using TempFolder temp = new();
        File.WriteAllText(temp["rows.csv"], "a,y\n1,0\n2,1\n0,1\n1,1\n");
        Should.Throw<InputException>(() => Ready("method=msda")).Message.ShouldContain($"for this loss use {first}{string.Concat(needed.Select(change => $" with a {change.Split('=')[0]}"))}");
        Ready([$"method={first}", .. needed]);

        void Ready(params string[] changes) => Setup.Of(Experiment.Parse(Paper.Of(
            $"problem: {{ data: rows.csv, {problem} }}\ngraph: path:2"), temp["run.yaml"], changes), new() { Predicts = false }).Dispose();
    }

    /// <summary>Who comes from PyTorch or scikit-learn is told what a thing is called here, and that this is a key or a word.</summary>
    [Theory]
    [InlineData("epochs: 5", "stop.time")]
    [InlineData("iterations: 100", "stop.time")]
    [InlineData("stop: { max_iter: 100 }", "time")]
    [InlineData("stop: { tol: 1e-4 }", "error")]
    [InlineData("lr: 0.1", "method.step-size")]
    [InlineData("method: { name: ad-psgd, learning_rate: 0.1 }", "step-size")]
    [InlineData("method: { name: fedavg, local: { lr: 0.1 } }", "step-size")]
    [InlineData("batch_size: 32", "problem.batch")]
    [InlineData("batch: 32", "problem.batch")]
    [InlineData("workers: 10", "graph")]
    [InlineData("runtime: { num_workers: 4 }", "processes")]
    [InlineData("problem: { weight_decay: 0.01 }", "l2")]
    [InlineData("problem: { lr: 0.01 }", "method.step-size")]
    [InlineData("problem: { loss: mse }", "least-squares")]
    [InlineData("problem: { loss: cross-entropy }", "softmax")]
    [InlineData("problem: { loss: CrossEntropyLoss }", "softmax")]
    [InlineData("problem: { loss: binary_cross_entropy }", "logistic")]
    [InlineData("method: sgd", "ad-psgd")]
    public void Know_what_other_programs_call_it(string line, string meant) =>
        Should.Throw<InputException>(() => Experiment.Parse(Paper.Of(line), "names.yaml"))
            .Message.ShouldEndWith($" (did you mean '{meant}'?)");
}

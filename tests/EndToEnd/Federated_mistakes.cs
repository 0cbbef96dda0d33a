namespace Gossip.EndToEnd.Tests;

/// <summary>One line that says where, what was found and what was expected; code 2; no output.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Federated_mistakes : IDisposable
{
    private const string Toy = "problem: { loss: quadratic, data: toy.csv }\nclients: { round-times: F80 }\nmethod: ";
    private const string Rows = "method: { name: fedavg, local: { step-size: 0.1 } }\nproblem: ";
    private readonly Shell _shell = new();

    public Federated_mistakes()
    {
        _shell.Write("toy.csv", "a,c1,c2\n1,0,0\n1,1,0\n1,2,1\n1,0,3\n1,-4,2\n");
        _shell.Write("rows.csv", "client,x,label\n0,1,0\n0,2,1\n1,3,2\n1,1,1\n2,0.5,0\n");
        _shell.Write("times.csv", "client,time\n0,1\n1,0.5\n2,0\n");
        _shell.Write("few.csv", "client,time\n0,1\n1,0.5\n");
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(Toy + "{ name: fedfix }", "bad.yaml: method.interval: found nothing, expected the duration of a round")]
    [InlineData(Toy + "{ name: fedfix, interval: 0 }", "bad.yaml:3: method.interval: found '0', expected a number > 0")]
    [InlineData(Toy + "{ name: fedfix, interval: -0.5 }", "bad.yaml:3: method.interval: found '-0.5', expected a number > 0")]
    [InlineData(Toy + "{ name: fedavg, interval: 1 }", "bad.yaml:3: method.interval does not apply: it belongs to fedfix")]
    [InlineData(Toy + "{ name: fedbuff }", "bad.yaml: method.buffer: found nothing, expected the number of updates per round")]
    [InlineData(Toy + "{ name: fedbuff, buffer: 6 }", "bad.yaml:3: method.buffer: found '6', expected at most 5, the number of clients")]
    [InlineData(Toy + "{ name: fedbuff, buffer: 0 }", "bad.yaml:3: method.buffer: found '0', expected a whole number ≥ 1")]
    [InlineData(Toy + "{ name: fedbuff, buffer: 2, clients: contine }", "method.clients: found 'contine', expected one of wait, continue (did you mean 'continue'?)")]
    [InlineData(Toy + "{ name: fedavg, aggregation-weights: [0.5, 0.2, 0.2, 0.2, 0.2] }", "bad.yaml:3: method.aggregation-weights: found a list, expected numbers ≥ 0 with sum 1; the sum is 1.3")]
    [InlineData(Toy + "{ name: fedavg, aggregation-weights: [0.5, 0.5] }", "bad.yaml:3: method.aggregation-weights: found 2 numbers, expected 5, one for each client")]
    [InlineData(Toy + "{ name: fedavg, aggregation-weights: fair }", "method.aggregation-weights.name: found 'fair', expected one of estimated, given, identical, normalised, unbiased")]
    [InlineData(Toy + "{ name: fedavg, sampling: uniform }", "method.sample: found nothing, expected the number of clients per round")]
    [InlineData(Toy + "{ name: fedavg, sampling: uniform, sample: 6 }", "method.sample: found '6', expected at most 5, the number of clients")]
    [InlineData(Toy + "{ name: fedavg, local: { optimizer: adm } }", "method.local.optimizer: found 'adm', expected one of … (did you mean 'adam'?)")]
    [InlineData(Toy + "{ name: fedavg, local: { state: keep } }", "method.local.state does not apply: sgd has none")]
    [InlineData(Toy + "{ name: fedavg, local: { optimizer: momentum, state: keep, correction: fedspeed } }", "method.local.state: found 'keep', expected restart: fedspeed has its own state")]
    [InlineData(Toy + "{ name: fedavg, local: { steps: 0 } }", "method.local.steps: found '0', expected a whole number ≥ 1")]
    [InlineData(Toy + "{ name: fedavg, step-size: 0.1 }", "method.step-size: found '0.1', expected local.step-size; step-size alone belongs to")]
    [InlineData(Toy + "fedavg\ngraph: { schedule: [ring:5, star:5], every: 3 }", "bad.yaml:4: graph.schedule: found a list, expected one graph of servers, or no graph for a single server")]
    [InlineData(Toy + "fedavg\ngraph: ring:6", "clients.count: found 6, expected 5, as in the data")]
    [InlineData(Toy + "{ name: fedbuff, buffer: 2 }\ngraph: ring:5", "method.name: found 'fedbuff', expected fedfix or fedavg, with synchronised rounds")]
    [InlineData(Toy + "{ name: fedavg, sampling: uniform, sample: 2 }\ngraph: ring:5", "method.sampling: found 'uniform', expected all: sampling needs a central server")]
    [InlineData("method: { name: fedavg }\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: F80, distribution: exponential }\ngraph: ring:5", "method.name: found 'fedavg', expected fedfix with an interval: on a graph, random times")]
    [InlineData("method: { name: fedfix, interval: 1 }\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: F80, weights: [0.6, 0.1, 0.1, 0.1, 0.1] }\ngraph: ring:5", "clients.weights does not apply: on a graph, all clients have equal weights")]
    [InlineData(Toy + "{ name: fedfix, interval: 1, aggregation-weights: [0.6, 0.1, 0.1, 0.1, 0.1] }\ngraph: ring:5", "method.aggregation-weights: found a list, expected unbiased, estimated or identical: on a graph, Metropolis weights apply")]
    [InlineData(Toy + "fedavg\nruntime: { kind: cluster, time: virtual }", "runtime.time: found 'virtual' with fedavg, expected real; for virtual time, use sequential or actors")]
    [InlineData(Toy + "{ name: fedfix, interval: 1 }\ngraph: ring:5\nruntime: cluster\nexchange: { clip: 1 }", "in real time, servers on a graph send model and update as one sum")]
    [InlineData(Toy + "fedavg\nruntime: cluster\nmessages: float32", "messages does not apply: in real time, fedavg sends full vectors")]
    [InlineData(Toy + "fedavg\nruntime: { kind: cluster, processes: 6 }", "runtime.processes: found 6 processes for 5 nodes, expected at least one node for each")]
    [InlineData("method: { name: fedfix, interval: 1, aggregation-weights: unbiased }\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: measured }\nruntime: cluster", "method.aggregation-weights: found 'unbiased' with clients.round-times: measured, expected estimated: the times are unknown in advance")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: measured }", "clients.round-times: found 'measured', expected F80, a list or a file: times are measured only on a cluster in real time")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: measured, distribution: exponential }\nruntime: cluster", "clients.distribution does not apply with round-times: measured")]
    [InlineData(Toy + "{ name: fedfix, interval: 1, server: seaomd }", "method.server.kind: found 'seaomd', expected one of … (did you mean 'sea-omd'?)")]
    [InlineData(Toy + "{ name: fedfix, interval: 1, server: { optimism: none } }", "method.server.optimism does not apply: it belongs to sea-omd")]
    [InlineData(Toy + "{ name: fedfix, interval: 1, server: { kind: sea-omd, diameter: 1 } }", "method.server.gradient-bound: found nothing, expected the largest norm of an update")]
    [InlineData(Toy + "{ name: fedfix, interval: 1, server: sea-omd }\ngraph: ring:5", "method.server: found a section with keys, expected plain")]
    [InlineData(Toy + "{ name: dadao, server: sea-omd }\ngraph: ring:5", "method.server does not apply: it belongs to async-fedavg, fedavg, fedbuff and fedfix")]
    [InlineData(Toy + "{ name: dadao, buffer: 2 }\ngraph: ring:5", "method.buffer does not apply: it belongs to fedbuff")]
    [InlineData(Toy + "{ name: dadao, local: { steps: 2 } }\ngraph: ring:5", "method.local does not apply: it belongs to async-fedavg")]
    [InlineData(Toy + "dadao\ngraph: ring:5", "bad.yaml:2: clients.round-times: found 'F80', expected method: one of async-fedavg, fedavg, fedbuff, fedfix as well")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: F100 }", "clients.round-times: found 'F100', expected F0 to F99")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: G80 }", "clients.round-times: found 'G80', which is not a file in")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: [1, 2] }", "clients.round-times: found 2 numbers, expected 5, one for each client")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: times.csv }", "times.csv, line 4: found time '0', expected a number > 0")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { round-times: few.csv }", "few.csv: found no time of client 2")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { lost-updates: 1 }", "clients.lost-updates: found '1', expected a number ≥ 0 and below 1")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { count: 4 }", "clients.count: found 4, expected 5, as in the data")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { weights: [0.3, 0.3, 0.3, 0.3, 0.3] }", "clients.weights: found a list, expected numbers ≥ 0 with sum 1; the sum is 1.5")]
    [InlineData("method: fedavg\nproblem: { loss: quadratic, data: toy.csv }\nclients: { weights: samples }", "clients.weights: found 'samples', expected uniform or a list: these clients have no rows")]
    [InlineData(Rows + "{ loss: softmax, data: rows.csv, l2: 0.1 }", "clients.count: found nothing, expected the number of clients that share the data")]
    [InlineData(Rows + "{ loss: softmax, data: rows.csv, l2: 0.1, target: label }\nclients: { count: 9 }", "rows.csv: found 5 rows, expected at least one for each of 9 nodes")]
    [InlineData(Rows + "{ loss: softmax, data: rows.csv, l2: 0.1, client-column: client, target: label, classes: 2 }", "rows.csv, line 4: found label 2, expected one of the 2 classes 0 to 1")]
    [InlineData(Rows + "{ loss: softmax, data: rows.csv, l2: 0.1, client-column: klient, target: label }", "rows.csv: found no column 'klient', expected one of its 3 columns (did you mean 'client'?)")]
    [InlineData(Rows + "{ loss: softmax, data: rows.csv, l2: 0.1, client-column: client, target: x }", "rows.csv, line 6: found label 0.5, expected a class number")]
    public void Is_told(string yaml, string expected)
    {
        _shell.Write("bad.yaml", yaml);
        _shell.ShouldRefuse(expected, _shell.Inside, "run", "bad.yaml");
    }
}

namespace Gossip.EndToEnd.Tests;

/// <summary>One line that says where, what was found and what was expected; code 2; no output.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Online_mistakes : IDisposable
{
    private const string Toy = "problem: { stream: { kind: iid } }\nmethod: ";
    private const string Rows = "method: { name: sea-omd, domain: { ball: 1 } }\nproblem: ";
    private readonly Shell _shell = new();

    public Online_mistakes()
    {
        _shell.Write("rows.csv", "x,y\n1,2\n2,3\n");
        _shell.Write("outside.csv", "2,0,0,0,0\n");
        _shell.Write("short.csv", "0,0,0\n");
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(Toy + "{ name: sea-omd, curvature: strongly-convex, strong-convexity: 0 }", "bad.yaml:2: method.strong-convexity: found '0', expected a number > 0")]
    [InlineData(Toy + "{ name: sea-omd, curvature: strongly-convex, strong-convexity: -1 }", "method.strong-convexity: found '-1', expected a number > 0")]
    [InlineData(Toy + "{ name: sea-omd, curvature: curved }", "method.curvature: found 'curved', expected one of convex, strongly-convex, exp-concave")]
    [InlineData(Toy + "{ name: sea-omd, domain: { ball: -1 } }", "method.domain.ball: found '-1', expected a number > 0")]
    [InlineData(Toy + "{ name: sea-omd, domain: { box: [1, 0] } }", "method.domain.box: found a list, expected [low, high] with low < high")]
    [InlineData(Toy + "{ name: sea-omd, domain: { ellipsoid: [1, 2] } }", "method.domain: found 2 weights, expected 5, one for each coordinate")]
    [InlineData(Toy + "{ name: sea-omd, domain: all }", "method.diameter: found nothing, expected a number: the domain is unbounded")]
    [InlineData(Toy + "{ name: sea-omd, curvature: exp-concave, domain: simplex }", "method.domain: found 'simplex', expected ball or all")]
    [InlineData(Toy + "{ name: sea-omd, optimism: last }", "method.optimism: found 'last', expected one of last-gradient, none")]
    [InlineData(Toy + "{ name: sea-omd, local: { steps: 2 } }", "method.local does not apply: it belongs to async-fedavg, fedavg, fedbuff and fedfix")]
    [InlineData(Toy + "{ name: ogd, optimism: last-gradient }", "method.optimism: found 'last-gradient', expected none: ogd supports no others")]
    [InlineData(Toy + "{ name: oftl, curvature: convex }", "method.curvature: found 'convex', expected strongly-convex")]
    [InlineData(Toy + "{ name: optimistic-ftrl, map: entropy }", "method.map: found 'entropy', expected domain: simplex for entropy")]
    [InlineData(Toy + "sea-omd\ngraph: { schedule: [ring:5, star:5], every: 2 }", "graph.schedule: found a list, expected one graph of learners, or no graph for a single learner")]
    [InlineData(Toy + "sea-omd\nrecord: { comparators: 0 }", "record.comparators: found '0', expected a whole number ≥ 1, or a file")]
    [InlineData(Toy + "sea-omd\nrecord: { comparators: none.csv }", "record.comparators: found 'none.csv', which is not a file in")]
    [InlineData(Toy + "sea-omd\nrecord: { comparators: short.csv }", "short.csv, line 1: found 3 numbers, expected 5, the dimension of the problem, or a round first on all lines")]
    [InlineData(Toy + "sea-omd\nrecord: { comparators: outside.csv }", "outside.csv, line 1: found a point that is 1 outside the domain")]
    [InlineData(Toy + "{ name: sea-omd, mixing: gradient-tracking }", "bad.yaml:2: method.mixing: found 'gradient-tracking', expected a graph as well")]
    [InlineData(Toy + "{ name: sea-omd, schedule: asynchronous }", "method.schedule: found 'asynchronous', expected a graph as well")]
    [InlineData(Toy + "{ name: sea-omd, mixing: gradient-trackng }\ngraph: ring:5", "method.mixing: found 'gradient-trackng', expected one of adapt-then-combine, gradient-tracking, combine-then-adapt (did you mean 'gradient-tracking'?)")]
    [InlineData(Toy + "{ name: oftl }\ngraph: ring:5", "method.name: found 'oftl' on a graph, expected sea-omd, optimistic-ftrl, ogd or adagrad, which share one vector")]
    [InlineData(Toy + "{ name: ader }\ngraph: ring:5", "method.name: found 'ader' on a graph, expected sea-omd")]
    [InlineData(Toy + "{ name: ader, step-size: 0.1 }", "method.step-size does not apply: ader combines many")]
    [InlineData(Toy + "{ name: ader, optimism: last-gradient }", "method.optimism: found 'last-gradient', expected none: ader supports no others")]
    [InlineData(Toy + "{ name: sea-ensemble, optimism: none }", "method.optimism: found 'none', expected last-gradient: sea-ensemble supports no others")]
    [InlineData(Toy + "{ name: sea-omd, deviation: shared }", "method.deviation: found 'shared', expected a graph as well")]
    [InlineData(Toy + "{ name: sea-omd, deviation: shared, schedule: asynchronous }\ngraph: ring:5", "method.deviation: found 'shared', expected own: with schedule: asynchronous, nodes have no common rounds")]
    [InlineData(Toy + "{ name: sea-omd, optimism: middle-gradient }\ngraph: ring:5", "method.optimism: found 'middle-gradient' on a graph, expected last-gradient, average or none")]
    [InlineData(Toy + "{ name: sea-omd, mixing: combine-then-adapt, schedule: asynchronous }\ngraph: ring:5", "method.mixing: found 'combine-then-adapt', expected adapt-then-combine or gradient-tracking: asynchronous exchanges happen between rounds")]
    [InlineData(Toy + "sea-omd\ngraph: ring:5\nedge-rates: uniform", "edge-rates: found 'uniform', expected a graph with method.schedule: asynchronous: synchronous learners exchange every round")]
    [InlineData(Toy + "sea-omd\ngraph: ring:5\nruntime: actors", "runtime: found 'actors', expected sequential: only learners on a graph with method.schedule: asynchronous run as actors")]
    [InlineData(Toy + "{ name: sea-omd }\ngraph: ring:5\nruntime: cluster", "method.schedule: found 'synchronous' on a cluster, expected asynchronous: synchronous learners wait for each other, so one failure would stop them all")]
    [InlineData(Toy + "{ name: sea-omd }\nruntime: cluster", "graph: found nothing, expected a graph, or runtime: sequential (gossip run): a single learner is one process")]
    [InlineData(
        Toy + "{ name: sea-omd, schedule: asynchronous }\ngraph: ring:5\nruntime: cluster\nmessages: float32",
        "messages does not apply: in real time, sea-omd sends full vectors"
    )]
    [InlineData(Toy + "sea-omd\ngraph: ring:5\nrecord: { events: true }", "record.events: found 'true', expected method.schedule: asynchronous")]
    [InlineData("method: { name: sea-omd, gradient-bound: 1, smoothness: 1 }\ngraph: ring:5\nproblem: { stream: { input: stdin, loss: least-squares, features: 2 } }", "problem.stream.input: found 'stdin' on a graph, expected http, at which each node takes its own rows")]
    [InlineData("method: sea-omd\nproblem: { stream: { heterogeneity: 1 } }", "problem.stream.heterogeneity: found 1, expected a graph as well, with nodes that differ")]
    [InlineData("method: sea-omd\ngraph: ring:5\nproblem: { stream: { loss: regression, heterogeneity: 1 } }", "problem.stream.heterogeneity does not apply: it requires quadratic or linear losses")]
    [InlineData(Rows + "{ stream: { file: rows.csv, loss: least-squares } }\ngraph: ring:5", "rows.csv: found 2 rows, expected at least one for each of 5 nodes")]
    [InlineData(Toy + "sea-omd\nstop: { error: 0.1 }", "stop.error does not apply: an online learner reads problem.stream until stop.rounds")]
    [InlineData(Toy + "sea-omd\nstop: { rounds: 0 }", "stop.rounds: found '0', expected a whole number ≥ 1")]
    [InlineData(Toy + "sea-omd\nstart: outside.csv", "start: found a point that is 1 outside the domain, expected one inside ball")]
    [InlineData(Toy + "sea-omd\nstart: short.csv", "short.csv, line 1: found 3 numbers, expected 5, the dimension of the problem")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: shift } }", "problem.stream.segments: found nothing, expected the number of segments")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: drft } }", "problem.stream.kind: found 'drft', expected one of … (did you mean 'drift'?)")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: label-shift } }",
        "problem.stream.periods: found nothing, expected the number of periods of each class's fraction")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: label-shift, periods: 1, loss: experts } }", "problem.stream.loss: found 'experts', expected quadratic or linear: others have no label-shift")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: random-order, batch: 2 } }", "problem.stream.batch does not apply with kind: random-order")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: random-order, passes: 9 } }\nstop: { rounds: 8 }", "problem.stream.passes: found 9, expected at most 8, the number of rounds")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: iid, passes: 2 } }", "problem.stream.passes: found '2', expected file or kind: random-order as well")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: drift, loss: regression } }", "problem.stream.kind: found 'drift', expected iid: regression has no drift")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: iid }, batch: 4 }", "problem.batch does not apply: an online learner reads problem.stream")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: iid }, data: rows.csv }", "problem.data does not apply: an online learner reads problem.stream")]
    [InlineData("method: sea-omd\nproblem: { stream: { kind: iid }, l2: 0.1 }", "problem.l2 does not apply: an online learner reads problem.stream")]
    [InlineData("method: sea-omd\nproblem: { stream: { sigma: -1 } }", "problem.stream.sigma: found '-1', expected a number ≥ 0")]
    [InlineData("method: sea-omd\nproblem: { stream: { loss: linear } }\nstop: { time: 5 }", "stop.time does not apply")]
    [InlineData("method: { name: sea-omd, curvature: strongly-convex }\nproblem: { stream: { loss: linear } }", "method.strong-convexity: found nothing, expected a number > 0")]
    [InlineData("method: dadao\ngraph: ring:2\nproblem: { data: rows.csv, loss: least-squares, stream: { kind: iid } }", "problem.stream: found a section with keys, expected method: one of adagrad, ader, oftl")]
    [InlineData("method: { name: dadao, curvature: convex }\ngraph: ring:2\nproblem: { data: rows.csv, loss: least-squares }", "method.curvature does not apply: it belongs to adagrad, ader")]
    [InlineData(Rows + "{ stream: { file: rows.csv } }", "problem.stream.loss: found nothing, expected one of corridor, functional-tucker, huber, least-squares")]
    [InlineData(Rows + "{ stream: { file: none.csv, loss: least-squares } }", "problem.stream.file: found 'none.csv', which is not a file in")]
    [InlineData(Rows + "{ stream: { file: rows.csv, loss: least-squares, sigma: 1 } }", "problem.stream.sigma does not apply with file")]
    [InlineData("method: adagrad\nproblem: { stream: { input: stdin, loss: least-squares } }", "problem.stream.features: found nothing, expected the number of features in x")]
    [InlineData("method: { name: sea-omd, domain: ball }\nproblem: { stream: { input: stdin, loss: least-squares, features: 2 } }", "method.gradient-bound: found nothing, expected a number: gradients of a live stream have no known bound")]
    [InlineData(Rows + "{ stream: { input: tcp:x, loss: least-squares, features: 2 } }", "problem.stream.input: found 'tcp:x', expected stdin, http, or tcp:PORT")]
    [InlineData(Rows + "{ stream: { file: rows.csv, loss: softmax, classes: 3 } }", "problem.stream.classes does not apply with file")]
    [InlineData(Rows + "{ stream: { input: stdin, loss: least-squares, features: [age, age] } }", "problem.stream.features: found a list, expected each name once: 'age' is there twice")]
    [InlineData("problem: { data: rows.csv, loss: least-squares }\ngraph: ring:2\nstop: { time: 1e300 }", "bad.yaml:3: stop.time: found '1e300', expected at most 1e12, which no run reaches; to run until the optimum is found, set stop.error alone")]
    [InlineData("problem: { stream: { kind: iid } }\nmethod: [sea-omd, { name: ogd, step-size: 0.1 }]", "bad.yaml:2: method: found a list, expected one method; to compare several, use 'gossip sweep' with sweep: { method: [sea-omd, {name: ogd, step-size: 0.1}] }")]
    [InlineData("problem: { data: rows.csv }\ngraph: ring:2\nmethod: [dadao, extra]", "bad.yaml:3: method: found a list, expected one method; to compare several, use 'gossip sweep' with sweep: { method: [dadao, extra] }")]
    [InlineData("problem: { stream: { input: stdin, loss: least-squares, features: 2 } }\nmethod: [adagrad, { name: ogd, step-size: -1 }]", "bad.yaml:2: method.step-size: found '-1', expected a number > 0")]
    [InlineData("problem: { stream: { input: stdin, loss: least-squares, features: 2 } }\nmethod: [adagrad, { name: sea-omd, domain: ball }]", "method.gradient-bound: found nothing, expected a number: gradients of a live stream have no known bound")]
    public void Is_told(string yaml, string expected)
    {
        _shell.Write("bad.yaml", yaml);
        _shell.ShouldRefuse(expected, _shell.Inside, "run", "bad.yaml");
    }

    [Fact]
    public void A_loss_that_is_not_finite_ends_the_run_in_one_line()
    {
        _shell.Write("huge.csv", "x,y\n1,1\n1e200,1e200\n");
        _shell.Write("huge.yaml", "problem: { stream: { file: huge.csv, loss: least-squares } }\nmethod: { name: ogd, step-size: 0.1 }\n");
        Finished finished = _shell.Inside("run", "huge.yaml");
        finished.Code.ShouldBe(2);
        finished.Error.ShouldContain("round 2 of the stream: found a loss that is not finite");
    }
}

using System.Globalization;
using Gossip.Core;
using Gossip.Methods.Online.Domains;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Online.Tests;

/// <summary>Lines of JSON that nobody has seen before.</summary>
public sealed class Live_lines
{
    private readonly List<string> _told = [];

    [Fact]
    public void Are_standardised_by_the_lines_so_far()
    {
        double[] values = [3, 7, 1, 1, 12.5, -4];
        LiveStream stream = Of(new(1) { Standardise = true, Bias = true, Scale = 2 }, values.Select(x => FormattableString.Invariant($$"""{"x": [{{x}}], "y": 0}""")));
        for (int t = 1; t <= values.Length; t++)
        {
            stream.Next().ShouldBeTrue();
            double[] seen = values[..t];
            double mean = seen.Average(), deviation = Math.Sqrt(seen.Average(x => (x - mean) * (x - mean)));
            stream.Row(0)[0].ShouldBe(deviation == 0 ? 0 : (values[t - 1] - mean) / deviation, 1e-12);
            stream.Row(0)[1].ShouldBe(1);
        }
    }

    [Fact]
    public void Name_their_features_and_may_leave_some_out()
    {
        LiveStream stream = Of(new(2) { Names = ["age", "income"] }, ["""{"x": {"income": 5}, "y": 1}""", """{"x": {"age": 2, "incme": 9}, "y": 1, "wieght": 3}""", """{"x": {"incme": 9}, "y": 1, "wieght": 3}"""]);
        stream.Next();
        stream.Row(0).ToArray().ShouldBe([0, 5]);
        stream.Next();
        stream.Row(0).ToArray().ShouldBe([2, 0]);
        stream.Next();
        _told.ShouldBe(["lines, line 2: 'incme' is ignored (did you mean 'income'?)", "lines, line 2: 'wieght' is ignored (did you mean 'weight'?)"]);
    }

    [Fact]
    public void May_have_the_booleans_and_gaps_of_Python()
    {
        LiveStream stream = Of(new(3) { Names = ["a", "b", "c"] }, ["""{"x": {"a": NaN, "b": null, "c": true}, "y": true}"""]);
        stream.Next().ShouldBeTrue();
        stream.Row(0).ToArray().ShouldBe([0, 0, 1]);
        stream.Target(0).ToArray().ShouldBe([1]);
    }

    [Fact]
    public void Count_by_their_weight()
    {
        LiveStream stream = Of(new(1), ["""{"x": [2], "y": 3, "weight": 5}"""]);
        stream.Next();
        double[] x = new double[8], gradient = new double[8];
        stream.Gradient(x, gradient).ShouldBe(5 * 9);
        gradient[0].ShouldBe(5 * 2 * 2 * -3);
    }

    /// <summary>Of squares the minimiser is known: Σay/Σa² in one dimension, clipped to the domain.</summary>
    [Theory]
    [InlineData(10)]
    [InlineData(0.5)]
    public void Have_regret_against_the_best_point_so_far(double radius)
    {
        (double A, double Y)[] rows = [.. Enumerable.Range(0, 400).Select(t => (1 + Math.Sin(t), 2 * (1 + Math.Sin(t)) + Math.Cos(3 * t)))];
        LiveStream stream = Of(new(1), rows.Select(row => string.Create(CultureInfo.InvariantCulture, $$"""{"x": [{{row.A:R}}], "y": {{row.Y:R}}}""")));
        LiveRegret regret = LiveRegret.Of(stream, new Ball(radius), 1);
        while (stream.Next()) regret.Observe(stream, 7);
        double best = Math.Clamp(rows.Sum(row => row.A * row.Y) / rows.Sum(row => row.A * row.A), -radius, radius);
        (double found, double error) = regret.Measure();
        found.ShouldBe(rows.Length * 7 - rows.Sum(row => Math.Pow(row.A * best - row.Y, 2)), 1e-8);
        error.ShouldBe(0);
    }

    /// <summary>Logistic losses have no sums, but thirty thousand rounds fit into memory.</summary>
    [Fact]
    public void Have_exact_regret_while_they_can_be_kept()
    {
        const int T = 30_000;
        LiveRegret regret = Logistic(T, features: 1);
        (double found, double error) = regret.Measure();
        found.ShouldBe(Known(T), 1e-6);
        error.ShouldBe(0);
        regret.Now.ShouldBe(found, 0.01 * found);
        using MemoryStream saved = new();
        regret.Save(new(saved));
        saved.Position = 0;
        LiveRegret again = Logistic(0, features: 1);
        again.Load(new(saved));
        again.Measure().ShouldBe((found, error));
    }

    /// <summary>With so many features only some of the rounds are looked at, and the error says how far off that may be.</summary>
    [FullFact]
    public void Have_regret_with_its_error_where_they_are_too_many()
    {
        const int T = 10_000;
        (double found, double error) = Logistic(T, features: 201).Measure();
        error.ShouldBeInRange(0.001 * Known(T), 0.1 * Known(T));
        found.ShouldBe(Known(T), 4 * error);
    }

    [Fact]
    public void Are_given_hints_only_where_somebody_heeds_them()
    {
        const string Line = """{"x": [2], "y": 3, "hint": [0.5]}""";
        LiveStream heeded = Of(new(1) { TakesHints = true }, [Line]), ignored = Of(new(1), [Line, Line]);
        heeded.Next();
        heeded.Hint[0].ShouldBe(0.5);
        _told.ShouldBeEmpty();
        while (ignored.Next()) ignored.Hint.IsEmpty.ShouldBeTrue();
        _told.ShouldBe(["lines, line 1: 'hint' is ignored: sea-omd with method.optimism: hint and a step-size would use it"]);
    }

    [Theory]
    [InlineData("logistic", 2, "0 or 1, or -1 or 1")]
    [InlineData("squared-hinge", 0.5, "0 or 1, or -1 or 1")]
    [InlineData("poisson", -5, "a count: 0 or more")]
    [InlineData("softmax", 3, "a class from 0 to 2")]
    public void Are_told_which_target_a_loss_takes(string loss, double y, string expected)
    {
        LiveStream stream = Of(new(1), [FormattableString.Invariant($$"""{"x": [2], "y": {{y}}}""")], RowsLoss.Named(loss).OfRow(3));
        Should.Throw<InputException>(() => stream.Next()).Message.ShouldBe(FormattableString.Invariant($"lines, line 1: found y {y}, expected {expected}"));
    }

    /// <summary>Logistic losses of ±a in one feature, the others being 0, met by a learner that always plays 1.</summary>
    private LiveRegret Logistic(int rounds, int features)
    {
        string zeros = string.Concat(Enumerable.Repeat(", 0", features - 1));
        LiveStream stream = Of(new(features), Enumerable.Range(0, rounds).Select(t => string.Create(CultureInfo.InvariantCulture, $$"""{"x": [{{A(t):R}}{{zeros}}], "y": {{Y(t)}}}""")), new LogisticRowLoss());
        LiveRegret regret = LiveRegret.Of(stream, new Ball(10), 1);
        for (int t = 0; stream.Next(); t++) regret.Observe(stream, F(1, t));
        return regret;
    }

    /// <summary>The regret of always playing 1, whose best point ternary search finds.</summary>
    private static double Known(int rounds)
    {
        (double low, double high) = (-10, 10);
        while (high - low > 1e-6)
        {
            double third = (high - low) / 3;
            if (Sum(low + third) < Sum(high - third)) high -= third;
            else low += third;
        }
        return Sum(1) - Sum(low);

        double Sum(double x) => Enumerable.Range(0, rounds).Sum(t => F(x, t));
    }

    private static double A(int t) => Math.Sin(t);

    private static double Y(int t) => Math.Cos(5 * t) + 2 * Math.Sin(t) > 0 ? 1 : -1;

    private static double F(double x, int t) => Math.Log(1 + Math.Exp(-Y(t) * A(t) * x));

    private LiveStream Of(LineOptions options, IEnumerable<string> lines, RowLoss? loss = null) =>
        new(new TextLines("lines", new StringReader(string.Join('\n', lines))), loss ?? new SquareRowLoss(), options) { Notice = _told.Add };
}

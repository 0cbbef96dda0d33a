using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;
using Gossip.Serving;

namespace Gossip.Experiments.Tests.Serving;

/// <summary>Bodies of lines, and what a service answers to them.</summary>
public sealed class Requests_to_a_service
{
    private const string Row = """{"x": {"age": 40, "job": "cook"}""";

    private readonly Wall _wall = new();
    private readonly List<string> _told = [];

    /// <summary>The effect of each of five words changes about every 300 rows, so old labels say nothing of new rows.</summary>
    /// <remarks>The second half counts, since no answer can be judged before two delays have passed.</remarks>
    [Theory]
    [InlineData(0, 0.95), InlineData(30, 0.97), InlineData(1000, 1.03), InlineData(3000, 1.05)]
    public void Get_answers_near_the_base_rate_or_better_however_late_the_labels_of_a_drift_come(int delay, double mostShare)
    {
        const int Rows = 20_000;
        LearnerService service = Service(openIds: delay + 1);
        Random random = new(1);
        double[] effects = new double[5];
        List<int> labels = [];
        double paid = 0;
        for (int row = 0; row < Rows; row++)
        {
            if (row % 60 == 0)
                effects[random.Next(5)] = 6 * random.NextDouble() - 3;
            int word = random.Next(5);
            labels.Add(random.NextDouble() < 1 / (1 + Math.Exp(-effects[word])) ? 1 : 0);
            JsonNode answer = Predict(service, $$"""{"x": {"word": "w{{word}}"}, "id": {{row}}}""")[0];
            double chance = answer["prediction"]!.GetValue<double>();
            paid -= row < Rows / 2 ? 0 : Math.Log(labels[row] == 1 ? chance : 1 - chance);
            if (row >= delay)
                Learn(service, $$"""{"id": {{row - delay}}, "y": {{labels[row - delay]}}}""");
            service.LearnWaiting();
        }
        (paid / (Rows / 2) / Entropy(labels[(Rows / 2)..].Average())).ShouldBeLessThan(mostShare);
    }

    [Fact]
    public void Record_the_loss_of_the_prediction_that_was_served()
    {
        LearnerService service = Service();
        Predict(service, Row + """, "id": 7}""")[0]["prediction"]!.GetValue<double>().ShouldBe(0.5);
        Learn(service, [.. Enumerable.Repeat(Row + """, "y": 1}""", 100)]);
        service.LearnWaiting();
        double before = service.Figures.SummedLoss;
        Learn(service, """{"id": "7", "y": 1}""")[0]["accepted"]!.GetValue<bool>().ShouldBeTrue();
        service.LearnWaiting();
        (service.Figures.SummedLoss - before).ShouldBe(Math.Log(2), 1e-12);
        ErrorOf(Learn(service, """{"id": 7, "y": 1}""")[0]).ShouldContain("the id '7', which has its label already");
        ErrorOf(Learn(service, """{"id": 8, "y": 1}""")[0]).ShouldContain("the id '8', which is not open at node 3");
        Learn(service, Row + """, "id": 7, "y": 1}""")[0]["accepted"].ShouldNotBeNull();
    }

    [Theory]
    [InlineData("age,job", "found 'age,job', expected {\"x\"")]
    [InlineData("""{"x": {"a": 1}, "y": 1""", "expected {\"x\"")]
    [InlineData("""{"x": {"a": "cut""", "expected {\"x\"")]
    [InlineData("[1, 2]", "found '[1, 2]'")]
    [InlineData("""{"x": 3, "y": 1}""", "expected {\"x\"")]
    [InlineData("""{"x": {"a": "\ud800"}, "y": 1}""", "expected {\"x\"")]
    [InlineData("""{"x": {"a": 1}}""", "found no y")]
    [InlineData("""{"y": 1}""", "found neither x nor id")]
    [InlineData("""{"x": {"a": Infinity}, "y": 1}""", "in a, expected a finite number")]
    [InlineData("""{"x": {"a": 1e31}, "y": 1}""", "found 1e31 in a, expected a number within")]
    [InlineData("""{"x": {"a": 1}, "y": 2}""", "found y 2, expected 0 or 1")]
    [InlineData("""{"x": {"a": 1}, "y": "spam"}""", "problem.stream.labels")]
    [InlineData("""{"x": {"a": 1}, "y": 1, "weight": -1}""", "found weight -1")]
    [InlineData("""{"id": [1], "y": 1}""", "found [1] in id")]
    public void Answer_a_bad_line_with_its_mistake_and_take_the_others(string line, string expected)
    {
        LearnerService service = Service();
        JsonNode[] answers = Learn(service, Row + """, "y": 1}""", " \r", line, """{"x": {"a": NaN, "tags": ["p", "q"]}, "y": false}""");
        answers.Select(answer => answer["accepted"] is not null).ShouldBe([true, false, true]);
        ErrorOf(answers[1]).ShouldStartWith("the request, line 3: ");
        ErrorOf(answers[1]).ShouldContain(expected);
        service.Figures.WaitingRows.ShouldBe(2);
        service.Figures.WrongLines.ShouldBe(1);
        _told.ShouldHaveSingleItem().ShouldContain(expected);
    }

    /// <summary>R is a row, N has Python's NaN, and W is wrong. Each is tried on one line, and indented.</summary>
    [Theory]
    [InlineData("R", "+")]
    [InlineData("\uFEFF[R, N,R]", "+++")]
    [InlineData("[\r\n R,\r\n W,\r\n R\r\n]\r\n", "+-+")]
    [InlineData("[R, null, W, 3]\n[R]", "+---+")]
    [InlineData("RWN R", "+-++")]
    [InlineData(",,,\nW", "--")]
    [InlineData("[ ]", "")]
    [InlineData("W\nx=1&y=2", "--")]
    public async Task Are_read_however_their_rows_are_laid_out(string layout, string outcomes)
    {
        foreach (string space in (string[])["", "\n  "])
        {
            Dictionary<char, string> values = new()
            {
                ['R'] = "1",
                ['N'] = "NaN",
                ['W'] = "1e99",
            };
            string RowOf(string value) =>
                $$"""{ "x": { "a": {{value}}, "b": [ {"c":"}\"]"} ] }, "y": 1 }""".Replace(" ", space, StringComparison.Ordinal);
            string body = string.Concat(layout.Select(each => values.TryGetValue(each, out string? value) ? RowOf(value) : $"{each}"));
            ServiceRequest request = new(Service(), Encoding.UTF8.GetBytes(body), isLabelled: true);
            ArrayBufferWriter<byte> answers = new();
            await request.Answer(answers);
            string.Concat(Lines(answers).Select(answer => answer["error"] is null ? '+' : '-')).ShouldBe(outcomes);
            request.IsAllWrong.ShouldBe(outcomes == "--");
        }
    }

    [Fact]
    public void Of_mangled_bytes_get_answers_and_spoil_no_later_line()
    {
        const string Good = """{"x": {"a": [1, "b\n", {"c": NaN}], "d": "5"}, "id": "é", "y": 1, "weight": 2}, {"x": [3], "y": 0}""";
        (Random random, LearnerService service) = (new(1), Service());
        Learn(service, Good);
        Should.Throw<ServiceRefusal>(() => Learn(service, $"[{Good},")).Kind.ShouldBe(RefusalKind.Malformed);
        for (int turn = 0; turn < 2000; turn++)
        {
            string mangled = string.Concat(Good.Select(each => random.Next(30) == 0 ? "{}[]\",:\\\n9"[random.Next(10)] : each));
            Learn(service, mangled[..random.Next(mangled.Length)], Row + """, "y": 1}""", "[]")[^1]["accepted"].ShouldNotBeNull(mangled);
        }
    }

    [Fact]
    public void Name_nested_values_by_their_paths_and_report_quoted_numbers()
    {
        LearnerService service = Service();
        Feature[] nested = service.Reader.Read("""{"x": {"u": {"age": 4, "zip": "12"}, "v": [5, null, {"w": true}, "t"]}}"""u8, default).X!;
        nested.ShouldBe(service.Reader.Read("""{"x": {"u.age": 4, "u.zip": "12", "v.1": 5, "v.3.w": 1, "v": "t"}}"""u8, default).X!);
        service.Figures.QuotedNumbers.ShouldBe(2);
        _told.ShouldHaveSingleItem().ShouldContain("'zip' is a number in quotes");
    }

    [Fact]
    public void Count_a_repeated_line_with_an_id_once_but_not_another_row_under_that_id()
    {
        LearnerService service = Service();
        string line = Row + """, "id": 7, "y": 1}""";
        Learn(service, line, line, """{"y": 1, "id": 7, "x": {"job": "cook", "age": 40}}""", Row + """, "id": 7, "y": 0}""")
            .ShouldAllBe(answer => answer["error"] == null);
        (service.Figures.WaitingRows, service.Figures.RepeatedLines).ShouldBe((2, 2));
    }

    [Fact]
    public void Forget_the_oldest_ids_of_a_full_table()
    {
        LearnerService service = Service();
        Predict(service, [.. "edcbea".Select(id => WithId($"{id}"))]).Length.ShouldBe(6);
        (service.Figures.OpenIds, service.Figures.ExpiredIds).ShouldBe((3, 2));
        JsonNode[] answers = Learn(service, [.. "abcde".Select(id => $$"""{"id": "{{id}}", "y": 1}""")]);
        answers.Select(answer => answer["error"] is null).ShouldBe([true, true, false, false, true]);
    }

    [Fact]
    public void That_are_small_find_room_beside_large_ones()
    {
        RequestBudget budget = new();
        using RequestBudget.Share large = new(budget),
            small = new(budget),
            further = new(budget);
        large.Reserve(RequestBudget.Bytes);
        Should.Throw<ServiceRefusal>(() => further.Reserve(1 << 20)).Kind.ShouldBe(RefusalKind.Full);
        small.Reserve(1000);
        Should.Throw<ServiceRefusal>(() => large.Reserve(1)).Kind.ShouldBe(RefusalKind.TooLarge);
        further.Reserve(RequestBudget.Bytes - 1000);
    }

    [Fact]
    public void Name_the_classes_as_their_texts_come_and_keep_all_over_a_restart()
    {
        LearnerService service = Service();
        Predict(service, """{"x": {"word": "cash"}, "id": "late"}""");
        ErrorOf(Learn(service, """{"id": "never", "y": "spma"}""")[0]).ShouldContain("not open");
        string[] pair = ["""{"x": {"word": "cash"}, "y": "spam"}""", """{"x": {"word": "lunch"}, "y": "h\u00e4m"}"""];
        Learn(service, [.. Enumerable.Repeat(pair, 50).SelectMany(lines => lines)]);
        using MemoryStream saved = new();
        service.Save(new(saved), whole: true);
        saved.Position = 0;
        LearnerService again = Service();
        again.Load([new(saved)], "saved");

        JsonNode answer = Predict(again, """{"x": {"word": "lunch"}}""")[0];
        answer.ToJsonString().ShouldBe(Predict(service, """{"x": {"word": "lunch"}}""")[0].ToJsonString());
        answer["prediction"]!.GetValue<string>().ShouldBe("häm");
        answer["probabilities"]!["spam"]!.GetValue<double>().ShouldBeLessThan(0.1);
        again.Figures.Rows.ShouldBe(100);
        JsonNode[] answers = Learn(
            again,
            """{"id": "late", "y": "eggs"}""",
            """{"id": "late", "y": 1}""",
            """{"id": "late", "y": "spam"}"""
        );
        answers[..2].ShouldAllBe(each => ErrorOf(each).EndsWith("expected one of the labels spam, häm"));
        answers[2]["accepted"].ShouldNotBeNull();
    }

    [Fact]
    public void Are_refused_whole_beyond_the_limits()
    {
        LearnerService service = Service();
        string[] most = [.. Enumerable.Repeat("""{"x": [1], "y": 1}""", ServiceLimits.WaitingRows)];
        Should.Throw<ServiceRefusal>(() => Learn(service, [.. most, most[0]])).Kind.ShouldBe(RefusalKind.TooLarge);
        Learn(service, most[1..]);
        Should.Throw<ServiceRefusal>(() => Learn(service, most[..2])).Kind.ShouldBe(RefusalKind.Full);
        service.LearnWaiting();
        service.Figures.Rows.ShouldBe(most.Length - 1);

        service.Labels.Close();
        Should.Throw<ServiceRefusal>(() => Learn(service, most[0])).Kind.ShouldBe(RefusalKind.Unavailable);
        Predict(service, Row + "}").Length.ShouldBe(1);
    }

    [Fact]
    public void Forget_an_id_after_its_lifetime_and_say_so()
    {
        LearnerService service = Service();
        Predict(service, WithId("old"));
        _wall.Now += TimeSpan.FromSeconds(40);
        Predict(service, WithId("young"));
        _wall.Now += TimeSpan.FromSeconds(40);
        service.LearnWaiting();
        (service.Figures.OpenIds, service.Figures.ExpiredIds).ShouldBe((1, 1));
        _told.ShouldHaveSingleItem().ShouldContain("id-lifetime");
        Learn(service, """{"id": "old", "y": 1}""", """{"id": "young", "y": 1}""")
            .Select(each => each["error"] is null)
            .ShouldBe([false, true]);
    }

    /// <summary>The table has room for three ids, each for a minute.</summary>
    [Theory]
    [InlineData(1000, true)]
    [InlineData(1000, false)]
    [InlineData(-1000, false)]
    public void Keep_ids_for_their_lifetime_after_a_wrong_clock_is_corrected(int hoursAhead, bool restarts)
    {
        LearnerService service = Service();
        _wall.Error = TimeSpan.FromHours(hoursAhead);
        Predict(service, WithId("a"), WithId("b"), WithId("c"));
        _wall.Error = TimeSpan.Zero;
        service = restarts ? Restarted(Saved(service, whole: true)) : service;
        OpenIdsAfter(seconds: 30).ShouldBe(3);
        Predict(service, WithId("new"), WithId("unlabelled"));
        OpenIdsAfter(seconds: 29).ShouldBe(3);
        Learn(service, """{"id": "c", "y": 1}""")[0]["accepted"].ShouldNotBeNull();
        Predict(service, WithId("last"));
        OpenIdsAfter(seconds: 30).ShouldBe(3);
        Learn(service, """{"id": "new", "y": 1}""")[0]["accepted"].ShouldNotBeNull();
        OpenIdsAfter(seconds: 2).ShouldBe(1);
        OpenIdsAfter(seconds: 30).ShouldBe(0);

        int OpenIdsAfter(int seconds)
        {
            _wall.Now += TimeSpan.FromSeconds(seconds);
            service.LearnWaiting();
            return service.Figures.OpenIds;
        }
    }

    [Fact]
    public void Forget_the_ids_of_a_clock_that_was_ahead_and_restore_their_next_predictions()
    {
        LearnerService service = Service();
        _wall.Error = TimeSpan.FromDays(400);
        Predict(service, WithId("again"), WithId("unlabelled"));
        Learn(service, """{"id": "again", "y": 1}""");
        MemoryStream whole = Saved(service, whole: true);
        (_wall.Error, _wall.Now) = (TimeSpan.Zero, _wall.Now.AddSeconds(61));
        service.LearnWaiting();
        service.Figures.ExpiredIds.ShouldBe(1);
        Predict(service, WithId("again"));

        service = Restarted(whole, Saved(service, whole: false));
        Learn(service, """{"id": "again", "y": 0}""")[0]["accepted"].ShouldNotBeNull();
        _wall.Now += TimeSpan.FromSeconds(61);
        service.LearnWaiting();
        service.Figures.OpenIds.ShouldBe(0);
    }

    [Fact]
    public async Task Are_answered_while_the_learner_is_busy()
    {
        using HeldLoss loss = new();
        LearnerService service = Service(loss);
        Learn(service, Row + """, "y": 1}""");
        Task learning = Task.Run(service.LearnWaiting, TestContext.Current.CancellationToken);
        loss.Entered.Wait(TestContext.Current.CancellationToken);
        Predict(service, WithId("a"))[0]["prediction"].ShouldNotBeNull();
        Learn(service, """{"id": "a", "y": 0}""")[0]["accepted"].ShouldNotBeNull();
        loss.Released.Set();
        await learning;
    }

    [Fact]
    public async Task Are_refused_once_the_loop_has_failed_and_has_told_its_owner()
    {
        HeldLoss broken = new();
        broken.Dispose();
        ServedNodes process = new();
        process.Start([Service(broken)], ServiceTopology.Alone with { Nodes = 0 });
        await process.Ready.WaitAsync(Effort.Patience(60), TestContext.Current.CancellationToken);
        Learn(process.Find(null), Row + """, "y": 1}""");
        await Should.ThrowAsync<ObjectDisposedException>(
            process.Ended.WaitAsync(Effort.Patience(60), TestContext.Current.CancellationToken)
        );
        process.Unavailable.ShouldNotBeNull();
        Should.Throw<ServiceRefusal>(() => Learn(process.Find(null), Row + """, "y": 1}""")).Kind.ShouldBe(RefusalKind.Unavailable);
    }

    private static double Entropy(double p) => -p * Math.Log(p) - (1 - p) * Math.Log(1 - p);

    private static string WithId(string id) => Row + $$""", "id": "{{id}}"}""";

    private static string ErrorOf(JsonNode answer) => answer["error"]!.GetValue<string>();

    private static JsonNode[] Predict(LearnerService service, params string[] lines) => Send(service, lines, isLabelled: false);

    private static JsonNode[] Learn(LearnerService service, params string[] lines) => Send(service, lines, isLabelled: true);

    private static JsonNode[] Send(LearnerService service, string[] lines, bool isLabelled)
    {
        ArrayBufferWriter<byte> answers = new();
        new ServiceRequest(service, Encoding.UTF8.GetBytes(string.Join('\n', lines)), isLabelled).Answer(answers).GetAwaiter().GetResult();
        return Lines(answers);
    }

    private static JsonNode[] Lines(ArrayBufferWriter<byte> answers) =>
        [.. Encoding.UTF8.GetString(answers.WrittenSpan).Split('\n')[..^1].Select(line => JsonNode.Parse(line)!)];

    private static MemoryStream Saved(LearnerService service, bool whole)
    {
        MemoryStream saved = new();
        service.Save(new(saved), whole);
        saved.Position = 0;
        return saved;
    }

    private LearnerService Restarted(params MemoryStream[] parts)
    {
        LearnerService service = Service();
        service.Load(parts.Select(part => new BinaryReader(part)), "saved");
        return service;
    }

    private LearnerService Service(RowLoss? loss = null, int openIds = 3)
    {
        loss ??= new LogisticRowLoss();
        LineOptions lines = new(0)
        {
            HashBits = 10,
            Bias = true,
            TakesIds = true,
            LargestNumber = SparseLearner.LargestNumber,
            Classes = new(Labels.Signs, 2, null, takesNew: true),
        };
        SparseLearner learner = new(loss, Labels.Signs, new(1 << 10, 1), hasBias: true, new SeaOmd()) { Node = 3 };
        LearnerService service = new(learner, loss, lines, new(openIds, TimeSpan.FromMinutes(1), _wall), default)
        {
            Kind = "a test",
            Export = (_, _) => throw new NotSupportedException(),
        };
        service.Reader.Notice = _told.Add;
        return service;
    }

    private sealed class Wall : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch.AddYears(50);

        /// <summary>How far its date is ahead. Its timestamps stay right.</summary>
        public TimeSpan Error { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Now.UtcTicks;

        public override DateTimeOffset GetUtcNow() => Now + Error;
    }

    /// <summary>The logistic loss, whose gradient lasts until the test lets it end.</summary>
    private sealed class HeldLoss : RowLoss, IDisposable
    {
        private readonly LogisticRowLoss _loss = new();

        public ManualResetEventSlim Entered { get; } = new();

        public ManualResetEventSlim Released { get; } = new();

        public override double AddGradient(
            ReadOnlySpan<double> x,
            ReadOnlySpan<double> a,
            ReadOnlySpan<double> y,
            double factor,
            Span<double> gradient
        )
        {
            Entered.Set();
            Released.Wait();
            return _loss.AddGradient(x, a, y, factor, gradient);
        }

        public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y) => _loss.Value(x, a, y);

        public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => _loss.Predict(x, a, output);

        public override double? Target(double given) => _loss.Target(given);

        public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to) =>
            throw new NotSupportedException();

        public override double Smoothness(double square) => _loss.Smoothness(square);

        public override double GradientBound(double size, double y, double reach) => throw new NotSupportedException();

        public override double ExpConcavity(double size, double largestTarget, double reach) => throw new NotSupportedException();

        public void Dispose()
        {
            Entered.Dispose();
            Released.Dispose();
        }
    }
}

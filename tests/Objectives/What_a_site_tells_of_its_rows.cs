using System.Text.Json;
using Gossip.Data.Tables;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Tests;

public sealed class What_a_site_tells_of_its_rows : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-site-rows").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>A dictionary that is built anew for each of 4,000 categories takes more than a gigabyte.</summary>
    [Fact]
    public void Takes_memory_in_proportion_to_its_categories()
    {
        ProblemOptions options = Options(Enumerable.Range(0, 8000).Select(row => $"1,c{row / 2},{row % 2}"), new() { Categories = "4000" });

        long before = GC.GetAllocatedBytesForCurrentThread();
        TableSums sums = RowsOf(options).Sum();

        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(50_000_000);
        sums.Columns["ward"].Count.ShouldBe(8000);
        sums.Columns["ward"].Texts!.Values.ShouldBe(Enumerable.Repeat(2L, 4000));
    }

    [Theory, InlineData(MissingValues.Mean), InlineData(MissingValues.Indicator)]
    public void Has_nothing_of_held_out_rows_and_still_prepares_them(MissingValues missing)
    {
        string[] lines = [.. Enumerable.Range(0, 12).Select(row => $"{row},{(row % 2 == 0 ? "east" : "west")},{row % 2}")];
        ProblemOptions options = Options(lines, new() { Missing = missing }) with { TestShare = 0.25 };
        Table held = RowsOf(options).Test!;
        SiteRows before = Describe(options);
        (lines[held.NumberOf(0) - 2], lines[held.NumberOf(1) - 2]) = (",Huntington,1", "3,,0");
        Options(lines, options.Table);

        SiteRows told = Describe(options);
        options = options with { Table = options.Table with { All = SiteRows.Together([new("bern", 0, told)]) } };
        PreparedTables tables = SiteProblem.Prepare(options, new([options.Data], PerNode: true, ""), [0], null);

        JsonSerializer.Serialize(told).ShouldBe(JsonSerializer.Serialize(before));
        tables.Features.Columns.ShouldBe(["age", "ward=east", "ward=west"]);
        tables.Features.Fills.ShouldBeEmpty();
        tables.Test!.CopyOf(0).ShouldBe([told.Columns["age"].Mean, 0, 0]);
        tables.Test.CopyOf(1).ShouldBe([3, 0, 0]);
    }

    [Fact]
    public void Has_no_label_of_a_held_out_row_which_is_then_left_out()
    {
        string[] lines = [.. Enumerable.Range(0, 12).Select(row => $"{row},east,{(row % 2 == 0 ? "no" : "yes")}")];
        ProblemOptions options = Options(lines, new()) with { TestShare = 0.25 };
        Table held = RowsOf(options).Test!;
        lines[held.NumberOf(0) - 2] = "1,east,yse";
        Options(lines, options.Table);

        options = options with { Table = options.Table with { All = SiteRows.Together([new("bern", 0, Describe(options))]) } };
        PreparedTables tables = SiteProblem.Prepare(options, new([options.Data], PerNode: true, ""), [0], null);

        tables.Features.Classes.ShouldBe(["no", "yes"]);
        tables.Test!.Rows.ShouldBe(held.Rows - 1);
    }

    [Fact]
    public void Fits_what_an_earlier_release_stored_with_categories_of_dropped_rows()
    {
        ProblemOptions options = Options(["30,east,0", "50,west,1", ",north,1"], new() { Missing = MissingValues.Drop });
        SiteRows stored = new(2, RowsOf(options).Sum().Columns, ["0", "1"], ["age"]);

        stored.Columns["ward"].Texts!["north"].ShouldBe(0);
        Describe(options).AreDescribedBy(stored).ShouldBeTrue();
        Describe(Options(["30,east,0", "50,east,1", ",north,1"], options.Table)).AreDescribedBy(stored).ShouldBeFalse();
    }

    [Fact]
    public async Task Behind_masks_has_no_count_or_mean_and_adds_up_to_the_pooled_sums()
    {
        string[][] tables =
        [
            ["1700000000001,east,0", "1700000000003,west,1"],
            ["1700000000005,east,0", "1700000000011,east,1"],
        ];
        SiteRows[] own = [.. tables.Select(lines => Describe(Options(lines, new())))];
        SiteRows[] open = [.. own.Select(MaskedRows.OpenPart)];

        SiteRows total = await MaskedRows.Total(own, open, Task.FromResult);

        open[1].Columns["age"].ShouldBe(new(1, 0, 0, null));
        open[1].Columns["ward"].Texts!.ShouldBe([new("east", 0)]);
        total.Columns["age"].ShouldBe(new(4, 1700000000005, 16 + 4 + 0 + 36, null));
        total.Columns["ward"].Texts!.ShouldBe([new("east", 3), new("west", 1)]);
    }

    /// <summary>The ages 10, 20 and 40 have the weights 1, 3 and 4: their mean is 28.75, and Σ w (age − mean)² is 1087.5.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public async Task Is_stored_only_as_the_total_of_all_sites_with_their_weights(bool isMasked)
    {
        string[][] tables =
        [
            ["10,1,0", "20,3,1"],
            ["40,4,1", "70,0,1"],
        ];
        SiteRows[] own = [.. tables.Select(lines => Describe(Options(lines, new() { IsOfFit = true, RowWeights = "ward" })))];

        SiteRows[] stored = isMasked
            ? [await MaskedRows.Total(own, [.. own.Select(MaskedRows.OpenPart)], Task.FromResult), .. own.Select(MaskedRows.OpenPart)]
            : [.. SiteRows.Kept([new("bern", 0, own[0]), new("graz", 1, own[1])]).Select(share => share.Value)];

        FirstTable total = new(JsonSerializer.Deserialize<SiteRows>(JsonSerializer.Serialize(stored[0]))!.Described!);
        (total.Columns["age"].Count, total.Columns["age"].Size, total.Columns["y"].SizeOf("1")).ShouldBe((4, 8, 7));
        total.Columns["age"].Mean.ShouldBe(28.75, 1e-12);
        total.Columns["age"].Deviation.ShouldBe(Math.Sqrt(1087.5 / 7), 1e-12);
        total.Of("age", "1")!.Mean.ShouldBe(220.0 / 7, 1e-12);
        stored[1..].SelectMany(site => site.Columns.Values.Concat(site.Described?.Values ?? [])).ShouldAllBe(sums => sums.Mean == 0);
    }

    [Fact]
    public void Fits_a_stored_study_that_lacks_the_sums_of_the_target()
    {
        ProblemOptions options = Options(["1,east,0", "2,west,1"], new());
        (SiteRows then, SiteRows now) = (Describe(options), Describe(options with { StartsAtMean = true }));

        now.Targets.ShouldNotBeNull();
        now.AreDescribedBy(then).ShouldBeTrue();
        now.BoundTo([7]).AreDescribedBy(then.BoundTo([7])).ShouldBeTrue();
    }

    /// <summary>Stored digests and files of sums have the bits of Welford's method, taken one column at a time.</summary>
    [Fact]
    public void Has_the_bits_that_studies_have_stored()
    {
        double[] ages = [.. Enumerable.Range(0, 200).Select(row => row % 7 == 0 ? double.NaN : 40 + 30 * Math.Sin(row))];
        IEnumerable<string> lines = ages.Select((age, row) => FormattableString.Invariant($"{age:R},1,{row % 2}"));

        Describe(Options(lines, new() { Missing = MissingValues.Mean })).Columns["age"].ShouldBe(ColumnSums.Of(ages));
    }

    private static NodeRows RowsOf(ProblemOptions options) => new(options, NodeRows.Read(options, options.Data, null), node: 0);

    private static SiteRows Describe(ProblemOptions options) => SiteRows.Of(options, options.Data, 0, null);

    private ProblemOptions Options(IEnumerable<string> lines, ColumnOptions table)
    {
        string file = Path.Combine(_folder, "own.csv");
        File.WriteAllLines(file, ["age,ward,y", .. lines]);
        return new()
        {
            Data = file,
            Loss = "logistic",
            Table = table,
        };
    }
}

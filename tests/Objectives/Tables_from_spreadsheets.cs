using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Tests;

/// <summary>What spreadsheets write into text files, and what it means there.</summary>
public sealed class Tables_from_spreadsheets : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("ort;preis;y\nBern;1,749;1\nSt. Gallen;2;2\n", 1.749)] // a point in a name says nothing of numbers
    [InlineData("tag;preis;y\n01.02.2019;1,5;1\n02.02.2019;2,25;2\n", 1.5)] // nor do those of dates
    [InlineData("tag;preis;y\n01.02.2019;1.219,63;1\n02.02.2019;2.000,5;2\n", 1219.63)]
    [InlineData("n;preis;y\na;1.233;1\nb;765;2\n", 1233)]
    [InlineData("sep=;\nn;preis;y\na;1,5;1\nb;2,5;2\n", 1.5)]
    [InlineData("n,preis,y\na,\"1,234.5\",1\nb,\"2,000\",2\n", 1234.5)]
    public void Have_the_numbers_that_people_see(string text, double expected)
    {
        Table table = Read(text);
        table[0][table.Columns.ToList().IndexOf("preis")].ShouldBe(expected);
    }

    [Fact]
    public void Keep_rows_that_begin_with_a_sign_or_go_on_in_the_next_line()
    {
        Table errors = Read("ratio,b,y\n0.5,1,0\n#DIV/0!,2,1\n#N/A,3,1\n0.7,4,0\n# that was all\n", MissingValues.Mean);
        errors.Targets.ShouldBe([0, 1, 1, 0]);
        Table quoted = Read("x,adr,y\n1,\"Main St, 12\n5, Berlin\",0\n2,\"Elm St, 3\n7, Bonn\",1\n");
        quoted.Targets.ShouldBe([0, 1]);
        quoted[1][0].ShouldBe(2);
        Should.Throw<InputException>(() => Read("x,adr,y\n1,\"Main St,0\n2,b,1\n")).Message.ShouldContain("line 2: found a quote without an end");
    }

    [Fact]
    public void Have_umlauts_in_a_named_encoding()
    {
        string path = Path.Combine(Path.GetDirectoryName(_folder.Write("a.csv", ""))!, "ansi.csv");
        File.WriteAllBytes(path, Encoding.Latin1.GetBytes("name,y\nJürgen,1\nJörgen,2\nJürgen,3\nJörgen,4\n"));
        TableSet.Read(path, new() { Encoding = "latin-1" }).Tables[0].Columns.ShouldBe(["name=Jörgen", "name=Jürgen"]);
    }

    [Fact]
    public void Are_read_alike_when_they_belong_together()
    {
        _folder.Write("s-a.csv", "ort;preis;y\nBern;1,75;1\nBasel;2,5;2\n");
        string second = _folder.Write("s-b.csv", "ort;preis;y\nBern;1,749;1\nBasel;1,759;2\n");
        TableSet.Read(DataSource.Find(Path.Combine(Path.GetDirectoryName(second)!, "s-*.csv")), null, new(), null).Tables[1][0][^1].ShouldBe(1.749);
    }

    /// <summary>y = 2a in files whose first index is 0; the new row leaves that one out.</summary>
    [Fact]
    public void Mean_the_same_to_a_model_that_was_trained_on_others()
    {
        Problem sparse = new ProblemOptions { Data = _folder.Write("t.libsvm", "2 0:3 1:1\n4 0:1 1:2\n6 0:5 1:3\n"), Loss = "least-squares", Nodes = 1 }.Build();
        TrainedModel model = Kept(sparse);
        ModelScore.Of(model, ModelRows.Read(_folder.Write("new.libsvm", "0 1:5\n"), model)).Predictions[0][0].ShouldBe(10, 1e-9);

        Problem commas = new ProblemOptions { Data = _folder.Write("t.csv", "a,b,y\n\"1,001\",0,2.002\n\"1,002\",1,2.004\n\"1,004\",,2.5\n\"1,003\",3,2.006\n".Replace("2.", "2,").Replace(",0,2,002", ",0,\"2,002\"").Replace(",1,2,004", ",1,\"2,004\"").Replace(",,2,5", ",,\"2,5\"").Replace(",3,2,006", ",3,\"2,006\"")), Loss = "least-squares", Nodes = 1, Table = new() { Decimal = DecimalMark.Comma, Missing = MissingValues.Drop } }.Build();
        model = Kept(commas);
        ModelRows rows = ModelRows.Read(_folder.Write("new.csv", "a,b,y\n\"1,500\",0,3\n\"1,250\",,3\n"), model);
        rows.Notes.ShouldHaveSingleItem().ShouldStartWith("1 of 2 rows get no prediction");
        ModelScore.Of(model, rows).Predictions[0][0].ShouldBe(3, 1e-6);
    }

    private TrainedModel Kept(Problem problem) =>
        ModelFile.Read(_folder.Write("model.json", ModelFile.ToJson(TrainedModel.Of(problem.OfRows!, problem.Features!, problem.Optimum.Point.AsSpan(0, problem.Dimension)))));

    private Table Read(string text, MissingValues missing = MissingValues.Refuse)
    {
        TableSet set = TableSet.Read(_folder.Write("t.csv", text), new() { Missing = missing });
        return set.Tables[0];
    }
}

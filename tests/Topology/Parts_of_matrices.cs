using Gossip.Core;
using Gossip.Topology.Files;

namespace Gossip.Topology.Tests;

/// <summary>A drawn triangle or block of a matrix of round trips gives each pair its own time, or is refused.</summary>
public class Parts_of_matrices
{
    private static readonly string[] s_sites = ["Bern", "Graz", "Lima", "Oslo", "Pune", "Quito", "Riga", "Suva", "Tunis", "Ulm"];
    private static readonly GraphReading s_times = new() { Weight = LinkWeight.Time };

    [Fact]
    public void Keep_all_nodes_and_times_of_a_triangle()
    {
        for (int seed = 0; seed < 400; seed++)
        {
            Random random = new(seed);
            int n = random.Next(5, 10);
            bool isLower = random.Next(2) == 0;
            bool hasNames = random.Next(2) == 0;
            // An atlas leaves out the row and the column without any number.
            int cut = hasNames ? random.Next(2) : 0;
            string blank = Pick(random, "", "", "-", "NaN");
            string diagonal = Pick(random, blank, "0");
            IEnumerable<int> rows = Enumerable.Range(isLower ? cut : 0, n - cut);
            IEnumerable<int> columns = Enumerable.Range(isLower ? 0 : cut, n - cut);
            string text = Text(rows, columns, hasNames, Pick(random, ",", ";", "\t"), Cell);

            GraphFile file = Should.NotThrow(() => GraphFile.Parse(text, "net.csv", s_times), text);

            (file.Graph.Nodes, file.Graph.Edges.Length).ShouldBe((n, n * (n - 1) / 2), text);
            ShouldHaveTrueTimes(file, hasNames, text);

            string Cell(int i, int j) =>
                i == j ? diagonal
                : i > j == isLower ? $"{TimeOf(i, j)}"
                : blank;
        }
    }

    [Fact]
    public void Give_the_times_of_a_block_to_the_nodes_that_it_names_or_refuse_it()
    {
        int refusals = 0;
        for (int seed = 0; seed < 400; seed++)
        {
            Random random = new(seed);
            int height = random.Next(3, 6);
            int width = random.Next(2) == 0 ? height : random.Next(3, 6);
            IEnumerable<int> rows = Enumerable.Range(random.Next(6), height);
            IEnumerable<int> columns = Enumerable.Range(random.Next(6), width);
            string text = Text(rows, columns, hasNames: true, Pick(random, ",", ";", "\t"), (i, j) => i == j ? "0" : $"{TimeOf(i, j)}");
            try
            {
                GraphFile file = GraphFile.Parse(text, "net.csv", s_times);
                file.Graph.Nodes.ShouldBe(rows.Union(columns).Count(), text);
                ShouldHaveTrueTimes(file, hasNames: true, text);
            }
            catch (InputException)
            {
                refusals++;
            }
        }
        refusals.ShouldBeInRange(1, 399);
    }

    [Theory]
    [InlineData("12,,,|25,18,,|80,71,64,|95,88,79,16", "a triangle with numbers on its diagonal")]
    [InlineData(",a,b,c,d|a,0,5,2,7|b,0,6,3|c,0,4|d,0", "rows that get shorter")]
    [InlineData(",a,b,c|x,1.5,5,2|y,4,3,6|z,7,8,9", "the row 'x' in the place of the column 'a'")]
    public void Are_refused_where_their_shape_is_unclear(string lines, string doubt)
    {
        string text = lines.Replace('|', '\n');

        Should.Throw<InputException>(() => GraphFile.Parse(text, "net.csv", s_times)).Message.ShouldContain(doubt);
    }

    [Fact]
    public void Keep_the_node_that_blank_cells_hide()
    {
        string text = ",,,,|12,,,,|25,18,,,|80,71,64,,|95,88,79,16,".Replace('|', '\n');

        GraphFile.Parse(text, "net.csv", s_times).Graph.Nodes.ShouldBe(5);
    }

    [Theory]
    [InlineData(",1,2,3|0,,5,2|1,5,,6|2,2,6,")]
    [InlineData(",V1,V2,V3|1,0,5,2|2,5,0,6|3,2,6,0")]
    [InlineData(",FRA,LIM,OSL|Frankfurt,0,5,2|Lima,5,0,6|Oslo,2,6,0")]
    public void May_spell_the_same_nodes_differently_in_front_and_above(string lines) =>
        GraphFile.Parse(lines.Replace('|', '\n'), "net.csv", s_times).Times!.Value.ShouldBe([5, 2, 6], ignoreOrder: true);

    private static int TimeOf(int i, int j) => 100 + 10 * Math.Min(i, j) + Math.Max(i, j);

    private static string Pick(Random random, params string[] texts) => texts[random.Next(texts.Length)];

    private static string Text(
        IEnumerable<int> rows,
        IEnumerable<int> columns,
        bool hasNames,
        string separator,
        Func<int, int, string> cell
    )
    {
        IEnumerable<string> lines = rows.Select(i => Line(s_sites[i], columns.Select(j => cell(i, j))));
        return string.Join('\n', hasNames ? lines.Prepend(Line("", columns.Select(j => s_sites[j]))) : lines);

        string Line(string name, IEnumerable<string> cells) => string.Join(separator, hasNames ? cells.Prepend(name) : cells);
    }

    private static void ShouldHaveTrueTimes(GraphFile file, bool hasNames, string text)
    {
        foreach ((Edge edge, double time) in file.Graph.Edges.Zip(file.Times!.Value))
            time.ShouldBe(TimeOf(SiteOf(edge.I), SiteOf(edge.J)), text);

        int SiteOf(int node) => hasNames ? Array.IndexOf(s_sites, file.Graph.NameOf(node)) : node;
    }
}

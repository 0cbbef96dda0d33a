using System.Text;
using Gossip.Core;

namespace Gossip.Topology.Tests;

public sealed class Files_of_rounds
{
    [Theory]
    [InlineData("round,from,to,weight\n1,1,0,.5\n1,2,1,.5\n1,0,2,.5\n2,2,0,.5\n2,0,1,.5\n2,1,2,.5\n")]
    [InlineData("# entries\nround i j w\n0 0 0 .5\n0 0 1 .5\n0 1 2 .5\n0 2 0 .5\n1 0 2 .5\n1 1 0 .5\n1 2 1 .5\n")]
    [InlineData("Round,Source,Target,Weight\n2,3,1,.5\n1,2,1,.5\n1,3,2,.5\n1,1,3,.5\n2,1,2,.5\n2,2,3,.5\n")]
    public void Have_messages_or_the_entries_of_matrices(string text) => GraphFile.Parse(text, "w.csv").Rounds!.Digest().ShouldBe(OnePeer());

    [Fact]
    public void Have_exchanges_between_named_nodes_with_weights_of_any_sign()
    {
        GraphFile file = GraphFile.Parse("round,i,j,w\n1,a,b,0.5\n1,b,c,-0.25\n3,b,a,0.25\n", "w.csv");
        (file.Rounds!.Count, file.Rounds.IsDirected, file.Notes.Count).ShouldBe((3, false, 0));
        file.Graph.Names.ShouldBe(["a", "b", "c"]);
        file.Rates!.Value.ShouldBe([0.25, 0.25 / 3], 1e-15);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void Are_matrices_of_NumPy(bool isByColumns)
    {
        string head = $"{{'descr': '<f8', 'fortran_order': {isByColumns}, 'shape': (2, 3, 3), }}\n", path = Path.GetTempFileName();
        IEnumerable<double> numbers = Enumerable.Range(0, 18).Select(k => isByColumns ? (Round: k % 2, I: k / 2 % 3, J: k / 6) : (Round: k / 9, I: k / 3 % 3, J: k % 3))
            .Select(at => at.J == at.I || at.J == (at.I + (1 << at.Round)) % 3 ? 0.5 : 0);
        File.WriteAllBytes(path, [0x93, .. "NUMPY"u8, 1, 0, (byte)head.Length, 0, .. Encoding.ASCII.GetBytes(head), .. numbers.SelectMany(BitConverter.GetBytes)]);
        GraphFile file = GraphFile.Read(path);
        File.Delete(path);
        file.Rounds!.Digest().ShouldBe(OnePeer());
    }

    [Theory]
    [InlineData("<f8", "(2, 3)", "found the shape (2, 3), expected a square matrix")]
    [InlineData(">f8", "(2, 2)", "found numbers of type '>f8', expected a square matrix")]
    [InlineData("<f8", "(2000000000, 2000000000)", "found 0 bytes, expected 2000000000 by 2000000000 numbers of 8 bytes")]
    public void Of_NumPy_are_refused_by_their_header(string type, string shape, string message)
    {
        string head = $"{{'descr': '{type}', 'fortran_order': False, 'shape': {shape}, }}\n";
        string path = Path.GetTempFileName();
        File.WriteAllBytes(path, [0x93, .. "NUMPY"u8, 2, 0, (byte)head.Length, 0, 0, 0, .. Encoding.ASCII.GetBytes(head)]);
        Should.Throw<InputException>(() => GraphFile.Read(path)).Message.ShouldContain(message);
        File.Delete(path);
    }

    [Theory]
    [InlineData("round,from,to,weight\n1,a,b,0.5\n", "w.csv: found weights from node a that sum to 1.5 in round 1 (counted from 1), expected a doubly stochastic matrix")]
    [InlineData("round,i,j,w\n1,0,0,0.6\n1,0,1,0.5\n1,1,0,0.5\n", "w.csv: found weights to node 0 that sum to 1.1 in round 1")]
    [InlineData("round,i,j,w\n1,0,1,0.5\n1,0,1,0.5\n", "w.csv, line 3: found 0 and 1 again in round 1")]
    [InlineData("round,i,j,w\n1,0,1,x\n", "w.csv, line 2: found 'x', expected a weight")]
    [InlineData("round,i,j,w\n1,0,1,0.5\n2,2,3,0.5\n", "w.csv: found 2 separate parts")]
    public void Tell_their_mistakes_in_one_line(string text, string message) => Should.Throw<InputException>(() => GraphFile.Parse(text, "w.csv")).Message.ShouldStartWith(message);

    private static byte[] OnePeer() => GraphSpec.Resolve("one-peer-exponential:3", 1, "").Rounds!.Digest();
}

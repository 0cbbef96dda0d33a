using Gossip.Core;

namespace Gossip.Topology.Tests;

/// <summary>Latencies and bandwidths as tools write them: by direction, with failures, and in matrices. A bar stands for a new line.</summary>
public class Measurements_of_links
{
    [Theory]
    [InlineData("source,target,latency|a,b,5|b,a,295|b,c,10|c,b,12|a,c,7|c,a,7")]
    [InlineData("source,target,latency|a,b,5|b,a,295|b,c,10|c,b,12|a,c,7|a,a,0")]
    [InlineData("source,target,latency|a,b,5|b,a,295|b,c,10|c,b,12|a,c,NA|c,a,7")]
    [InlineData(",a,b,c|a,0,5,7|b,295,0,10|c,7,12,0")]
    [InlineData("digraph { a -> b [latency=5]; b -> a [latency_s=0.295]; b -> c [latency=11]; a -> c [latency=7] }")]
    public void An_exchange_takes_the_latencies_of_both_directions(string text)
    {
        GraphFile file = Read(text, LinkWeight.Latency);
        file.Milliseconds()!.Value.ToArray().ShouldBe([150, 7, 11], 1e-9);
        file.Notes.ShouldNotContain(note => note.Contains("parallel"));
        file.Notes[0].ShouldContain("the two directions of a - b differ by a factor of 59");
    }

    [Theory]
    [InlineData("source,target,latency|a,b,12 km|b,c,far", "a - b has no latency ('12 km' is not a plain number)")]
    [InlineData("source,target,latency|a,b,3|a,b,-1|b,c,1", "failed measurements are ignored where a link has others")]
    [InlineData("source,target,bandwidth|a,b,10|b,a,1000|b,c,1|c,d,1", "a - b is listed both ways with unlike numbers")]
    public void What_does_not_count_as_it_seems_is_told(string text, string part) =>
        Read(text, null).Notes.ShouldContain(note => note.Contains(part));

    [Fact]
    public void A_time_of_zero_is_no_measurement() => Read("source,target,rtt|a,b,200|b,a,0", null).Times!.Value.ShouldBe([200.0]);

    [Fact]
    public void An_exchange_gets_the_smaller_bandwidth()
    {
        const string Text = "source,target,bandwidth_mbps\na,b,10\nb,a,1000\nb,c,200\nc,b,200";
        GraphFile.Parse(Text, "net").Costs!.Value.ShouldBe([20.0, 1]);
    }

    [Theory]
    [InlineData("source,target,rtt|a,b,5|b,c,6|a,c,-1", null)]
    [InlineData("source,target,latency_s|a,b,5|b,c,6|a,c,inf", null)]
    [InlineData("source,target,latency|a,b,5|b,a,5|b,c,6|c,b,6|a,c,2|c,a,timeout", null)]
    [InlineData("source,target,bandwidth|a,b,5|b,c,6|a,c,0", null)]
    [InlineData("a b 5|b c 6|a c inf|c c 0", LinkWeight.Latency)]
    [InlineData(",a,b,c|a,0,5,-1|b,5,0,6|c,2,6,0", LinkWeight.Latency)]
    [InlineData(",a,b,c|a,0,5,inf|b,5,0,6|c,inf,6,0", null)]
    [InlineData(",a,b,c|a,0,5,2|b,5,0,6|c,timeout,6,0", LinkWeight.Ignore)]
    [InlineData("source,target,latency|a,b,5|b,c,6|a,c,2|c,a,-1", null)]
    [InlineData(
        """{"nodes":["a","b","c"],"links":[{"source":"a","target":"b","rtt":5},{"source":"b","target":"c","rtt":6},{"source":"a","target":"c","rtt":-1}]}""",
        null
    )]
    public void A_failed_measurement_removes_its_link(string text, LinkWeight? weight)
    {
        GraphFile file = Read(text, weight);
        file.Graph.Edges.ShouldBe([new(0, 1), new(1, 2)]);
        file.Notes.ShouldContain(note => note.Contains("has failed are left out"));
        file.Notes.ShouldNotContain(note => note.Contains("has no"));
    }

    [Theory]
    [InlineData("region,a,b,c|a,0,1,2|b,1,0,3|c,2,3,0")]
    [InlineData("from/to;a;b;c|a;;1;2|b;1;;3|c;2;3;")]
    [InlineData(",c,a,b|a,2,0,1|b,3,1,0|c,0,2,3")]
    [InlineData(",a,b,c|a,x,1,2|b,,x,3|c,NaN,NA,x")]
    [InlineData("site,a,b,c|a|b,1|c,2,3")]
    [InlineData("site,7,8,9|7,0,1,2|8,1,0,3|9,2,3,0")]
    [InlineData("c a b|a 2 0 1|b 3 1 0|c 0 2 3")]
    [InlineData("nan 1 2|1 nan 3|2 3 nan")]
    [InlineData("%MatrixMarket matrix coordinate real symmetric|3 3 3|2 1 1|3 1 2|3 2 3")]
    [InlineData("graph { edge [latency=1]; a -- b; { edge [latency_us=3000]; b -- c }; a -- c [latency_ms=2] }")]
    [InlineData("graph { edge [latency=2]; { edge [latency=1]; a -- b }; b -- c [latency=3]; a -- c }")]
    [InlineData("site,a,b,c|a,-,1ms,2 ms|b,1ms,-,0.003 s|c,2ms,3ms,-")]
    [InlineData("a,b,1 ms|a,c,2 ms|b,c,3 ms")]
    [InlineData("source;target;latency_s|a;b;1,0 ms|a;c;0.002|b;c;3000 µs")]
    [InlineData("source target latency|a b 1 ms|a c 2 ms|b c 3 ms")]
    [InlineData("source,target,latency,rtt|a,b,1,2|a,c,,4|b,c,3,6")]
    [InlineData("Paris,+France1 Rome,+Italy2 1|Paris,+France1 Oslo,+Norway3 2|Rome,+Italy2 Oslo,+Norway3 3")]
    [InlineData("New York,San Jose,1|New York,La Paz,2|San Jose,La Paz,3")]
    [InlineData("(0, 0) (0, 1) {'latency': 1}|(0, 0) (1, 0) {'latency': 2}|(0, 1) (1, 0) {'latency': 3}")]
    [InlineData("graph { x [label=2]; y [label=0]; z [label=1]; y -- z [latency=\"1 ms\"]; y -- x [latency=2]; z -- x [latency=3] }")]
    public void Matrices_and_defaults_give_the_latencies_that_people_see(string text) =>
        Read(text, LinkWeight.Latency).Milliseconds()!.Value.ToArray().ShouldBe([1, 2, 3], 1e-9);

    [Theory]
    [InlineData("source,target,latency|a,b,5|b,c,-3", "net, line 3: found '-3', expected a latency, finite and not negative, or -1 for")]
    [InlineData(",a,b,c|a,0,1,2|b,1,0,-3|c,2,3,0", "net, link b - c: found '-3', expected a latency")]
    [InlineData("source,target,latency,bandwidth|a,b,5,inf|b,c,3,1", "net, line 2: found 'inf', expected a bandwidth")]
    [InlineData("site,a,b,c|a,0,1,2|b,1,0,slow|c,2,3,0", "net, line 3: found 'slow' in the column 'c', expected a number or a blank")]
    [InlineData("site,a,b,c|a,0,1,2|B,1,0,3|c,2,3,0", "net, line 3: found the row 'B', expected one row for each name")]
    [InlineData("source,target,latency|a,b,1|b,a,slow", "net, line 3: found 'slow', expected a latency")]
    [InlineData("-,5,7,9|5,-,3,4|7,3,-,6|9,4,6,-", "net: found a first row that may be names or measurements")]
    [InlineData(",5,7,9|5,,3,4|7,3,,6|9,4,6,", "net: found a first row that may be names or measurements")]
    [InlineData("source,target,latency,bandwidth|a,b,5,100|b,c,3,1 Gbps", "net, link a - b: found a bandwidth without a unit")]
    [InlineData("a,b,1 tick|a,c,2 tick|b,c,3 tick", "net, line 1: found '1 tick'")]
    [InlineData("source,target,latency,bandwidth_mbps|a,b,,100|b,c,,10", "net: found bandwidths, expected the numbers that")]
    public void Another_value_is_refused_by_its_cell(string text, string message) =>
        Should.Throw<InputException>(() => Read(text, LinkWeight.Latency)).Message.ShouldStartWith(message);

    [Fact]
    public void A_link_that_nobody_has_measured_is_not_as_fast_as_light() =>
        Read("source,target,latency,length|a,b,50,10|b,c,,10|c,d,70,10", null).Latencies!.Value.ShouldBe([50, 70, 70]);

    [Theory]
    [InlineData("source,target,rtt|a,b,5|b,c,|c,d,7", 7)]
    [InlineData("source,target,rtt,latency|a,b,5,1|b,c,NA,3|c,d,7,1", 6)]
    [InlineData("source,target,rtt|a,b,5|b,c,1 s|c,d,7|a,d,-1 s", 1000)]
    public void A_blank_or_a_unit_keeps_its_column(string text, double time) => Read(text, null).Times!.Value.ShouldBe([5, time, 7]);

    private static GraphFile Read(string text, LinkWeight? weight) => GraphFile.Parse(text.Replace('|', '\n'), "net", new(Weight: weight));
}

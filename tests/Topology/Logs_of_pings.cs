using Gossip.Core;

namespace Gossip.Topology.Tests;

/// <summary>Tables of links with the further columns that tools write. A bar stands for a new line.</summary>
public class Logs_of_pings
{
    private static readonly string[] s_ends =
    [
        .. "source,destination src,dest from,target src_region,dst_region SourceIP,DestinationIP region_from,region_to".Split(' '),
        .. "origin,dst_host client,server local_host,remote_host site_a,site_b city1,city2 here,there".Split(' '),
        .. "source_airport,destination_airport sending_region,receiving_region from_state,to_state state1,state2".Split(' '),
    ];

    private static readonly (string Name, double Milliseconds)[] s_times =
    [
        ("rtt_ms", 1),
        ("ping_ms", 1),
        ("round_trip_ms", 1),
        ("avg_rtt", 1),
        ("RTT (s)", 1000),
        ("median_ping_us", 1e-3),
        ("rtt_ns", 1e-6),
        ("avg_ms", 1),
        ("Avg", 1),
        ("milliseconds", 1),
    ];

    private static readonly (string Name, Func<int, string> Cell)[] s_further =
    [
        ("date", _ => "2026-03-01"),
        ("time", row => $"{1772000000 + row}"),
        ("start_time", row => $"12:0{row}"),
        ("end_time", row => $"12:0{row + 1}"),
        ("src_tier", _ => "PREMIUM"),
        ("dst_tier", _ => "PREMIUM"),
        ("status", _ => "ok"),
        ("src_bytes", _ => "64"),
        ("dstbytes", _ => "64"),
        ("min_rtt", _ => "0.5"),
        ("max_rtt", _ => "999"),
        ("distance_km", row => $"{700 + row}"),
        ("comment", row => $"note{row}"),
    ];

    [Fact]
    public void Give_the_same_network_whatever_the_spelling_and_the_order_of_their_columns()
    {
        (int From, int To, int Time)[] links = [(0, 1, 200), (0, 2, 30), (0, 3, 120), (1, 2, 210), (1, 3, 320), (2, 3, 140)];
        for (int seed = 0; seed < 300; seed++)
        {
            Random random = new(seed);
            string[] ends = s_ends[seed % s_ends.Length].Split(',');
            string[] sites = random.Next(2) == 0 ? ["Bern", "Lima", "Oslo", "Pune"] : ["0", "1", "2", "3"];
            (string time, double unit) = s_times[random.Next(s_times.Length)];
            (string Name, Func<int, string> Cell)[] columns =
            [
                (ends[0], row => sites[links[row].From]),
                (ends[1], row => sites[links[row].To]),
                (time, row => FormattableString.Invariant($"{links[row].Time / unit}")),
                .. s_further.Where(_ => random.Next(2) == 0),
            ];
            random.Shuffle(columns);
            char separator = ",;\t"[random.Next(3)];
            IEnumerable<string> rows = links.Select((_, row) => string.Join(separator, columns.Select(column => column.Cell(row))));
            string text = string.Join('\n', rows.Prepend(string.Join(separator, columns.Select(column => column.Name))));

            GraphFile file = Should.NotThrow(() => GraphFile.Parse(text, "net.csv"), text);

            file.Graph.Edges.Length.ShouldBe(links.Length, text);
            foreach ((int from, int to, int milliseconds) in links)
                file.Times!.Value[file.Graph.IndexOf(file.Graph.Find(sites[from]), file.Graph.Find(sites[to]))]
                    .ShouldBe(milliseconds, 1e-9, text);
        }
    }

    [Theory]
    [InlineData("source,target,rtt_ms,ping_ms|a,b,5,1|b,c,7,1", "line 1: found columns of one meaning (rtt_ms", null, "rtt_ms")]
    [InlineData("source,target,time,rtt|a,b,1,5|b,c,2,7", "line 1: found columns of one meaning (time", null, "RTT")]
    [InlineData("source,target,time,avg,mdev|a,b,9012,5,1|b,c,9015,7,1", "line 1: found columns of one meaning (time", null, "avg")]
    [InlineData("source,target,min_rtt,max_rtt,km|a,b,5,9,1|b,c,7,9,1", "line 1: found columns of one meaning", null, "min_rtt")]
    [InlineData("src_ip,src_site,dst_ip,dst_site,rtt|p,a,q,b,5|r,b,s,c,7", "line 1: found several pairs", "src_site,dst_site", null)]
    [InlineData("node1,node2,src_site,dst_site,rtt|a,b,p,q,5|b,c,q,q,7", "line 1: found several pairs", "node1,node2", null)]
    [InlineData("run,hub,leaf,rtt|x,b,a,5|y,b,c,7", "line 1: found the columns run", "hub,leaf", null)]
    [InlineData("source,target,rtt,latency|a,b,5,1|b,c,7,#DIV/0!", "line 3: found '#DIV/0!', expected a latency", null, "rtt")]
    public void Are_refused_where_they_leave_a_doubt_until_keys_name_the_columns(string text, string message, string? ends, string? columns)
    {
        Should.Throw<InputException>(() => Read(text, new())).Message.ShouldContain(message);

        GraphFile named = Read(text, new() { Ends = ends?.Split(','), Columns = columns?.Split(',') });
        named.Graph.Names.Order().ShouldBe(["a", "b", "c"]);
        named.Times!.Value.ShouldBe([5.0, 7]);
    }

    [Theory]
    [InlineData("host,status,rtt_ms|a,ok,5|b,ok,7")]
    [InlineData("host,state,rtt_ms|a,up,5|b,up,7")]
    [InlineData("target,packet_loss,avg_rtt|a,0,5|b,0,7")]
    [InlineData("date,plan,host,rtt_ms|2026-03-01,PREMIUM,a,5|2026-03-01,PREMIUM,b,7")]
    public void Of_one_machine_have_no_links(string text) =>
        Should.Throw<InputException>(() => Read(text, new())).Message.ShouldContain("one pair for the ends");

    [Fact]
    public void May_number_their_pings()
    {
        GraphFile file = Read("Source,Address,Ping,Latency,Status|a,b,1,8,Success|b,c,2,80,Success", new());

        file.Times.ShouldBeNull();
        file.Latencies!.Value.ShouldBe([8.0, 80]);
    }

    [Theory]
    [InlineData("loss_pct", "1", "100", "0")]
    [InlineData("Loss", "1%", "100.0%", "0.000")]
    [InlineData("packet_loss_rate", "0.1", "1.0", "")]
    [InlineData("received", "4", "0", "0")]
    [InlineData("PingSucceeded", "True", "False", "0")]
    [InlineData("status", "Success", "TimedOut", "0")]
    public void Tell_a_link_that_lost_all_pings_from_one_within_a_rack(string column, string answered, string lost, string time)
    {
        GraphFile file = Read($"src,dst,{column},rtt_ms|a,b,{answered},0|b,c,{answered},7|a,c,{lost},{time}", new());

        file.Times!.Value.ShouldBe([0.1, 7]);
        file.Notes.ShouldContain(note => note.Contains("left out, such as a - c"));
    }

    [Fact]
    public void May_have_only_long_round_trips_in_nanoseconds() =>
        Read("source,target,rtt_ns|a,b,120000000|b,c,150000000", new()).Times!.Value.ShouldBe([120.0, 150], 1e-9);

    [Theory]
    [InlineData("source,destination,timestamp,min,avg,max,mdev|a,b,1772000000,4,5,6,1|b,c,1772000001,6,7,8,1", null)]
    [InlineData("source,target,rtt,avg|a,b,5,1|b,c,7,1", null)]
    [InlineData("source,target,probe_us,rtt|a,b,5000,1|b,c,7000,1", "probe_us")]
    [InlineData("graph { a -- b [probe=5, rtt=1]; b -- c [probe=7, rtt=1] }", "probe")]
    public void Take_a_column_by_its_neighbours_or_by_a_key(string text, string? column) =>
        Read(text, new(Weight: LinkWeight.Time) { Columns = column?.Split(',') }).Times!.Value.ShouldBe([5.0, 7]);

    [Theory]
    [InlineData("site1,site2|site2,site3")]
    [InlineData("client server|server backup")]
    [InlineData("source,dst|dst,far")]
    [InlineData("Price,Provo,5|Provo,Ogden,7")]
    public void Are_not_seen_in_a_list_whose_nodes_sound_like_columns(string text) => Read(text, new()).Graph.Edges.Length.ShouldBe(2);

    [Theory]
    [InlineData("source,target,rtt|a,b,5", "source,goal", null, "no column 'goal'")]
    [InlineData("source,target,rtt|a,b,5", "source", null, "two columns")]
    [InlineData("source,target,probe|a,b,5", null, "probe", "that meaning in 'weight'")]
    [InlineData("graph { a -- b [rtt=1] }", "a,b", null, "or no 'ends'")]
    [InlineData("graph { a -- b [rtt=1] }", null, "ping", "'ping' in 'columns'")]
    public void Refuse_keys_that_do_not_fit(string text, string? ends, string? columns, string message) =>
        Should
            .Throw<InputException>(() => Read(text, new() { Ends = ends?.Split(','), Columns = columns?.Split(',') }))
            .Message.ShouldContain(message);

    private static GraphFile Read(string text, GraphReading reading) => GraphFile.Parse(text.Replace('|', '\n'), "net", reading);
}

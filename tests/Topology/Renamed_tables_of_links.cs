using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Topology.Files;

namespace Gossip.Topology.Tests;

/// <summary>A table gives the times of the clean one, which decide its plan, or a refusal whose advice gives them.</summary>
public partial class Renamed_tables_of_links
{
    private static readonly string[] s_sites = ["Bern", "Lima", "Oslo", "Pune"];

    private static readonly (int From, int To, int Time, int Speed)[] s_links =
    [
        (0, 1, 200, 50),
        (2, 0, 30, 900),
        (0, 3, 120, 80),
        (1, 2, 210, 40),
        (3, 1, 320, 10),
        (2, 3, 140, 70),
    ];

    private static readonly (string Name, double Milliseconds)[] s_times =
    [
        ("rtt_ms", 1),
        ("p50_rtt_ms", 1),
        ("rtt_us_p50", 1e-3),
        ("Laufzeit (s)", 1000),
        ("Laufzeit", 1),
        ("resp_time", 1),
        ("tcp ping", 1),
    ];

    private static readonly string[] s_speeds = ["bandwidth_mbps", "mbps", "iperf_throughput_mbps", "Durchsatz (Mbit/s)"];

    [Fact]
    public void Give_the_times_of_the_clean_table_or_advice_that_leads_to_them()
    {
        int refusals = 0;
        for (int seed = 0; seed < 300; seed++)
        {
            Random random = new(seed);
            bool hasSpeeds = random.Next(2) == 0;
            string text = Drawn(random, hasSpeeds);
            GraphFile clean = GraphFile.Parse(Clean(hasSpeeds), "clean.csv");

            GraphFile file = FollowAdvice(text, ref refusals);

            file.Graph.Nodes.ShouldBe(s_sites.Length, text);
            foreach ((int from, int to, _, _) in s_links)
                TimeOf(file, from, to).ShouldBe(TimeOf(clean, from, to), 1e-9, text);
        }
        refusals.ShouldBeInRange(100, 500);

        static double TimeOf(GraphFile file, int from, int to) =>
            new ExchangeTimes(20).Of(file)[file.Graph.IndexOf(file.Graph.Find(s_sites[from]), file.Graph.Find(s_sites[to]))];
    }

    [Theory]
    [InlineData("round_trip_latency_ms", null, 40)]
    [InlineData("rtt_us_east", null, 40)]
    [InlineData("rtt_us_east", LinkWeight.Time, 40)]
    [InlineData("tcp_rtt_us", null, 0.04)]
    [InlineData("rtt_us_p50", null, 0.04)]
    [InlineData("network_distance_ms", null, 40)]
    [InlineData("network_distance_ms", LinkWeight.Time, 40)]
    [InlineData("network_distance", LinkWeight.Time, 40)]
    public void Read_a_chosen_name_as_round_trips_in_the_unit_at_its_end(string name, LinkWeight? weight, double time) =>
        Read($"source,target,{name}|a,b,40|b,c,70", new() { Columns = [name], Weight = weight }).Times!.Value[0].ShouldBe(time, 1e-12);

    [Fact]
    public void Keep_a_chosen_length_beside_a_chosen_time()
    {
        GraphReading reading = new() { Columns = ["Laufzeit", "cable_length_km"], Weight = LinkWeight.Time };

        Read("source,target,Laufzeit,cable_length_km|a,b,40,900|b,c,70,800", reading).Times!.Value.ShouldBe([40, 70]);
    }

    [Theory]
    [InlineData("a b 5|b c 7", "--weight time reads them")]
    [InlineData("source,target,weight|a,b,5|b,c,7", "--weight time reads them")]
    [InlineData(",a,b,c|a,0,5,2|b,5,0,6|c,2,6,0", "--weight time reads them")]
    [InlineData("source,target,rtt|a,b,5|b,c,|c,d,", "round trips for at most half")]
    [InlineData("source,target,rtt,mdev|a,b,5,1|b,c,7,2", "--columns rtt leaves it out")]
    public void Assume_no_times_beside_numbers_that_they_do_not_use(string text, string advice) =>
        Should.Throw<InputException>(() => Read(text, new()).RequireClearTimes(ReadingKeys.Options)).Message.ShouldContain(advice);

    [Theory]
    [InlineData("source,target,rtt|a,b,90|a,b,10|a,b,100|b,c,7", 90)]
    [InlineData("source,target,rtt|a,b,90|a,b,10|a,b,timeout|a,b,|b,c,7", 50)]
    [InlineData("source,target,rtt|a,b,90|a,b,10|a,b,100|b,a,30|b,c,7|c,b,7", 60)]
    public void Count_repeated_pings_by_their_median(string text, double time) => Read(text, new()).Times!.Value.ShouldBe([time, 7]);

    [Theory]
    [InlineData("source,target,rtt|a,b,\"1,250\"|b,c,7", 1250, 1.25)]
    [InlineData("source;target;rtt|a;b;1,250|b;c;7", 1250, 1.25)]
    [InlineData("source;target;rtt|a;b;1.250|b;c;7", 1.25, 1250)]
    public void Refuse_a_number_with_two_readings_until_its_mark_is_named(string text, double withPoint, double withComma)
    {
        Should.Throw<InputException>(() => Read(text, new())).Message.ShouldContain("--decimal point reads");

        Read(text, new() { Decimal = "point" }).Times!.Value.ShouldBe([withPoint, 7]);
        Read(text, new() { Decimal = "comma" }).Times!.Value.ShouldBe([withComma, 7]);
    }

    [Fact]
    public void Refuse_hosts_that_ping_addresses_unless_the_user_confirms_them()
    {
        const string Text = "source,target,rtt|a,192.0.2.2,5|a,192.0.2.3,6|b,192.0.2.3,7";

        Should.Throw<InputException>(() => Read(Text, new())).Message.ShouldContain("--ends source,target confirms");

        Read(Text, new() { Ends = ["source", "target"] }).Graph.Nodes.ShouldBe(4);
    }

    [Theory]
    [InlineData("a,b.example.org,5|a,c.example.org,6|b,c.example.org,7")]
    [InlineData("AA,bb,5|AA,cc,6|BB,cc,7")]
    [InlineData("0,bern,5|0,lima,6|1,lima,7")]
    public void Refuse_pings_whose_ends_call_the_machines_differently(string rows) =>
        Should.Throw<InputException>(() => Read($"source,target,rtt|{rows}", new())).Message.ShouldContain("no node that stands both");

    [Theory]
    [InlineData("source,target,rtt|0,2,5|1,2,6|1,3,7")]
    [InlineData("source,target,rtt|a,b,5|a,c,6|a,d,7")]
    [InlineData("source,target,rate,time|a,c,1,5|b,c,1,6|b,d,1,7")]
    public void Take_numbered_nodes_a_star_and_a_design_although_their_ends_share_no_node(string text) =>
        Read(text, new()).Graph.Nodes.ShouldBe(4);

    [Theory]
    [InlineData("source,target,samples,hops,Laufzeit|a,b,100,3,40.5|b,c,100,9,70")]
    [InlineData("source,target,jitter_ms,took_ms|a,b,1.5,40.5|b,c,2,70")]
    [InlineData("source,target,rtt_ms,ping_ms|a,b,40.5,40.5|b,c,70,70")]
    [InlineData("source,target,time,avg|a,b,9012,40.5|b,c,9015,70")]
    [InlineData("src_site,dst_site,src_ip,dst_ip,rtt|a,b,p,q,40.5|b,c,q,r,70")]
    [InlineData("a b {'p50_rtt_ms': 40.5}|b c {'p50_rtt_ms': 70}")]
    [InlineData("graph { a -- b [Laufzeit=40.5, id=1]; b -- c [Laufzeit=70, id=2] }")]
    public void Get_advice_whose_first_choice_has_their_times(string text)
    {
        int refusals = 0;

        FollowAdvice(text.Replace('|', '\n'), ref refusals).Times!.Value.ShouldBe([40.5, 70]);

        refusals.ShouldBe(1);
    }

    [Fact]
    public void Need_no_key_for_the_ids_and_widths_of_a_drawing() =>
        Read("graph { a -- b [id=1, penwidth=1.5]; b -- c [id=2, penwidth=1.5] }", new()).Unread.ShouldBeNull();

    private static GraphFile Read(string text, GraphReading reading) => GraphFile.Parse(text.Replace('|', '\n'), "net", reading);

    private static string Clean(bool hasSpeeds) =>
        $"source,target,rtt_ms{(hasSpeeds ? ",bandwidth_mbps" : "")}\n"
        + string.Concat(
            s_links.Select(link => $"{s_sites[link.From]},{s_sites[link.To]},{link.Time}{(hasSpeeds ? $",{link.Speed}" : "")}\n")
        );

    /// <summary>Each link is measured three times, of which the first is too fast and the second too slow.</summary>
    private static string Drawn(Random random, bool hasSpeeds)
    {
        (string time, double unit) = s_times[random.Next(s_times.Length)];
        bool hasHosts = random.Next(3) == 0;
        List<(string Name, Func<int, double, string> Cell)> columns =
        [
            (hasHosts ? "SourceRegion" : "from", (link, _) => s_sites[s_links[link].From]),
            (hasHosts ? "TargetRegion" : "to", (link, _) => s_sites[s_links[link].To]),
            (time, (link, noise) => Key.Text(noise * s_links[link].Time / unit)),
        ];
        Add(hasHosts, "Source", (link, _) => $"host-{s_links[link].From}");
        Add(hasHosts, "Target", (link, _) => $"192.0.2.{s_links[link].To}");
        Add(hasSpeeds, s_speeds[random.Next(s_speeds.Length)], (link, _) => $"{s_links[link].Speed}");
        Add(time == "p50_rtt_ms", "p99_rtt_ms", (link, _) => $"{3 * s_links[link].Time}");
        Add(time.Contains("rtt") && random.Next(2) == 0, "jitter_ms", (link, _) => $"{link + 1}");
        Add(random.Next(2) == 0, "timestamp", (link, _) => $"{1772000000 + link}");
        Add(random.Next(2) == 0, "packet_loss", (_, _) => "0");
        columns = [.. columns.OrderBy(_ => random.Next())];
        IEnumerable<string> rows =
            from noise in (double[])[0.5, 4, 1]
            from link in Enumerable.Range(0, s_links.Length)
            select string.Join(',', columns.Select(column => column.Cell(link, noise)));
        return string.Join('\n', rows.Prepend(string.Join(',', columns.Select(column => column.Name))));

        void Add(bool isThere, string name, Func<int, double, string> cell) => columns.AddRange(isThere ? [(name, cell)] : []);
    }

    /// <summary>Reads a table for its times, and takes the first options that each refusal names.</summary>
    private static GraphFile FollowAdvice(string text, ref int refusals)
    {
        GraphReading reading = new();
        for (int turn = 0; ; turn++)
        {
            try
            {
                GraphFile file = GraphFile.Parse(text, "net", reading);
                file.RequireClearTimes(ReadingKeys.Options);
                return file;
            }
            catch (InputException refusal) when (turn < 2 && Advice().Match(refusal.Message) is { Success: true, Groups: var words })
            {
                refusals++;
                string[] names = words["names"].Value.Split(',');
                reading = words["key"].Value == "ends" ? reading with { Ends = names } : reading with { Columns = names };
                reading = words["weight"].Success ? reading with { Weight = LinkWeight.Time } : reading;
            }
        }
    }

    [GeneratedRegex("""--(?<key>ends|columns) (?:['"](?<names>[^'"]+)['"]|(?<names>\S+))(?<weight> --weight time)?""")]
    private static partial Regex Advice();
}

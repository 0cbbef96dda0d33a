using System.Diagnostics;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Machines in network namespaces, whose packets take 50 ms each way. A site can stand behind a machine, which is then its NAT and lets
/// out nothing but TCP to port 443. No route leads out of the namespaces.
/// </summary>
internal sealed class Firewalls : IDisposable
{
    public const string Proxy = "http://site:password@192.168.1.1:3128";

    private const string Carrier = """
        import sys
        sys.path.insert(0, sys.argv[1])
        import slow_links
        with slow_links.machines(int(sys.argv[2]), delay=0.05):
            print(*(slow_links.inside(machine)[-1] for machine in range(int(sys.argv[2]))), flush=True)
            sys.stdin.read()
        """;

    private readonly string _folder;
    private readonly Process _carrier;
    private readonly List<string> _sites = [];
    private readonly List<Running> _proxies = [];

    public Firewalls(int machines, string folder)
    {
        string[] command = ["--net", "python3", "-B", "-c", Carrier, Repository.PathOf("benchmarks"), $"{machines}"];
        _carrier = Process.Start(new ProcessStartInfo("unshare", command) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        (Machines, _folder) = (_carrier.StandardOutput.ReadLine()!.Split(' '), folder);
    }

    /// <summary>The namespace of each machine.</summary>
    public string[] Machines { get; }

    /// <summary>Why this cannot be had here; null if it can.</summary>
    public static string? Missing()
    {
        string[] folders = Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator);
        string? program = Array.Find(["nft", "tinyproxy", "python3", "curl"], name =>
            !folders.Any(folder => File.Exists(Path.Combine(folder, name)))
        );
        return program is not null ? $"{program} is not installed"
            : !File.Exists("/dev/net/tun") ? "there are no TUN devices"
            : Spaces.Missing();
    }

    public static string AddressOf(int machine) => $"10.78.0.{machine + 1}";

    /// <summary>The namespace of a site behind a machine. All sites have the same private address. One with a proxy has no other way out.</summary>
    public string Behind(int machine, bool withProxy = false)
    {
        (string router, string site) = (Machines[machine], $"{Machines[machine]}-site");
        Spaces.Ip($"netns add {site}");
        _sites.Add(site);
        Spaces.Ip($"-n {router} link add lan type veth peer name eth0 netns {site}");
        foreach (string command in (string[])["addr add 192.168.1.1/24 dev lan", "link set lan up"])
            Spaces.Ip($"-n {router} {command}");
        foreach (
            string command in (string[])
                ["link set lo up", "addr add 192.168.1.2/24 dev eth0", "link set eth0 up", "route add default via 192.168.1.1"]
        )
            Spaces.Ip($"-n {site} {command}");
        Spaces.Ip($"netns exec {router} sh -c \"echo 1 >/proc/sys/net/ipv4/ip_forward\"");
        string rules = $$"""
            table ip firewall {
              chain forwarded {
                type filter hook forward priority 0; policy drop;
                ct state established,related accept
                iifname lan tcp dport 443 {{(withProxy ? "drop" : "accept")}}
              }
              chain translated {
                type nat hook postrouting priority 100;
                oifname cable masquerade
              }
            }

            """;
        Spaces.Ip($"netns exec {router} nft -f {Written($"{site}.nft", rules)}");
        if (withProxy)
        {
            string settings = Written($"{site}.conf", "Port 3128\nListen 192.168.1.1\nConnectPort 443\nBasicAuth site password\n");
            _proxies.Add(Running.Of("ip", "netns", "exec", router, "tinyproxy", "-d", "-c", settings));
        }
        return site;
    }

    /// <summary>From now on, no packet passes between two machines.</summary>
    public void Cut(int machine, int other)
    {
        string rules = $$"""
            table ip cut {
              chain arriving { type filter hook input priority 0; ip saddr {{AddressOf(other)}} drop; }
            }

            """;
        Spaces.Ip($"netns exec {Machines[machine]} nft -f {Written("cut.nft", rules)}");
    }

    /// <summary>The TCP ports that are listened on in a namespace, as the kernel lists them.</summary>
    public static IEnumerable<string> Listeners(Running inside) =>
        ((string[])["tcp", "tcp6"])
            .Select(table => $"/proc/{inside.Id}/net/{table}")
            .Where(File.Exists)
            .SelectMany(File.ReadLines)
            .Where(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, _, _, "0A", ..]);

    public void Dispose()
    {
        _proxies.ForEach(proxy => proxy.Dispose());
        _sites.ForEach(site => Spaces.Ip($"netns delete {site}"));
        _carrier.StandardInput.Close();
        _carrier.WaitForExit();
        _carrier.Dispose();
    }

    private string Written(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text);
        return Path.Combine(_folder, name);
    }
}

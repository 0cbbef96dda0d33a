using Akka.Configuration;
using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>The settings of the actor system that a process of the cluster runs in.</summary>
internal static class ClusterConfig
{
    public const string SystemName = "gossip";

    /// <summary>Seconds which the failure detector and the news of its verdict add to a silence.</summary>
    private const double Noticing = 1.3;

    /// <summary>Seconds without a heartbeat that a member is forgiven. Sums stand still for so long.</summary>
    public static double SilenceOf(Expelling expels) => expels == Expelling.WhenCalm ? 4 : 2.5;

    /// <summary>Seconds of silence after which a member may be expelled without calm; +∞ where none is.</summary>
    public static double ForgivenFor(AbsencePolicy policy) =>
        policy.Expels == Expelling.WhenCalm ? double.PositiveInfinity : SilenceOf(policy.Expels) + Noticing + policy.Doubt;

    /// <summary>The calm seconds before Akka expels. Noticing a silence sooner does not make that sooner.</summary>
    public static double CalmOf(Expelling expels, double stableAfter) =>
        expels == Expelling.WhenInTheWay ? stableAfter + SilenceOf(Expelling.WhenCalm) - SilenceOf(expels) : stableAfter;

    private static double CalmOf(HostOptions options) =>
        CalmOf(options.Absence.Expels, options.StableAfter ?? Timeouts.LeastUnreachable.TotalSeconds);

    private const string Threads = "Gossip.Nodes.Engines.Events.SleepingThreads, Gossip.Nodes";

    private static readonly string[] Refused = ["json", "bytes", "akka-misc", "akka-system-msg", "daemon-create", "proto", "reliable-delivery"];

    /// <summary>The same for any number of processes: news takes longer to reach more of them.</summary>
    public static double StableAfter(double processes) => Math.Max(Timeouts.LeastUnreachable.TotalSeconds, 10 * Math.Log10(processes));

    /// <summary>
    /// Vectors do not travel here, so frames are small. Heartbeats have threads of their own; a member that is out of reach
    /// for long is downed by the majority, and a minority downs itself. While members
    /// come and go too fast to tell, nobody does: two parts that went on apart find each other and become one again.
    /// Of Akka's serialisers three are left, for text and the cluster's own messages; other processes reach three actors by their paths.
    /// </summary>
    public static Config Of(HostOptions options, MemberRoles roles) => ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = WARNING
          loggers = ["Gossip.Nodes.Cluster.Membership.NoticeLogger, Gossip.Nodes"]
          stdout-loglevel = OFF
          stdout-logger-class = "Gossip.Nodes.Cluster.Membership.SilentLogger, Gossip.Nodes"
          # a logger that starts late on a busy machine would be replaced by one that prints
          logger-startup-timeout = 10m
          log-dead-letters = off
          log-dead-letters-during-shutdown = off
          scheduler.tick-duration = {{options.TickMilliseconds}}ms
          log-serializer-override-on-start = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
          coordinated-shutdown.run-by-actor-system-terminate = off
          coordinated-shutdown.exit-clr = off
          actor {
            provider = cluster
            guardian-supervisor-strategy = "Gossip.Nodes.Actors.GuardianStrategy, Gossip.Nodes"
            serializers {
              akka-cluster = "Gossip.Nodes.Cluster.Membership.MembershipSerializer, Gossip.Nodes"
              akka-containers = "Gossip.Nodes.Cluster.Membership.SelectionSerializer, Gossip.Nodes"
              {{string.Concat(Refused.Select(name => $"{name} = \"Gossip.Nodes.Cluster.Membership.RefusingSerializer, Gossip.Nodes\"\n"))}}
            }
          }
          remote {
            log-remote-lifecycle-events = off
            # one connection that failed must not shut the way for longer than somebody outside waits
            retry-gate-closed-for = 1s
            # a silent connection is dialled anew, and through another member if its link is cut, before anybody is expelled
            transport-failure-detector { heartbeat-interval = 1s, acceptable-heartbeat-pause = 3.5s }
            untrusted-mode = on
            trusted-selection-paths = ["/user/member", "/system/cluster/core/daemon", "/system/cluster/heartbeatReceiver"]
            enabled-transports = ["akka.remote.switchboard"]
            switchboard.transport-class = "Gossip.Nodes.Cluster.Membership.SwitchboardTransport, Gossip.Nodes"
            handshake-timeout = {{Timeouts.MembershipConnection.TotalSeconds}}s
          }
          cluster {
            roles = [{{string.Join(", ", roles.ToRoles().Select(role => $"\"{role}\""))}}]
            log-info = off
            scheduler.tick-duration = {{options.TickMilliseconds}}ms
            use-dispatcher = "heartbeats"
            downing-provider-class = "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster"
            split-brain-resolver {
              active-strategy = keep-majority
              stable-after = {{(long)Math.Ceiling(1000 * CalmOf(options))}}ms
              down-all-when-unstable = off
            }
            failure-detector { heartbeat-interval = 500ms, acceptable-heartbeat-pause = {{1000 * SilenceOf(options.Absence.Expels)}}ms }
            gossip-interval = 300ms
            leader-actions-interval = 300ms
            unreachable-nodes-reaper-interval = {{(options.Absence.Expels == Expelling.WhenCalm ? 500 : 200)}}ms
            retry-unsuccessful-join-after = 3s
            periodic-tasks-initial-delay = 200ms
          }
        }
        heartbeats {
          executor = "{{Threads}}"
          throughput = 5
          thread-count = 2
        }
        nodes {
          executor = "{{Threads}}"
          throughput = 30
          thread-count = 1
        }
        gradients {
          executor = "{{Threads}}"
          throughput = 1
          thread-count = {{Environment.ProcessorCount}}
        }
        waiting-gradients {
          executor = "{{Threads}}"
          throughput = 1
          thread-count = {{2 * Environment.ProcessorCount}}
        }
        """);
}

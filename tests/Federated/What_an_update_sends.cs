using System.Runtime.InteropServices;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Servers;
using Gossip.Nodes.Cluster.Server;
using Gossip.Objectives;
using Gossip.Wire;

namespace Gossip.Federated.Tests;

/// <summary>Replicas get changes, and clients take their models from replicas. The models here have several blocks, and no zeros.</summary>
public class What_an_update_sends
{
    private const int Dimension = 2100;

    private static readonly LocalUpdate s_local = new() { Steps = 1, Rate = 0.05 };

    private static readonly Dictionary<string, FederatedMethod> s_methods = new()
    {
        ["async-fedavg"] = FederatedMethod.AsyncFedAvg(s_local),
        ["fedavg"] = FederatedMethod.FedAvg(s_local),
        ["fedbuff"] = FederatedMethod.FedBuff(s_local, 2),
        ["latest-models"] = FederatedMethod.AsyncFedAvg(s_local) with { Combine = CombineRule.LatestModels },
        ["momentum"] = FederatedMethod.FedFix(s_local, 0.5) with { Server = new ServerMomentum(0.5) },
    };

    /// <summary>Two replicas get a float64 vector each, and two of three updates come from another process: 2 (2 + 2/3) = 5.33.</summary>
    [Theory]
    [InlineData("async-fedavg")]
    [InlineData("latest-models")]
    [InlineData("fedavg")]
    [InlineData("fedbuff")]
    public void On_three_processes_it_is_five_and_a_third_float32_models(string method)
    {
        using LiveSimulation run = Start(method, clients: 3, seed: 1, trouble: 0);
        run.IsOrdered = true;
        run.Run(3);
        (long updates, long numbers) = (run.Server!.State.AllUpdates, run.Numbers);

        run.Run(33);

        updates = run.Server.State.AllUpdates - updates;
        updates.ShouldBeGreaterThan(100);
        run.Server.State.Averaged.ShouldBe(run.Server.State.Rounds);
        (2.0 * (run.Numbers - numbers) / Dimension / updates).ShouldBeLessThan(5.5);
    }

    [Theory]
    [InlineData("async-fedavg")]
    [InlineData("latest-models")]
    [InlineData("fedbuff")]
    [InlineData("momentum")]
    public void A_replica_confirms_only_the_very_bits_of_the_leader(string method) => Effort.Seeds(20, seed =>
        {
            using LiveSimulation run = Start(method, clients: 5, seed, trouble: 0.1);
            Dictionary<(ulong Term, long Version), byte[]> versions = [];
            int changes = 0;
            run.Sending = (from, header, _) =>
            {
                if (header.Kind == EdgeMessageKind.State)
                {
                    changes += header.Era == 0 ? 0 : 1;
                    versions.TryAdd((header.Epoch, header.Sequence), Saved(from.Server.Held!.State));
                }
                else if (header.Kind == EdgeMessageKind.Stored)
                {
                    byte[] expected = versions[(header.Epoch, header.Sequence)];
                    MemoryMarshal.AsBytes(from.Kept.State.AsSpan()).StartsWith(expected).ShouldBeTrue();
                }
            };

            KillLeaders(run);

            changes.ShouldBeGreaterThan(50);
        });

    [Fact]
    public void No_settled_update_is_lost_and_each_began_at_the_model_that_it_names() => Effort.Seeds(40, seed =>
        {
            using LiveSimulation run = Start("async-fedavg", clients: 5, seed, trouble: 0.1);
            int references = 0;
            run.Sending = (_, header, vector) => references += header.Kind == EdgeMessageKind.Model && vector.Length == 1 ? 1 : 0;

            KillLeaders(run);

            references.ShouldBeGreaterThan(10);
            IReadOnlyList<(UpdateRecord Record, double[] Difference)> history = run.History();
            run.Settled.Except(history.Select(each => (each.Record.Update.Client, each.Record.LocalRound))).ShouldBeEmpty();
            const int Last = Dimension - 1;
            List<double> models = [0];
            foreach ((UpdateRecord record, double[] δ) in history)
            {
                // One step on ½|x − c|² gives δ = η(c − x).
                δ[Last].ShouldBe(s_local.Rate * (Centre(record.Update.Client, Last) - models[(int)record.Update.Base]), 1e-12);
                models.Add(models[^1] + record.Update.Weight * δ[Last]);
            }
            run.Server!.State.Model[Last].ShouldBe(models[^1], 1e-12);
        });

    [Fact]
    public void A_change_keeps_the_sign_of_zero_and_one_of_another_length_changes_nothing()
    {
        StateChanges changes = new(numbers: 26, dimension: 8);
        double[] state = new double[26];
        double[] next = new double[26];
        (next[8], next[25]) = (-0.0, 7);
        double[] change = changes.Write(state, next, new double[changes.MostNumbers]).ToArray();

        changes.TryApply(change.AsSpan(..^1), state).ShouldBeFalse();
        changes.TryApply([.. change, 0], state).ShouldBeFalse();
        state.Select(BitConverter.DoubleToInt64Bits).ShouldAllBe(bits => bits == 0);
        changes.TryApply(change, state).ShouldBeTrue();
        state.Select(BitConverter.DoubleToInt64Bits).ShouldBe(next.Select(BitConverter.DoubleToInt64Bits));
    }

    private static double Centre(int client, int k) => Math.Sin(1 + client + 7 * k);

    private static LiveSimulation Start(string method, int clients, ulong seed, double trouble)
    {
        Quadratic[] objectives = [.. Enumerable.Range(0, clients).Select(ObjectiveOf)];
        return new(s_methods[method], ClientDurations.Spread(clients, 0), clients, seed, trouble, objectives: objectives);

        static Quadratic ObjectiveOf(int client) => new(1, [.. Enumerable.Range(0, Dimension).Select(k => Centre(client, k))]);
    }

    private static void KillLeaders(LiveSimulation run)
    {
        for (int k = 0; k < 2; k++)
        {
            run.Run(run.Now + 6);
            run.KillHolder();
            run.Run(run.Now + 1);
            run.Suspect();
            run.Run(run.Now + 6);
            run.Restart();
        }
        run.Run(run.Now + 10);
    }

    private static byte[] Saved(ServerState state)
    {
        using MemoryStream bytes = new();
        using BinaryWriter to = new(bytes);
        state.Save(to);
        return bytes.ToArray();
    }
}

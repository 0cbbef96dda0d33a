using System.Runtime.InteropServices;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Nodes.Federated.Secure;

namespace Gossip.Federated.Tests;

public class Secure_sums
{
    private static readonly int[] s_five = [0, 1, 2, 3, 4];

    [Fact]
    public void Round_and_mask_as_the_reference_does()
    {
        SecureAggregation secure = new(2);
        foreach (int i in s_five)
        {
            uint[] y = [.. Row("update", $"{i}").Select(secure.Encode)];
            y.ShouldBe(Whole("fixed", $"{i}"));
            foreach (int j in s_five) Masks.Add(i == j ? Whole("own-mask", $"{i}") : Whole("pair-mask", $"{Math.Min(i, j)}-{Math.Max(i, j)}"), i, j, y);
            y.ShouldBe(Whole("sent", $"{i}"));
        }
        foreach (string who in (string[])["0 1 2 3 4", "0 1 3 4", "1 4"]) Whole("sum", who).Select(sum => secure.Decode(sum, who.Split(' ').Length)).ShouldBe(Row("value", who));
    }

    [Theory]
    [InlineData(0, "0 1 3 4", 2)]
    [InlineData(1, "0 1 3 4", 2)]
    [InlineData(2, "0 1 3 4", 2)]
    [InlineData(3, "0 1 2 3 4", 0, 2)]
    [InlineData(2, null, 0, 2, 3)]
    public void Are_exact_whenever_clients_drop_out_unless_most_do(int step, string? senders, params int[] lost)
    {
        SecureClient[] clients = [.. s_five.Select(i => new SecureClient(i, Whole("fixed", $"{i}")))];
        SecureSum sum = new(s_five, 4);
        for (; !sum.IsOver; sum.Advance(IsLost))
            foreach (int i in s_five.Where(i => !IsLost(i)))
            {
                if (sum.Step == SecureStep.Unmask) clients[i].Answer(sum.Step, Parcel.Of([i], _ => []).Words()).ShouldBeNull("a sum of one");
                double[] answer = clients[i].Answer(sum.Step, sum.Question(i))!;
                MemoryMarshal.Cast<double, uint>(answer.AsSpan(1, 2)).ToArray().Intersect(Whole("fixed", $"{i}")).ShouldBeEmpty();
                clients[i].Answer(sum.Step, Parcel.Of([1, 3, 4], _ => []).Words()).ShouldBeSameAs(answer, "a second question gets no other shares");
                sum.Receive(i, sum.Step, answer);
            }
        sum.Result.ShouldBe(senders is null ? null : Whole("sum", senders));
        foreach (SecureClient client in clients) client.Dispose();

        bool IsLost(int client) => (int)sum.Step >= step && lost.Contains(client);
    }

    [Fact]
    public void Have_secrets_that_enough_shares_give_back_and_fewer_do_not()
    {
        byte[] secret = [.. Enumerable.Repeat((byte)255, 32)];
        Func<int, byte[]> share = Shamir.Split(secret, 3);
        Shamir.Join([900, 0, 7])([share(900), share(0), share(7)]).ShouldBe(secret);
        Shamir.Join([0, 7])([share(0), share(7)]).ShouldNotBe(secret);
        // 5 + 2x + x² at 1, 2 and 4
        Shamir.Join([0, 1, 3])([[8], [13], [29]]).ShouldBe([5, .. new byte[31]]);
    }

    [Fact]
    public void Make_the_model_of_the_counted_clients_through_losses_and_deaths() => Effort.Seeds(40, seed => Storm(seed, null));

    /// <summary>This seed stalls if the wait for other clients lengthens the time until a client asks again for a lost model.</summary>
    [Fact]
    public void Go_on_soon_after_a_lost_model() => Storm(15, null);

    [Fact]
    public void Keep_their_pace_where_messages_are_lost() => Effort.Seeds(10, seed =>
    {
        using LiveSimulation run = new(FederatedMethod.FedAvg(new() { Rate = 0.05 }), ClientDurations.Spread(5, 80), 5, seed, isSecure: true);
        run.Run(50);
        long first = run.Server!.State.Rounds;
        run.Run(150);
        (run.Server.State.Rounds - first).ShouldBeGreaterThan(Math.Max(20, 3 * first / 2));
    });

    [Fact]
    public void So_do_medians_whose_open_round_moves_with_the_server() => Effort.Seeds(100, seed => Storm(seed, new Median { Liars = 1 }));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void And_medians_tell_when_too_few_clients_are_left(bool isSecure)
    {
        using LiveSimulation run = new(FederatedMethod.FedAvg(new() { Rate = 0.05 }, new(SamplingKind.Uniform, 3)) with { Aggregator = isSecure ? null : new Median { Liars = 1 } }, ClientDurations.Spread(5, 0), 5, 1, trouble: 0, isSecure: isSecure);
        run.Run(20);
        run.Server!.Skipped.ShouldBe(0);
        run.KillHolder();
        run.Run(30);
        run.KillAny();
        // one draw in ten has the three that are left
        while (run.Now < 200 && !(run.Server?.Skipped >= 3)) run.Run(run.Now + 0.5);
        run.Server!.Skipped.ShouldBeGreaterThanOrEqualTo(3);
    }

    private static void Storm(ulong seed, Median? rule)
    {
        using LiveSimulation run = new(FederatedMethod.FedAvg(new() { Rate = 0.05 }) with { Aggregator = rule }, ClientDurations.Spread(5, 80), 5, seed, isSecure: rule is null);
        foreach (Action blow in (Action[])[run.KillHolder, run.KillAny])
        {
            run.Run(run.Now + 10 + run.Below(100) / 50.0);
            blow();
            run.Run(run.Now + 8);
            run.Restart();
        }
        long before = run.Server!.State.Rounds;
        run.Run(run.Now + 20);
        run.Server.State.Rounds.ShouldBeGreaterThan(before + 1, string.Join('\n', run.Notices));
        List<double> x = [0];
        var rounds = run.History().Select(h => h.Record.Update).ToLookup(update => update.Round);
        for (long round = 0; round < run.Server.State.Rounds; round++)
        {
            double[] δ = [.. rounds[round].Select(u => 0.05 * (u.Client + 1) * (Toy.Centres[u.Client][0] - x[(int)u.Base])).Order()];
            x.Add(x[^1] + (δ.Length < 3 ? 0 : rule is null ? δ.Sum() : δ.Length * (δ[δ.Length / 2] + δ[(δ.Length - 1) / 2]) / 2) / 5);
        }
        run.Server.State.Model[0].ShouldBe(x[^1], rule is null ? 2e-5 : 1e-12);
    }

    private static double[] Row(string what, string who) => [.. Reference.Rows("trust", "secagg.csv").Single(row => row["what"] == what && row["who"] == who).Values.Skip(2).Select(Reference.Number)];

    private static uint[] Whole(string what, string who) => [.. Row(what, who).Select(number => (uint)number)];
}

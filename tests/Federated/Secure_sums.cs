using System.Numerics;
using System.Runtime.InteropServices;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust.Aggregators;
using Gossip.Nodes.Engines.Federated.Secure;

namespace Gossip.Federated.Tests;

public class Secure_sums
{
    private static readonly int[] s_five = [0, 1, 2, 3, 4];
    private static readonly double[][] s_updates = [.. s_five.Select(i => (double[])[350_000.25 * i, -0.5 - i, Math.ScaleB(i, -60), 0])];

    private static readonly FixedPointForm[] s_forms = [FixedPointForm.Narrow, FixedPointForm.Wide];

    [Fact]
    public void Add_and_subtract_as_whole_numbers_do()
    {
        Random random = new(1);
        foreach (FixedPointForm form in s_forms)
        foreach (int sign in (int[])[1, -1])
        {
            (byte[] a, byte[] b) = (random.GetItems<byte>([0, 1, 255], 6400), random.GetItems<byte>([0, 1, 255], 6400));
            BigInteger allBits = (BigInteger.One << (8 * form.BytesPerNumber)) - 1;
            BigInteger[] expected = [.. Integers(a).Zip(Integers(b), (left, right) => (left + sign * right) & allBits)];

            form.Add(sign, b, a);

            Integers(a).ShouldBe(expected);

            IEnumerable<BigInteger> Integers(byte[] bytes) =>
                bytes.Chunk(form.BytesPerNumber).Select(each => new BigInteger(each, isUnsigned: true));
        }
    }

    /// <summary>The server adds the noise of private clients for updates that are no longer than the clip.</summary>
    [Fact]
    public void Never_lengthen_an_update_by_rounding()
    {
        double unit = Math.ScaleB(1, -64);

        FixedPointForm.Narrow.Decode(FixedPointForm.Narrow.Encode([1.9 * unit, -1.9 * unit], 3)).ShouldBe([unit, -unit]);
    }

    [Theory]
    [InlineData(2e18), InlineData(double.NaN), InlineData(double.NegativeInfinity)]
    public void Have_no_total_with_a_number_that_does_not_fit_and_do_not_show_the_total_of_the_others(double number)
    {
        FixedPointForm form = FixedPointForm.Narrow;
        byte[] others = form.Encode([1, 2], 3);

        byte[] sum = form.Sum(others, form.Encode([number, 0], 3));

        form.Decode(sum).ShouldBe([double.NaN, double.NaN]);
        MemoryMarshal.Cast<byte, ulong>(sum).ToArray().Intersect(MemoryMarshal.Cast<byte, ulong>(others).ToArray()).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(0, "0 1 3 4", 2)]
    [InlineData(1, "0 1 3 4", 2)]
    [InlineData(2, "0 1 3 4", 2)]
    [InlineData(3, "0 1 2 3 4", 0, 2)]
    [InlineData(2, null, 0, 2, 3)]
    public void Are_exact_whenever_clients_drop_out_unless_most_do(int step, string? senders, params int[] lost) =>
        Array.ForEach(s_forms, form => SumWithout(form, step, senders, lost));

    private static void SumWithout(FixedPointForm form, int step, string? senders, int[] lost)
    {
        SecureClient[] clients = [.. s_five.Select(i => new SecureClient(i, s_updates[i]))];
        SecureSum sum = new(s_five, 4, form);
        for (; !sum.IsOver; sum.Advance(IsLost))
            foreach (int i in s_five.Where(i => !IsLost(i)))
            {
                if (sum.Step == SecureStep.Unmask) clients[i].Answer(sum.Step, Parcel.Of([i], _ => []).Words()).ShouldBeNull("a sum of one");
                double[] answer = clients[i].Answer(sum.Step, sum.Question(i))!;
                ulong[] unmasked = [.. MemoryMarshal.Cast<byte, ulong>(form.Encode(s_updates[i], 5))];
                if (sum.Step == SecureStep.Masked) answer[1..].Select(BitConverter.DoubleToUInt64Bits).Intersect(unmasked).ShouldBeEmpty();
                clients[i].Answer(sum.Step, Parcel.Of([1, 3, 4], _ => []).Words()).ShouldBeSameAs(answer, "a second question gets no other shares");
                sum.Receive(i, sum.Step, answer);
            }
        int[]? counted = senders is null ? null : [.. senders.Split(' ').Select(int.Parse)];
        sum.Result.ShouldBe(counted is null ? null : [.. Enumerable.Range(0, 4).Select(k => counted.Sum(i => s_updates[i][k]))]);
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
        run.Server.State.Model[0].ShouldBe(x[^1], 1e-12);
    }
}

using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Families.Fits;

namespace Gossip.Experiments.Tests;

/// <summary>Three members fit by real rounds of sums, over a wire in memory on which the test decides who is there.</summary>
public sealed class Fits_among_members : IDisposable
{
    private static readonly string[] s_names = ["bern", "graz", "oslo"];

    private readonly TaskFactory _turns = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
    private readonly ConcurrentQueue<(string From, byte[] Packet)> _sent = [];
    private readonly Bench _bench = new(
        $$"""
        problem: { data: '{{Repository.PathOf("examples/sites/tables")}}', target: benign, loss: logistic, l2: 0.01, bias: true }
        graph: complete:3
        method: newton
        """
    );

    private static string Clinics => $"problem={{ data: '{Repository.Data("fits", "clinics.csv")}', client-column: clinic, ";

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("newton"), InlineData("lbfgs")]
    public async Task Continue_from_the_best_point_when_the_root_dies_and_returns(string method)
    {
        string[] changes = [$"method={{ name: {method}, tolerance: 1e-3 }}", "problem.standardise=true"];
        Summary alone = _bench.Run(changes);
        SiteFit[] members = Members(changes);

        await Should.ThrowAsync<OperationCanceledException>(Round(members, [0, 1, 2], packets: 18));
        members[0] = Members(changes)[0];
        FitResult result = await Round(members, [0, 1, 2]);

        result.Progress.Rows[^1][4].ShouldBe(alone.Loss!.Value, 1e-8);
        // The losses before the crash stay in the record, and none after it is higher.
        double[] losses = [.. result.Progress.Rows.Select(row => row[4])];
        losses[0].ShouldBe(Math.Log(2), 1e-12);
        losses.Zip(losses.Skip(1)).ShouldAllBe(pair => pair.Second <= pair.First + 1e-12);
        losses.Zip(losses.Skip(1)).ShouldContain(pair => pair.Second == pair.First, "the new root measures the best point again");
    }

    [Fact]
    public async Task End_with_the_fit_of_the_others_when_the_root_stays_away()
    {
        foreach (string name in s_names[1..])
            _bench.Write($"two/{name}.csv", File.ReadAllText(Repository.PathOf($"examples/sites/tables/{name}.csv")));
        FitFacts expected = _bench.Run("problem.data=two", "graph=path:2").Fit!;
        SiteFit[] members = Members();

        await Should.ThrowAsync<OperationCanceledException>(Round(members, [0, 1, 2], packets: 18));
        FitFacts found = (await Round(members, [1, 2])).Facts;

        found.LacksDataOf.ShouldBe(["node 0"]);
        foreach ((FitCoefficient one, FitCoefficient other) in found.Coefficients.Zip(expected.Coefficients))
            one.Estimate.ShouldBe(other.Estimate, 2e-4 * other.StandardError!.Value);
    }

    [Fact]
    public async Task With_masks_send_other_bytes_each_time_and_get_the_same_model()
    {
        double[] plain = (await Round(Members(), [0, 1, 2])).X;
        string[] secure = ["runtime=cluster", "exchange.secure=true"];
        List<HashSet<Int128>> words = [];

        for (int run = 0; run < 2; run++)
        {
            _sent.Clear();
            (await Round(Members(secure), [0, 1, 2])).X.ShouldBe(plain, 1e-9);
            IEnumerable<SumPacket> sums = _sent.Where(each => each.From == "oslo").Select(each => SumPacket.Parse(each.Packet)!);
            words.Add([
                .. sums.Where(packet => packet.Number > 1)
                    .SelectMany(packet => packet.Bytes.ToArray().Chunk(16))
                    .Select(word => BitConverter.ToInt128(word)),
            ]);
        }

        words[0].Count.ShouldBeGreaterThan(500);
        words[0].Overlaps(words[1]).ShouldBeFalse();
        (await Should.ThrowAsync<RunFailedException>(Round(Members(secure), [1, 2]))).Message.ShouldContain("needs all nodes");
    }

    [Theory]
    [InlineData("e-12", "e-10"), InlineData("e9", "e8")]
    public async Task With_masks_do_not_depend_on_units(string ofAge, string ofTarget)
    {
        string[] changes =
        [
            Clinics + "target: pressure, columns: [age], loss: least-squares, bias: true }",
            "method={ name: newton, cluster: patient }",
        ];
        Summary plain = _bench.Run(changes);
        IEnumerable<string> rows = Reference
            .Rows(Repository.Data("fits"), "clinics.csv")
            .Select(row => $"{row["clinic"]},{row["patient"]},{row["age"]}{ofAge},{row["pressure"]}{ofTarget}");
        _bench.Write("units.csv", $"clinic,patient,age,pressure\n{string.Join('\n', rows)}\n");

        FitResult masked = await Round(
            Members([.. changes, "problem.data=units.csv", "runtime=cluster", "exchange.secure=true"]),
            [0, 1, 2]
        );

        masked.R2!.Value.ShouldBe(plain.R2!.Value, 1e-10);
        foreach ((FitCoefficient one, FitCoefficient other) in masked.Facts.Coefficients.Zip(plain.Fit!.Coefficients))
            (one.Estimate / one.StandardError!.Value).ShouldBe(other.Estimate / other.StandardError!.Value, 1e-8);
    }

    [Fact]
    public async Task With_masks_fit_hazards_as_one_process_does()
    {
        string[] changes =
        [
            Clinics + "target: died, time: months, columns: [age, months], loss: cox }",
            "method={ name: newton, cluster: patient }",
        ];
        FitCoefficient expected = _bench.Run(changes).Fit!.Coefficients.Single();

        FitFacts found = (await Round(Members([.. changes, "runtime=cluster", "exchange.secure=true"]), [0, 1, 2])).Facts;

        found.Coefficients.Single().Estimate.ShouldBe(expected.Estimate, 1e-10);
        found.Coefficients.Single().StandardError!.Value.ShouldBe(expected.StandardError!.Value, 1e-10);
    }

    [Fact]
    public async Task Have_the_AUC_of_one_process() =>
        (await Round(Members(), [0, 1, 2])).Facts.Auc!.Value.ShouldBe(_bench.Run().Fit!.Auc!.Value, 1e-12);

    [Theory]
    [InlineData(3), InlineData(5)]
    public async Task Keep_their_AUC_if_one_widens_its_bins(int least)
    {
        SiteFit[] members = Members();
        members[2] = new(FitSetup.Of(_bench.Read(), null, _ => [2]), Platform.Real, () => { }, _ => { }) { LeastInBin = least };

        (await Round(members, [0, 1, 2])).Facts.Auc!.Value.ShouldBe(_bench.Run().Fit!.Auc!.Value, 0.005);
    }

    private SiteFit[] Members(params string[] changes) =>
        [
            .. s_names.Select(
                (_, node) => new SiteFit(FitSetup.Of(_bench.Read(changes), null, _ => [node]), Platform.Real, () => { }, _ => { })
            ),
        ];

    /// <summary>One round of the present members. After so many packets, each finds itself alone.</summary>
    private Task<FitResult> Round(SiteFit[] fits, int[] present, int packets = int.MaxValue) =>
        _turns
            .StartNew(async () =>
            {
                SumMember[] members = [.. present.Select(node => new SumMember(s_names[node], 1, [node]))];
                Dictionary<string, MemberSums> sums = [];
                foreach (SumMember self in members)
                {
                    sums[self.Name] = new(self, 0, (to, packet) => _turns.StartNew(() => Deliver(self, to, packet)));
                    sums[self.Name].See(self, members);
                }
                Quorum quorum = new(new(3, null, Nodes.Cluster.Churn.AbsencePolicy.Plain), members, DecisionLog.Empty);
                byte[][] results = await Task.WhenAll(
                    members.Select(self => fits[self.Nodes[0]].Train(sums[self.Name].Round, quorum, ends: true))
                );
                return FitResult.Parse(results[0]);

                void Deliver(SumMember from, SumMember to, byte[] packet)
                {
                    _sent.Enqueue((from.Name, packet));
                    if (--packets > 0)
                        sums[to.Name].Receive(from.Name, SumPacket.Parse(packet)!);
                    else
                        Array.ForEach(members, self => sums[self.Name].See(self, [self]));
                }
            })
            .Unwrap();
}

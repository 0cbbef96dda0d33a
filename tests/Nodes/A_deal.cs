using System.Collections.Immutable;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Tests;

/// <summary>How a pool shares its nodes out, while members with drawn room and speeds come and go.</summary>
public sealed class A_deal
{
    [Fact]
    public void Gives_each_node_once_evenly_and_within_the_room() => Effort.Seeds(2000, seed =>
        {
            Random random = new((int)seed);
            int nodes = random.Next(1, 40);
            List<(Claim Claim, ImmutableArray<int> Nodes)> members = [];
            for (int change = 0; change < 20; change++)
            {
                if (members.Count > 1 && random.Next(2) == 0)
                    members.RemoveAt(random.Next(members.Count));
                else
                    members.Add((new(Most: random.Next(1, 2 * nodes)) { Speed = random.GetItems([1, 1, 4, 0.3], 1)[0] }, []));

                int[][] assignments = Deal.Share(nodes, members);

                int[] dealt = [.. assignments.SelectMany(assignment => assignment)];
                dealt.ShouldBeUnique();
                dealt.Length.ShouldBe(Math.Min(nodes, members.Sum(member => member.Claim.Most)));
                double fullest = members.Zip(assignments).Max(each => each.Second.Length / each.First.Claim.Speed!.Value);
                foreach (((Claim claim, ImmutableArray<int> before), int[] assignment) in members.Zip(assignments))
                {
                    assignment.Length.ShouldBeLessThanOrEqualTo(claim.Most);
                    assignment
                        .Intersect(before)
                        .Count()
                        .ShouldBe(Math.Min(assignment.Length, before.Length), "a member either gives or takes");
                    (assignment.Length == claim.Most || (assignment.Length + 1.0) / claim.Speed >= fullest).ShouldBeTrue(
                        "no move would lower the load"
                    );
                }
                members = [.. members.Zip(assignments, (member, assignment) => (member.Claim, assignment.ToImmutableArray()))];
                Deal.Share(nodes, members).ShouldBe(assignments, "without a change, nothing moves");
            }
        });

    [Fact]
    public void Moves_nodes_of_a_working_member_only_to_one_that_is_ready() => Effort.Seeds(2000, seed =>
        {
            Random random = new((int)seed);
            int nodes = random.Next(1, 20);
            int[] owners = [.. Enumerable.Range(0, nodes).Select(_ => random.Next(4))];
            Applicant[] members = [.. Enumerable.Range(1, random.Next(1, 7)).Select(Draw)];

            Moves moves = Moves.Of(nodes, members);

            int room = members.Sum(member => member.IsHung ? Math.Min(member.Claim.Most, member.Nodes.Length) : member.Claim.Most);
            foreach (int[][] assignments in (int[][][])[moves.Urgent, moves.Even, moves.Wanted])
            {
                assignments.SelectMany(assignment => assignment).ShouldBeUnique();
                assignments.Sum(assignment => assignment.Length).ShouldBe(Math.Min(nodes, room));
            }
            bool haveRoom = members.Where(member => member.IsWorking).Sum(member => member.Claim.Most) >= nodes;
            foreach ((Applicant member, int[] urgent, int[] even) in members.Zip(moves.Urgent, moves.Even))
            {
                if (member.IsWorking)
                    member.Nodes.Take(member.Claim.Most).ShouldBeSubsetOf(urgent);
                else if (haveRoom)
                    even.ShouldBeSubsetOf(member.IsHung || member.IsOnProbation ? [] : member.Claim.Loaded);
            }

            Applicant Draw(int id)
            {
                ImmutableArray<int> loaded = [.. Enumerable.Range(0, random.Next(2) * nodes)];
                Claim claim = new(Most: random.Next(1, 2 * nodes + 1)) { Progress = 1, Loaded = loaded };
                return new(claim, [.. Enumerable.Range(0, nodes).Where(node => owners[node] == id)])
                {
                    IsHung = random.Next(4) == 0,
                    HasFailed = random.Next(3) == 0,
                    IsOnProbation = random.Next(4) == 0,
                };
            }
        });

    [Fact]
    public void Gives_the_nodes_of_a_lost_member_to_its_replacement_alone()
    {
        Claim any = new(Most: 9);

        Deal.Share(5, [(any, [0, 1]), (any, [4]), (any, [])])
            .ShouldBe([
                [0, 1],
                [4],
                [2, 3],
            ]);
    }

    [Fact]
    public void Gives_a_node_to_a_spare_whose_model_has_come_further()
    {
        Claim any = new(Most: 9) { Progress = 10 };

        Deal.Share(2, [(any, [0]), (any, [1]), (any with { Progress = 50 }, [])])
            .ShouldBe([
                [0],
                [],
                [1],
            ]);
    }
}

using Gossip.Objectives.Programs;

namespace Gossip.Torch.Tests;

public sealed class Local_ranks
{
    [Theory]
    [InlineData("", "0 1 2 3")]
    [InlineData("GOSSIP_LOCAL_RANK=5 SLURM_LOCALID=0 SLURM_STEP_TASKS_PER_NODE=1", "1")]
    [InlineData("SLURM_LOCALID=2 SLURM_STEP_TASKS_PER_NODE=4", "2")]
    [InlineData("SLURM_LOCALID=1 SLURM_STEP_TASKS_PER_NODE=2(x12),1", "1 3")]
    [InlineData("SLURM_LOCALID=0", "0 1 2 3")]
    [InlineData("SLURM_LOCALID=1 SLURM_STEP_TASKS_PER_NODE=2 SLURM_GPUS_PER_TASK=4", "0 1 2 3")]
    [InlineData("LOCAL_RANK=6 LOCAL_WORLD_SIZE=8 SLURM_LOCALID=0 SLURM_STEP_TASKS_PER_NODE=1", "2")]
    [InlineData("OMPI_COMM_WORLD_LOCAL_RANK=0 OMPI_COMM_WORLD_LOCAL_SIZE=3", "0 3")]
    [InlineData("MPI_LOCALRANKID=3 MPI_LOCALNRANKS=4", "3")]
    public void Deal_out_all_four_cards_of_a_machine(string variables, string cards)
    {
        Dictionary<string, string> values = variables
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(each => each.Split('='))
            .ToDictionary(pair => pair[0], pair => pair[1]);

        string.Join(' ', LocalRank.Share([0, 1, 2, 3], values.GetValueOrDefault)).ShouldBe(cards);
    }
}

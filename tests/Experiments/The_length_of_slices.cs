using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A slice takes a fixed time, such as that of waking all actors, and a second for each unit of virtual time.</summary>
public sealed class The_length_of_slices
{
    [Theory]
    [InlineData(0, 0.1, 0.3)]
    [InlineData(0.14, 0.5, 1.5)]
    [InlineData(5, 0.5, 1.5)]
    public void Grows_until_the_work_counts(double fixedCost, double least, double most)
    {
        SliceLength slice = new(1e-6);

        for (int k = 0; k < 30; k++)
            slice.Adapt(fixedCost + slice.Units, isWhole: true);

        slice.Units.ShouldBeInRange(least, most);
    }

    [Fact]
    public void Shrinks_when_the_work_becomes_dearer()
    {
        SliceLength slice = new(1e-6);

        for (int k = 0; k < 60; k++)
            slice.Adapt((k < 30 ? 1 : 100) * slice.Units, isWhole: true);

        (100 * slice.Units).ShouldBeInRange(0.1, 0.3);
    }
}

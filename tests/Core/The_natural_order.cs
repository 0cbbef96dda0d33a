namespace Gossip.Core.Tests;

/// <summary>Names are ordered as people count.</summary>
public sealed class The_natural_order
{
    [Fact]
    public void Compares_numbers_of_any_length_by_value_and_keeps_different_names_apart()
    {
        string[] sorted = ["", "1.1", "1.2", "1.10", "99999999999999999999", "site", "site-02", "site-2", "site-2b", "site-10", "south"];
        foreach ((int i, string left) in sorted.Index())
        foreach ((int j, string right) in sorted.Index())
            Math.Sign(NaturalOrder.Comparer.Compare(left, right)).ShouldBe(Math.Sign(i - j), $"{left} and {right}");
    }
}

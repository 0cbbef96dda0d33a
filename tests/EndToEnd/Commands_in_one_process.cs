using Gossip.Cli;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Commands_in_one_process
{
    [Fact]
    public void Share_one_tree_of_options()
    {
        using Shell shell = new();
        shell.Inside("secret").Out.ShouldNotBe(shell.Inside("secret").Out);
        App.Verbose.Parents.ShouldHaveSingleItem();
    }
}

namespace Gossip.Torch.Tests;

public sealed class Modules_in_evaluation_mode : NeedsLibtorch
{
    [Theory]
    [InlineData("normed.pt", false, "BatchNorm and dropout of normed.pt are in evaluation mode")]
    [InlineData("traced.pt", true, "BatchNorm of traced.pt is fixed in one mode")]
    public void Get_a_note(string file, bool trains, string note) => NotesOf(file, trains).ShouldHaveSingleItem().ShouldStartWith(note);

    [Theory]
    [InlineData("normed.pt", true)]
    [InlineData("mlp.pt", false)]
    public void Others_get_none(string file, bool trains) => NotesOf(file, trains).ShouldBeEmpty();

    private static IEnumerable<string> NotesOf(string file, bool trains) =>
        new Network(new() { Script = Repository.PathOf($"tests/Torch/data/{file}"), Trains = trains }, 64, 3).Notes.Skip(1);
}

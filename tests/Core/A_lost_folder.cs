namespace Gossip.Core.Tests;

public sealed class A_lost_folder : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-fence-").FullName;

    private string State => Path.Combine(_folder, "state");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Keeps_its_file_if_it_is_lost_in_the_middle_of_a_write()
    {
        bool isLost = false;
        using FolderFence fence = new(_folder, () => isLost);
        Write(to => to.Write(true));
        byte[] before = File.ReadAllBytes(State);

        Should.Throw<IOException>(() => Write(_ => isLost = true));

        File.ReadAllBytes(State).ShouldBe(before);
    }

    [Fact]
    public void Takes_the_files_of_a_successor_in_the_same_program()
    {
        using FolderFence lost = new(_folder, () => true);
        Should.Throw<IOException>(() => Write(to => to.Write(true)));
        using FolderFence held = new(_folder, () => false);

        Write(to => to.Write(true));

        ChecksummedFile.Newest(State).ShouldBe(State);
    }

    private void Write(Action<BinaryWriter> content) => ChecksummedFile.Write(State, $"{State}.previous", content);
}

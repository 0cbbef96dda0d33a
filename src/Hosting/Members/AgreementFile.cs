using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;

namespace Gossip.Hosting.Members;

/// <summary>A member's <see cref="AgreementState"/> on the disk, beside its nodes' checkpoints.</summary>
/// <param name="Id">The digest of the study and the id of its invitation. Earlier releases added a hash of its end.</param>
/// <param name="State">The state.</param>
internal sealed record AgreementFile(string Id, AgreementState State)
{
    public const string Ending = ".study";

    private const string Mark = "gossip study 1";

    public bool HasResult => State.Log.On(Decision.Result) is not null;

    public static bool Exists(string path) => File.Exists(path) || File.Exists($"{path}.previous");

    /// <summary>Null where there is no such file.</summary>
    /// <exception cref="InputException">The file is damaged.</exception>
    public static AgreementFile? Read(string path)
    {
        using BinaryReader? from = MemberCheckpoints.Open(path, Mark);
        if (from is null)
            return null;
        string study = from.ReadString();
        AgreementState state = new(IsOver: from.ReadBoolean(), Attempt: from.ReadInt64(), Log: DecisionLog.Read(from));
        // Earlier releases end here.
        if (from.BaseStream.Length - from.BaseStream.Position > System.Security.Cryptography.SHA256.HashSizeInBytes)
            state = state with { Informed = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadString())] };
        return new(study, state);
    }

    public void Write(string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        ChecksummedFile.Write(path, $"{path}.previous", to =>
        {
            to.Write(Mark);
            to.Write(Id);
            to.Write(State.IsOver);
            to.Write(State.Attempt);
            State.Log.Write(to);
            if (State.Informed is not { } informed)
                return;
            to.Write(informed.Count);
            foreach (string member in informed)
                to.Write(member);
        });
        if (State.IsOver)
            DiskFile.Delete($"{path}.previous");
    }
}

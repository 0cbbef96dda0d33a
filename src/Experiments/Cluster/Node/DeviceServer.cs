using System.IO.Pipes;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Objectives.Programs;
using Gossip.Torch.Devices;

namespace Gossip.Experiments.Cluster.Node;

/// <summary>The first byte of what a <see cref="DeviceServer"/> says. All but <see cref="Done"/> are followed by a line.</summary>
internal enum DeviceReply
{
    Done,
    Progress,
    Mistake,
    Failure,
}

/// <summary>Does the launcher's work on the GPUs of this process: the trial of <c>auto</c>, the search for a step size, and measurements.</summary>
internal sealed class DeviceServer
{
    /// <summary>The hidden command of the helper, which owns the GPUs while no node runs.</summary>
    public const string Command = "devices";

    /// <summary>The variable with the name of the launcher's pipe.</summary>
    public const string Variable = "GOSSIP_DEVICE_PIPE";

    private readonly BinaryReader _from;
    private readonly BinaryWriter _to;
    private readonly bool _isHelper;
    private ObjectiveProgram? _program;
    private MemberModel? _model;
    private Func<BinaryReader, Func<Action<BinaryWriter>>>? _networks;

    private DeviceServer(string name, IReadOnlyList<int> nodes)
    {
        NamedPipeClientStream pipe = new(".", name, PipeDirection.InOut, PipeOptions.CurrentUserOnly);
        pipe.Connect(TimeSpan.FromMinutes(1));
        (_from, _to, _isHelper) = (new(pipe), new(pipe), nodes.Count == 0);
        _to.Write(nodes.Count);
        foreach (int node in nodes)
            _to.Write(node);
    }

    /// <summary>Serves as the helper, until the launcher closes its pipe.</summary>
    public static void Help(Action<string> log)
    {
        string name = Environment.GetEnvironmentVariable(Variable)
            ?? throw InputException.At(Variable, "nothing", "the pipe of 'gossip cluster', which starts this command");
        DeviceServer server = new(name, []);
        server.Serve(log);
        server._program?.Dispose();
    }

    /// <summary>Serves beside the nodes of this process, if a launcher has asked for that.</summary>
    public static void Offer(NodeSetup setup)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { } name || setup.InLobby is not null)
            return;
        DeviceServer server = new(name, setup.OwnNodes) { _program = setup.Served.FirstOrDefault()?.Program, _model = setup.Model };
        new Thread(() => server.Serve(log: null)) { IsBackground = true, Name = "measurements" }.Start();
    }

    /// <summary>Not inlined: a run of a program never loads the project Torch.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Func<BinaryReader, Func<Action<BinaryWriter>>> Networks(bool isPrepared) => new RemoteNetwork.Server(isPrepared).Serve;

    private void Serve(Action<string>? log)
    {
        SetupOptions options = new()
        {
            Predicts = false,
            Log = log,
            Told = phase => Say(DeviceReply.Progress, phase),
        };
        using Stream pipe = _to.BaseStream;
        try
        {
            while (true)
                Answer(Read(options));
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The launcher needs no more, or this process leaves.
        }
    }

    /// <summary>Reads a whole request before any work can fail, so that the next one can be read too.</summary>
    private Func<Action<BinaryWriter>> Read(SetupOptions options) =>
        (DeviceRequest)_from.ReadByte() switch
        {
            DeviceRequest.ChooseDevice => RemoteTuning.ServeChoice(_from, options),
            DeviceRequest.SearchStep => RemoteTuning.ServeSearch(_from, options),
            DeviceRequest.Score => Building.LaunchedRows.Serve(_from, _model?.Problem, _model?.Own ?? []),
            DeviceRequest.Network => (_networks ??= Networks(isPrepared: !_isHelper))(_from),
            _ => RemoteProgram.Serve(_from, (start, node) => _program ??= new(start with { Log = options.Log }, [node])),
        };

    private void Answer(Func<Action<BinaryWriter>> work)
    {
        try
        {
            Action<BinaryWriter> write = work();
            _to.Write((byte)DeviceReply.Done);
            write(_to);
        }
        catch (Exception error) when (error is InputException or RunFailedException or ExternalException)
        {
            Say(error is InputException ? DeviceReply.Mistake : DeviceReply.Failure, error.Message.Split('\n')[0]);
        }
    }

    private void Say(DeviceReply reply, string line)
    {
        _to.Write((byte)reply);
        _to.Write(line);
    }
}

using System.Runtime.InteropServices;
using System.Text.Json;

namespace Gossip.Objectives.Programs;

/// <summary>Lets the launcher of a cluster ask the copies of a program that run on GPUs, in other processes.</summary>
/// <param name="processes">These processes.</param>
/// <param name="device">The device of a process that has to start a copy of its own.</param>
internal sealed class RemoteProgram(IDeviceProcesses processes, string device)
{
    /// <summary>The value and the text of an answer. A gradient replaces <paramref name="x"/>.</summary>
    public (double Value, string Text) Ask(ProgramOptions options, Request request, string text, double[] x)
    {
        return processes.Ask(DeviceRequest.Program, request.Node, Write, Read);

        void Write(BinaryWriter to)
        {
            Start start = new(
                options.Command,
                options.Folder,
                options.Nodes,
                options.Seed,
                device,
                options.Patience,
                options.Place,
                options.NeedsExact,
                options.IsPrivate
            );
            to.Write(JsonSerializer.Serialize(start));
            to.Write(MemoryMarshal.AsBytes(new ReadOnlySpan<Request>(in request)));
            to.Write(text);
            to.Write(x.Length);
            to.Write(MemoryMarshal.AsBytes(x.AsSpan()));
        }

        (double, string) Read(BinaryReader from)
        {
            if (request.Operation == Operation.Gradient)
                from.ReadExactly(MemoryMarshal.AsBytes(x.AsSpan()));
            return (from.ReadDouble(), from.ReadString());
        }
    }

    /// <summary>Reads such a request, and returns the work that answers it.</summary>
    /// <param name="from">The request.</param>
    /// <param name="program">Gives this process's program, which it starts for a node if there is none.</param>
    public static Func<Action<BinaryWriter>> Serve(BinaryReader from, Func<ProgramOptions, int, ObjectiveProgram> program)
    {
        Start start = JsonSerializer.Deserialize<Start>(from.ReadString())!;
        Request request = default;
        from.ReadExactly(MemoryMarshal.AsBytes(new Span<Request>(ref request)));
        string text = from.ReadString();
        double[] x = new double[from.ReadInt32()];
        from.ReadExactly(MemoryMarshal.AsBytes(x.AsSpan()));
        return () =>
        {
            (double value, string said) = program(start.Options(), request.Node).Ask(request, text, x, x);
            return to =>
            {
                if (request.Operation == Operation.Gradient)
                    to.Write(MemoryMarshal.AsBytes(x.AsSpan()));
                to.Write(value);
                to.Write(said);
            };
        };
    }

    private sealed record Start(
        IReadOnlyList<string> Command,
        string Folder,
        int Nodes,
        ulong Seed,
        string Device,
        TimeSpan Patience,
        string Place,
        bool NeedsExact,
        bool IsPrivate
    )
    {
        public ProgramOptions Options() =>
            new()
            {
                Command = Command,
                Folder = Folder,
                Nodes = Nodes,
                Seed = Seed,
                Devices = [Device],
                Patience = Patience,
                Place = Place,
                NeedsExact = NeedsExact,
                IsPrivate = IsPrivate,
            };
    }
}

namespace Gossip.Objectives.Programs;

/// <summary>A program that serves objectives, and how it is started. It runs with the permissions of whoever starts it.</summary>
internal sealed record ProgramOptions
{
    /// <summary>The protocol that both sides speak (docs/reference/objective-protocol.md).</summary>
    public const int Protocol = 1;

    /// <summary>The program and its arguments.</summary>
    public required IReadOnlyList<string> Command { get; init; }

    /// <summary>Where it runs.</summary>
    public string Folder { get; init; } = ".";

    /// <summary>How many nodes there are in all.</summary>
    public required int Nodes { get; init; }

    /// <summary>The root seed.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>A copy of the program for each of these, which is told it. So many threads can ask at once.</summary>
    public IReadOnlyList<string> Devices { get; init; } = ["cpu"];

    /// <summary>Over how many devices those that are trained at once are spread: given devices, so that it is the same for any number of threads.</summary>
    public int Shares { get; init; } = 1;

    /// <summary>Whether it is asked for the losses of single draws, which online learners meet, and not to measure models.</summary>
    public bool IsOnline { get; init; }

    /// <summary>How long an answer may take.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Told every line of its standard error, with the node in front, or else the program.</summary>
    public Action<string>? Log { get; init; }

    /// <summary>Where the command was given, for messages.</summary>
    public string Place { get; init; } = "problem.command";

    /// <summary>The data that a site has named for its program, which finds the path in OBJECTIVE_DATA; null for none.</summary>
    internal string? Data { get; init; }

    /// <summary>The further copies on the CPU that it gets if its gradients mostly wait, and so leave the processors idle.</summary>
    internal int SpareCopies { get; init; }

    /// <summary>Whether its optimizer is to keep its state between local rounds.</summary>
    internal bool KeepsState { get; init; }

    /// <summary>Whether the method needs exact gradients, which the program learns from OBJECTIVE_EXACT.</summary>
    internal bool NeedsExact { get; init; }

    /// <summary>Whether the saved model may have nothing of the rows beside x, which the program learns from OBJECTIVE_PRIVATE.</summary>
    internal bool IsPrivate { get; init; }
}

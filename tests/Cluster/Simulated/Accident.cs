namespace Gossip.Cluster.Tests.Simulated;

public enum Mishap
{
    /// <summary>SIGKILL, and a new start.</summary>
    Kill,

    /// <summary>SIGTERM, and a new start.</summary>
    Term,

    /// <summary>The machine is suspended.</summary>
    Freeze,

    /// <summary>A gradient takes that long.</summary>
    Hang,

    /// <summary>The link to the next process carries nothing.</summary>
    Cut,

    /// <summary>No link of the process carries anything.</summary>
    Isolate,

    /// <summary>The process hears the others, but they do not hear it.</summary>
    Mute,
}

/// <summary>Something that happens to a process of a <see cref="Fleet"/>, and is undone after so many seconds; +∞ for never.</summary>
internal sealed record Accident(Mishap Kind, int Victim, double Seconds)
{
    public void Strike(World world, Fleet fleet) => Strike(world, fleet.All, () => fleet.Hang(fleet.NodesOf(Victim).First(), Seconds));

    /// <param name="world">The world.</param>
    /// <param name="all">The processes. One that starts again takes its earlier place.</param>
    /// <param name="hang">Makes a gradient of the victim hang.</param>
    public void Strike(World world, Process[] all, Action hang)
    {
        Process process = all[Victim];
        string next = all[(Victim + 1) % all.Length].Name;
        world.Note(process.Name, $"({Kind} for {Seconds:0.#} s)");
        switch (Kind)
        {
            case Mishap.Kill or Mishap.Term:
                (Kind == Mishap.Kill ? (Action)process.Kill : process.Interrupt)();
                if (double.IsFinite(Seconds))
                    world.Agenda.After(Seconds, StartAgain);
                break;
            case Mishap.Freeze:
                process.Stop(Seconds);
                break;
            case Mishap.Hang:
                hang();
                break;
            default:
                Func<string, string, bool> before = world.Connects;
                double end = world.Now + Seconds;
                world.Connects = (from, to) => before(from, to) && (world.Now > end || !IsCut(from, to));
                break;
        }

        void StartAgain()
        {
            process.Kill();
            all[Victim] = all[Victim].StartAgain();
        }

        bool IsCut(string from, string to) =>
            Kind switch
            {
                Mishap.Cut => (from, to) == (process.Name, next) || (from, to) == (next, process.Name),
                Mishap.Isolate => from != to && (from == process.Name || to == process.Name),
                _ => from != to && from == process.Name,
            };
    }
}

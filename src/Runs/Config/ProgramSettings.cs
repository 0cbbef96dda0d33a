using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The keys of the section <c>problem</c> for a program that serves the objectives (docs/how-to/use-python.md).</summary>
public sealed record ProgramSettings(
    [Key("the program that computes losses and gradients, with its arguments, such as [python3, model.py]; it runs in the folder of this file, with your permissions", Scope = KeyScope.Member)] IReadOnlyList<string> Command,
    [Key("cpu | cuda:0 | ... | a list of them | round-robin (all CUDA devices) | auto (these, or else the CPU): the program runs once for each; default: once per thread, on the CPU", Scope = KeyScope.Process)] IReadOnlyList<string>? Devices = null,
    [Key("seconds that an answer may take", Above = 0, Scope = KeyScope.None)] double Timeout = ProgramSettings.UsualTimeout) : IChecked
{
    internal const string RoundRobin = "round-robin";
    internal const double UsualTimeout = 300;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Devices is []) yield return new("devices", "a list of devices, such as [cuda:0]");
    }
}

using System.Globalization;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Where one training loop of a process stands.</summary>
/// <param name="Name">Its name.</param>
/// <param name="State">What it does, in a few words.</param>
/// <param name="Steps">The common count of steps, as it has it.</param>
/// <param name="Members">How many peers it knows to be there, with itself.</param>
/// <param name="BytesSent">The bytes that it has sent.</param>
/// <param name="Every">The achieved H: its steps for each exchange of the whole model; null before the first exchange.</param>
internal sealed record PeerReport(string Name, string State, double Steps, int Members, long BytesSent, double? Every)
{
    /// <summary>The state with the counts, in a line.</summary>
    internal string Describe()
    {
        string every = Every?.ToString("0.#", CultureInfo.InvariantCulture) ?? "none";
        FormattableString counts = $"{State} at step {Steps:0} with {Members} peers, H = {every}, {BytesSent / 1e6:0.#} MB sent";
        return Steps > 0 ? FormattableString.Invariant(counts) : State;
    }
}

using System.Globalization;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Runs.Families.Federated;

/// <summary>
/// events.csv of a federated run: every update, which round it counted for, which model it started from, and what it counted; on a
/// graph also at which node.
/// </summary>
internal static class UpdateFile
{
    /// <summary>The lines up to and including a time. They follow from the schedule alone.</summary>
    public static IEnumerable<string> Lines(Federation federation, double until) => FederationSchedule.Updates(federation, until)
        .Select(each => each.Update is var u && federation.Graph is null
            ? string.Create(CultureInfo.InvariantCulture, $"{u.Time},update,{u.Client},{u.Round},{u.Base},{u.Weight}")
            : string.Create(CultureInfo.InvariantCulture, $"{u.Time},update,{u.Client},{u.Round},{u.Base},{u.Weight},{each.Server}"))
        .Prepend($"time,event,client,round,base,weight{(federation.Graph is null ? "" : ",server")}");
}

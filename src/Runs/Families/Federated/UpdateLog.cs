using System.Globalization;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Runs.Families.Federated;

/// <summary>
/// What a process of a cluster writes down while it holds the server: from which state a term started, and every update, before anybody
/// is told of it. Of what all have written the updates that have lasted are found in hindsight.
/// </summary>
internal sealed class UpdateLog : IDisposable
{
    private readonly GrowingFile _text;

    /// <summary>Begins the file, in place of one that is there.</summary>
    /// <exception cref="InputException">It cannot be written.</exception>
    public UpdateLog(string path)
    {
        try
        {
            // a killed process leaves all that it has written
            _text = new(DiskFile.Open(path, FileMode.Create, FileAccess.Write)) { AutoFlush = true };
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw InputException.At("--events", $"'{path}', which cannot be written: {error.Message}", "a file");
        }
    }

    /// <summary>What the process is to tell.</summary>
    public FederatedRecording Recording => new(Began, Counted);

    /// <inheritdoc/>
    public void Dispose() => _text.Dispose();

    /// <summary>
    /// Writes the updates that the state of a term and version is made of, in order, from what all processes have written:
    /// <c>time,event,client,round,base,weight,local</c>.
    /// </summary>
    internal static void Merge(TextWriter text, IEnumerable<string> paths, ulong term, long version)
    {
        Dictionary<ulong, TermRecord> terms = [];
        Dictionary<ulong, List<UpdateRecord>> updates = [];
        foreach (string path in paths)
            foreach (string[] cells in PlainCsv.ReadWhole(path).Select(row => row.Cells))
            {
                if (cells is ["term", var t, var from, var at, "."])
                {
                    TermRecord began = new(ulong.Parse(t, CultureInfo.InvariantCulture), ulong.Parse(from, CultureInfo.InvariantCulture), Whole(at));
                    (terms[began.Term], updates[began.Term]) = (began, []);
                }
                else if (cells is ["update", var of, var v, var local, var time, var client, var round, var @base, var weight, "."])
                {
                    ulong number = ulong.Parse(of, CultureInfo.InvariantCulture);
                    updates[number].Add(new(number, Whole(v), Whole(local), new(Number(time), (int)Whole(client), Whole(round), Whole(@base), Number(weight))));
                }
            }
        List<IEnumerable<UpdateRecord>> lasting = [];
        while (terms.TryGetValue(term, out TermRecord began))
        {
            long last = version;
            lasting.Add(updates[term].Where(u => u.Version <= last));
            (term, version) = (began.FromTerm, began.FromVersion);
        }
        text.WriteLine("time,event,client,round,base,weight,local");
        foreach (UpdateRecord r in Enumerable.Reverse(lasting).SelectMany(each => each))
        {
            ClientUpdate u = r.Update;
            text.WriteLine(PlainCsv.Line(u.Time, "update", u.Client, u.Round, u.Base, u.Weight, r.LocalRound));
        }
    }

    private void Began(TermRecord r) => _text.WriteLine(PlainCsv.Line("term", r.Term, r.FromTerm, r.FromVersion, "."));

    private void Counted(UpdateRecord r)
    {
        ClientUpdate u = r.Update;
        _text.WriteLine(PlainCsv.Line("update", r.Term, r.Version, r.LocalRound, u.Time, u.Client, u.Round, u.Base, u.Weight, "."));
    }

    private static long Whole(string cell) => long.Parse(cell, CultureInfo.InvariantCulture);

    private static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
}

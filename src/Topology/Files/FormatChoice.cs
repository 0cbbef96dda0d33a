using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Chooses the format of a graph file. The content decides, and the file's ending decides between formats that both fit.</summary>
internal static class FormatChoice
{
    /// <summary>The network of a file, as its format tells it.</summary>
    public static GraphDraft Read(GraphText file, GraphReading reading)
    {
        GraphFormat guessed = GraphFormat.Of(file);
        bool mayBeLinks = guessed is EdgeList && OfEnding(file.Name) is null or EdgeList;
        if (mayBeLinks && SpacedLinks.WithTabs(file, reading) is { } tabbed)
            return Draft(tabbed, guessed, reading);
        if (OfEnding(file.Name) is { } named && IsBareText(guessed) && guessed.GetType() != named.GetType())
        {
            try
            {
                if (Draft(file, named, reading) is var draft && IsPlausible(draft))
                    return draft;
            }
            catch (InputException)
            {
                // The ending's format does not fit, so the content decides alone.
            }
        }
        bool mayBeTable = guessed is EdgeList or PlaceTable or RoundTable || (guessed is MatrixText && !MatrixText.IsBareWithGaps(file));
        return mayBeTable && !file.HasPlainLines && LinkTable.OfText(file) is { } plain
            ? Draft(plain, GraphFormat.Of(plain), reading)
            : Draft(file, guessed, reading);
    }

    private static GraphDraft Draft(GraphText file, GraphFormat format, GraphReading reading)
    {
        GraphDraft draft = new(file) { Reading = reading };
        format.Read(file, draft);
        draft.Notes.InsertRange(0, file.Notes);
        return draft;
    }

    /// <summary>A matrix of zeros and ones, taken for a list, links nodes to themselves.</summary>
    private static bool IsPlausible(GraphDraft draft) => draft.Links.Count > 0 && draft.Links.TrueForAll(link => link.From != link.To);

    /// <summary>The formats without a mark of their own: lines of numbers or names.</summary>
    private static bool IsBareText(GraphFormat format) => format is EdgeList or AdjacencyList or MatrixText or Metis;

    private static GraphFormat? OfEnding(string name) =>
        Path.GetExtension(Unpacking.NameOf(name)).ToLowerInvariant() switch
        {
            ".adjlist" => new AdjacencyList(),
            ".edges" or ".edgelist" or ".el" => new EdgeList(),
            _ => null,
        };
}

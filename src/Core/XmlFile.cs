using System.Xml;

namespace Gossip.Core;

/// <summary>XML from anybody. What a document type would declare is left out, and nothing outside the file is read.</summary>
internal static class XmlFile
{
    /// <summary>A tree takes time in the square of its depth, and stack for every level.</summary>
    private const int Deepest = 64;

    /// <summary>A reader of a document, after a first pass has found it shallow. It closes its stream.</summary>
    /// <param name="open">Opens the document at its beginning; called twice.</param>
    /// <param name="place">Its name in messages.</param>
    /// <param name="isKept">Whether all of it will be in memory at once, so that it must be shorter.</param>
    /// <exception cref="InputException">It is nested too deeply.</exception>
    /// <exception cref="XmlException">It is no XML, or too long.</exception>
    public static XmlReader Open(Func<Stream> open, string place, bool isKept = true)
    {
        XmlReaderSettings settings = new()
        {
            DtdProcessing = DtdProcessing.Ignore,
            XmlResolver = null,
            IgnoreComments = true,
            CloseInput = true,
            MaxCharactersInDocument = isKept ? Capacity.Bytes / 16 : Capacity.Bytes,
        };
        using (XmlReader first = XmlReader.Create(open(), settings))
            while (first.Read())
                if (first.Depth > Deepest) throw InputException.At(place, "deeply nested elements", $"at most {Deepest} levels");
        return XmlReader.Create(open(), settings);
    }
}

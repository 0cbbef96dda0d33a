using Gossip.Core;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Figures;

/// <summary>A picture as the kind of file that its name says.</summary>
internal static class FigureFile
{
    private const string Kinds = "a name that ends in .svg, .pdf or .png";

    /// <summary>Dots for each unit of the drawing: 400 per inch on paper.</summary>
    private const float PaperDots = 400 / 96f;

    /// <summary>Refuses, before there is a picture, what cannot be written.</summary>
    public static void Check(string path, string place)
    {
        string kind = Path.GetExtension(path).ToLowerInvariant();
        if (kind is not (".svg" or ".pdf" or ".png")) throw InputException.At(place, $"'{path}'", Kinds);
        if (kind == ".svg") return;
        try
        {
            PngFile.Check();
        }
        catch (Exception error) when (error is TypeInitializationException or DllNotFoundException or FileNotFoundException)
        {
            throw InputException.At(place, $"'{path}'", "a .svg file: libSkiaSharp does not load on this machine");
        }
    }

    /// <summary>Writes it; it is there as a whole or not at all.</summary>
    public static void Write(string path, string svg)
    {
        switch (Path.GetExtension(path).ToLowerInvariant())
        {
            case ".pdf": PngFile.WritePdf(path, svg); break;
            case ".png": PngFile.WriteDrawing(path, svg, PaperDots); break;
            default: AtomicFile.Write(path, svg); break;
        }
    }
}

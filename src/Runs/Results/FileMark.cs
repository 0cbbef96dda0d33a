using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>How one kind of Gossip's files begins, in all releases. A command replaces only a file with the mark of what it writes.</summary>
/// <param name="Kind">What a message calls such a file.</param>
/// <param name="Pattern">A regular expression for its beginning.</param>
internal sealed record FileMark(string Kind, string Pattern)
{
    public static FileMark Model { get; } = new("model", """\{\s*"format": ?\d+,.*"(loss|outputs|parameters)":""");

    /// <summary>The summary of a run or a sweep, or the status that an export writes in its place.</summary>
    public static FileMark Summary { get; } = new("summary", """\{\s*("name":.*"outcome":|"healthy":)""");

    public static FileMark Page { get; } = new("report", "<!DOCTYPE html>.* · Gossip</title>");

    /// <summary>SVG, or PNG and PDF as Skia writes them.</summary>
    public static FileMark Picture { get; } = new("picture", """<svg [^>]*class="figure"|.PNG.{20,50}sBIT.{8,16}sRGB|%PDF.{0,99}\(Skia""");

    public static FileMark Plan { get; } = new("plan", """\{\s*"format": ?\d+,\s*"objective":""");

    public static FileMark Weights { get; } = new("table of weights", "round,i,j,w\n");

    public static FileMark Links { get; } =
        new("design", "(# assumed times[^\n]*\n)?(# times in gradients [^\n]*\n)?(source,target,rate,time|# i j rate time)\n");

    public static FileMark DesignSweep { get; } = new("sweep", "# Designed links ");

    public static FileMark GraphMl { get; } = new("graph", """<\?xml [^>]*>\s*<graphml [^>]*>\s*<key id="rate" """);

    public static FileMark Dot { get; } = new("graph", @"graph \{\n  node \[shape=circle\]\n");

    public static FileMark Predictions { get; } = new("table of predictions", "\"?prediction");

    public static FileMark Onnx { get; } = new("model", "\b.\u0012\u0006gossip");

    /// <summary>What a process records of its gradients and exchanges, or of its terms as the server.</summary>
    public static FileMark Events { get; } = new("record of events", @"time,event,i,j\r?\n|term,\d+,\d+,\d+,\.\n");

    /// <summary>A table whose first line begins in one of these ways.</summary>
    public static FileMark Table(params string[] headers) => new("table", string.Join('|', headers));

    /// <summary>The beginning of a file, which its writer may keep open; empty where there is no file, or a device or a pipe.</summary>
    public static string Head(string path, int most = 16_384)
    {
        FileInfo file = new(path);
        if (
            (file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true)) is not FileInfo { Exists: true, Length: > 0 }
        )
            return "";
        using StreamReader text = new(DiskFile.OpenRead(path));
        char[] head = new char[Math.Min(text.BaseStream.Length, most)];
        return new(head, 0, text.ReadBlock(head));
    }

    /// <summary>Whether a file has this mark.</summary>
    public bool IsOn(string path) => Regex.IsMatch(Head(path), $@"\A(?:{Pattern})", RegexOptions.Singleline);

    /// <summary>Whether nothing of the user's is lost with a file: it has this mark, or no content, as after a crash.</summary>
    public bool Admits(string path) => Head(path).Trim('\0').Length == 0 || IsOn(path);
}

namespace Gossip.Runs.Drawing;

/// <summary>What all pages have around what they tell.</summary>
internal static class PageFrame
{
    /// <summary>The head, to the beginning of the body.</summary>
    public static void Begin(Markup page, string title) => page.Add($"""
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8"/>
        <meta name="viewport" content="width=device-width,initial-scale=1"/>
        <meta name="color-scheme" content="light dark"/>
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:"/>
        <link rel="icon" href="data:,"/>
        <title>{title} · Gossip</title>
        <style>
        {Markup.Of(Theme.ForPage())}{Markup.Of(PageStyle.Css)}
        </style>
        </head>
        <body>
        """);

    /// <summary>The foot, after all else.</summary>
    public static void End(Markup page)
    {
        page.Add($"<footer>Written by gossip {typeof(PageFrame).Assembly.GetName().Version?.ToString(3)}. This page is one file and needs no network.</footer>");
        page.Add($"</body>\n</html>");
    }

    /// <summary>The sentence below the title, behind a sign in the colour of its grade.</summary>
    public static void Outcome(Markup page, Grade grade, string words)
    {
        (string style, string sign) = grade switch
        {
            Grade.Failed => ("outcome failed", PageStyle.Cross),
            Grade.Unfinished => ("outcome unfinished", PageStyle.Pause),
            Grade.Missed => ("outcome missed", PageStyle.Cross),
            _ => ("outcome", PageStyle.Tick),
        };
        page.Add($"<p class=\"{style}\">{Markup.Of(sign)}<span>{(grade == Grade.Missed ? "Target missed: " : "")}{words}</span></p>");
    }

    /// <summary>A table whose rows begin with their names.</summary>
    public static void Table(Markup page, IEnumerable<string> heads, IEnumerable<string[]> rows)
    {
        page.Add($"<div class=\"scroll\" tabindex=\"0\"><table class=\"numbers\"><thead><tr>");
        foreach (string head in heads) page.Add($"<th scope=\"col\">{head}</th>");
        page.Add($"</tr></thead><tbody>");
        foreach (string[] cells in rows)
        {
            page.Add($"<tr><th scope=\"row\">{cells[0]}</th>");
            foreach (string cell in cells.Skip(1)) page.Add($"<td>{cell}</td>");
            page.Add($"</tr>");
        }
        page.Add($"</tbody></table></div>");
    }

    /// <summary>A large figure.</summary>
    public static void Tile(Markup page, string label, string value) => page.Add($"<div><dt>{label}</dt><dd>{value}</dd></div>");
}

/// <summary>How well a run or a sweep has ended.</summary>
internal enum Grade
{
    Good,
    Missed,
    Unfinished,
    Failed,
}

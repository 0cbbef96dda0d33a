namespace Gossip.Runs.Drawing;

/// <summary>The svg element around a figure.</summary>
internal static class Picture
{
    /// <summary>A file of its own: brings its style, its background and its size along.</summary>
    /// <param name="width">Its width in the units of the drawing.</param>
    /// <param name="height">Its height.</param>
    /// <param name="title">What it is called.</param>
    /// <param name="description">What a reader who does not see it should know.</param>
    /// <param name="inside">What is drawn.</param>
    /// <param name="millimetres">The width on paper, where the colours are the light ones everywhere; null for screens.</param>
    public static string Whole(double width, double height, string title, string description, Markup inside, double? millimetres = null)
    {
        Markup svg = new();
        (double across, double down, string unit) = millimetres is { } paper ? (paper, paper * height / width, "mm") : (width, height, "");
        svg.Add($"<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"figure\" viewBox=\"0 0 {width} {height}\" width=\"{across}{unit}\" height=\"{down}{unit}\" role=\"img\" aria-labelledby=\"title desc\">");
        svg.Add($"<title id=\"title\">{title}</title><desc id=\"desc\">{description}</desc>");
        svg.Add($"<style>{Markup.Of(millimetres is null ? Theme.ForPicture() : Theme.ForPaper())}</style>");
        svg.Add($"<rect class=\"paper\" width=\"{width}\" height=\"{height}\"/>{inside}</svg>");
        return svg.ToString();
    }

    /// <summary>A part of a page that has the style: as wide as its place.</summary>
    public static Markup ForPage(double width, double height, string description, Markup inside) => new Markup()
        .Add($"<svg class=\"figure\" viewBox=\"0 0 {width} {height}\" style=\"max-width:{1.25 * width}px\" role=\"img\" aria-label=\"{description}\">{inside}</svg>");

    /// <summary>A name that fits into a picture, or over it.</summary>
    public static string Short(string name, int most = 48) => name.Length <= most ? name : name[..(most - 1)] + "…";
}

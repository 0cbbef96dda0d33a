using System.Globalization;

namespace Gossip.Tests;

/// <summary>A table for least squares whose ten sites differ in size and level. Site 0 has more than half of the rows.</summary>
internal static class UnequalSites
{
    /// <summary>The columns are site, a, b, one and y.</summary>
    public static string Csv { get; } = "site,a,b,one,y\n" + string.Concat(Enumerable.Range(0, 400).Select(Line));

    /// <summary>The pooled fit by <c>numpy.linalg.lstsq</c>.</summary>
    public static double[] Fit => [1.015995234467, -0.660728935393, 0.631369861017];

    private static string Line(int row)
    {
        int site = row < 220 ? 0 : 1 + (int)(9 * Math.Pow((row - 220) / 180.0, 2));
        double a = (row * 37 % 41 - 20) / 16.0;
        double b = (row * 11 % 29 - 14 + site) / 8.0;
        double y = a - b / 2 + (4 - site) / 4.0 + (row * 5 % 13 - 6) / 16.0;
        return string.Create(CultureInfo.InvariantCulture, $"{site},{a},{b},1,{y}\n");
    }
}

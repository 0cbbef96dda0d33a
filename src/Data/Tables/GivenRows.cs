using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives;

/// <summary>A node's table as arrays. It is read like a file of numbers whose last column is the target, and NaN is a missing value.</summary>
/// <param name="Features">An array for each row, all of one length. They are copied when the node is made, and never changed.</param>
/// <param name="Targets">The label or the number to predict, for each row.</param>
public sealed record GivenRows(IReadOnlyList<double[]> Features, IReadOnlyList<double> Targets)
{
    internal const string Title = "the given rows";

    /// <summary>The names of the features and then of the target, as in the header of a file; null for a table without names.</summary>
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The node that has the rows; null at a site, which learns its node later.</summary>
    internal int? Node { get; init; }

    /// <summary>What stands for the path of a file.</summary>
    internal string Name => Node is null ? Title : $"{Title} of node {Node}";

    internal static bool IsName(string? path) => path?.StartsWith(Title, StringComparison.Ordinal) == true;

    /// <summary>A copy that the caller cannot change.</summary>
    /// <exception cref="InputException">The arrays do not make a table.</exception>
    internal GivenRows Copy()
    {
        if (Features is not [{ Length: > 0 and var features }, ..])
            throw InputException.At(Name, "no numbers", "a row with at least one feature");
        if (Targets.Count != Features.Count)
            throw InputException.At(Name, $"{Targets.Count} targets", $"{Features.Count}, one for each row");
        if (Columns is not null && Columns.Count != features + 1)
            throw InputException.At(Name, $"{Columns.Count} names of columns", $"{features + 1}: those of the features, and of the target");
        Capacity.Require(Features.Count, features + 1, Name);
        foreach ((int k, double[] row) in Features.Index())
        {
            if (row?.Length != features)
                throw InputException.At($"{Name}, record {k + 1}", $"{row?.Length ?? 0} features", $"{features}, as in the first row");
            if (double.IsInfinity(Targets[k]) || Array.Exists(row, double.IsInfinity))
                throw InputException.At($"{Name}, record {k + 1}", "an infinite number", "a finite number");
        }
        return this with { Features = [.. Features.Select(row => row.ToArray())], Targets = [.. Targets], Columns = Columns?.ToArray() };
    }

    /// <summary>The cells, with each target behind its features.</summary>
    internal RawData Read()
    {
        int width = Features[0].Length + 1;
        double[] cells = new double[Features.Count * width];
        foreach ((int k, double[] row) in Features.Index())
        {
            row.CopyTo(cells, k * width);
            cells[(k + 1) * width - 1] = Targets[k];
        }
        Numbers<double> numbers = new(cells);
        return new(Name, Columns?.ToArray(), width, numbers, null) { HasGaps = numbers.HasGaps };
    }

    /// <summary>The SHA-256 of all names and numbers.</summary>
    internal byte[] Hash()
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(string.Join('\n', Columns ?? [])));
        foreach (double[] row in Features.Append([.. Targets]))
            hash.AppendData(MemoryMarshal.AsBytes(row.AsSpan()));
        return hash.GetHashAndReset();
    }
}

namespace Gossip.Objectives;

/// <summary>Columns of a file, each by its name or its number from 1 on.</summary>
public sealed record ColumnNames(params IReadOnlyList<string> Names)
{
    /// <summary>One column; null for none that is named.</summary>
    public static implicit operator ColumnNames?(string? name) => name is null ? null : new([name]);

    /// <inheritdoc/>
    public bool Equals(ColumnNames? other) => other is not null && Names.SequenceEqual(other.Names);

    /// <inheritdoc/>
    public override int GetHashCode() => Names.Count;

    /// <inheritdoc/>
    public override string ToString() => string.Join(", ", Names);
}

using System.Collections;

namespace Gossip.Data.Tables;

/// <summary>x1, x2, …: the names of columns that have none, made when they are asked for, since there may be millions.</summary>
internal sealed class NumberedNames(int count) : IReadOnlyList<string>
{
    public int Count => count;

    public string this[int index] => $"x{index + 1}";

    public IEnumerator<string> GetEnumerator() => Enumerable.Range(0, count).Select(k => this[k]).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

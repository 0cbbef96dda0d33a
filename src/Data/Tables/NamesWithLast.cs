using System.Collections;

namespace Gossip.Data.Tables;

/// <summary>Some names followed by one more, without a copy: sparse rows may have millions of columns.</summary>
internal sealed class NamesWithLast(IReadOnlyList<string> names, string last) : IReadOnlyList<string>
{
    public int Count => names.Count + 1;

    public string this[int index] => index == names.Count ? last : names[index];

    public IEnumerator<string> GetEnumerator() => names.Append(last).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

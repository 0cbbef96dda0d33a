using System.Text;
using Gossip.Objectives.Streams;

namespace Gossip.Serving;

/// <summary>
/// Walks over the rows of a body: objects of JSON that follow each other or stand in arrays, on one line each or indented. It also finds
/// the end of a row that is no JSON, so that the next one can be read.
/// </summary>
internal ref struct JsonRows(ReadOnlySpan<byte> body)
{
    private bool _followsRow;

    /// <summary>Whether an array of rows has been opened, and not closed.</summary>
    public bool IsInArray { get; private set; }

    /// <summary>The bytes from the start of the present row to the end of the body.</summary>
    public ReadOnlySpan<byte> Rest { get; private set; } =
        body[(body.StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0)..];

    /// <summary>The line on which the present row starts.</summary>
    public long Line { get; private set; } = 1;

    /// <summary>The rows of a body.</summary>
    public static int Count(ReadOnlySpan<byte> body)
    {
        int count = 0;
        for (JsonRows rows = new(body); rows.MoveToRow(); rows.Skip(rows.MeasureRow()))
            count++;
        return count;
    }

    /// <summary>Skips what stands between rows. Returns whether another row follows.</summary>
    public bool MoveToRow()
    {
        for (; Rest is [var next, .. var after]; Skip(1))
        {
            if (next == '[' && after.TrimStart(LineReader.WhiteSpace) is [(byte)'{' or (byte)']', ..])
                IsInArray = true;
            else if (next == ']' && IsInArray)
                IsInArray = false;
            else if (!(next == ',' && _followsRow) && !LineReader.WhiteSpace.Contains(next))
                return _followsRow = true;
        }
        return false;
    }

    public void Skip(int length)
    {
        Line += Rest[..length].Count((byte)'\n');
        Rest = Rest[length..];
    }

    /// <summary>The length of the present row, by its brackets alone. A broken row ends where a line opens another object.</summary>
    public readonly int MeasureRow()
    {
        (int depth, bool isInText) = (0, false);
        for (int k = 0; k < Rest.Length; k++)
        {
            switch ((char)Rest[k])
            {
                case '\n' when depth <= 0 || Rest[(k + 1)..] is [(byte)'{', ..]:
                    return k;
                case '\\' when isInText && Rest[(k + 1)..] is not [(byte)'\n', ..]:
                    k++;
                    break;
                case '"' or '\n':
                    isInText = !isInText && Rest[k] == '"';
                    break;
                case ',' or ']' when !isInText && IsInArray && depth <= 0:
                    return Math.Max(1, k);
                case '{' or '[' when !isInText:
                    depth++;
                    break;
                case '}' or ']' when !isInText:
                    if (--depth == 0 && Rest[0] == '{')
                        return k + 1;
                    break;
            }
        }
        return Rest.Length;
    }
}

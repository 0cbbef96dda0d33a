using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="OperatorCommand"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Order
{
    public static readonly Order Pause = Gossip.Nodes.Live.OperatorCommand.Pause;

    public static readonly Order Resume = Gossip.Nodes.Live.OperatorCommand.Resume;

    public static readonly Order Stop = Gossip.Nodes.Live.OperatorCommand.Stop;

    private readonly OperatorCommand _present;

    public Order(string Word, string Rates = "") => _present = new(Word, Rates);

    private Order(OperatorCommand present) => _present = present;

    public string Rates
    {
        get => _present.Rates;
        init => _present = _present with { Rates = value };
    }

    public string Word
    {
        get => _present.Word;
        init => _present = _present with { Word = value };
    }

    public static IReadOnlyList<string> Words => Gossip.Nodes.Live.OperatorCommand.Words;

    public static Order Rate(RateOrder rates) => Gossip.Nodes.Live.OperatorCommand.Rate(rates);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator OperatorCommand?(Order? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Order?(OperatorCommand? present) => present is null ? null : new(present);
}

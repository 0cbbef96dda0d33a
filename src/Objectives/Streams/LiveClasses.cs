using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>
/// The labels of the classes of a live stream: numbers from 0, a given list, or texts in the order in which they first come. The first label
/// decides between numbers and texts. For several threads.
/// </summary>
internal sealed class LiveClasses
{
    private readonly Lock _gate = new();
    private readonly bool _takesNew;
    private readonly IReadOnlyList<string> _numbers;

    /// <summary>The texts so far; empty where labels are numbers, and null before that is known.</summary>
    private volatile string[]? _texts;

    /// <param name="kind">Signs or classes.</param>
    /// <param name="count">The number of classes.</param>
    /// <param name="given">Their labels; null where nobody has listed them.</param>
    /// <param name="takesNew">Whether texts may name the classes as they come. Nodes on a graph would each find another order.</param>
    public LiveClasses(Labels kind, int count, IReadOnlyList<string>? given, bool takesNew)
    {
        (Kind, _numbers, _takesNew) = (kind, FeatureMap.Names(kind, count), takesNew && given is null);
        bool areNumbers = given is ["-1", "1"] && kind == Labels.Signs || given?.SequenceEqual(_numbers) == true;
        _texts = areNumbers ? [] : given?.ToArray();
    }

    public Labels Kind { get; }

    /// <summary>Whether labels are names, and not the numbers of the classes.</summary>
    public bool AreTexts => _texts is [_, ..];

    /// <summary>The label of each class. A class that has not come yet is called by its number.</summary>
    public IReadOnlyList<string> Names =>
        _texts is not [_, ..] texts ? _numbers
        : texts.Length == _numbers.Count ? texts
        : [.. texts, .. _numbers.Skip(texts.Length).Select(number => $"class {number}")];

    /// <summary>The texts that have named classes as they came.</summary>
    private IReadOnlyList<string> Learned => _takesNew ? _texts ?? [] : [];

    /// <summary>Completes "expected …" for a label that <see cref="TargetOf"/> has refused.</summary>
    public string Expected =>
        AreTexts
            ? $"one of the labels {WordList.Of(_texts!, 10)}"
            : $"the number of a class, from 0 to {_numbers.Count - 1}; or list the labels, as in problem.stream.labels: [ham, spam]";

    /// <summary>Whether a label that is a number stands for the class of that number. From then on, texts name no classes.</summary>
    public bool TakesNumber()
    {
        if (_texts is null)
            lock (_gate)
                _texts ??= [];
        return !AreTexts;
    }

    /// <summary>The loss's target for a label; null for a label of no class.</summary>
    public double? TargetOf(string label)
    {
        int place = PlaceOf(label);
        if (place < 0 && _takesNew)
            place = Add(label);
        return place < 0 ? null
            : Kind == Labels.Signs ? 2 * place - 1
            : place;
    }

    /// <summary>Writes <see cref="Learned"/>.</summary>
    public void Save(BinaryWriter to)
    {
        IReadOnlyList<string> learned = Learned;
        to.Write(learned.Count);
        foreach (string text in learned)
            to.Write(text);
    }

    /// <summary>Goes on after rounds, whose labels were the saved texts, or numbers where none were saved.</summary>
    public void Load(BinaryReader from, bool hasRounds)
    {
        string[] learned = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadString())];
        if (_takesNew && (hasRounds || learned.Length > 0))
            _texts = learned;
    }

    /// <summary>A label in the very spelling of a class comes first, since a stored model may have a class for each spelling.</summary>
    private int PlaceOf(string label)
    {
        string[] texts = _texts ?? [];
        int place = Array.FindIndex(texts, text => SameText.AreSame(text, label));
        return place >= 0 ? place : Array.FindIndex(texts, text => SameText.Compose(text) == SameText.Compose(label));
    }

    private int Add(string label)
    {
        lock (_gate)
        {
            bool hasRoom = _texts is null || (AreTexts && _texts.Length < _numbers.Count);
            if (PlaceOf(label) < 0 && hasRoom)
                _texts = [.. _texts ?? [], label];
            return PlaceOf(label);
        }
    }
}

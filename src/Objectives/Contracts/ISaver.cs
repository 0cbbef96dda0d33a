namespace Gossip.Objectives.Contracts;

/// <summary>An objective that may save a model in a form of its own.</summary>
internal interface ISaver : IObjective
{
    /// <summary>Writes x to files of a folder.</summary>
    void Save(ReadOnlySpan<double> x, string folder);
}

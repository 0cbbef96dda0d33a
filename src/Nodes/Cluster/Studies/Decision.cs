namespace Gossip.Nodes.Studies;

/// <summary>Something that the members of a study have settled.</summary>
/// <param name="Topic">What it is about; a study settles each topic once.</param>
/// <param name="Members">The names of the members that settled it, in their order.</param>
/// <param name="Value">The members' <see cref="Share"/>s, or the result of the study.</param>
internal sealed record Decision(string Topic, IReadOnlyList<string> Members, byte[] Value)
{
    /// <summary>The topic whose members are the <see cref="Roster"/>.</summary>
    public const string Sites = "sites";

    /// <summary>The last topic.</summary>
    public const string Result = "result";
}

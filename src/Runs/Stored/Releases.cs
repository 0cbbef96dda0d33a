namespace Gossip.Runs.Stored;

/// <summary>
/// Releases up to 0.8.0 numbered their rules by <i>editions</i>, and stored that number under the key <c>reading</c>.
/// Only the migrations of this folder know of them.
/// </summary>
internal static class Releases
{
    public const string Key = "reading";

    /// <summary>The edition of the releases that did not write the key yet.</summary>
    public const int First = 1;

    /// <summary>The edition of invitations that do not have the key.</summary>
    public const int OfFirstInvitations = 2;

    /// <summary>The only edition in which latest models had another state.</summary>
    public const int OfOtherLatestModels = 6;

    /// <summary>The first edition in which <c>d-sgd</c> was no name of <c>dgd</c>.</summary>
    public const int OfOwnDSgd = 7;

    /// <summary>The first edition in which the learners of a file had the state of today, on a graph.</summary>
    public const int OfPresentLearners = 7;

    /// <summary>The same for a learner that is alone, which also learns how far to trust its scores.</summary>
    public const int OfPresentLoneLearner = 8;

    /// <summary>The last edition, whose rules are those of today.</summary>
    public const int Last = 9;

    /// <summary>The release whose rules an edition had.</summary>
    public static string NameOf(int edition) => edition <= 2 ? "0.1.0" : $"0.{edition - 1}.0";
}

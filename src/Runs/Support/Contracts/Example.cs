namespace Gossip.Runs.Support.Contracts;

/// <summary>An experiment that breaks a rule: a plain one of a family, with changes as for <c>--set</c>.</summary>
/// <param name="Family">graph, server, learner or network.</param>
/// <param name="Changes">Each is <c>key=value</c>.</param>
internal sealed record Example(string Family, IReadOnlyList<string> Changes)
{
    /// <summary>DADAO on a ring.</summary>
    public static Example Graph(params string[] changes) => new("graph", changes);

    /// <summary>FedAvg with one server.</summary>
    public static Example Server(params string[] changes) => new("server", changes);

    /// <summary>One online learner on the rows of a file.</summary>
    public static Example Learner(params string[] changes) => new("learner", changes);

    /// <summary>A neural network that AD-PSGD trains on a ring.</summary>
    public static Example Network(params string[] changes) => new("network", changes);
}

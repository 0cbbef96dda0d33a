namespace Gossip.Methods;

/// <summary>The course of step sizes over a run: the key <c>shape</c> of every method that takes <c>decay</c>.</summary>
public abstract record ScheduleShape
{
    /// <summary>The factors on the step size, from 0 to 1, in one or more equal parts of the run. Throws <see cref="Core.InputException"/> for the user's mistakes.</summary>
    /// <param name="locate">Makes a path of the experiment file absolute.</param>
    public abstract IReadOnlyList<double> Factors(Func<string, string> locate);
}

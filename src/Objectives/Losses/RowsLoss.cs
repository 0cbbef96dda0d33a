using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives;

/// <summary>What a model of rows loses on them.</summary>
public abstract record RowsLoss
{
    /// <summary>The name in files.</summary>
    public string Name => Catalogue.NameOf(this);

    /// <summary>What targets are.</summary>
    public virtual Labels Labels => Labels.Numbers;

    /// <summary>Whether it is curved everywhere, so that its μ depends on the rows; else μ is l2.</summary>
    public virtual bool IsCurved => false;

    /// <summary>φ of so many predictions, for a loss that follows from a few formulas; null for others.</summary>
    internal virtual PredictionLoss? OfPredictions(int outputs) => null;

    /// <summary>What a prediction says of a target that is a number.</summary>
    public virtual ResponseFunction Response => ResponseFunction.Identity;

    /// <summary>Whether a constant that is added to a target moves only the intercept of the best model, by as much.</summary>
    internal bool FollowsShifts => this is SquareLoss or MultiOutputLoss or Huber;

    /// <summary>The names of those that take several targets a row.</summary>
    internal static IEnumerable<string> Several => Catalogue.Of<RowsLoss>().Select(choice => choice.Name).Where(name => Named(name).Labels == Labels.Vectors);

    /// <summary>The loss of a name, with its usual keys.</summary>
    public static RowsLoss Named(string name) => (RowsLoss)Catalogue.Of<RowsLoss>().Single(choice => choice.Name == name).Make(_ => null);

    /// <summary>Its mean over rows, and (l2/2)|x|².</summary>
    /// <param name="data">The rows, all columns being features.</param>
    /// <param name="l2">l2.</param>
    /// <param name="classes">C, where labels are classes; or how many targets a row has, where it may have several.</param>
    public abstract IFiniteSum Of(Table data, double l2, int classes);

    /// <summary>The same of one row at a time.</summary>
    public abstract RowLoss OfRow(int classes);
}

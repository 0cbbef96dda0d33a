using Gossip.Core;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Tests;

/// <summary>Every loss in the shapes that take different paths: small, odd, more than a block, wide, by rows.</summary>
internal static class Losses
{
    public static TheoryData<string> Names => [.. All.Keys];

    /// <summary>And every one that a file can name.</summary>
    public static readonly IReadOnlyDictionary<string, Func<ITwiceDifferentiable>> All = new Dictionary<string, Func<ITwiceDifferentiable>>(
        Catalogue.Of<RowsLoss>().Where(choice => RowsLoss.Named(choice.Name) is not CoxLoss).Select(choice => KeyValuePair.Create($"{choice.Name}, usual keys", () => Usual(RowsLoss.Named(choice.Name)))))
    {
        ["least squares 100x10"] = () => new LeastSquares(Some.Table(100, 10), 0.1),
        ["least squares 7x3"] = () => new LeastSquares(Some.Table(7, 3)),
        ["least squares 60x45"] = () => new LeastSquares(Some.Table(60, 45), 0.3),
        ["least squares 30x61, two passes"] = () => new LeastSquares(Some.Table(30, 61), 0.3),
        ["logistic 100x10"] = () => new Logistic(Some.Table(100, 10, 2), 0.1),
        ["logistic 1x1"] = () => new Logistic(Some.Table(1, 1, 2), 0.1),
        ["logistic 1203x7"] = () => new Logistic(Some.Table(1203, 7, 2), 0.01),
        ["logistic 37x150, by rows"] = () => new Logistic(Some.Table(37, 150, 2), 0.2),
        ["softmax 50x6, 4 classes"] = () => LinearClassifier.OfSoftmax(Some.Table(50, 6, 4), 4, 0.1),
        ["softmax 13x9, 3 classes"] = () => LinearClassifier.OfSoftmax(Some.Table(13, 9, 3), 3, 0.1),
        ["three targets, 100x10"] = () => new LeastSquares(Some.Targets(100, 10, 3), 0.1),
        ["two targets, 20x45, by rows"] = () => new LeastSquares(Some.Targets(20, 45, 2), 0.3),
        ["quadratic"] = () => new Quadratic(2.5, Some.Point(11, seed: 5).AsSpan(0, 11)),
    };

    private static ITwiceDifferentiable Usual(RowsLoss loss)
    {
        const int Classes = 4;
        return (ITwiceDifferentiable)loss.Of(Some.Table(50, 6, loss.Labels switch { Labels.Numbers => 0, Labels.Signs => 2, _ => Classes }), 0.1, Classes);
    }
}

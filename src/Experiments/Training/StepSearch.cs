using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Objectives;

namespace Gossip.Experiments.Training;

/// <summary>Finds the step size of a network by short trials, a factor of two apart, which a sample of all rows judges.</summary>
internal sealed class StepSearch
{
    /// <summary>Gradients of a node in a trial.</summary>
    public const int Gradients = 100;

    private const int MostTrials = 16, Rows = 2000;
    private readonly Dictionary<double, double> _losses = [];
    private readonly Problem _problem;
    private readonly IObjective? _sample;

    public StepSearch(Setup setup)
    {
        _problem = setup.Data!;
        _sample = NetworkModels.Pool(_problem, Rows);
        Start = new double[Padding.Of(_problem.Dimension)];
        using Runnable begun = setup.Begin();
        begun.Model.CopyTo(Start, 0);
    }

    /// <summary>The first model, padded.</summary>
    public double[] Start { get; }

    /// <summary>How many trials there were.</summary>
    public int Trials => _losses.Count;

    /// <summary>The step size whose trial ends lower than those of its two neighbours; half of it where that is not safe. Null where none lowers the loss.</summary>
    /// <param name="trial">The model after a trial with a step size.</param>
    /// <param name="isLonger">Whether the run is longer than a trial, and so has more chances to fail.</param>
    /// <param name="isNormalised">Whether steps do not follow the length of gradients, as Adam's.</param>
    public double? Find(Func<double, double[]> trial, bool isLonger, bool isNormalised = false)
    {
        double start = LossOf(Start), γ = isNormalised ? 0.004 : First(start);
        while (Trials < MostTrials && !(Loss(γ) < start)) γ /= 4;
        if (!(Loss(γ) < start)) return null;
        double factor = Loss(2 * γ) < Loss(γ) ? 2 : 0.5;
        while (Trials < MostTrials && Loss(factor * γ) < Loss(γ)) γ *= factor;
        bool bearsTwice = start - Loss(2 * γ) > 0.8 * (start - Loss(γ));
        return bearsTwice || !isLonger ? γ : γ / 2;

        double Loss(double step) => _losses.TryGetValue(step, out double known) ? known : _losses[step] = LossOf(trial(step));
    }

    /// <summary>0.1, or below Polyak's step f/|g|². Far longer steps kill a network, and all such trials end alike.</summary>
    private double First(double loss)
    {
        double[] g = new double[Start.Length];
        _problem.Objectives[0].Gradient(Start, 0, g);
        double halvings = Math.Ceiling(Math.Log2(0.1 * Vectors.Dot(g, g) / Math.Abs(loss)));
        return halvings is > 0 and < 100 ? Math.ScaleB(0.1, -(int)halvings) : 0.1;
    }

    private double LossOf(double[] x) => _sample?.Value(x) ?? _problem.Value(x);
}

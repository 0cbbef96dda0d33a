using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Runs.Building;

namespace Gossip.Runs.Running;

/// <summary>Finds the step size of a network by short trials, a factor of two apart, which a sample of all rows judges.</summary>
internal sealed class StepSearch
{
    /// <summary>Gradients of a node in a trial.</summary>
    public const int Gradients = 100;

    /// <summary>How many models a <see cref="Training"/> shows.</summary>
    public const int Looks = 20;

    private const int MostTrials = 16, MostRehearsals = 6, Rows = 2000;

    /// <summary>In lengths of a trial: a rehearsal is the beginning of the run, or of a shorter one where that is very long.</summary>
    private const int Rehearsed = 5, LongestRun = 20;
    private readonly Dictionary<double, double> _losses = [];
    private readonly Problem _problem;
    private readonly IObjective? _sample;

    /// <summary>At too long a step, a mean of latest models does not fail for good, but its loss has short spikes.</summary>
    private readonly bool _mindsSpikes;

    /// <summary>A search that judges by the rows of all nodes but the <paramref name="unheard"/> ones, whose loss no step size can lower.</summary>
    public StepSearch(Setup setup, IEnumerable<int>? unheard = null)
    {
        _mindsSpikes = setup.Experiment.Profile.KeepsLatestModels;
        Problem all = setup.Data!;
        int[] heard = [.. Enumerable.Range(0, all.Nodes).Except(unheard ?? [])];
        _problem = heard.Length == 0 || heard.Length == all.Nodes ? all : new([.. heard.Select(node => all.Objectives[node])]);
        _sample = setup.Experiment.Problem.Network is null ? null : NetworkModels.Pool(_problem, Rows);
        Start = new double[Padding.Of(_problem.Dimension)];
        using Runnable begun = setup.Begin();
        begun.Model.CopyTo(Start, 0);
    }

    /// <summary>The first model, padded.</summary>
    public double[] Start { get; }

    /// <summary>The models after each of <see cref="Looks"/> equal parts of the time <paramref name="until"/>, in a run of a <paramref name="length"/>.</summary>
    public delegate IEnumerable<double[]> Training(double step, double length, double until);

    /// <summary>How many trials there were, rehearsals among them.</summary>
    public int Trials { get; private set; }

    /// <summary>
    /// The step size whose trial ends lower than those of its two neighbours; null where none lowers the loss. Short trials favour steps that
    /// fail later, when the loss has grown sharp. So for a longer run it is halved until the loss of a rehearsal stays down.
    /// </summary>
    /// <param name="train">Trains from <see cref="Start"/>.</param>
    /// <param name="trial">The length of a trial.</param>
    /// <param name="run">That of the run, which is no less, and may be infinite.</param>
    /// <param name="isNormalised">Whether steps do not follow the length of gradients, as Adam's.</param>
    public double? Find(Training train, double trial, double run, bool isNormalised = false)
    {
        double start = LossOf(Start), γ = isNormalised ? 0.004 : First(start);
        while (Trials < MostTrials && !(Loss(γ) < start)) γ /= 4;
        if (!(Loss(γ) < start)) return null;
        double factor = Loss(2 * γ) < Loss(γ) ? 2 : 0.5;
        while (Trials < MostTrials && Loss(factor * γ) < Loss(γ)) γ *= factor;
        if (run == trial) return γ;
        bool bearsTwice = start - Loss(2 * γ) > 0.8 * (start - Loss(γ));
        if (!bearsTwice) γ /= 2;
        for (int k = 0; k < MostRehearsals && !Lasts(γ); k++) γ /= 2;
        return γ;

        bool Lasts(double step) => StaysDown(start, Loss(step), Try(step, Math.Min(run, LongestRun * trial), Math.Min(run, Rehearsed * trial)).Select(LossOf), _mindsSpikes);

        double Loss(double step) => _losses.TryGetValue(step, out double known) ? known : _losses[step] = LossOf(Try(step, trial, trial).Last());

        IEnumerable<double[]> Try(double step, double length, double until)
        {
            Trials++;
            return train(step, length, until);
        }
    }

    /// <summary>Whether losses never give back a third of all that is gained from the <paramref name="start"/>, nor end so far above that of a short <paramref name="trial"/>.</summary>
    /// <remarks>A spike is a rise by half of the least loss so far, which gives back a fortieth of the gain.</remarks>
    internal static bool StaysDown(double start, double trial, IEnumerable<double> losses, bool mindsSpikes = false)
    {
        double least = start, last = start, relapse = 0;
        foreach (double loss in losses)
        {
            if (!double.IsFinite(loss)) return false;
            if (mindsSpikes && loss - least > Math.Max(Math.Abs(least) / 2, (start - least) / 40)) return false;
            (least, last, relapse) = (Math.Min(least, loss), loss, Math.Max(relapse, loss - least));
        }
        return Math.Max(relapse, last - trial) < (start - Math.Min(least, trial)) / 3;
    }

    /// <summary>0.1, or below Polyak's step f/|g|². Far longer steps kill a network, and all such trials end alike.</summary>
    private double First(double loss)
    {
        double[] g = new double[Start.Length];
        _problem.Objectives[0].Gradient(Start, 0, g);
        double halvings = Math.Ceiling(Math.Log2(0.1 * Vectors.Dot(g, g) / Math.Abs(loss)));
        return halvings is > 0 and < 100 ? Math.ScaleB(0.1, -(int)halvings) : 0.1;
    }

    private double LossOf(double[] x) => _sample?.Value(x) ?? _problem.Value([.. x, .. new double[Start.Length - x.Length]]);
}

using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Building;

/// <summary>
/// Holds a user's gradient against the value, μ and L, by short steps from one point. A fault of the code shows alike at two lengths
/// of the step. Rounding, noise and kinks do not, so they raise no alarm.
/// </summary>
internal sealed class GradientCheck
{
    /// <summary>So many draws must give the same gradient before it counts as exact.</summary>
    private const int Draws = 24;

    /// <summary>The objectives with a warning. Each run wraps the user's code in objectives of its own.</summary>
    private static readonly ConditionalWeakTable<IObjective, object?> s_failed = [];

    private readonly IUserObjective _f;
    private readonly double[] _x;
    private readonly double[] _g;
    private readonly double _h;

    private GradientCheck(IUserObjective f, double[] x)
    {
        (_f, _x) = (f, x);
        _g = GradientAt(x);
        _h = 1e-3 * Math.Max(1, x.Max(Math.Abs));
    }

    /// <summary>A warning if some objectives fail. Private runs are not checked, since the warning would tell of their rows.</summary>
    /// <remarks>A member of a pool names the <paramref name="nodes"/> of the objectives, and checks each of them only once.</remarks>
    public static List<string> Warnings(
        Experiment experiment,
        IEnumerable<IObjective> objectives,
        double[]? start,
        IReadOnlyList<int>? nodes = null
    )
    {
        List<string> faults = [];
        KeptParts kept = nodes is [_, ..] ? experiment.Kept : KeptParts.None;
        foreach ((int k, IObjective objective) in objectives.Index())
        {
            if (experiment.Privacy is not null || objective is not IUserObjective f || f is ProgramObjective { IsOfTorch: true })
                continue;
            (double μ, double l) = (experiment.Problem.Mu ?? f.Mu, experiment.Problem.L ?? f.L);
            if (kept.Probed("faults", nodes?.ElementAtOrDefault(k) ?? k, () => FaultOf(f, start, μ, l)) is not { } fault)
                continue;
            s_failed.AddOrUpdate(f, null);
            faults.Add($"{f.Place}: {fault}");
        }
        string further = faults.Count > 1 ? $" ({faults.Count} objectives fail this check)" : "";
        return [.. faults.Take(1).Select(first => $"{first}{further}; the result may be wrong, and has no error bound")];
    }

    /// <summary>Whether a user's gradient differs between draws by more than rounding, as that of a minibatch does.</summary>
    public static bool IsNoisy(IObjective objective, double[]? start)
    {
        if (objective is not IUserObjective f)
            return false;
        double[] x = ObjectiveProbe.Point(f, start, ObjectiveProbe.Near);
        double[][] gradients = [new double[x.Length], new double[x.Length], new double[x.Length]];
        foreach ((int draw, double[] gradient) in gradients.Index())
            f.ProbeGradient(x, draw, gradient);
        return gradients.Any(other => Vectors.SquaredDistance(other, gradients[0]) > 1e-10 * Vectors.Dot(other, other));
    }

    /// <summary>Whether an objective has got a warning.</summary>
    public static bool HasFailed(IObjective f) => s_failed.TryGetValue(f, out _);

    /// <summary>What is wrong with an <see cref="IUserObjective"/>; null where nothing shows.</summary>
    public static string? FaultOf(IObjective f, double[]? start, double μ, double l)
    {
        foreach (double distance in (double[])[ObjectiveProbe.Far, ObjectiveProbe.Near])
        {
            GradientCheck check = new((IUserObjective)f, ObjectiveProbe.Point(f, start, distance));
            if (check.IsExact(draws: 1) && check.Fault(μ, l) is { } fault)
                return check.IsExact(Draws) ? fault : null;
        }
        return null;
    }

    private static bool AreAlike(double a, double b) => Math.Abs(a - b) <= 0.1 * Math.Min(Math.Abs(a), Math.Abs(b));

    private static double[] Unit(double[] v)
    {
        double length = Vectors.Norm(v);
        return Array.ConvertAll(v, each => each / length);
    }

    private string? Fault(double μ, double l)
    {
        double value = _f.ProbeValue(_x);
        double[] fixedDirection = Unit([.. _x.Select((_, k) => k < _f.Dimension ? Math.Cos(1 + 2.0 * k) : 0)]);
        foreach (double[] v in (double[][])[fixedDirection, Unit(_g)])
        {
            double[] change = Change(v, _h);
            // One step of the power method turns v toward the largest curvature.
            double[] steeper = Unit(change);
            string? fault = FaultOfSlope(v, change, value) ?? FaultOfCurvature(v, change, μ, l);
            fault ??= double.IsFinite(l) && _f.Dimension > 1 ? FaultOfCurvature(steeper, Change(steeper, _h), μ, l) : null;
            if (fault is not null || _f.Dimension == 1)
                return fault;
        }
        return null;
    }

    private string? FaultOfSlope(double[] v, double[] change, double value)
    {
        double excess = Excess(v, change, value, _h);
        if (excess == 0 || _f.ProbeValue(_x) != value || !AreAlike(excess, Excess(v, Change(v, 3 * _h), value, 3 * _h)))
            return null;
        (string claimed, string found) = (NumberFormat.Number(Vectors.Dot(_g, v)), NumberFormat.Number(Vectors.Dot(_g, v) + excess));
        return $"its gradient gives the slope {claimed} where its values give {found}, so one of the two has a mistake";
    }

    /// <summary>The slope of the secant minus the mean slope of the gradients at its ends; 0 where a kink or rounding can explain that.</summary>
    private double Excess(double[] v, double[] change, double value, double h)
    {
        if (!double.IsFinite(value + v[0]))
            return 0;
        double secant = (_f.ProbeValue(Step(v, h)) - value) / h;
        double turn = Vectors.Dot(change, v);
        double excess = secant - (Vectors.Dot(_g, v) + turn / 2);
        double explained = Math.Abs(turn) + 1e-3 * Vectors.Norm(_g) + 5e-7 * Math.Abs(value) / h;
        return secant != 0 && Math.Abs(excess) > explained ? excess : 0;
    }

    private string? FaultOfCurvature(double[] v, double[] change, double μ, double l)
    {
        double curvature = Vectors.Norm(change) / _h;
        double rounding = 5e-7 * Vectors.Norm(_g) / _h;
        bool isOutside = curvature > 1.05 * l + rounding || curvature < 0.95 * μ - rounding;
        if (!isOutside || !AreAlike(curvature, Vectors.Norm(Change(v, _h / 100)) / (_h / 100)))
            return null;
        string bound = curvature > l ? $"L = {NumberFormat.Number(l)} is too small" : $"mu = {NumberFormat.Number(μ)} is too large";
        return $"its gradient shows the curvature {NumberFormat.Number(curvature)}, so {bound}";
    }

    private bool IsExact(int draws) =>
        Enumerable
            .Range(1, draws)
            .All(draw => Math.Sqrt(Vectors.SquaredDistance(GradientAt(_x, draw), _g)) <= ObjectiveProbe.Rounding * Vectors.Norm(_g));

    /// <summary>∇f(x + hv) − ∇f(x); NaN where v is no direction.</summary>
    private double[] Change(double[] v, double h)
    {
        if (!double.IsFinite(v[0]))
            return v;
        double[] change = GradientAt(Step(v, h));
        Vectors.Add(-1, _g, change);
        return change;
    }

    private double[] Step(double[] v, double h)
    {
        double[] y = [.. _x];
        Vectors.Add(h, v, y);
        return y;
    }

    private double[] GradientAt(double[] x, long draw = 0)
    {
        // Otherwise the vectors of all steps would pile up for a large model.
        LongVectors.Release(x.Length);
        double[] g = new double[x.Length];
        _f.ProbeGradient(x, draw, g);
        return g;
    }
}

namespace Gossip.Sdp.InteriorPoint;

/// <summary>The interior-point method on a thread of its own, so that a request to stop is heard at once.</summary>
internal static class InteriorPointRun
{
    /// <summary>The iterate with the least gap, why there is no better one, and that gap.</summary>
    /// <exception cref="OperationCanceledException">asked to stop before the first bound</exception>
    public static (Solution Solution, Termination End, int Iterations, double Gap) Of(Formulation form, SolverOptions options)
    {
        // rates for the busiest node lose a digit when they are made feasible
        InteriorPointMethod method = new(form, options.Gap / (form is TimeForm ? 20 : 2), options.MaxIterations);
        Solution solution = form.Copy();
        bool hasBound = false;
        Termination end = Termination.Stopped;
        try
        {
            end = Task.Run(() => method.Run(() =>
            {
                options.Stop.ThrowIfCancellationRequested();
                (solution, hasBound) = (form.Copy(), true);
                double value = Math.Abs(form.Value);
                options.Progress?.Invoke(new(method.Iterations, value, form.Value < 0 ? value * (1 + method.Gap) : value * (1 - method.Gap), method.Gap));
            }), options.Stop).WaitAsync(options.Stop).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException) when (hasBound)
        {
            // a step may take long: it is left in the middle, and the best one before it is what there is
        }
        return (solution, end, method.Iterations, method.Gap);
    }
}

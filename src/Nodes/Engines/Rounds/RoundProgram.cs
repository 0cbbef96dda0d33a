using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Rounds;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>The rounds of a method compiled for vectors of one length.</summary>
internal sealed unsafe class RoundProgram : IDisposable
{
    private readonly AlignedBuffer _factors;
    private readonly Round[] _rounds;

    public RoundProgram(RoundMethod method, int padded, int stride)
    {
        _factors = new AlignedBuffer(8L * method.Rounds.Sum(round => round.Sum(RoundKernel.Count)));
        Dictionary<string, RoundKernel> kernels = [];
        double* next = _factors.Pointer;
        _rounds = [.. method.Rounds.Select(round => new Round([.. round.Select(Compile)]))];
        Messages = method.Rounds.SelectMany(round => round).Max(step => step.Takes.Length);

        Step Compile(RoundStep step)
        {
            string shape = RoundKernel.Shape(step);
            if (!kernels.TryGetValue(shape, out RoundKernel? kernel)) kernels[shape] = kernel = new(step, padded, stride);
            Step compiled = new(step.Kind, kernel, (nint)next, step.Takes.Length, step.Takes.Length == 1 && step.Changes.Any(change => change.Value.Terms.ContainsKey(Combination.Sent.Terms.Keys.Single())), step.Evaluations, step.Rule);
            RoundKernel.Write(step, next);
            next += 8 * RoundKernel.Count(step);
            return compiled;
        }
    }

    /// <summary>The most messages that travel together.</summary>
    public int Messages { get; }

    /// <summary>Round k.</summary>
    public Round At(long k) => _rounds[(int)Math.Min(k, _rounds.Length - 1)];

    public void Dispose() => _factors.Dispose();

    /// <summary>A compiled step; its factors lie at an address.</summary>
    internal readonly record struct Step(StepKind Kind, RoundKernel Kernel, nint Factors, int Messages, bool ReadsSent, int Evaluations, Action<RoundNode>? Rule);

    /// <summary>A round, which falls into parts: each ends with messages that are sent, and the next begins when all are there.</summary>
    internal sealed class Round
    {
        public Round(ImmutableArray<Step> steps)
        {
            Steps = [.. steps];
            Sends = [.. Enumerable.Range(0, steps.Length).Where(s => steps[s].Kind is StepKind.Gossip or StepKind.Average)];
            Evaluations = steps.Sum(step => step.Evaluations);
        }

        public Step[] Steps { get; }

        /// <summary>The numbers of the steps that send.</summary>
        public int[] Sends { get; }

        /// <summary>Gradients or values that a node takes.</summary>
        public int Evaluations { get; }

        public int Parts => Sends.Length + 1;
    }
}

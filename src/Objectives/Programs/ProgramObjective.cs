using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Programs;

/// <summary>The objective of a node, as a program serves it.</summary>
internal sealed class ProgramObjective(ObjectiveProgram program, int node, ProgramDescription said) : IUserObjective, IMeasured, ITrainer, IKeepingTrainer, ISaver, INamedParameters, IContentHashed, IClippedRows, IDisposable
{
    public ObjectiveProgram Program => program;

    private int Node => node;

    public int Dimension => said.Dimension;

    public double Mu => said.Mu;

    public double L => said.L ?? double.PositiveInfinity;

    public IReadOnlyList<NamedArray> Parameters { get; } = said.Arrays;

    public bool IsSingle => said.IsSingle;

    public int Rows => said.Rows;

    public int? Batch => said.Batch;

    public double L2 => said.L2;

    public int Outputs => said.Outputs;

    public bool CanTrain => said.Trains;

    public int StateRows => said.State;

    public double GradientSeconds => program.GradientSeconds;

    public int Together => program.Together;

    public IReadOnlyList<string> MeasureNames => program.MeasureNames;

    public string? ContentHash { get; } = said.Hash is null ? null : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{node} {said.Dimension} {said.Hash}")));

    public string Place => $"the objective of node {node}";

    /// <inheritdoc cref="ProgramDescription.Torch"/>
    public bool IsOfTorch => said.Torch;

    public double ProbeValue(ReadOnlySpan<double> x) => Probe(new(Operation.Measure, node), x, default);

    public void ProbeGradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => Probe(new(Operation.Gradient, node, draw), x, gradient);

    public double Value(ReadOnlySpan<double> x) => Measure(x, new double[MeasureNames.Count]);

    public double Measure(ReadOnlySpan<double> x, Span<double> values)
    {
        values.Fill(double.NaN);
        (double value, string text) = program.Ask(new(Operation.Measure, node), "", x);
        if (double.IsNaN(value) && !x.ContainsAnyExceptInRange(-IUserObjective.Moderate, IUserObjective.Moderate))
            throw new RunFailedException($"{Place}: its loss is NaN at a finite point");
        Dictionary<string, double?> measured = program.Measures(text);
        foreach ((int k, string name) in MeasureNames.Index()) values[k] = measured.GetValueOrDefault(name) ?? double.NaN;
        return value;
    }

    /// <summary>The loss that belongs to a draw alone; NaN where x is no point.</summary>
    public double Loss(ReadOnlySpan<double> x, long draw)
    {
        using ProgramLoan loan = program.Borrow();
        return loan.Copy.Vectors.TryPut(x) ? loan.Copy.Ask(new(Operation.Loss, node, draw)) : double.NaN;
    }

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) =>
        Answer(new(Operation.Gradient, node, draw), x, gradient);

    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        double[] y = ArrayPool<double>.Shared.Rent(sum.Length);
        Answer(new(Operation.ClippedSum, node), x, y.AsSpan(0, sum.Length), FormattableString.Invariant($"[{clip},[{string.Join(',', rows.ToArray())}]]"));
        for (int k = 0; k < Dimension; k++) sum[k] += y[k];
        ArrayPool<double>.Shared.Return(y);
    }

    /// <summary>Writes the outputs of a draw and then their slopes; NaN where x is no point.</summary>
    public void Slopes(ReadOnlySpan<double> x, long draw, Span<double> both)
    {
        both.Fill(double.NaN);
        using ProgramLoan loan = program.Borrow();
        if (!loan.Copy.Vectors.TryPut(x)) return;
        loan.Copy.Ask(new(Operation.Slopes, node, draw));
        try
        {
            if (JsonSerializer.Deserialize<double?[]>(loan.Copy.Text) is not { } numbers || numbers.Length != both.Length) throw new JsonException();
            for (int k = 0; k < both.Length; k++) both[k] = numbers[k] ?? double.NaN;
        }
        catch (JsonException)
        {
            throw loan.Copy.Failure($" answered no list of {Outputs} outputs and {Outputs} slopes");
        }
    }

    public void SurrogateGradient(ReadOnlySpan<double> x, long draw, ReadOnlySpan<double> both, double eta, Span<double> gradient)
    {
        if (Array.TrueForAll(both.ToArray(), double.IsFinite)) Answer(new(Operation.SurrogateGradient, node, draw), x, gradient, FormattableString.Invariant($"[{eta},{JsonSerializer.Serialize(both.ToArray())}]"));
        else gradient[..Dimension].Fill(double.NaN);
    }

    public void Train(ReadOnlySpan<double> x, long draw, int steps, Span<double> trained) => Answer(new(Operation.Train, node, draw, steps), x, trained);

    public void Train(ReadOnlySpan<double> x, long draw, int steps, Span<double> trained, Span<double> state) =>
        Answer(new(Operation.Train, node, draw, steps), x, trained, ProgramDescription.WithState, state);

    public void TrainAll(IReadOnlyList<(ITrainer Objective, long Draw)> group, int steps, Func<int, Span<double>> x, Func<int, Span<double>> trained)
    {
        using (ProgramLoan loan = program.Borrow())
        {
            int put = 0, taken = 0;
            while (put < group.Count && loan.Copy.Vectors.TryPut(x(put), put)) put++;
            if (put == group.Count)
            {
                string who = string.Join(',', group.Select(each => $"[{((ProgramObjective)each.Objective).Node},{each.Draw}]"));
                loan.Copy.Ask(new(Operation.TrainAll, node, group[0].Draw, steps), $"[{who}]");
                while (taken < group.Count && loan.Copy.Vectors.TryTake(trained(taken), taken)) taken++;
                if (taken == group.Count) return;
            }
        }
        // one by one they tell whose fault it is
        for (int k = 0; k < group.Count; k++) group[k].Objective.Train(x(k), group[k].Draw, steps, trained(k));
    }

    public void Save(ReadOnlySpan<double> x, string folder)
    {
        if (said.Saves) program.Ask(new(Operation.Save, node), folder, x);
    }

    public void Dispose()
    {
        if (!program.IsKept) program.Dispose();
    }

    private double Probe(Request request, ReadOnlySpan<double> x, Span<double> y)
    {
        try
        {
            return program.Ask(request, "", x, y).Value;
        }
        catch (RunFailedException) when (program.IsRunning)
        {
            y.Fill(double.NaN);
            return double.NaN;
        }
    }

    /// <summary>What the program makes of x. Where x is no point any more that is NaN, and the run ends as diverged.</summary>
    private void Answer(Request request, ReadOnlySpan<double> x, Span<double> y, string text = "", Span<double> state = default)
    {
        using ProgramLoan loan = program.Borrow();
        if (!loan.Copy.Vectors.TryPut(x))
        {
            y.Clear();
            y[..Dimension].Fill(double.NaN);
            return;
        }
        int rows = state.IsEmpty ? 0 : StateRows;
        int length = Core.Padding.Of(Dimension);
        for (int row = 0; row < rows; row++) loan.Copy.Vectors.TryPut(state.Slice(row * length, length), 1 + row);
        loan.Copy.Ask(request, text);
        for (int row = 0; row < rows; row++) loan.Copy.Vectors.TryTake(state.Slice(row * length, length), 1 + row);
        if (loan.Copy.Vectors.TryTake(y)) return;
        int wrong = y.IndexOfAnyExceptInRange(double.MinValue, double.MaxValue);
        double largest = 0;
        foreach (double each in x) largest = Math.Max(largest, Math.Abs(each));
        if (largest < IUserObjective.FarOut) throw loan.Copy.Failure($" answered {y[wrong]} as number {wrong + 1} of {Dimension}, at an x with numbers up to {largest:G3}");
    }
}

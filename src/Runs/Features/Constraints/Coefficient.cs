using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Features.Constraints;

/// <summary>A coefficient of a model with a term.</summary>
/// <param name="Name">Its feature, and its output where there are several.</param>
/// <param name="Scaled">Its value as it was trained and penalised.</param>
/// <param name="Value">Its value in the units of the file.</param>
internal sealed record Coefficient(string Name, double Scaled, double Value)
{
    /// <summary>What writes a CSV file with a coefficient in each row, after some other columns.</summary>
    public static Action<TextWriter> Writer<T>(IEnumerable<T> rows, Func<T, Coefficient> of, params IEnumerable<TableColumn<T>> before) => TableColumn<T>.Writer(rows, [.. before, .. Columns(of)]);

    /// <summary>The columns of a coefficient in a CSV file.</summary>
    public static TableColumn<T>[] Columns<T>(Func<T, Coefficient> of) =>
        [TableColumn<T>.Text("feature", row => of(row).Name), TableColumn<T>.Number("coefficient", row => of(row).Value), TableColumn<T>.Number("scaled", row => of(row).Scaled)];

    /// <summary>All of a model x, without intercepts.</summary>
    public static Coefficient[] Of(Problem problem, double[] x) =>
        problem.Features is { } map ? Of(problem.OfRows!, map, x) : [.. new NumberedNames(x.Length).Zip(x, (name, value) => new Coefficient(name, value, value))];

    /// <summary>All of a model x of rows, without intercepts.</summary>
    public static Coefficient[] Of(RowsLoss loss, FeatureMap map, double[] x)
    {
        TrainedModel model = TrainedModel.Of(loss, map, x);
        return [.. model.Terms.SelectMany((term, o) => map.All.Zip(x.Skip(o * map.Width), term.Coefficients.Concat(OfGates(o)))
            .Select(each => new Coefficient(model.Terms.Count == 1 ? each.First.Name : $"{each.First.Name} for {term.Name}", each.Second, each.Third)))];

        IEnumerable<double> OfGates(int output) => map.Gates.SelectMany((gate, p) => model.TermAt(p + 1, output) is var term ? term.Coefficients.Append(term.Intercept).Take(gate.Length) : []);
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives.Models;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>Writes the files of a fit's result, and adds its facts to a summary.</summary>
internal sealed class FitWitness(FitSetup setup, FitResult result) : IWitness
{
    private readonly FitFacts _facts = result.Facts with { Strata = setup.Parts.Strata };

    public string Digest => DigestOf(result.X);

    private bool HasModel => result.Reason != StopReason.Diverged;

    private bool HasTerm => Terms.KeyOf(setup.Experiment) is not null;

    private List<DescriptiveRow> Descriptives =>
        field ??= DescriptiveRow.Of(
            result.Described is { } sums ? new(sums) : setup.Parts.FirstTableWithout(_facts.LacksDataOf),
            setup.Experiment.Problem.ParsedFormula
        );

    public static string DigestOf(double[] x)
    {
        using StateDigest digest = new();
        digest.Add(x);
        return digest.ToString();
    }

    public void Leave(RunFolder folder)
    {
        if (!HasModel)
            return;
        TrainedModel model = setup.Parts.Columns.ModelOf(setup.Parts.Loss, result.X);
        folder.Completing(json => Annotated(json, model)).WriteModel(model);
        if (Descriptives.Count > 0)
            folder.Write(RunFolder.Descriptives, FirstTable());
        if (HasTerm)
            folder.Write(
                RunFolder.Coefficients,
                WithStrata(setup.CoefficientsOf(result.X), Coefficient.Columns<Coefficient>(each => each))
            );
        else if (_facts.Coefficients.Count > 0)
            folder.Write(RunFolder.Coefficients, Table());
        if (result.Covariance is { } covariance)
            folder.Write(RunFolder.Covariance, Matrix(covariance));
    }

    public Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        summary with
        {
            Edges = setup.Parts.Graph.Edges.Length,
            Seconds = result.Seconds,
            EventsPerSecond = summary.Gradients / result.Seconds,
            R2 = result.R2,
            TestR2 = result.TestR2,
            ConfusionMatrix = result.Confusion,
            Sparsity = HasModel && HasTerm ? Sparsity.Of(setup.CoefficientsOf(result.X)) : null,
            Fit = _facts with
            {
                Cautions = [.. FitNotes.After(setup, result), .. FitNotes.OfGoals(setup, result)],
                Descriptives = Descriptives,
                Notes = setup.Warnings,
            },
        };

    /// <summary>A model is shared without its folder, so its file has the standard errors and the strata, and says whose data it lacks.</summary>
    private JsonNode Annotated(JsonNode json, TrainedModel model)
    {
        if (_facts.LacksDataOf.Count > 0)
            json["lacks_data_of"] = JsonSerializer.SerializeToNode(_facts.LacksDataOf);
        if (_facts.Strata is [_, ..] strata)
            json["strata"] = JsonSerializer.SerializeToNode(strata);
        if (_facts.StandardErrors != StandardErrors.None)
        {
            json["covariance"] = JsonSerializer.SerializeToNode(_facts.StandardErrors, Results.SummaryJson.Writing);
            foreach ((JsonNode? output, LinearOutput term) in json["outputs"]!.AsArray().Zip(model.Terms))
                AddErrors(output!, [.. _facts.Coefficients.Where(each => (each.Output ?? term.Name) == term.Name)]);
        }
        return json;
    }

    private void AddErrors(JsonNode output, FitCoefficient[] estimates)
    {
        string[] names = [.. output["coefficients"]!.GetValue<NamedNumbers>().Names.Where(name => name != setup.Experiment.Problem.Offset)];
        if (estimates.Length > names.Length)
            output["intercept_standard_error"] = estimates[0].StandardError;
        IEnumerable<double?> errors = estimates[^names.Length..].Select(each => each.StandardError);
        output["standard_errors"] = new JsonObject(names.Zip(errors, (name, error) => new KeyValuePair<string, JsonNode?>(name, error)));
    }

    private Action<TextWriter> FirstTable()
    {
        List<TableColumn<DescriptiveRow>> columns =
        [
            TableColumn<DescriptiveRow>.Text("column", row => row.Column),
            TableColumn<DescriptiveRow>.Text("level", row => row.Level),
            TableColumn<DescriptiveRow>.Text("outcome", row => row.Outcome),
            TableColumn<DescriptiveRow>.Number("count", row => row.Count),
            TableColumn<DescriptiveRow>.Number("missing", row => row.Missing),
            TableColumn<DescriptiveRow>.Number("mean", row => row.Mean),
            TableColumn<DescriptiveRow>.Number("standard_deviation", row => row.Deviation),
        ];
        if (Descriptives.Exists(row => row.Rows is not null))
            columns.Add(TableColumn<DescriptiveRow>.Number("rows", row => row.Rows ?? row.Count));
        return TableColumn<DescriptiveRow>.Writer(Descriptives, [.. columns]);
    }

    /// <summary>A row and a column for each line of the table of coefficients. A reference is fixed at 0, and an aliased term has no value.</summary>
    private Action<TextWriter> Matrix(FitCovariance covariance)
    {
        IReadOnlyList<FitCoefficient> all = _facts.Coefficients;
        int[] lines = [.. Enumerable.Range(0, all.Count)];
        Dictionary<int, int> fitted = lines
            .Where(k => all[k].State is null or FitCoefficient.Separating)
            .Index()
            .ToDictionary(each => each.Item, each => each.Index);
        return TableColumn<int>.Writer(
            lines,
            [
                TableColumn<int>.Text("feature", i => all[i].Label),
                .. lines.Select(j => TableColumn<int>.Number(all[j].Label, i => Between(i, j))),
            ]
        );

        double? Between(int i, int j) =>
            !IsKnown(i) || !IsKnown(j) ? null
            : fitted.TryGetValue(i, out int row) && fitted.TryGetValue(j, out int column) ? covariance.Between(row, column)
            : 0;

        bool IsKnown(int k) => all[k] is { StandardError: not null } or { State: FitCoefficient.Reference };
    }

    /// <summary>A table of coefficients. That of Cox's model names its strata in a last column.</summary>
    private Action<TextWriter> WithStrata<T>(IEnumerable<T> rows, params TableColumn<T>[] columns) =>
        TableColumn<T>.Writer(rows, _facts.StrataText is { } strata ? [.. columns, TableColumn<T>.Text("strata", _ => strata)] : columns);

    private Action<TextWriter> Table() =>
        WithStrata(
            _facts.Coefficients,
            TableColumn<FitCoefficient>.Text("feature", each => each.Label),
            TableColumn<FitCoefficient>.Number("coefficient", each => each.Estimate),
            TableColumn<FitCoefficient>.Number("standard_error", each => each.StandardError),
            TableColumn<FitCoefficient>.Number(_facts.Statistic, each => each.Estimate / each.StandardError),
            TableColumn<FitCoefficient>.Number("p", each => each.P),
            TableColumn<FitCoefficient>.Number("low_95", each => each.Low),
            TableColumn<FitCoefficient>.Number("high_95", each => each.High),
            TableColumn<FitCoefficient>.Text("state", each => each.State)
        );
}

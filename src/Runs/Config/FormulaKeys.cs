using Gossip.Data.Formulas;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Runs.Config;

/// <summary>The keys of <c>problem</c> that follow from its formula: R's defaults. A key that says otherwise is refused.</summary>
internal static class FormulaKeys
{
    public static ProblemSettings Apply(ProblemSettings problem, Section section)
    {
        if (problem.Formula is not { } text)
            return problem;
        ModelFormula formula = new(text, section.Place("formula"));
        bool hasBias = formula.Named.HasIntercept && problem.OfRows is not CoxLoss;
        string? time = formula.Time ?? problem.Time;
        (string Key, bool IsWrong, string Expected)[] conflicts =
        [
            (
                "target",
                problem.Targets is { } targets && !targets.SequenceEqual([formula.Target]),
                $"{formula.Target} as in problem.formula, or null"
            ),
            (
                "bias",
                section.Has("bias") && problem.Bias != hasBias,
                problem.OfRows is CoxLoss
                    ? "false: the baseline hazard of cox takes the place of an intercept"
                    : $"{(hasBias ? "true" : "false")} as problem.formula implies; '0 +' there leaves the intercept out"
            ),
            ("time", problem.Time is not null && problem.Time != time, $"{time} as in problem.formula, or null"),
            ("columns", problem.Columns is not null, "null: problem.formula names the columns"),
            ("categories", problem.Categories == "none", "auto or a number: problem.formula names the columns"),
            ("offset", problem.Offset is not null && formula.Offset is not null, "null: problem.formula has an offset"),
            ("missing", problem.Missing == MissingValues.Indicator, "drop, mean or median: problem.formula names all features"),
            ("formula", problem.Stream is { File: null }, "null: only the rows of a file have columns"),
            ("formula", formula.Time is not null && problem.OfRows is not CoxLoss, "problem.loss: cox for Surv(…)"),
            ("formula", formula.Strata.Any() && problem.OfRows is not CoxLoss, "factor(…) instead of strata(…), or problem.loss: cox"),
            ("formula", formula.HasTrials && problem.OfRows is not LogisticLoss, "problem.loss: logistic for cbind(…)"),
            ("row-weights", formula.HasTrials && problem.RowWeights is not null, "null: multiply both counts of cbind(…) by the weight"),
            ("positive", formula.HasTrials && problem.Positive is not null, "null: the first count of cbind(…) is the positive one"),
        ];
        foreach ((string key, _, string expected) in conflicts.Where(conflict => conflict.IsWrong))
            section.Refuse(key, expected);
        Expression? second = formula.Response.Names().Find(name => name.Head != formula.Target && name.Head != problem.RowWeights);
        if (second is not null && !formula.HasTrials)
            throw formula.Mistake(second, "one column in the outcome; compute it in the table, or write a proportion as cbind(k, n - k)");
        string? weights = formula.HasTrials ? ModelFormula.TrialsColumn : problem.RowWeights;
        string[] carried = [.. ((string?[])[problem.Offset, weights, time]).OfType<string>().Distinct()];
        if (formula.Named.Variables.FirstOrDefault(variable => carried.Contains(variable.Text)) is { } twice)
            throw formula.Mistake(twice, $"I({twice}): another key of problem names this column");
        return problem with
        {
            Targets = [formula.Target],
            Bias = section.Fill<bool>("bias", hasBias)!.Value,
            Missing = section.Has("missing") ? problem.Missing : section.Fill<MissingValues>("missing", MissingValues.Drop)!.Value,
            Time = time,
            RowWeights = weights,
            Offset = formula.Offset ?? problem.Offset,
            Reference = null,
            ParsedFormula = formula with
            {
                Carried = carried,
                Codes = problem.Codes ?? [],
                HasBaseline = problem.OfRows is CoxLoss,
                References = [.. (problem.Reference ?? []).Where(level => level != "first")],
            },
        };
    }
}

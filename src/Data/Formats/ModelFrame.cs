using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>The columns of a file as a formula takes them: with the site's name, levels for factors and cuts, and its outcome.</summary>
internal static class ModelFrame
{
    /// <summary>A formula that knows which of its variables are true and false in some file, and which factors have words.</summary>
    public static ModelFormula? WithTruths(ModelFormula? formula, IReadOnlyList<RawData> files)
    {
        if (formula is null)
            return null;
        IEnumerable<string> ofTruths = files.SelectMany(file =>
            Enumerable.Range(0, file.Width).Where(file.HasTruths).Select(file.FeatureOf)
        );
        IEnumerable<string> ofTexts = files.SelectMany(file => file.Words.Keys.Where(k => !IsBinary(file, k)).Select(file.FeatureOf));
        string[] found = [.. ofTruths.Except(ofTexts)];
        IEnumerable<string> alone = formula
            .TermsOf(found.Except([formula.Target]))
            .Used.Select(variable => variable.IsFactor ? variable.Arguments[0] : variable.Bare)
            .Where(variable => variable.Kind == ExpressionKind.Name)
            .Select(variable => variable.Head);
        // As in R, one word makes texts of all numbers in its column.
        IEnumerable<string> ofWords = files.SelectMany(file =>
            file.Words.Where(column => !column.Value.All(Codes.IsNumber)).Select(column => file.FeatureOf(column.Key))
        );
        return formula with
        {
            Truths = [.. formula.Truths.Union(alone.Intersect(found)).Order(StringComparer.Ordinal)],
            Codes = [.. formula.Codes.Union(ofWords).Intersect(formula.Factors).Order(StringComparer.Ordinal)],
        };
    }

    /// <summary>The cells of a file that is learnt from. They are changed in place.</summary>
    public static RawData Of(RawData data, ModelFormula formula, string? clientColumn)
    {
        RequireNames(data);
        if (formula.NamesSite && (data.Find(ModelFormula.Site) < 0 || clientColumn == ModelFormula.Site))
            data = clientColumn is null
                ? WithSite(data, formula.Sites?.GetValueOrDefault(data.Source))
                : WithSitesOf(data, data.Column(clientColumn, "client column"));
        // A file that writes true as 1 has kept that spelling as a level, if factor names the column.
        foreach (int column in Columns(data, formula.Truths).Where(k => data.Words.ContainsKey(k) && IsBinary(data, k)))
        {
            string[] words = data.Words[column];
            double[] truths = [.. data.CellsOf(column).Select(cell => NumberOf(cell, words))];
            data = Replaced(data with { Truths = [.. data.Truths, column] }, column, truths);
        }
        data = Columns(data, formula.Factors.Except(formula.Truths)).Aggregate(data, Codes.AsLevels);
        return WithOutcome(WithLevels(data, formula), formula);
    }

    /// <summary>The cells of new rows. Their site is in the column <c>site</c>, or is the name of their file.</summary>
    public static RawData OfNewRows(RawData data, ModelFormula formula, IReadOnlyList<string>? sites)
    {
        RequireNames(data);
        if (sites is not null)
            data = data.Find(ModelFormula.Site) is >= 0 and var column
                ? WithSitesOf(data, column)
                : WithSite(data, sites.FirstOrDefault(site => site == Path.GetFileName(data.Source).Split('.')[0]));
        data = WithLevels(data, formula);
        // Successes without their trials are no outcome.
        return formula.Response.Names().TrueForAll(name => data.Find(name.Head) >= 0)
            ? WithOutcome(data, formula)
            : data with
            {
                Names = [.. data.Names!.Select(name => name == formula.Target ? "" : name)],
            };
    }

    /// <summary>Those of some columns that a formula uses.</summary>
    /// <param name="data">The file.</param>
    /// <param name="features">The columns that are neither the outcome nor the client's, nor dropped.</param>
    /// <param name="formula">The formula.</param>
    /// <param name="cluster">The column of clusters, which is among the features only where a factor names it; −1 for none.</param>
    public static int[] Used(RawData data, int[] features, ModelFormula formula, int cluster)
    {
        foreach (Expression name in formula.Right.Names().Where(name => name.Head is not ("." or ModelFormula.Site)))
            ColumnOf(name.Head);
        foreach (Expression count in formula.HasTrials ? formula.Response.Names().Where(name => name.Head != formula.Target) : [])
            Require(count);
        HashSet<int> used = [.. formula.Carried.Select(name => data.Column(name, "column"))];
        used.IntersectWith(features);
        foreach (Expression variable in formula.TermsOf(features.Select(data.FeatureOf)).Used)
        {
            bool isOfClusters = variable.IsFactor && ColumnOf(variable.Arguments[0].Head) == cluster;
            int[] columns = isOfClusters ? [cluster] : [.. variable.Names().Select(Require)];
            used.UnionWith(variable.IsCallOf("cut") ? [data.Find(variable.Text)] : columns);
        }
        return [.. used.Order()];

        int ColumnOf(string name) =>
            name == ModelFormula.Site && data.Find(ModelFormula.SiteColumn) is >= 0 and var site ? site : data.Column(name, "column");

        int Require(Expression name) =>
            features.Contains(ColumnOf(name.Head)) ? ColumnOf(name.Head)
            : ColumnOf(name.Head) == cluster ? throw formula.Mistake(name, $"factor({name}), or a copy of this column of method.cluster")
            : throw formula.Mistake(name, "a column that is not dropped, nor the client column; or a formula without this term");
    }

    /// <summary>The columns that a formula names only to remove them. R still leaves out the rows that lack them.</summary>
    public static int[] Removed(RawData data, int[] features, ModelFormula formula)
    {
        ModelTerms terms = formula.TermsOf(features.Select(data.FeatureOf));
        IEnumerable<Expression> names = terms.Variables.Except(terms.Used).SelectMany(variable => variable.Names());
        return [.. Columns(data, names.Select(name => name.Head)).Intersect(features)];
    }

    /// <summary>The columns of a formula's strata. The site needs no column where the rows of each site are a table of their own.</summary>
    public static int[] Strata(RawData data, ModelFormula formula, bool hasClients)
    {
        bool isBySite = data.Find(ModelFormula.Site) < 0 && (hasClients || formula.Sites is not null);
        return [.. formula.Strata.Where(name => name != ModelFormula.Site || !isBySite).Select(name => data.Column(name, "column"))];
    }

    private static int[] Columns(RawData data, IEnumerable<string> names) => [.. names.Select(data.Find).Where(column => column >= 0)];

    /// <summary>The cells with the numbers of factors in one spelling, and with a column for each cut.</summary>
    private static RawData WithLevels(RawData data, ModelFormula formula)
    {
        data = Columns(data, formula.FactorsByValue).Aggregate(data, Codes.ByValue);
        foreach (Expression cut in formula.Cuts)
        {
            Intervals intervals = formula.IntervalsOf(cut);
            double[] values = Evaluate(data, formula, cut.Arguments[0]);
            int[] found = Array.ConvertAll(values, value => double.IsNaN(value) ? -1 : intervals.Find(value));
            int[] occurring = [.. found.Where(interval => interval >= 0).Distinct()];
            double[] cells = Array.ConvertAll(found, interval => interval < 0 ? double.NaN : Array.IndexOf(occurring, interval));
            string[] labels = intervals.Labels;
            data = Appended(data, cut.Text, cells, occurring.Length == 0 ? null : Array.ConvertAll(occurring, k => labels[k]));
            if (cells.Count(double.IsNaN) - values.Count(double.IsNaN) is > 0 and var outside)
                data = data with { Notes = [.. data.Notes, $"{outside} values lie outside the breaks of {cut}, and count as missing"] };
        }
        return data;
    }

    /// <summary>The value of some arithmetic in each row; a gap where the row has one.</summary>
    private static double[] Evaluate(RawData data, ModelFormula formula, Expression part)
    {
        List<string> names = [.. part.Names().Select(name => name.Head).Distinct()];
        int[] columns = [.. names.Select(name => data.Column(name, "column"))];
        data.RequireReadable(columns.Contains);
        foreach (int column in columns.Where(k => HasText(data, k)))
            data.RequireNumbers(column);
        RowFunction function = formula.FunctionOf(part, name => names.IndexOf(name.Head));
        (double[] values, double[] results) = (data.Values, new double[data.Rows]);
        for (int row = 0, first = 0; row < results.Length; row++, first += data.Width)
        {
            double[] cells = Array.ConvertAll(columns, k => NumberOf(values[first + k], data.Words.GetValueOrDefault(k)));
            int gap = Array.FindIndex(cells, double.IsNaN);
            results[row] = gap >= 0 ? cells[gap] : function(cells);
            if (gap < 0 && !double.IsFinite(results[row]))
                throw RowFunctions.NotFinite(data.Place(row), part.Text, results[row]);
        }
        return results;
    }

    /// <summary>A cell as a number, where the words of its column, if any, mean true and false.</summary>
    private static double NumberOf(double cell, string[]? words) =>
        words is null || double.IsNaN(cell) ? cell
        : TruthOf(words[(int)cell]) == true ? 1
        : 0;

    private static bool? TruthOf(string word) =>
        SameText.Truth(word) ?? (Codes.ByValue(word) is var level and ("0" or "1") ? level == "1" : null);

    /// <summary>Whether all words of a column are true and false, or 1 and 0.</summary>
    private static bool IsBinary(RawData data, int column) => Array.TrueForAll(data.Words[column], word => TruthOf(word) is not null);

    /// <summary>Whether a column has other words than true and false, which are 1 and 0 in arithmetic.</summary>
    private static bool HasText(RawData data, int column) =>
        data.Mixed.ContainsKey(column) || (data.Words.ContainsKey(column) && !data.HasTruths(column));

    private static void RequireNames(RawData data)
    {
        if (data.Names is null || data.Labels is not null || data.Content is SparseRows)
            throw InputException.At(data.Source, "no names of columns", "a table with a header, whose columns problem.formula names");
    }

    private static RawData WithSite(RawData data, string? name) =>
        name is null
            ? throw InputException.At(
                data.Source,
                "no column 'site'",
                "that column, a file named after its site, or problem.client-column: the formula has the term site"
            )
            : Appended(data, ModelFormula.SiteColumn, new double[data.Rows], [name]);

    private static RawData WithSitesOf(RawData data, int column)
    {
        data.RequireValues(column);
        RawData wider = Appended(data, ModelFormula.SiteColumn, [.. data.CellsOf(column)], data.Words.GetValueOrDefault(column));
        return Codes.AsLevels(wider, data.Width);
    }

    private static RawData Appended(RawData data, string name, double[] cells, string[]? words)
    {
        (double[] narrow, int width) = (data.Values, data.Width + 1);
        Capacity.Require(data.Rows, width, data.Source);
        double[] values = new double[data.Rows * width];
        for (int row = 0; row < data.Rows; row++)
        {
            narrow.AsSpan(row * data.Width, data.Width).CopyTo(values.AsSpan(row * width));
            values[row * width + data.Width] = cells[row];
        }
        RawData wider = data with
        {
            Names = [.. data.Names!, name],
            Width = width,
            HasGaps = data.HasGaps || Array.Exists(cells, double.IsNaN),
            Content = new Numbers<double>(values),
        };
        return words is null ? wider : wider.WithWords(data.Width, words);
    }

    private static RawData WithOutcome(RawData data, ModelFormula formula)
    {
        if (formula.Response.Kind == ExpressionKind.Name || data.Find(formula.Target) is not (>= 0 and var column))
            return data;
        if (HasText(data, column))
            throw formula.Mistake(formula.Response, $"{formula.Target} alone: this column has text; problem.positive chooses a class");
        if (formula.HasTrials)
            return WithTrials(data, formula, column);
        double[]? codes = formula.Response.IsComparison ? Evaluate(data, formula, formula.Response.Names()[0]) : null;
        return Replaced(data with { OutcomeCodes = codes }, column, Evaluate(data, formula, formula.Response));
    }

    /// <summary>The share of the successes as the outcome, and a column with the trials. As in R, a row without trials has the share 0.</summary>
    private static RawData WithTrials(RawData data, ModelFormula formula, int column)
    {
        double[][] counts = [.. formula.Response.Arguments.Select(count => Evaluate(data, formula, count))];
        foreach ((Expression count, double[] values) in formula.Response.Arguments.Zip(counts))
            if (Array.FindIndex(values, value => value < 0) is >= 0 and var row)
                throw InputException.At(data.Place(row), $"that {count} is {Key.Text(values[row])}", "a count of 0 or more in cbind");
        double[] trials = [.. counts[0].Zip(counts[1], (successes, failures) => successes + failures)];
        double[] shares = [.. counts[0].Zip(trials, (successes, all) => all == 0 ? 0 : successes / all)];
        return Appended(Replaced(data, column, shares), ModelFormula.TrialsColumn, trials, null);
    }

    private static RawData Replaced(RawData data, int column, double[] cells)
    {
        double[] values = data.Values;
        for (int row = 0; row < cells.Length; row++)
            values[row * data.Width + column] = cells[row];
        return data with { Content = new Numbers<double>(values), Words = data.Words.Where(each => each.Key != column).ToDictionary() };
    }
}

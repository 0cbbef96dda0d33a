using Gossip.Core;

namespace Gossip.Objectives.Problems;

/// <summary>
/// Finds the few rows that the sums of a study would single out: a small cell, or a small difference of groups. The sum over such rows
/// follows by subtraction, whichever models the groups belong to.
/// </summary>
/// <param name="models">The groups of each model, all of one file.</param>
/// <param name="least">The fewest rows that a sum may rest on.</param>
internal sealed class SmallGroups(IReadOnlyList<ModelGroups> models, int least)
{
    /// <summary>With more indicators in a model, their pairs are counted, but not compared with those of other models.</summary>
    public const int MostComparedIndicators = 200;

    /// <summary>A phrase for each finding, the plainest first. They are found as they are asked for.</summary>
    public IEnumerable<string> Find()
    {
        IEnumerable<string> dominated = models.SelectMany(model => model.Dominated);
        IEnumerable<string> groups = models.SelectMany(Cells).Concat(Differences()).Concat(Combinations());
        IEnumerable<string> singled =
            from model in models
            let feature = model.SinglingFeature()
            where feature is not null
            select $"one row that '{feature}' singles out, in a combination with the columns before it";
        return least < 2 ? [] : groups.Concat(dominated).Concat(Numbers()).Concat(singled).Distinct();
    }

    private static string Rows(int count) => count == 1 ? "1 row" : $"{count} rows";

    private static string Rows(int count, string verb) => $"{Rows(count)} that {verb}{(count == 1 ? "s" : "")}";

    private bool IsFew(int rows) => rows > 0 && rows < least;

    /// <summary>A class or an indicator that is small by itself is left to <see cref="SiteGuards.SmallCells"/>.</summary>
    private IEnumerable<string> Cells(ModelGroups model)
    {
        IEnumerable<RowGroup> counted = model.Counted is { } rows
            ? model.Classes.Concat(model.Indicators).Select(rows.And).Prepend(rows)
            : [];
        IEnumerable<RowGroup> cells = model.ByClass.Concat(model.Pairs).Where(cell => cell.SmallerPart >= least).Concat(counted);
        return cells.Where(cell => IsFew(cell.Size)).Select(cell => $"only {Rows(cell.Size)} with {cell.Name}");
    }

    /// <summary>Checks the columns with more than two values within each group, and the weights of each two models against each other.</summary>
    private IEnumerable<string> Numbers()
    {
        ModelGroups[] weighted = [.. models.Where(model => model.Weights is not null)];
        var ratios = from one in weighted from other in weighted where one.Weights != other.Weights select one.WeightsBeside(other);
        return models
            .Select(model => model.Numbers())
            .Concat(ratios)
            .SelectMany(numbers => numbers)
            .Where(each => each.Group.Size >= least)
            .Select(each => FewValues(each.Name, each.Group, each.Values))
            .OfType<string>();
    }

    /// <summary>
    /// The finding if only a few rows of a group have a value, or another than most of them; else null. Whoever guesses the usual value
    /// can subtract it. If it is a weight, that leaves the sums of all columns over the few rows.
    /// </summary>
    /// <param name="name">The column or term.</param>
    /// <param name="group">The rows.</param>
    /// <param name="values">Their values, of which the zeros may be left out. Mostly, the first few decide.</param>
    private string? FewValues(string name, RowGroup group, IEnumerable<double> values)
    {
        Dictionary<double, int> counts = [];
        (int known, int seen, int usual) = (group.Size, 0, 0);
        foreach (double value in values)
        {
            if (double.IsNaN(value))
            {
                known--;
                continue;
            }
            counts[value] = counts.GetValueOrDefault(value) + 1;
            usual = Math.Max(usual, counts[value]);
            if (++seen - usual >= least)
                return null;
        }
        int others = known - Math.Max(usual, known - seen);
        string among = group.Name == "" ? "" : $" among those with {group.Name}";
        return IsFew(known) ? $"only {known} values in '{name}'{among}"
            : IsFew(others) && 2 * others < known ? $"the same value of '{name}' in all rows but {others}{among}"
            : null;
    }

    /// <summary>Compares the plain groups within each model, and then all groups that no model has both of.</summary>
    private IEnumerable<string> Differences()
    {
        foreach (ModelGroups model in models.Where(model => !model.IsWide))
        foreach ((RowGroup one, RowGroup other, int apart) in Near([.. Plain(model)], (a, b) => AreCompared(model, a, b)))
            yield return $"only {Rows(apart, "tell")} {NameOf(one)} and {NameOf(other)} apart";
        if (models.Count < 2)
            yield break;
        Dictionary<(int, ulong), RowGroup> distinct = [];
        Dictionary<RowGroup, HashSet<ModelGroups>> owners = [];
        foreach (ModelGroups model in models)
        foreach (RowGroup group in AllOf(model))
        {
            if (distinct.TryAdd((group.Size, group.Hash), group))
                owners[group] = [];
            owners[distinct[(group.Size, group.Hash)]].Add(model);
        }
        foreach ((RowGroup one, RowGroup other, int apart) in Near([.. owners.Keys], (a, b) => !owners[a].Overlaps(owners[b])))
        {
            string which = one.Name == "" && other.Name == "" ? "" : $", as {NameOf(one)} and {NameOf(other)}";
            (ModelGroups first, ModelGroups second) = (owners[one].First(), owners[other].First());
            string[] gaps = [.. first.Incomplete.Except(second.Incomplete), .. second.Incomplete.Except(first.Incomplete)];
            string cause = gaps is [] ? "" : $" (one of them drops the rows without {WordList.Of(gaps, 5)})";
            yield return $"only {Rows(apart, "tell")} the models {first.Name} and {second.Name} apart{which}{cause}";
        }

        static string NameOf(RowGroup group) => group.Name == "" ? "all rows" : $"'{group.Name}'";
    }

    /// <summary>The rest of a class or an indicator is one too, so its size has been checked.</summary>
    private bool AreCompared(ModelGroups model, RowGroup one, RowGroup other) =>
        one == model.All ? other == model.Counted : Math.Min(one.Size, other.Size) >= least;

    private static IEnumerable<RowGroup> Plain(ModelGroups model) =>
        [
            model.All,
            .. model.Counted is { } counted ? [counted] : (RowGroup[])[],
            .. model.Classes,
            .. model.IsWide ? [] : model.Indicators,
        ];

    private static IEnumerable<RowGroup> AllOf(ModelGroups model)
    {
        IEnumerable<RowGroup> observed = model.Observed.SelectMany(rows => model.Classes.Select(rows.And).Prepend(rows));
        IEnumerable<RowGroup> pairs = model.Indicators.Skip(MostComparedIndicators).Any() ? [] : model.Pairs;
        return Plain(model).Concat(observed).Concat(model.IsWide ? [] : model.ByClass).Concat(pairs).Where(group => group.Size > 0);
    }

    /// <summary>The pairs that differ in a few rows, the largest first and each in the given order. Only groups of like size can.</summary>
    private IEnumerable<(RowGroup One, RowGroup Other, int Apart)> Near(RowGroup[] groups, Func<RowGroup, RowGroup, bool> areCompared)
    {
        int[] bySize = [.. Enumerable.Range(0, groups.Length).OrderByDescending(k => groups[k].Size)];
        for (int i = 0; i < bySize.Length; i++)
        for (int j = i + 1; j < bySize.Length && groups[bySize[i]].Size - groups[bySize[j]].Size < least; j++)
        {
            (RowGroup one, RowGroup other) = (groups[Math.Min(bySize[i], bySize[j])], groups[Math.Max(bySize[i], bySize[j])]);
            if (one.Apart(other, least) is var apart && IsFew(apart) && areCompared(one, other))
                yield return (one, other, apart);
        }
    }

    /// <summary>
    /// Three groups or more can leave a few rows too, as any event does less deaths and transplants. So the rows and classes of all models
    /// are combined, and then their parts within each indicator.
    /// </summary>
    private IEnumerable<string> Combinations()
    {
        IEnumerable<(string Indicator, RowGroup Group)> groups =
            from model in models.Count < 2 ? [] : models
            from indicator in model.IsWide ? [model.All] : model.Indicators.Prepend(model.All)
            from part in model.Classes.Select(indicator.And).Prepend(indicator)
            select (indicator.Name, part);
        return from same in groups.GroupBy(each => each.Indicator, each => each.Group)
            let rows = FewestRows([.. same.DistinctBy(part => (part.Size, part.Hash))])
            where IsFew(rows)
            let among = same.Key == "" ? "" : $" among those with {same.Key}"
            select $"only {Rows(rows, "remain")}{among} when the models' classes are subtracted from each other";
    }

    /// <summary>
    /// The fewest rows that a combination of the groups is found to rest on. Rows that are in the same groups form an atom. Gauss-Jordan
    /// elimination, with the largest atoms first, leaves combinations that avoid large atoms wherever that is possible.
    /// </summary>
    private static int FewestRows(RowGroup[] groups)
    {
        (int Size, HashSet<int> Groups)[] atoms = [.. AtomsOf(groups).OrderByDescending(atom => atom.Size)];
        double[][] matrix = [.. groups.Select((_, g) => Array.ConvertAll(atoms, atom => atom.Groups.Contains(g) ? 1.0 : 0))];
        List<double[]> open = [.. matrix];
        for (int atom = 0; atom < atoms.Length && open.Count > 0; atom++)
        {
            if (open.MaxBy(row => Math.Abs(row[atom])) is not { } pivot || IsZero(pivot[atom]))
                continue;
            open.Remove(pivot);
            foreach (double[] row in matrix.Where(row => row != pivot))
                Reals.Add(-row[atom] / pivot[atom], pivot, row);
        }
        return matrix.Except(open).Select(row => atoms.Where((_, k) => !IsZero(row[k])).Sum(atom => atom.Size)).DefaultIfEmpty().Min();

        static bool IsZero(double entry) => Math.Abs(entry) < 1e-9;
    }

    /// <summary>Splits the rows group by group. Each atom comes with its number of rows, and with the groups that have it.</summary>
    private static IEnumerable<(int Size, HashSet<int> Groups)> AtomsOf(RowGroup[] groups)
    {
        Dictionary<int, int> atomOfRow = [];
        List<(int Parent, int Group)> splits = [(0, -1)];
        foreach ((int g, RowGroup group) in groups.Index())
        {
            Dictionary<int, int> inside = [];
            foreach (int row in group.Rows)
            {
                int before = atomOfRow.GetValueOrDefault(row);
                if (inside.TryAdd(before, splits.Count))
                    splits.Add((before, g));
                atomOfRow[row] = inside[before];
            }
        }
        return atomOfRow.Values.CountBy(atom => atom).Select(atom => (atom.Value, GroupsOf(atom.Key).ToHashSet()));

        IEnumerable<int> GroupsOf(int atom)
        {
            for (; atom > 0; atom = splits[atom].Parent)
                yield return splits[atom].Group;
        }
    }
}

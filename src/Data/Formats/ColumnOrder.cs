using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Matches the columns of several files by name, so that sites may export them in any order.</summary>
internal static class ColumnOrder
{
    /// <summary>The roles of each file's columns. Features follow <see cref="ColumnOptions.Order"/>, or else the first file.</summary>
    /// <remarks>The last <paramref name="tests"/> files have test rows. These belong to no client, so they need no client column.</remarks>
    public static ColumnRoles[] RolesOf(IReadOnlyList<RawData> files, ColumnOptions options, List<string> notes, int tests)
    {
        var roles = new ColumnRoles[files.Count];
        IReadOnlyList<string>? order = options.Order;
        string origin = "the other sites";
        string[] targets = [];
        foreach ((int k, RawData file) in files.Index())
        {
            ColumnOptions own = k >= files.Count - tests && LacksClients(file, options) ? options with { ClientColumn = null } : options;
            roles[k] = ColumnRoles.Of(file, own, notes);
            if (file.Names is null)
                continue;
            if (order is not null)
                roles[k] = Arrange(file, WithTargets(file, roles[k], own, order, targets), order, origin);
            else if (k == 0)
            {
                order = [.. roles[k].Features.Select(file.FeatureOf)];
                origin = Path.GetFileName(file.Source);
            }
            if (k == 0)
                targets = [.. roles[k].Targets.Select(file.FeatureOf)];
        }
        return roles;
    }

    private static bool LacksClients(RawData file, ColumnOptions options) =>
        options.ClientColumn is { } column && file.Names is not null && file.Find(column) < 0 && file.Number(column) is null;

    /// <summary>A target that was chosen by its position, such as the last column, is found by its name in the other files.</summary>
    private static ColumnRoles WithTargets(
        RawData file,
        ColumnRoles roles,
        ColumnOptions options,
        IReadOnlyList<string> order,
        string[] targets
    )
    {
        if (targets.Length == 0 && options.Target is null && roles.Targets is [var guessed] && order.Contains(file.FeatureOf(guessed)))
            targets = [.. roles.Features.Select(file.FeatureOf).Except(order)];
        bool areElsewhere = targets.Length == roles.Targets.Length && !roles.Targets.Select(file.FeatureOf).SequenceEqual(targets);
        return areElsewhere && targets.All(file.Names!.Contains) ? ColumnRoles.Of(file, options with { Target = new(targets) }, []) : roles;
    }

    private static ColumnRoles Arrange(RawData file, ColumnRoles roles, IReadOnlyList<string> order, string origin)
    {
        string[] names = [.. roles.Features.Select(file.FeatureOf)];
        if (names.SequenceEqual(order))
            return roles;
        if (names.Contains(ModelFormula.SiteColumn) != order.Contains(ModelFormula.SiteColumn))
            throw InputException.At(
                file.Source,
                $"{(names.Contains(ModelFormula.Site) ? "a" : "no")} column 'site', unlike {origin}",
                "that column in all tables or in none: it replaces the site's name in the formula"
            );
        if (order.Except(names).FirstOrDefault() is { } missing)
            throw InputException
                .At(
                    file.Source,
                    $"no column '{missing}'",
                    $"the columns of {origin}{Nearest.Hint(missing, names.Except(order))}; problem.columns selects the common ones"
                )
                .In(missing);
        if (names.Except(order).FirstOrDefault() is { } extra)
            throw InputException.At(
                file.Source,
                $"a column '{extra}'",
                $"only the columns of {origin}; problem.columns selects the common ones"
            );
        if (names.Length != order.Count || names.Distinct().Count() != names.Length)
            throw InputException.At(file.Source, "several columns of one name", $"unique names, or the order of {origin}");
        Dictionary<string, int> places = names.Zip(roles.Features).ToDictionary();
        return roles with { Features = [.. order.Select(name => places[name])] };
    }
}

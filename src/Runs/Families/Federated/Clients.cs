using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Families.Federated;

/// <summary>From the section <c>clients</c> to importances and times.</summary>
internal static class Clients
{
    /// <summary>pᵢ; null where every client counts the same.</summary>
    public static IReadOnlyList<double>? Importance(Experiment experiment, Problem problem)
    {
        ClientSettings settings = experiment.Clients;
        if (settings.Given is { } given) return Fitting(experiment, "clients.weights", given, problem.Nodes);
        if (!settings.CountsRows) return null;
        double[] rows = [.. problem.Objectives.Select(f => (double?)((Minibatch.WholeOf(f) as IFiniteSum)?.Rows ?? (f as RemoteObjective)?.Rows)
            ?? throw InputException.At(experiment.Place("clients", "weights"), $"'{ClientSettings.Samples}'", experiment.Privacy is not null && f is RemoteObjective ? "uniform or a list: with privacy, sites do not tell how many rows they have" : "uniform or a list: these clients have no rows"))];
        return [.. rows.Select(each => each / rows.Sum())];
    }

    /// <summary>Applies <c>clients.reweighting</c> to pᵢ, and returns its <see cref="Reweighting.Detour"/>.</summary>
    public static Func<long, double[]?>? Reweigh(Experiment experiment, ref IReadOnlyList<double>? importance)
    {
        if (experiment.Clients.Reweighting is not { } rule) return null;
        IReadOnlyList<double> given = importance ?? throw experiment.Refusal("clients.weights", $"{ClientSettings.Samples} or a list, with one server: clients.reweighting changes these");
        importance = rule.Goal(given);
        if (rule.Detour(given) is not { } detour) return null;
        return experiment is { Method: ServerOptions { Weights: UnbiasedWeights, Local.Correction: not Scaffold }, Privacy: null or { IsOfRows: true }, Exchange.Secure: not true } and not { Method: FedAvg { Protocol: not null } } ? detour
            : throw experiment.Refusal("clients.reweighting.kind", "weights that stay: changing ones need unbiased aggregation-weights, and no scaffold, protocol, secure sums or private clients");
    }

    /// <summary>The clients' times.</summary>
    public static ClientDurations Times(Experiment experiment, int clients)
    {
        ClientSettings settings = experiment.Clients;
        if (settings.File is { } file)
        {
            double[][] measured = Measured(experiment, file, clients);
            return new([.. measured.Select(times => times.Average())], new MeasuredTime(measured), settings.LostUpdates ?? 0);
        }
        if (settings.IsMeasured) return ClientDurations.Spread(clients, 0);
        IReadOnlyList<double> nominal = settings.Times is { } times
            ? Fitting(experiment, "clients.round-times", times, clients)
            : ClientDurations.Spread(clients, settings.Spread!.Value).Nominal;
        return new([.. nominal.Select((time, client) => time * Liars.Slowness(experiment, client))], settings.Law ?? new FixedTime(), settings.LostUpdates ?? 0);
    }

    /// <summary>A list with one number a client, or a message where it is of another length.</summary>
    public static IReadOnlyList<double> Fitting(Experiment experiment, string key, IReadOnlyList<double> list, int clients) => list.Count == clients
        ? list
        : throw InputException.At(experiment.Place(key.Split('.')[0], key.Split('.')[1]), $"{list.Count} numbers", $"{clients}, one for each client");

    /// <summary>Reads lines <c>client,time</c>.</summary>
    private static double[][] Measured(Experiment experiment, string file, int clients)
    {
        string path = experiment.Locate(file);
        if (!File.Exists(path))
            throw InputException.At(experiment.Place("clients", "round-times"), $"'{file}', which is not a file in {experiment.Folder}", "F0 to F99, a list of times, or a file of lines client,time");
        List<double>[] times = [.. Enumerable.Range(0, clients).Select(_ => new List<double>())];
        Lazy<IReadOnlyList<string>[]> sites = new(() => SiteNames.NamesOf(experiment));
        // sites may be called 1 to n, so numbers are positions only in a file that has client 0
        bool areNumbers = InputFile.Lines(path, "lines of client,time").Any(text => text.Split(',')[0].Trim() is { Length: > 0 } first && !first.AsSpan().ContainsAnyExcept('0'));
        int line = 0;
        foreach (string text in InputFile.Lines(path, "lines of client,time"))
        {
            line++;
            string[] cells = text.Split(',', StringSplitOptions.TrimEntries);
            if (string.IsNullOrWhiteSpace(text) || text.StartsWith('#') || line == 1 && cells is ["client" or "site", _]) continue;
            string place = $"{path}, line {line}";
            if (cells.Length != 2) throw InputException.At(place, $"{cells.Length} columns", "2: client,time");
            int client = areNumbers && int.TryParse(cells[0], NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number
                : SiteNames.Find(sites.Value, cells[0]);
            if (client < 0 || client >= clients)
                throw InputException.At(place, $"client '{cells[0]}'", $"0 to {clients - 1}{(sites.Value is [.., var names] ? $", or one of {WordList.Of(names)}" : "")}");
            if (!Interval.Positive.TryParse(cells[1], out double time)) throw InputException.At(place, $"time '{cells[1]}'", "a number > 0");
            times[client].Add(time);
        }
        int missing = Array.FindIndex(times, each => each.Count == 0);
        return missing < 0 ? [.. times.Select(each => each.ToArray())] : throw InputException.At(path, $"no time of client {missing}", "at least one for each client");
    }
}

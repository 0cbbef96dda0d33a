using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Runs.Families.Fits;

namespace Gossip.Sites;

/// <summary>
/// The gate of an invited site. It applies the site's guards to its table, and records what has left, a line of JSON for each step.
/// A line is on the disk before its numbers leave.
/// </summary>
internal sealed class SiteGate(ProcessPlan plan) : IGate
{
    public const string FileName = "disclosures.jsonl";

    private static readonly JsonSerializerOptions s_json = new(Folds.Json) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private Entry? _last;
    private bool _isDescribed;

    public int LeastRows => plan.Options.Guards.Least;

    public void Check(bool hasToldRows, ReadOptions reading)
    {
        _isDescribed = false;
        // A study that goes on tells no names again, so one of an earlier release needs no --allow-ids.
        SiteGuards guards = plan.Options.Guards with { HasToldRows = hasToldRows };
        SiteTable table = SiteTable.Describe(plan.Experiment, plan.Name, plan.Data, guards, reading);
        _isDescribed = true;
        if (table.Refusal is { } refusal)
            throw refusal;
    }

    /// <summary>The others hear the column, and none of its values. A guard's refusal names no column, so nobody hears of it.</summary>
    public string? Disclose(InputException mistake)
    {
        bool hasTable = File.Exists(plan.Data) || GivenRows.IsName(plan.Data);
        if (!hasTable || (_isDescribed && mistake.Column is null))
            return null;
        return mistake.Column is { } column && plan.Options.Guards.MayLeave(column)
            ? $"its table has a problem with column '{column}'"
            : "its table cannot be used";
    }

    public void LogAnswer(Question question, Quorum quorum) =>
        Append(
            quorum,
            question.Topic.Split(ModelsSetup.OfModel)[0] switch
            {
                Decision.Sites => "the site's name and address",
                SiteColumns.Topic => Columns(question.Own[0].Json.Deserialize<SiteColumns>(Folds.Json)!),
                SiteRows.Topic => "the number of rows, and the names of categories and classes; "
                    + $"{(question.Total is null ? "" : "masked: ")}counts, means and sums of squares"
                    + SiteTable.SentBesideSums(plan.Experiment),
                _ => $"{(question.Total is null ? "" : "masked: ")}a result of the rows: {question.Topic}",
            }
        );

    public void LogTraining(Quorum quorum) => Append(quorum, SiteTable.SentInTraining(plan.Experiment));

    private static string Columns(SiteColumns columns) =>
        columns.Shape is not null ? "the size of the sparse file"
        : columns is { Kinds: null, Labels: null } ? $"the names of the columns: {string.Join(", ", columns.All)}"
        : $"the names and types of the columns: {string.Join(", ", columns.All)}";

    private void Append(Quorum quorum, string sent)
    {
        string[] others = [.. quorum.Names.Where(name => name != plan.Name)];
        // Sites repeat a step several times a second while one of them mends its table.
        if (_last?.Sent == sent && _last.With.SequenceEqual(others))
            return;
        _last = new(
            Platform.Of(plan.Options.TimeProvider).GetUtcNow().UtcDateTime,
            plan.Experiment.Name,
            plan.Invitation![..16],
            plan.Name,
            plan.Data,
            others,
            sent
        );
        string path = Path.Combine(plan.Options.Folder!, FileName);
        try
        {
            DiskFile.Append(path, JsonSerializer.Serialize(_last, s_json));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new RunFailedException($"{path} cannot be written, and nothing leaves this site without its record: {error.Message}");
        }
    }

    private sealed record Entry(DateTime Time, string Study, string Invitation, string Site, string? Table, string[] With, string Sent);
}

using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Cluster.Sites;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;

namespace Gossip.Cli.Commands;

/// <summary>Builds the nodes of a process. Where its own data do not suffice for that, the process first joins the others in a lobby.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="nodes">The process's nodes in a layout; null for a site, which the roster seats.</param>
/// <param name="options">What surrounds the building.</param>
internal sealed class NodeBuilder(Experiment experiment, Func<NodeAssignment?, NodeSetup.OwnOf>? nodes, SetupOptions options)
{
    /// <summary>How long a site whose table does not fit tries to tell the others.</summary>
    private static readonly TimeSpan s_telling = TimeSpan.FromSeconds(20);

    /// <summary>Runs work, and shows what it tells.</summary>
    public required Func<Func<Action<string>, NodeSetup>, NodeSetup> Show { get; init; }

    /// <summary>Builds the nodes, on the calling thread.</summary>
    /// <param name="layout">The process's place among equal ones; null for none.</param>
    /// <param name="site">The process as a member of a study; null where it takes no sums.</param>
    /// <param name="enter">Starts the lobby, with the process's nodes and the number of all.</param>
    public NodeSetup Build(NodeAssignment? layout, Site? site, Func<IReadOnlyList<int>, int, ClusterHost> enter) =>
        Show(progress =>
        {
            NodeSetup.Refuse(experiment, options.Ledger);
            NodeSetup.OwnOf? given = nodes?.Invoke(layout);
            string? said = experiment is { Profile.HasServer: true, Clients.Count: not null }
                ? $"there are {experiment.Clients.Count} clients"
                : null;
            SetupExchange? others = site?.Others(given is null ? null : all => given(all, said), enter, options.Stop);
            ReadCache parsed = new();
            SetupOptions setup = options with { Told = progress, Sites = others, Parsed = others is { IsInvited: true } ? parsed : null };
            bool isChecked = false;
            try
            {
                // A site finds the mistakes of its own table before it waits for anybody.
                if (others is { IsInvited: true })
                    _ = SiteTable.Describe(experiment, others.OwnData, setup.Reading);
                isChecked = true;
                NodeSetup built = NodeSetup.Of(experiment, given ?? ((_, _) => others!.Own), setup);
                parsed.Clear();
                site?.Prepare(built);
                return built;
            }
            catch (InputException mistake)
                when (others is { IsInvited: true }
                    && !site!.WasOver
                    && File.Exists(others.OwnData)
                    && (!isChecked || mistake.Column is not null)
                )
            {
                // The others hear the column, and none of its values.
                string trouble = mistake.Column is { } column
                    ? $"its table has a problem with column '{column}'"
                    : "its table cannot be used";
                progress("telling the other sites why this one cannot take part");
                site.Withdraw(trouble).Wait(s_telling, options.Stop);
                throw;
            }
        });
}

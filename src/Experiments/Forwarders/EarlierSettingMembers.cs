using System.ComponentModel;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Yaml;
using Gossip.Methods.Federated;

namespace Gossip.Experiments;

/// <summary>Earlier members of the settings of an experiment.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierSettingMembers
{
    extension(Experiment experiment)
    {
        public double? CheckpointEvery => experiment.Checkpoint.Every;
    }

    extension(ClusterSettings cluster)
    {
        public double Unit => cluster.TimeScale;

        public double LeastUnit => cluster.MinTimeScale;
    }

    extension(ClientSettings clients)
    {
        public double DropOut => clients.LostUpdates ?? 0;

        public string? Importance => clients.Given is null ? clients.Weights?[0] ?? ClientSettings.Uniform : null;

        public double Sigma => (clients.Law as LogNormalTime)?.Sigma ?? 0.5;
    }

    extension(Interval)
    {
        public static Interval NonNegative => new(0, false, "a number ≥ 0");
    }

    extension(NetworkSettings network)
    {
        public bool IsSingle => network.Type == "float32";
    }

    extension(RecordSettings record)
    {
        public static string Csv => "csv";

        public static string Svg => "svg";

        public double? MeanFrom => record.AverageFrom;
    }

    extension(StreamSettings stream)
    {
        public static string RandomOrder => "random-order";

        public static IReadOnlyList<string> Kinds => ["iid", "alternating", "drift", "shift", "corrupt", "label-shift", "random-order"];

        public string? Kind => stream.IsSynthetic ? Gossip.Core.Catalogue.NameOf(stream.Drift) : null;

        public bool IsShuffled => stream.Order == "random";

        public double LabelShift => stream.LabelShiftPeriods;

        public double Turns => stream.FeatureRotation;

        public bool SkipsBad => stream.OnInvalidLine == "skip";
    }
}

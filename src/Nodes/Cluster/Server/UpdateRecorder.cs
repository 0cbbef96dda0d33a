namespace Gossip.Nodes.Cluster.Server;

/// <summary>Told an update, with its difference, valid only during the call.</summary>
internal delegate void UpdateRecorder(in UpdateRecord record, ReadOnlySpan<double> difference);

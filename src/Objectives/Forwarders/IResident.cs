using System.ComponentModel;

namespace Gossip.Objectives;

/// <summary>The earlier name of <see cref="IPrefetchable"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IResident : IPrefetchable;

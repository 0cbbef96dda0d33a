using System.ComponentModel;

namespace Gossip.Objectives;

/// <summary>The earlier name of <see cref="IContentHashed"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IContent : IContentHashed;

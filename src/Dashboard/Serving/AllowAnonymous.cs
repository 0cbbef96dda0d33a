namespace Gossip.Dashboard.Serving;

/// <summary>Marks paths that need no token.</summary>
internal sealed class AllowAnonymous
{
    public static readonly AllowAnonymous ToAll = new();
}

/// <summary>Marks paths to which programs may post where the site has no token.</summary>
internal sealed class AllowPrograms;

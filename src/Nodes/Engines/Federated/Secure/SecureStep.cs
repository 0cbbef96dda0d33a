namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>The four questions of a server, and their answers.</summary>
internal enum SecureStep
{
    /// <summary>The bytes of a number in this sum; two new public keys.</summary>
    Keys,

    /// <summary>The keys of all; for each of them, sealed shares of the client's two secrets.</summary>
    Shares,

    /// <summary>The shares that others have sealed for the client; its masked update.</summary>
    Masked,

    /// <summary>Whose updates have come; shares of their own masks, and shares of the keys of the others.</summary>
    Unmask,
}

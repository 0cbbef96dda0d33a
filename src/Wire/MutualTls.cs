using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Gossip.Wire;

/// <summary>The platform's TLS over any stream, where both ends show a certificate: one that the cluster accepts, or that of its secret.</summary>
internal sealed class MutualTls
{
    public const string OneEndOnly = "TLS at one end only";

    private const string CertificateAtOneEnd =
        "only one end has a certificate; give one to all processes or to none, and start them together";

#pragma warning disable CA5398 // A platform's default may allow versions before 1.2.
    private const SslProtocols Versions = SslProtocols.Tls13 | SslProtocols.Tls12;
#pragma warning restore CA5398

    private readonly ClusterCertificate _own;
    private readonly Lazy<SslStreamCertificateContext> _context;

    /// <summary>The public keys of the accepted secrets; null for an authority.</summary>
    private readonly byte[][]? _keys;

    private MutualTls(ClusterCertificate own, byte[][]? keys)
    {
        (_own, _keys) = (own, keys);
        _context = new(() => SslStreamCertificateContext.Create(own.Own, own.Others, offline: true));
    }

    /// <summary>The layers that a process demands, the outermost first. One with a certificate and a secret has both, and one with neither has none.</summary>
    public static MutualTls[] Layers(ClusterCertificate? certificate, string? secret, string? secondSecret)
    {
        List<MutualTls> layers = certificate is null ? [] : [new(certificate, null)];
        if (!string.IsNullOrEmpty(secret))
        {
            X509Certificate2 own = SecretCertificate.Of(secret);
            layers.Add(new(new(own, own), [own.GetPublicKey(), SecretCertificate.Of(secondSecret ?? secret).GetPublicKey()]));
        }
        return [.. layers];
    }

    public bool IsOfSecret => _keys is not null;

    /// <inheritdoc cref="ClusterCertificate.NamesOf"/>
    public string[] NamesOf(X509Certificate2 accepted) => _own.NamesOf(accepted);

    /// <summary>
    /// Secures a stream, which it then owns. TLS itself would only cut the connection to a peer whose certificate is refused. Here the peer
    /// is first told why, and nothing that it sends is looked at.
    /// </summary>
    /// <exception cref="WireException">The peer is refused, or does not speak TLS.</exception>
    public async Task<SslStream> Over(Stream inner, bool dials, CancellationToken stop)
    {
        SslStream tls = new(inner);
        string? fault = "no certificate was checked";
        try
        {
            await (dials ? AsDialler() : AsAnswerer()).ConfigureAwait(false);
            if (fault is null)
                return tls;
            // Secrets that differ are refused by both ends, and the dialler is the one who is turned away.
            WireException refusal = new(IsOfSecret ? RefusalCause.Secret : RefusalCause.Certificate, fault, byPeer: IsOfSecret && dials);
            await Handshake.RefuseAsync(tls, refusal, HandshakeFrame.ThisVersion, TimeProvider.System, stop).ConfigureAwait(false);
            throw refusal;
        }
        catch (Exception cause)
        {
            await tls.DisposeAsync().ConfigureAwait(false);
            if (cause is AuthenticationException)
                throw new WireException(RefusalCause.NotGossip, Why(cause));
            throw;
        }

        bool Note(object sender, X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors)
        {
            fault = Fault(shown, chain, dials);
            return true;
        }

#pragma warning disable CA5359 // The verdict is noted, and acted upon above.
        Task AsDialler() =>
            tls.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = "gossip",
                    EnabledSslProtocols = Versions,
                    AllowTlsResume = false,
                    ClientCertificateContext = _context.Value,
                    CertificateChainPolicy = _own.Policy(),
                    RemoteCertificateValidationCallback = Note,
                },
                stop
            );

        Task AsAnswerer() =>
            tls.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    EnabledSslProtocols = Versions,
                    AllowTlsResume = false,
                    ServerCertificateContext = _context.Value,
                    ClientCertificateRequired = true,
                    CertificateChainPolicy = _own.Policy(),
                    RemoteCertificateValidationCallback = Note,
                },
                stop
            );
#pragma warning restore CA5359
    }

    private static string Why(Exception cause)
    {
        string message = (cause.InnerException?.Message ?? cause.Message).Split('\n')[0];
        bool isPlain =
            message.Contains("corrupted frame", StringComparison.Ordinal) || message.Contains("frame size", StringComparison.Ordinal);
        return isPlain ? OneEndOnly : $"TLS failed ({message.TrimEnd('.')})";
    }

    private string? Fault(X509Certificate? shown, X509Chain? chain, bool dials)
    {
        if (shown is null)
            return "no certificate was shown";
        bool carriesOnlyKey = shown is { Subject: SiteKey.Subject, Issuer: SiteKey.Subject };
        if (_keys is not null)
            return _keys.Any(key => key.AsSpan().SequenceEqual(shown.GetPublicKey())) ? null
                : carriesOnlyKey ? "the cluster secret differs"
                : CertificateAtOneEnd;
        using X509Certificate2 whole = new(shown);
        string? fault = _own.Fault(whole, chain, dials ? "serverAuth" : "clientAuth");
        return fault is not null && carriesOnlyKey && _own.Listed is null ? CertificateAtOneEnd : fault;
    }
}

/// <summary>The certificate that a secret stands for. All holders of the secret derive the same key, and so know each other in TLS.</summary>
internal static class SecretCertificate
{
    private static readonly ConcurrentDictionary<string, X509Certificate2> s_derived = [];

    public static X509Certificate2 Of(string secret) => s_derived.GetOrAdd(secret, Derive);

    private static X509Certificate2 Derive(string secret)
    {
        byte[] scalar = SecretKey.Of(secret, "control"u8);
        scalar[0] &= 0x7f; // below the order of the curve
        using ECDsa key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
        return SiteKey.CertificateOf(key);
    }
}

using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Gossip.Nodes.Wire;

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
        CertificateRequest request = new("CN=gossip", key, HashAlgorithmName.SHA256);
        using X509Certificate2 made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(10));
        // Only a key that has gone through PKCS#12 can serve TLS on every system.
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }
}

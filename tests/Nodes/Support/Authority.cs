using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>A certificate authority made for one test.</summary>
internal sealed class Authority : IDisposable
{
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    /// <summary>A root, or an issuing authority below another.</summary>
    public Authority(string name = "Test authority", Authority? parent = null, int daysLeft = 30)
    {
        CertificateRequest request = new($"CN={name}", _key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        if (parent is null)
        {
            Root = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-30), DateTimeOffset.UtcNow.AddDays(daysLeft));
            return;
        }
        using X509Certificate2 bare = Sign(request, parent.Root, DateTimeOffset.UtcNow.AddDays(-30), DateTimeOffset.UtcNow.AddDays(daysLeft));
        Root = bare.CopyWithPrivateKey(_key);
    }

    public X509Certificate2 Root { get; }

    /// <summary>A certificate with its key, which anybody who has a certificate signs.</summary>
    public static X509Certificate2 Issue(string name, X509Certificate2 issuer, DateTimeOffset from, DateTimeOffset to, params string[] usages)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        OidCollection oids = [];
        foreach (string usage in usages) oids.Add(new(usage));
        if (oids.Count > 0) request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(oids, false));
        using X509Certificate2 bare = Sign(request, issuer, from, to);
        using X509Certificate2 withKey = bare.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), null);
    }

    public X509Certificate2 Issue(string name, int daysLeft = 20, params string[] usages) =>
        Issue(name, Root, DateTimeOffset.UtcNow.AddDays(-25), DateTimeOffset.UtcNow.AddDays(daysLeft), usages);

    public ClusterCertificate Member(string name, int daysLeft = 20) => new(Issue(name, daysLeft), Root);

    public void Dispose()
    {
        Root.Dispose();
        _key.Dispose();
    }

    private static X509Certificate2 Sign(CertificateRequest request, X509Certificate2 issuer, DateTimeOffset from, DateTimeOffset to)
    {
        using ECDsa key = issuer.GetECDsaPrivateKey()!;
        return request.Create(issuer.SubjectName, X509SignatureGenerator.CreateForECDsa(key), from, to, [1, .. Guid.NewGuid().ToByteArray()]);
    }
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Gossip.Core;

namespace Gossip.Wire;

/// <summary>
/// This process's certificate with its key, and whose certificates the cluster accepts: those of its authorities, under a name that they
/// bear, or those with a key that an invitation lists. The system's store is never asked.
/// </summary>
internal sealed class ClusterCertificate : IDisposable
{
    private readonly X509Certificate2Collection _others, _authorities;

    /// <param name="own">Certificate with private key.</param>
    /// <param name="authority">Certificate that issued it, or itself when self-signed.</param>
    /// <param name="others">Certificates between the two, if any.</param>
    public ClusterCertificate(X509Certificate2 own, X509Certificate2 authority, X509Certificate2Collection? others = null)
    {
        if (!own.HasPrivateKey) throw new ArgumentException("the certificate has no private key", nameof(own));
        (Own, Authority, _others, _authorities) = (own, authority, others ?? [], [authority]);
    }

    /// <summary>Certificate of this process, with its private key.</summary>
    public X509Certificate2 Own { get; }

    /// <summary>How long it is still in date; negative where it is not.</summary>
    public TimeSpan TimeLeft => Own.NotAfter - DateTime.Now;

    /// <summary>The authority of the cluster; the first, if it has several.</summary>
    public X509Certificate2 Authority { get; }

    /// <summary>Reads a PKCS#12 file (.pfx) that holds the certificate, its key and its authority; a self-signed certificate is its own authority.</summary>
    /// <param name="path">The file.</param>
    /// <param name="password">Its password, or null.</param>
    /// <param name="authority">PEM or DER file of the authorities, where the .pfx does not hold it.</param>
    /// <exception cref="InputException">A file cannot be read, or the certificate, key or authority is missing.</exception>
    public static ClusterCertificate FromPfx(string path, string? password, string? authority = null)
    {
        X509Certificate2Collection all = Read(path, "a PKCS#12 file and its password", () => X509CertificateLoader.LoadPkcs12CollectionFromFile(path, password));
        X509Certificate2 own = all.FirstOrDefault(c => c.HasPrivateKey) ?? throw InputException.At(path, "no private key", "a certificate with its private key");
        all.Remove(own);
        return Make(path, own, all, authority);
    }

    /// <summary>Reads PEM files: the certificate (with the rest of its chain, if any), its key and its authority.</summary>
    /// <param name="certificate">File of the certificate.</param>
    /// <param name="key">File of its private key.</param>
    /// <param name="authority">File of the authority; may be left out where the certificate is self-signed or its file holds the authority too.</param>
    /// <exception cref="InputException">A file cannot be read, or the authority is missing.</exception>
    public static ClusterCertificate FromPem(string certificate, string key, string? authority = null)
    {
        X509Certificate2 own = Read(certificate, "a PEM certificate and its key", () => ForTls(X509Certificate2.CreateFromPemFile(certificate, key)));
        X509Certificate2Collection all = Read(certificate, "PEM certificates", () =>
        {
            X509Certificate2Collection chain = [];
            chain.ImportFromPemFile(certificate);
            return chain;
        });
        all.Remove(own);
        return Make(certificate, own, all, authority);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Own.Dispose();
        foreach (X509Certificate2 other in _authorities.Concat(_others)) other.Dispose();
    }

    /// <summary>The only keys that are accepted; null where authorities decide.</summary>
    internal IReadOnlyList<ListedMember>? Listed { get; private init; }

    /// <summary>Whether the certificate is its own authority, so that all members share it.</summary>
    internal bool IsShared => Listed is null && _authorities.Any(authority => authority.Thumbprint == Own.Thumbprint);

    internal X509Certificate2Collection Others => _others;

    /// <summary>The key of a file, among the members that an invitation lists.</summary>
    /// <exception cref="InputException">The file has no key, or one that is not listed.</exception>
    internal static ClusterCertificate OfListedKey(string path, IReadOnlyList<ListedMember> listed)
    {
        X509Certificate2 own = SiteKey.Read(path);
        ClusterCertificate made = new(own, own) { Listed = listed };
        return made.EntryOf(own) is not null ? made
            : throw InputException.At(path, $"the key {SiteKey.FingerprintOf(own)}, which the invitation does not list", "the key whose line this site sent, or a new invitation with this fingerprint");
    }

    /// <summary>All certificates of a PEM file, or the one of a DER file.</summary>
    /// <exception cref="InputException">The file has none.</exception>
    internal static X509Certificate2Collection ReadAuthorities(string path)
    {
        const string Expected = "the authority's certificate, as PEM or DER";
        byte[] bytes = InputFile.Bytes(path, Expected);
        try
        {
            X509Certificate2Collection all = [];
            using StreamReader text = new(new MemoryStream(bytes));
            all.ImportFromPem(text.ReadToEnd());
            return all.Count > 0 ? all : [X509CertificateLoader.LoadCertificate(bytes)];
        }
        catch (CryptographicException)
        {
            throw InputException.At(path, "no certificate", Expected);
        }
    }

    /// <summary>The same certificate after a round trip through PKCS#12. Windows and macOS refuse a key for TLS that was only ever in memory.</summary>
    internal static X509Certificate2 ForTls(X509Certificate2 withKey)
    {
        using (withKey) return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pkcs12), null);
    }

    /// <summary>How the chain of a peer's certificate is built. The platform takes only roots for trusted, so <see cref="Fault"/> judges the chain.</summary>
    internal X509ChainPolicy Policy()
    {
        X509ChainPolicy policy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(_authorities.Where(IsSelfIssued).ToArray());
        policy.ExtraStore.AddRange(_authorities);
        policy.ExtraStore.AddRange(_others);
        return policy;
    }

    /// <summary>Why a certificate is refused; null where it is accepted. An authority need not be a root: what lies above it does not count.</summary>
    /// <param name="shown">The certificate.</param>
    /// <param name="chain">Its chain, built by <see cref="Policy"/>.</param>
    /// <param name="usage">The extended key usage that the chain was built for.</param>
    internal string? Fault(X509Certificate2 shown, X509Chain? chain, string usage)
    {
        if (Listed is not null)
            return EntryOf(shown) is null ? $"the key {SiteKey.FingerprintOf(shown)} is not listed in the invitation; do all sites have the same one?" : null;
        X509ChainElement[] path = [.. chain?.ChainElements ?? Enumerable.Empty<X509ChainElement>()];
        int anchor = Array.FindIndex(path, link => _authorities.Any(authority => authority.RawDataMemory.Span.SequenceEqual(link.Certificate.RawDataMemory.Span)));
        if (anchor < 0) return $"the certificate '{CommonName(shown)}' is not from this cluster's authority, but from '{CommonName(shown, ofIssuer: true)}'";
        return path.Take(anchor + 1).Select(link => FaultOf(link, usage)).FirstOrDefault(fault => fault is not null);
    }

    /// <summary>The entry of a certificate's key in the list; null where it has none.</summary>
    internal ListedMember? EntryOf(X509Certificate2 certificate)
    {
        string fingerprint = SiteKey.FingerprintOf(certificate);
        return Listed?.FirstOrDefault(member => member.Fingerprint == fingerprint);
    }

    /// <summary>The names of an accepted certificate's holder: the listed one, or else the common name and the DNS names.</summary>
    internal string[] NamesOf(X509Certificate2 certificate) => Listed is not null ? [EntryOf(certificate)!.Name] :
    [
        .. certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().SelectMany(names => names.EnumerateDnsNames())
            .Prepend(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false)).Distinct(),
    ];

    internal bool Bears(string name) => NamesOf(Own).Contains(name, StringComparer.OrdinalIgnoreCase);

    private static string? FaultOf(X509ChainElement link, string usage)
    {
        X509Certificate2 certificate = link.Certificate;
        X509ChainStatus[] faults = [.. link.ChainElementStatus.Where(each => (each.Status & ~(X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot)) != 0)];
        string subject = $"the certificate '{CommonName(certificate)}'";
        if (Has(X509ChainStatusFlags.NotSignatureValid)) return $"{subject} is not from this cluster's authority: its signature is wrong";
        // OpenSSL skips the dates of an authority whose root it lacks.
        if (Has(X509ChainStatusFlags.NotTimeValid) || DateTime.Now < certificate.NotBefore || DateTime.Now > certificate.NotAfter)
            return $"{subject} {(DateTime.Now < certificate.NotBefore ? "is not yet valid" : "has expired")}: it holds from {certificate.NotBefore.ToUniversalTime():u} "
                + $"to {certificate.NotAfter.ToUniversalTime():u}, and the clock of the machine that checks it says {DateTime.UtcNow:u}";
        if (Has(X509ChainStatusFlags.NotValidForUsage)) return $"{subject} is not issued for {usage}; members need the extended key usages serverAuth and clientAuth";
        return faults.Length == 0 ? null : $"{subject} is invalid: {faults[0].StatusInformation.Trim()}";

        bool Has(X509ChainStatusFlags flag) => faults.Any(each => each.Status.HasFlag(flag));
    }

    /// <summary>The name of a certificate that may be a stranger's, fit for a line.</summary>
    private static string CommonName(X509Certificate2 certificate, bool ofIssuer = false) =>
        PeerText.Text(PeerText.Bytes(certificate.GetNameInfo(X509NameType.SimpleName, ofIssuer)));

    private static bool IsSelfIssued(X509Certificate2 certificate) => certificate.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData);

    private static ClusterCertificate Make(string place, X509Certificate2 own, X509Certificate2Collection others, string? authority)
    {
        X509Certificate2[] authorities = authority is null ? [.. others.Append(own).Where(IsSelfIssued).Take(1)] : [.. ReadAuthorities(authority)];
        if (authorities.Length == 0) throw InputException.At(place, $"a certificate issued by {own.Issuer} without that authority", "the authority's certificate, in the same file or separately");
        ClusterCertificate made = new(own, authorities[0], others);
        made._authorities.AddRange(authorities[1..]);
        using X509Chain chain = new() { ChainPolicy = made.Policy() };
        _ = chain.Build(own);
        return made.Fault(own, chain, "this use") is { } fault ? throw InputException.At(place, $"that {fault}", "a valid certificate of the authority, and a correct clock") : made;
    }

    private static T Read<T>(string path, string expected, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw InputException.At(path, e.Message.Split('\n')[0].TrimEnd('.'), expected);
        }
    }
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Gossip.Core;

namespace Gossip.Wire;

/// <summary>
/// A site's own key: a P-256 private key in a PEM file. Others know it by its fingerprint, the SHA-256 of its SubjectPublicKeyInfo
/// (as in RFC 7469). TLS proves that the far end has the key; the certificate around it says nothing.
/// </summary>
internal static class SiteKey
{
    private const string Prefix = "sha256:";
    private const string Expected = "a private key that 'gossip key' wrote";
    private const int LongestFile = 1 << 16;

    /// <summary>The content of a new key's file.</summary>
    public static byte[] Make()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return Encoding.ASCII.GetBytes(key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    /// <summary>The key of a file, in a certificate for TLS.</summary>
    /// <exception cref="InputException">The file has no such key.</exception>
    public static X509Certificate2 Read(string path)
    {
        string pem = InputFile.Text(path, Expected, LongestFile);
        try
        {
            using ECDsa key = ECDsa.Create();
            key.ImportFromPem(pem);
            return CertificateOf(key);
        }
        catch (Exception cause) when (cause is ArgumentException or CryptographicException)
        {
            throw InputException.At(path, "another kind of file", Expected);
        }
    }

    /// <summary>The subject and the issuer of <see cref="CertificateOf"/>.</summary>
    public const string Subject = "CN=gossip";

    /// <summary>A self-signed certificate that only carries a key through TLS.</summary>
    public static X509Certificate2 CertificateOf(ECDsa key)
    {
        CertificateRequest request = new(Subject, key, HashAlgorithmName.SHA256);
        return ClusterCertificate.ForTls(request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(10)));
    }

    public static string FingerprintOf(X509Certificate2 certificate) =>
        Prefix + Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));

    /// <summary>A fingerprint in its one spelling.</summary>
    /// <exception cref="InputException">The text is none.</exception>
    public static string ParseFingerprint(string text, string place) =>
        text.ToLowerInvariant() is var lower
        && lower.StartsWith(Prefix, StringComparison.Ordinal)
        && lower[Prefix.Length..] is { Length: 2 * SHA256.HashSizeInBytes } digits
        && digits.All(char.IsAsciiHexDigit)
            ? lower
            : throw InputException.At(place, $"'{text}'", $"a fingerprint: {Prefix} and 64 hexadecimal digits, as 'gossip key' prints it");
}

/// <summary>A process that an invitation admits.</summary>
/// <param name="Name">The name that it goes by.</param>
/// <param name="IsRelay">Whether it only relays. Otherwise it is a site, with data.</param>
/// <param name="Fingerprint">The fingerprint of its <see cref="SiteKey"/>.</param>
internal sealed record ListedMember(string Name, bool IsRelay, string Fingerprint);

using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Settings;
using Gossip.Wire;

namespace Gossip.Hosting.Node;

/// <summary>What lets a process into a cluster: a secret, a certificate, both or neither.</summary>
internal sealed record ClusterSecurity(string? Secret, ClusterCertificate? Certificate)
{
    /// <summary>Whether the secret was made for one run, so that nobody else has it.</summary>
    internal bool IsRandom { get; private init; }

    /// <summary>Another secret that is accepted from other processes, while the cluster changes its secret.</summary>
    internal string? SecondSecret { get; private init; }

    /// <summary>What the experiment's file says, unless it is given otherwise.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="given">What the process was told: paths as they stand.</param>
    public static ClusterSecurity Of(Experiment experiment, SecuritySources given)
    {
        ClusterSettings settings = experiment.Cluster;
        return Of(given with
        {
            SecretFile = given.SecretFile ?? Located(settings.SecretFile),
            Certificate = given.Certificate ?? Located(settings.Certificate),
            CertificateKey = given.CertificateKey ?? Located(settings.CertificateKey),
            Authority = given.Authority ?? Located(settings.Authority),
        });

        string? Located(string? path) => path is null ? null : experiment.Locate(path);
    }

    /// <summary>What was given, and nothing else.</summary>
    public static ClusterSecurity Of(SecuritySources given)
    {
        string? secret = given.Secret ?? (given.SecretFile is { } file ? ReadSecret(file) : null);
        (string? certificate, string? key, string? authority) = (given.Certificate, given.CertificateKey, given.Authority);
        if (certificate is null && (key ?? authority) is { } alone)
            throw InputException.At(alone, "a key or an authority without a certificate", "a certificate as well");
        string? second = given.SecondSecret?.Trim();
        if (second is not null && (secret is null || second.Length < SecretKey.LeastLength))
            throw InputException.At("the second secret", secret is null ? "no first one" : $"{second.Length} characters", $"two secrets of at least {SecretKey.LeastLength} characters, such as from 'gossip secret'");
        return new(secret, certificate is null ? null
            : key is null ? ClusterCertificate.FromPfx(certificate, given.Password, authority)
            : ClusterCertificate.FromPem(certificate, key, authority)) { SecondSecret = second };
    }

    /// <summary>The same, and a random secret where there is nothing.</summary>
    public static ClusterSecurity OrRandom(Experiment experiment, SecuritySources given)
    {
        ClusterSecurity security = Of(experiment, given);
        return security is { Secret: null, Certificate: null } ? security with { Secret = SecretKey.Make(), IsRandom = true } : security;
    }

    /// <summary>What a file holds but for white space around it; a file that cannot be read or has nothing in it is an <see cref="InputException"/>.</summary>
    public static string ReadSecret(string path, string what = "the cluster's secret")
    {
        try
        {
            string secret = DiskFile.ReadText(path).Trim();
            return secret.Length > 0 ? secret : throw InputException.At(path, "nothing", what);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw InputException.At(path, File.Exists(path) ? "a file that cannot be read" : "no such file", what);
        }
    }
}

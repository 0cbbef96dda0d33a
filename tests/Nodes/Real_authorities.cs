using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>A company's root, with an issuing authority for a study below it. Callers show their certificates in TLS on loopback.</summary>
public sealed class Real_authorities : IDisposable
{
    private const string ServerAuth = "1.3.6.1.5.5.7.3.1";
    private const string ClientAuth = "1.3.6.1.5.5.7.3.2";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-authorities").FullName;
    private readonly Authority _company = new("company");
    private readonly Authority _study;

    public Real_authorities() => _study = new("study", _company);

    public void Dispose()
    {
        _study.Dispose();
        _company.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void An_issuing_authority_admits_its_members_and_no_others_of_its_root()
    {
        using Authority sibling = new("canteen", _company);
        ClusterCertificate bern = Read(_study.Issue("bern"), _study);

        RefusalOf(Read(_study.Issue("graz", 20, ServerAuth, ClientAuth), _study), bern).ShouldBeNull();
        RefusalOf(new(sibling.Issue("graz"), _study.Root, [sibling.Root, _company.Root]), bern)
            .ShouldBe("the certificate 'graz' is not from this cluster's authority, but from 'canteen'");
        RefusalOf(new(_company.Issue("graz"), _study.Root), bern).ShouldEndWith("but from 'company'");
    }

    [Fact]
    public void An_issuing_authority_is_known_by_its_signature_and_its_members_issue_nothing()
    {
        using Authority namesake = new("study", _company);
        X509Certificate2 member = _study.Issue("oslo");
        X509Certificate2 byMember = Authority.Issue("graz", member, member.NotBefore, member.NotAfter);
        ClusterCertificate bern = _study.Member("bern");

        RefusalOf(new(namesake.Issue("graz"), _study.Root), bern).ShouldStartWith("the certificate 'graz' is not from this cluster's");
        RefusalOf(new(byMember, _study.Root, [member]), bern).ShouldStartWith("the certificate '");
    }

    [Fact]
    public void All_authorities_of_a_file_count()
    {
        using Authority partner = new("partner");
        ClusterCertificate bern = Read(_study.Issue("bern"), _study, partner);
        ClusterCertificate graz = Read(partner.Issue("graz"), _study, partner);

        RefusalOf(graz, bern).ShouldBeNull();
        RefusalOf(bern, graz).ShouldBeNull();
    }

    [Fact]
    public void A_certificate_for_one_direction_is_refused_with_the_usage_that_it_lacks()
    {
        ClusterCertificate bern = _study.Member("bern");

        RefusalOf(new(_study.Issue("web", 20, ServerAuth), _study.Root), bern)
            .ShouldStartWith("the certificate 'web' is not issued for clientAuth");
        RefusalOf(bern, new(_study.Issue("mail", 20, ClientAuth), _study.Root))
            .ShouldStartWith("the certificate 'mail' is not issued for serverAuth");
    }

    [Theory]
    [InlineData(2001, "has expired: it holds from 2001-02-03 04:05:06Z to 2002-02-03 04:05:06Z")]
    [InlineData(2201, "is not yet valid: it holds from 2201-02-03 04:05:06Z to 2202-02-03 04:05:06Z")]
    public void A_certificate_out_of_date_is_refused_with_its_dates_and_the_clock(int year, string dates)
    {
        DateTimeOffset from = new(year, 2, 3, 4, 5, 6, TimeSpan.Zero);
        X509Certificate2 graz = Authority.Issue("graz", _study.Root, from, from.AddYears(1));
        DateTimeOffset before = DateTimeOffset.UtcNow;

        string?[] refusals =
        [
            RefusalOf(new(graz, _study.Root), _study.Member("bern")),
            RefusalOf(_study.Member("bern"), new(graz, _study.Root)),
            Should.Throw<InputException>(() => Read(graz, _study)).Message,
        ];

        foreach (string? refusal in refusals)
        {
            refusal.ShouldNotBeNull().ShouldContain($"the certificate 'graz' {dates}");
            string clock = Regex.Match(refusal, "the clock of the machine that checks it says (.{20})").Groups[1].Value;
            DateTimeOffset.Parse(clock, CultureInfo.InvariantCulture).ShouldBeInRange(before.AddSeconds(-1), DateTimeOffset.UtcNow);
        }
    }

    [Fact]
    public void An_authority_out_of_date_is_named_instead_of_its_member()
    {
        using Authority old = new("old study", _company, daysLeft: -1);

        Should.Throw<InputException>(() => Read(old.Issue("bern"), old)).Message.ShouldContain("the certificate 'old study' has expired");
    }

    /// <summary>Why either end refuses a call; null if the call is answered.</summary>
    private static string? RefusalOf(ClusterCertificate ofCaller, ClusterCertificate ofCallee)
    {
        TransportOptions options = new() { Identity = "", HandshakeDeadline = Effort.Patience(10) };
        using Switchboard caller = new(options with { Identity = "caller", Certificate = ofCaller });
        using Switchboard callee = new(options with { Identity = "callee", Certificate = ofCallee });
        try
        {
            caller.Where(callee.Address, TestContext.Current.CancellationToken).Instance.ShouldBe(callee.Instance);
            return null;
        }
        catch (WireException refusal) when (refusal.Cause == RefusalCause.Certificate)
        {
            return refusal.Message;
        }
    }

    private ClusterCertificate Read(X509Certificate2 own, params Authority[] authorities) =>
        ClusterCertificate.FromPem(
            Write("own.pem", own.ExportCertificatePem()),
            Write("own.key", own.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem()),
            Write("authorities.pem", string.Join('\n', authorities.Select(authority => authority.Root.ExportCertificatePem())))
        );

    private string Write(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}

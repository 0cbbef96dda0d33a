using System.Security.Cryptography;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class An_invitation_with_members : IDisposable
{
    private static readonly string[] s_invite = ["invite", "run.yaml", "--seeds", "127.0.0.1:1", "--members", "members.txt"];

    private readonly Shell _shell = new();
    private readonly string _bern;
    private readonly string _graz;
    private readonly string _hub;

    public An_invitation_with_members()
    {
        _shell.Write("run.yaml", "problem: { data: absent.csv, loss: logistic, l2: 0.1 }\ngraph: net.edges\n");
        _shell.Write("net.edges", "bern graz\n");
        _shell.Write("own.csv", "age,y\n30,0\n50,1\n70,1\n");
        (_bern, _graz, _hub) = (Done("key", "bern"), Done("key", "graz"), Done("key", "hub", "--relay"));
        _shell.Write("members.txt", $"# from the mails\r\n{_bern}\r\n\r\n{_graz}\r\n{_hub}\r\n");
    }

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Knows_a_key_by_the_hash_of_its_public_half_and_no_key_is_replaced()
    {
        string pem = _shell.Read("bern.key");
        using ECDsa key = ECDsa.Create();
        key.ImportFromPem(pem);

        _bern.ShouldBe($"bern site sha256:{Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo()))}");
        Done("key", "bern").ShouldBe(_bern);
        _shell.Read("bern.key").ShouldBe(pem);
        _shell.ShouldRefuse("another kind of file", _shell.Inside, "key", "bern", "--out", "own.csv");
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(_shell["bern.key"]).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    [Fact]
    public void Holds_no_secret_and_shows_its_members_in_a_dry_run()
    {
        Done(s_invite).ShouldContain("--key KEY");

        _shell.Read("run.gossip").ShouldNotContain("secret");
        Done("join", "run.gossip", "--data", "own.csv", "--key", "graz.key", "--dry-run", "--min-count", "1")
            .ShouldContain($"Only these may take part:\n  {_bern}\n  {_graz}\n  {_hub}");
    }

    [Theory]
    [InlineData("{0}", "1 sites (bern), expected the experiment's 2 sites")]
    [InlineData("{0}\ngratz site {1}", "the site 'gratz', expected a name of the graph: graz")]
    [InlineData("{0}\nBern site {1}", "members.txt:2: found a second line for 'Bern'")]
    [InlineData("graz site {1}\nhub relay {1}", "members.txt:2: found the key of 'graz' again")]
    [InlineData("{0}\ngraz site sha256:12", "members.txt:2: found 'sha256:12', expected a fingerprint")]
    [InlineData("{0}\ngraz {1}", "members.txt:2: found another kind of line")]
    public void Is_not_written_from_a_wrong_list(string lines, string refusal)
    {
        _shell.Write("members.txt", lines.Replace("{0}", _bern).Replace("{1}", _graz.Split(' ')[^1]));

        _shell.ShouldRefuse(refusal, _shell.Inside, s_invite);

        File.Exists(_shell["run.gossip"]).ShouldBeFalse();
    }

    [Theory]
    [InlineData("--data own.csv --name bern", "--key: found nothing")]
    [InlineData("--data own.csv --key laptop.key", "which the invitation does not list")]
    [InlineData("--data own.csv --key own.csv", "another kind of file")]
    [InlineData("--data own.csv --key bern.key --name graz", "'graz' with the key of 'bern'")]
    [InlineData("--data own.csv --key hub.key", "the key of the relay 'hub'")]
    [InlineData("--relay --key bern.key", "the key of the site 'bern'")]
    public void Is_joined_only_with_a_listed_key_in_its_name_and_role(string options, string refusal)
    {
        Done(s_invite);
        Done("key", "laptop");

        _shell.ShouldRefuse(refusal, _shell.Inside, ["join", "run.gossip", .. options.Split(' ')]);
    }

    [Theory]
    [InlineData("\nserial: ", "\nsecret: ", "mixed with a secret")]
    [InlineData("gossip-invitation: 2", "gossip-invitation: 1", "a list of members that was added")]
    [InlineData("\n...", "", "changed or cut off")]
    [InlineData(" site sha256:", " site\nsha256:", "changed or cut off")]
    public void Is_refused_when_it_is_damaged(string written, string changed, string refusal)
    {
        Done(s_invite);
        _shell.Write("run.gossip", _shell.Read("run.gossip").Replace(written, changed));

        _shell.ShouldRefuse(refusal, _shell.Inside, "join", "run.gossip", "--data", "own.csv", "--dry-run");
    }

    [Fact]
    public void Is_not_mistaken_for_one_with_a_secret()
    {
        Done(s_invite[..^2]);

        _shell.ShouldRefuse("an invitation that lists none", _shell.Inside, "join", "run.gossip", "--data", "own.csv", "--key", "bern.key");
    }

    private string Done(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out.TrimEnd();
    }
}

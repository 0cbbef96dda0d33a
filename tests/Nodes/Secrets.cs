using Gossip.Core;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

public class Secrets
{
    [Fact]
    public async Task Are_the_same_as_a_word_and_as_its_key()
    {
        await using Inbox a = Inbox.Tcp("a", o => o with { Secret = "horse" }), b = Inbox.Tcp("b", o => o with { Secret = SecretKey.Ready("horse") });
        // A handshake that times out on a busy machine drops what waits for it, so the message is sent until one arrives.
        await Inbox.Until(() => a.Transport.TrySend(b.Address, Inbox.Header(), [1]) && !b.Messages.IsEmpty, "a message");
        SecretKey.Ready(SecretKey.Ready("horse")).ShouldBe(SecretKey.Ready("horse"));
        SecretKey.Make().ShouldNotBe(SecretKey.Make());
    }

    [Fact]
    public void Are_not_short_beyond_loopback() => Should.Throw<InputException>(() => Inbox.Tcp("a", o => o with { Host = "0.0.0.0", PublicHost = "localhost", Secret = "fifteen letters" }))
        .Message.ShouldBe("host: found 0.0.0.0 with a secret of 15 characters, expected a secret of at least 16, such as from 'gossip secret', or a loopback address");

    [Theory]
    [InlineData("aaaaaaaaaaaaaaaa", 1), InlineData(null, 0)]
    public async Task Get_a_warning_unless_the_program_has_made_them(string? chosen, int warnings)
    {
        await using Hosts hosts = new("path:2", chosen ?? SecretKey.Make());

        await hosts.Start("bern", [0]);

        hosts.Notices.Count(line => line.Contains("can be guessed offline")).ShouldBe(warnings);
    }
}

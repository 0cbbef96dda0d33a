using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Experiments.Processes;

namespace Gossip.Hosting.Node;

/// <summary>How the settings of a process are read and checked, whether they come from a command or from a training loop.</summary>
internal static class ProcessSettings
{
    private const int LongestName = 64;

    /// <summary>The variable of a setting: <c>GOSSIP_PUBLIC_HOST</c> for <c>public-host</c>.</summary>
    public static string VariableOf(string setting) => $"GOSSIP_{setting.ToUpperInvariant().Replace('-', '_')}";

    /// <summary>The value of a setting's variable; null where it is not set, or empty.</summary>
    public static string? ValueOf(string setting) =>
        Environment.GetEnvironmentVariable(VariableOf(setting)) is { Length: > 0 } value ? value : null;

    /// <summary>Refuses the variables that a setting had before, which would otherwise be ignored in silence.</summary>
    public static void RefuseEarlier(string setting, params string[] earlier)
    {
        if (earlier.FirstOrDefault(name => ValueOf(name) is not null) is { } was)
            throw InputException.At(VariableOf(was), "an earlier name", $"'{VariableOf(setting)}'");
    }

    /// <summary>Refuses the earlier variables of a process's port.</summary>
    public static void RefuseEarlierPorts() => RefuseEarlier("port", "data-port", "lane-port");

    /// <summary>A port; 0, for any free one, where no text is given.</summary>
    public static int Port(string? text, string place) =>
        text is null ? 0
        : ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ushort port) ? port
        : throw InputException.At(place, $"'{text}'", "a port, 0 to 65535");

    /// <summary>Whether a switch is on, by its variable.</summary>
    public static bool IsOn(string setting) =>
        ValueOf(setting)?.ToLowerInvariant() switch
        {
            null or "0" or "false" => false,
            "1" or "true" => true,
            var text => throw InputException.At(VariableOf(setting), $"'{text}'", "true or false"),
        };

    /// <summary>The name of a site or a peer.</summary>
    public static string Name(string text, string place) =>
        SameText.Normalise(text) is { Length: > 0 and <= LongestName } name && !name.Any(char.IsControl)
            ? name
            : throw InputException.At(place, $"'{text}'", $"a name of 1 to {LongestName} visible characters");

    /// <summary>The secret and the certificates, from a source of settings by their names.</summary>
    public static SecuritySources Security(Func<string, string?> valueOf) =>
        new()
        {
            Secret = valueOf("secret"),
            SecretFile = valueOf("secret-file"),
            SecondSecret = valueOf("second-secret"),
            Key = valueOf("key"),
            Certificate = valueOf("certificate"),
            CertificateKey = valueOf("certificate-key"),
            Password = valueOf("certificate-password"),
            Authority = valueOf("authority"),
        };
}

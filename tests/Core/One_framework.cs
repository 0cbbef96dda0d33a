using System.Text.RegularExpressions;

namespace Gossip.Core.Tests;

/// <summary>Files that cannot ask the build for its framework, since they run before it or without it.</summary>
public sealed class One_framework
{
    [Theory]
    [InlineData("global.json")]
    [InlineData("gossip")]
    [InlineData("gossip.cmd")]
    [InlineData("deploy/wheel_hook.py")]
    [InlineData("examples/worker/worker.csproj")]
    [InlineData("examples/network-worker/network-worker.csproj")]
    [InlineData("templates/gossip-method/Directory.Build.props")]
    [InlineData("templates/gossip-objective/Directory.Build.props")]
    [InlineData("README.md")]
    [InlineData("CONTRIBUTING.md")]
    [InlineData("docs/tutorial.md")]
    [InlineData("docs/how-to/install.md")]
    [InlineData("docs/how-to/plug-ins.md")]
    public void Is_named_by(string file)
    {
        string text = File.ReadAllText(Repository.PathOf(file));

        IEnumerable<string> versions = Regex.Matches(text, """(?<=\bnet|\.NET |"version": ")\d+""").Select(match => match.Value);

        versions.Select(version => $"net{version}.0").Distinct().ShouldBe([Repository.Framework]);
    }
}

using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

/// <summary>A bucket of <c>rclone serve s3</c> on loopback, and the mounts that machines have of it.</summary>
internal sealed class Bucket : IDisposable
{
    private static readonly string? s_rclone = Find("rclone");
    private static readonly string? s_fusermount = Find("fusermount3");

    private readonly string _home = Directory.CreateTempSubdirectory("gossip-bucket-").FullName;
    private readonly Dictionary<string, Running> _mounts = [];
    private readonly Running _server;

    public Bucket()
    {
        Directory.CreateDirectory(Objects);
        _server = Start("serve", "s3", "store", "--addr", "127.0.0.1:0", "--auth-key", "key,secret");
    }

    /// <summary>The folder in which the server keeps what has been uploaded.</summary>
    public string Objects => Path.Combine(_home, "store", "bucket");

    /// <summary>Why no bucket can be mounted here; null if one can.</summary>
    public static string? Missing()
    {
        try
        {
            File.OpenHandle("/dev/fuse", FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose();
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return $"this machine allows no FUSE: {cause.Message}";
        }
        return s_rclone is null || s_fusermount is null ? "no rclone or no fusermount3 here; .ci/run installs them" : null;
    }

    /// <summary>Mounts the bucket with a cache of its own, and returns the folder. Skips the test if the kernel refuses.</summary>
    public string Mount(string machine, string[] options)
    {
        string place = Directory.CreateDirectory(Path.Combine(_home, machine)).FullName;
        string endpoint = Regex.Match(_server.Tells("http://127.0.0.1:"), @"http://[\d.:]+").Value;
        string remote = $":s3,provider=Rclone,env_auth=false,access_key_id=key,secret_access_key=secret,endpoint='{endpoint}':bucket";
        Running mount = _mounts[place] = Start(["mount", remote, place, "--cache-dir", $"{place}-cache", .. options]);
        Wait.Until(() => IsMounted(place) || mount.HasEnded, 30, () => mount.Said);
        if (mount.HasEnded)
        {
            mount.Code();
            Assert.SkipWhen(mount.Said.Contains("Operation not permitted"), "this machine allows no FUSE: mounting is not permitted");
            Assert.Fail(mount.Said);
        }
        return place;
    }

    /// <summary>Kills all mounts, so that whatever they have not uploaded is lost.</summary>
    public void KillMounts()
    {
        foreach (Running mount in _mounts.Values)
            mount.Signal(Running.Kill);
        foreach ((string place, Running mount) in _mounts)
        {
            mount.Code();
            mount.Dispose();
            using Running unmount = Running.Of(s_fusermount!, "-uz", place);
            unmount.Code();
            IsMounted(place).ShouldBeFalse(unmount.Said);
        }
        _mounts.Clear();
    }

    public void Dispose()
    {
        using (_server)
        {
            KillMounts();
            _server.Signal(Running.Kill);
            _server.Code();
        }
        Directory.Delete(_home, recursive: true);
    }

    /// <summary>The folder itself is not asked, since the mount would remember its listing.</summary>
    private static bool IsMounted(string place) => File.ReadAllText("/proc/self/mounts").Contains($" {place} ");

    private static string? Find(string program) =>
        $"{Repository.PathOf("tests/Cluster/obj/tools/bin")}:{Environment.GetEnvironmentVariable("PATH")}"
            .Split(':')
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);

    /// <summary>rclone gets none of the user's variables and files, so it finds no credentials and asks no other host for any.</summary>
    private Running Start(params string[] arguments)
    {
        string path = Path.GetDirectoryName(s_fusermount)!;
        string[] variables = [$"PATH={path}", $"HOME={_home}", "RCLONE_CONFIG=/dev/null", "AWS_EC2_METADATA_DISABLED=true"];
        return Running.Of(["env", "-i", "-C", _home, .. variables, s_rclone!, .. arguments]);
    }
}

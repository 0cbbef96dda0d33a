using System.CommandLine;
using Gossip.Cli.Installing;
using Gossip.Core;
using Gossip.Torch;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip install</c>.</summary>
internal static class InstallCommand
{
    private const string Torch = "torch";

    private static readonly Argument<string> Part = new("PART") { Description = "torch: libtorch, for neural networks." };

    private static readonly Option<bool> Cuda = new("--cuda") { Description = "The build for NVIDIA's GPUs instead: PyTorch by pip, several gigabytes, unless your Python has it." };

    public static Command Create()
    {
        Command command = new("install", "Install what is too large for the program itself, from your NuGet sources.") { Part, Cuda };
        command.SetAction(parsed => parsed.GetValue(Part) is not Torch ? throw InputException.At("gossip install", $"'{parsed.GetValue(Part)}'", Torch) : parsed.GetValue(Cuda) ? InstallForCuda() : Install());
        return command;
    }

    /// <summary>Asks somebody at a terminal whether to install a part that is missing; false where it stays missing.</summary>
    public static bool Offer(string part)
    {
        if (part != Torch || Console.IsInputRedirected || Console.IsErrorRedirected) return false;
        Console.Error.Write($"This needs libtorch, which is not installed. Install it now ({LibtorchInstaller.Size})? [y/N] ");
        return Console.ReadLine()?.Trim() is "y" or "Y" or "yes" && Install() == ExitCode.Done;
    }

    private static int InstallForCuda()
    {
        Console.Error.WriteLine(PyTorchInstaller.Install());
        return ExitCode.Done;
    }

    private static int Install()
    {
        bool isNew = ProgressView.Watch("install", "looking for libtorch", LibtorchInstaller.Install);
        Console.Error.WriteLine($"libtorch {LibtorchPackage.Version} {(isNew ? "is installed in" : "was installed already, in")} {LibtorchPackage.Folder}");
        return ExitCode.Done;
    }
}

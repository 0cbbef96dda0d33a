using System.CommandLine;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Experiments;
using Gossip.Experiments.Doctor;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip doctor</c>.</summary>
internal static class DoctorCommand
{
    private static readonly Argument<string?> s_file = new("FILE")
    {
        Description = "An experiment whose model and rows are checked too.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string> s_device = new("--device")
    {
        Description = "cpu, auto, cuda:0, cuda:1, …, round-robin or mps. Default: the GPUs that FILE names, or else all GPUs.",
        HelpName = "DEVICE",
    };

    private static readonly Option<bool> s_json = new("--json")
    {
        Description = "Print all findings as one JSON document, to send with a report.",
    };

    private static readonly JsonSerializerOptions s_format = new()
    {
        WriteIndented = true,
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static Command Create()
    {
        Command command = new(
            "doctor",
            "Check that GPUs load, compute as the CPU does, and stay busy. They take networks and linear losses of rows."
        )
        {
            s_file,
            s_device,
            s_json,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        Experiment? experiment = parsed.GetValue(s_file) is { } file ? Experiment.Read(file) : null;
        List<Finding> findings = [];
        foreach (Finding finding in Examination.Of(parsed.GetValue(s_device), experiment, CancellationToken.None))
        {
            findings.Add(finding);
            if (!parsed.GetValue(s_json))
                Print(finding);
        }
        if (parsed.GetValue(s_json))
            Console.WriteLine(Json(findings));
        return findings.All(finding => finding.Passed) ? ExitCode.Done : ExitCode.Failed;
    }

    private static void Print(Finding finding)
    {
        Console.WriteLine($"{(finding.Passed ? "ok" : "FAILED"), -8}{finding.Check, -15}{finding.Found}");
        if (!finding.Passed)
            Console.WriteLine($"{"", -8}{"cure", -15}{finding.Cure}");
    }

    private static string Json(List<Finding> findings)
    {
        var report = new
        {
            Gossip = typeof(App).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            System = $"{RuntimeInformation.OSDescription}, {RuntimeInformation.RuntimeIdentifier}",
            Processors = Environment.ProcessorCount,
            Passed = findings.All(finding => finding.Passed),
            Findings = findings,
        };
        return JsonSerializer.Serialize(report, s_format);
    }
}

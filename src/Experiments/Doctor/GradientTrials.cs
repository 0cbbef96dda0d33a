using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Building;
using Gossip.Runs.Running;
using Gossip.Torch;
using Gossip.Torch.Devices;
using Gossip.Torch.LinearLosses;

namespace Gossip.Experiments.Doctor;

/// <summary>Compares gradients on a device with the CPU's in float64, and takes each twice to see whether its bits repeat.</summary>
internal static class GradientTrials
{
    private const int Rows = 8;
    private const int Features = 64;
    private const int Classes = 3;

    /// <summary>The built-in models on the CPU, which all devices are compared with.</summary>
    private static readonly ConcurrentDictionary<string, Network> s_references = new();

    /// <summary>The trials of built-in losses and models.</summary>
    public static IEnumerable<Func<IEnumerable<Finding>>> On(string device)
    {
        List<string> varying = [];
        foreach (string loss in device == DeviceChoice.Cpu ? [] : (string[])["least-squares", "logistic", "softmax"])
            yield return () => [Linear(RowsLoss.Named(loss), device, varying)];
        foreach (string model in NetworkOptions.Architectures.Where(name => name != "softmax"))
            yield return () => [BuiltIn(model, device, varying)];
        yield return () => [Repeatability(device, varying)];
    }

    /// <summary>The trial of node 0 of an experiment; nothing for streams, programs and objectives without rows.</summary>
    public static IEnumerable<Finding> Of(Experiment experiment, string device, CancellationToken stop)
    {
        if (!RunTrials.HasRows(experiment) || experiment.Problem.Stream is not null)
            return [];
        using Setup setup = RunTrials.Prepare(experiment, device, stop);
        (Experiment ready, NetworkSettings? network) = (setup.Experiment, experiment.Problem.Network);
        Experiment onCpu = ready with
        {
            OnlyMeasures = true,
            Problem = ready.Problem with { Network = network is null ? null : network with { Type = "float64", MixedPrecision = null } },
        };
        Problem tried = Problems.Build(ready, setup.Nodes, new() { Stop = stop });
        Problem reference = Problems.Build(onCpu, setup.Nodes, new() { Stop = stop });

        string type = network?.MixedPrecision ?? network?.Type ?? (device == "mps" ? "float32" : experiment.Problem.Type ?? "float64");
        double[] x = tried.Start?[0] ?? DeviceCheck.Normals(tried.Dimension, 0.01);
        List<string> varying = [];
        Finding finding = Compare(experiment.Name, device, type, tried.Objectives[0], reference.Objectives[0], x, varying);
        return experiment.Problem.Deterministic == false ? [finding] : [finding, Repeatability(experiment.Name, varying)];
    }

    private static Finding Linear(RowsLoss loss, string device, List<string> varying)
    {
        Table table = Made(row => loss.Labels == Labels.Signs ? row % 2 * 2 - 1 : row % Classes);
        IFiniteSum host = loss.Of(table, 0, Classes);
        IFiniteSum tried = DeviceObjective.Of(host, new LinearDevices(device, "--device", true).Hold(new(table, loss, Classes), 0));
        return Compare(
            loss.Name,
            device,
            device == "mps" ? "float32" : "float64",
            tried,
            host,
            DeviceCheck.Normals(host.Dimension, 0.1),
            varying
        );
    }

    private static Finding BuiltIn(string model, string device, List<string> varying)
    {
        Table table = Made(row => row % Classes);
        Network wide = s_references.GetOrAdd(model, _ => new(new() { Model = model, IsSingle = false }, Features, Classes));
        Network tried = new(new() { Model = model, Device = device }, Features, Classes);
        return Compare(model, device, "float32", tried.Objective(table, 0, 0), wide.Objective(table, 0, 0), wide.Start, varying);
    }

    private static Finding Compare(
        string name,
        string device,
        string type,
        IObjective tried,
        IObjective reference,
        double[] at,
        List<string> varying
    )
    {
        double[] x = Padding.Copy(at);
        (double[] found, double[] expected) = (new double[x.Length], new double[x.Length]);
        tried.Gradient(x, 0, found);
        reference.Gradient(x, 0, expected);
        if (!DeviceCheck.Repeats(tried, at))
            varying.Add(name);

        Methods.Vectors.SubtractFrom(expected, found);
        double difference = Methods.Vectors.Norm(found) / Math.Max(Methods.Vectors.Norm(expected), double.Epsilon);
        double tolerance = type switch
        {
            "float64" => 1e-10,
            "float32" => 1e-3,
            "tf32" => 2e-2,
            _ => 2e-1,
        };
        string told = FormattableString.Invariant(
            $"{name} on {device} in {type} differs from the CPU by {difference:0.0e0}, of {tolerance:0e0} allowed"
        );
        return new("gradients", told, difference <= tolerance ? null : Examination.SendUs) { Value = difference };
    }

    private static Finding Repeatability(string subject, List<string> varying) =>
        varying.Count == 0
            ? new("repeatability", $"{subject}: each gradient has the same bits twice")
            : new(
                "repeatability",
                $"{subject}: the last bits vary for {string.Join(", ", varying)}",
                "training still works; use problem.device: cpu for runs that must be replayed exactly"
            );

    private static Table Made(Func<int, double> target) =>
        new(
            "gossip doctor",
            new NumberedNames(Features),
            DeviceCheck.Normals(Rows * Features),
            [.. Enumerable.Range(0, Rows).Select(target)]
        );
}

// Runs an experiment several times in one process, for benchmarks/fits.py. Arguments: FILE FOLDER RUNS.
// It prints the CPU seconds of each fit, without reading and reporting, and the peak memory of the first whole run.
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Gossip.Experiments;
using Gossip.Experiments.Running;

List<double> seconds = [];
long peak = 0;
for (int run = 0; run < int.Parse(args[2], CultureInfo.InvariantCulture); run++)
{
    Dictionary<string, TimeSpan> began = [];
    Runner.Run(Experiment.Read(args[0]), new() { Folder = args[1], Planning = phase => began[phase] = Environment.CpuUsage.TotalTime });
    seconds.Add((began["writing the report"] - began["measuring the start"]).TotalSeconds);
    peak = run == 0 ? Process.GetCurrentProcess().PeakWorkingSet64 : peak;
    GC.Collect();
}
Console.WriteLine(JsonSerializer.Serialize(new { seconds, peak }));

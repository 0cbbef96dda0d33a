using Gossip.Cli;
using Gossip.Cli.Library;

// The Python package asks where the library is, or starts a worker in its place.
if (args is ["--library"])
{
    Console.Out.WriteLine(typeof(Worker).Assembly.Location);
    return ExitCode.Done;
}
if (args is [Worker.Word])
    return Worker.Serve();

string? lost = null;
LiveOutput.Unfiltered = TextWriter.Synchronized(new Outlet(UnicodeConsole.Error, _ => { }));
Console.SetError(new VisibleText(LiveOutput.Unfiltered));
Console.SetOut(new VisibleText(new Outlet(UnicodeConsole.Out, error => lost ??= error.Message)));
int code = App.Run(args);
if (args is ["node", ..]) code = PoolRetries.FinalCode(code);
if (lost is null) return code;
Console.Error.WriteLine($"error: cannot write to standard output: {lost}");
return code == ExitCode.Done ? ExitCode.Failed : code;

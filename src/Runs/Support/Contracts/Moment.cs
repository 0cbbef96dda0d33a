namespace Gossip.Runs.Support.Contracts;

/// <summary>When a rule is first asked. No data have been read at any of these moments.</summary>
internal enum Moment
{
    /// <summary>While a file is read, beside the checks of single keys. Wrong values have stand-ins then.</summary>
    Keys,

    /// <summary>When a file has been read, and each of its keys is valid.</summary>
    File,

    /// <summary>When a command starts or continues a run.</summary>
    Start,

    /// <summary>When a command starts a new run. A stored run that breaks the rule may continue.</summary>
    NewRun,
}

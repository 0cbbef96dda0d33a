using System.Collections.Concurrent;
using System.Reflection;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Event;
using Gossip.Core;
using Gossip.Wire;

namespace Gossip.Nodes.Actors;

/// <summary>
/// Makes sure that no actor of a process fails in silence. Akka would restart an actor around its half-changed state. Here, a failure
/// travels up to the guardian, which stops the actor and ends the process. Akka's own errors become notices.
/// </summary>
internal sealed class Supervision : Setup
{
    /// <summary>The most errors of Akka that are told. A stranger at the port could cause any number of them.</summary>
    private const int MostErrors = 20;

    private readonly ConcurrentDictionary<string, bool> _told = new();
    private Action<ActorFailure> _fail = _ => { };
    private Action<string> _notice = _ => { };

    /// <summary>The strategy of every actor that has children.</summary>
    public static SupervisorStrategy Escalating { get; } = new OneForOneStrategy(_ => Directive.Escalate);

    /// <summary>Null for an actor system that is not one of ours.</summary>
    public static Supervision? Of(ActorSystem system) => system.Settings.Setup.Get<Supervision>().GetOrElse(null!);

    /// <summary>Names who hears of failures and of Akka's errors from now on.</summary>
    public void ReportTo(Action<ActorFailure> fail, Action<string> notice) => (_fail, _notice) = (fail, notice);

    /// <summary>An actor has thrown an exception, or has passed on that of a child.</summary>
    public void Fail(IActorRef actor, Exception cause) => _fail(ActorFailure.Of(actor.Path.Name, cause));

    /// <summary>Tells an error of Akka, once.</summary>
    public void Log(Error error)
    {
        string cause = error.Cause is null ? "" : $": {error.Cause.GetBaseException().Message}";
        // The words may be those of a peer.
        string line = PeerText.Text(PeerText.Bytes($"warning: Akka reports: {error.Message}{cause}".ReplaceLineEndings(" ")));
        if (_told.Count < MostErrors && _told.TryAdd(line, true))
            _notice(line);
    }
}

/// <summary>Why an actor has ended.</summary>
/// <param name="Line">The cause, for people.</param>
/// <param name="IsExpected">Whether it is an accident of this process, such as the death of its objective's program.</param>
internal sealed record ActorFailure(string Line, bool IsExpected)
{
    /// <summary>The exception as it was thrown, with its stack; null where the line says all.</summary>
    public Exception? Cause { get; init; }

    public static ActorFailure Of(string actor, Exception failure)
    {
        (string what, Exception cause) = failure switch
        {
            WorkFailedException work => (work.Message, work.InnerException!),
            ActorInitializationException => ($"the actor '{actor}' could not start", failure.GetBaseException()),
            TargetInvocationException => ($"the actor '{actor}' failed", failure.GetBaseException()),
            _ => ($"the actor '{actor}' failed", failure),
        };
        return cause is RunFailedException
            ? new(cause.Message, true) { Cause = cause.InnerException }
            : new($"{what}: {cause.GetType().Name}: {cause.Message}", false) { Cause = cause };
    }
}

/// <summary>Says which work of a worker actor has thrown its inner exception.</summary>
internal sealed class WorkFailedException(string what, Exception cause) : Exception(what, cause);

/// <summary>The strategy of the guardian of all our actors. Akka makes it by its name.</summary>
internal sealed class GuardianStrategy : SupervisorStrategyConfigurator
{
    public override SupervisorStrategy Create() => new Reporting();

    private sealed class Reporting() : OneForOneStrategy(_ => Directive.Stop)
    {
        protected override void LogFailure(IActorContext context, IActorRef child, Exception cause, Directive directive) =>
            Supervision.Of(context.System)!.Fail(child, cause);
    }
}

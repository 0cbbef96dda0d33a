using System.Globalization;
using Akka.Configuration;
using Akka.Dispatch;

namespace Gossip.Nodes.Live;

/// <summary>Makes the <see cref="SleepingThreads"/> of a dispatcher, as many as its <c>thread-count</c>. Akka finds it by its name.</summary>
internal sealed class ThreadsConfigurator(Config config, IDispatcherPrerequisites prerequisites) : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new SleepingThreads(id, int.Parse(Config.GetString("thread-count"), CultureInfo.InvariantCulture));
}

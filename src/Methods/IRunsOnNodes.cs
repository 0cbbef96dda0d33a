namespace Gossip.Methods;

/// <summary>A method whose nodes can differ in speed: one on a graph, or a learner.</summary>
internal interface IRunsOnNodes;

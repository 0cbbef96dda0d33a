using Gossip.Objectives;

namespace Gossip.Methods.Federated;

/// <summary>Which step a client's optimizer is about to take.</summary>
/// <param name="Objective">What the client minimises.</param>
/// <param name="Draw">The number of the client's gradient, from 0 on. Negative numbers give minibatches that no step has.</param>
/// <param name="Number">The number of the step since the state was zero, from 1 on.</param>
/// <param name="Rate">η_l.</param>
public readonly record struct LocalStep(IObjective Objective, long Draw, int Number, double Rate);

using System.Globalization;
using Gossip.Benchmarks.Torch;

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
string part = args.Length > 0 ? args[0] : "step";
switch (part)
{
    case "step":
        Step.Print(rounds: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 9);
        break;
    case "host":
        HostCost.Print(turns: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 5);
        break;
    case "nodes":
        Nodes.Print(rounds: args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 9);
        break;
    case "federated" when args.Length > 2:
        Federated.Print(model: args[1], alpha: args[2], pictures: args.Length > 3 ? args[3] : ".");
        break;
    case "gossip" when args.Length > 1:
        Decentralised.Print(graph: args[1], pictures: args.Length > 2 ? args[2] : ".");
        break;
    default:
        Console.Error.WriteLine("usage: step [ROUNDS] | host [TURNS] | nodes [ROUNDS] | federated softmax|cnn ALPHA [PICTURES] | gossip GRAPH [PICTURES]");
        return 2;
}
return 0;

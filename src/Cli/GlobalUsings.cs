// The reports of Gossip.Experiments have an internal type of the same name.
global using Markup = Spectre.Console.Markup;

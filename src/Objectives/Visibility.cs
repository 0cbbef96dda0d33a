// Experiments hands the edition of the rules of reading to the readers, and asks them for the names of sites.
[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Gossip.Experiments")]

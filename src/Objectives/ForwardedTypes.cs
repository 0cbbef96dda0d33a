using System.Runtime.CompilerServices;
using Gossip.Objectives;
using Gossip.Objectives.Models;

// A compiled plug-in looks for the types of this namespace in this assembly.
[assembly: TypeForwardedTo(typeof(ColumnNames))]
[assembly: TypeForwardedTo(typeof(ColumnOptions))]
[assembly: TypeForwardedTo(typeof(DataFile))]
[assembly: TypeForwardedTo(typeof(DateColumns))]
[assembly: TypeForwardedTo(typeof(DecimalMark))]
[assembly: TypeForwardedTo(typeof(FeatureMap))]
[assembly: TypeForwardedTo(typeof(GivenMoments))]
[assembly: TypeForwardedTo(typeof(GivenRows))]
[assembly: TypeForwardedTo(typeof(Labels))]
[assembly: TypeForwardedTo(typeof(MissingValues))]
[assembly: TypeForwardedTo(typeof(NamedArray))]
[assembly: TypeForwardedTo(typeof(Split))]
[assembly: TypeForwardedTo(typeof(SplitKind))]
[assembly: TypeForwardedTo(typeof(Table))]

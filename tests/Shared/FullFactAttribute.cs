using System.Runtime.CompilerServices;

namespace Gossip.Tests;

/// <summary>A fact of <c>./test.sh --full</c> and CI: it starts further processes, or computes for many seconds.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class FullFactAttribute : FactAttribute
{
    public FullFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1) : base(file, line) => Skip = Effort.WhyNotFull;
}

namespace Gossip.Runs.Drawing;

/// <summary>A drawing without its frame.</summary>
/// <param name="Width">In the units of the drawing.</param>
/// <param name="Height">Likewise.</param>
/// <param name="Description">What a reader who does not see it should know.</param>
/// <param name="Inside">Everything within the frame.</param>
internal sealed record Panel(double Width, double Height, string Description, Markup Inside);

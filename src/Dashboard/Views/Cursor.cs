namespace Gossip.Dashboard.Views;

/// <summary>How far a page has read a <see cref="DashboardState"/>.</summary>
internal readonly record struct Cursor(long Edition, int Points, int Notices);

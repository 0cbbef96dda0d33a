namespace Gossip.Methods.Trust.Aggregators;

/// <summary>Each update becomes the mean of the n − f nearest, itself included (Allouah et al., AISTATS 2023).</summary>
internal static class NearestNeighbours
{
    public static void Mix(Updates v, int f)
    {
        int length = v[0].Length;
        for (int i = 0; i < v.Count; i++) v.Mean(v.Around(i)[..^f], v.Room.Slice(i * length, length));
        for (int i = 0; i < v.Count; i++) v.Room.Slice(i * length, length).CopyTo(v[i]);
    }
}

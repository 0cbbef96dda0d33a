namespace Gossip.Objectives;

/// <summary>An objective whose parameters predict numbers of its rows.</summary>
public interface IRegression : IFiniteSum
{
    /// <summary>How many numbers of a row are predicted.</summary>
    int Outputs => 1;

    /// <summary>One of a row's targets.</summary>
    double Target(int row, int output);

    /// <summary>What x says of it.</summary>
    double Predict(int row, int output, ReadOnlySpan<double> x);
}

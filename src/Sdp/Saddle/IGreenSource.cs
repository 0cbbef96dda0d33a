namespace Gossip.Sdp.Saddle;

/// <summary>What a <see cref="SaddlePoint"/> needs of G = Λ⁺: estimates at every step, and now and then numbers that a proof can rest on.</summary>
internal interface IGreenSource
{
    /// <summary>The work so far, counted in units of about a second on two cores.</summary>
    double Work { get; }

    /// <summary>Blocks of 32 vectors that Z should have.</summary>
    int Blocks { get; }

    /// <summary>Takes rates for the calls that follow, and estimates R_e by edge.</summary>
    double[] Resistances(double[] rates);

    /// <summary>Estimates Σ_f ω_f (eᵀGf)² by edge.</summary>
    double[] Slopes(double[] omega);

    /// <summary>Multiplies the vectors by a function of Λ that falls like λ^(−power/2) near λ = <paramref name="rho"/>, which is 0 at first.</summary>
    void Filter(LaneBlock[] vectors, double rho, double power);

    /// <summary>Measures the last rates, with the slopes of ω where it is given.</summary>
    Survey Measure(double[]? omega, CancellationToken stop);
}

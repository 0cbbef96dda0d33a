using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;

namespace Gossip.Runs.Features.Privacy;

/// <summary>How a run is audited.</summary>
/// <param name="Canaries">How many made-up rows or clients there are, from 50 to 5000. More can prove a larger ε.</param>
/// <param name="Fault">A mistake to plant.</param>
internal sealed record AuditOptions(int Canaries = 1000, AuditFault Fault = AuditFault.None)
{
    /// <summary>The experiment with secret noise, in this process, and with an audit in its summary and its report.</summary>
    /// <exception cref="InputException">It has no privacy, or these options do not fit it.</exception>
    public Experiment Of(Experiment experiment)
    {
        if (experiment.Privacy is null) throw experiment.Refusal("privacy", "a promise to audit, such as --set privacy.epsilon=1");
        if (Canaries is < 50 or > 5000) throw InputException.At("--canaries", $"{Canaries}", "50 to 5000");
        if (Fault == AuditFault.ClipOfMean && !experiment.ProtectsRows) throw InputException.At("--fault", "'clip-of-mean'", "seeded-noise: this run does not clip rows");
        if (experiment.Source.IsOpen(PrivacySettings.GeneratorKey))
            experiment = experiment.With(PrivacySettings.GeneratorKey, PrivacySettings.System);
        // An audit attacks the noise alone. With this key its model claims nothing, even after an interruption.
        experiment = experiment.With(PrivacySettings.LevelsFromRowsKey, true);
        return experiment.InOneProcess() with { Audit = this };
    }
}

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in 2f12b770: services, nodes that were interrupted in real time, measured links, and nodes in C#.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_fifth_release(StoredProgram program) : StoredRelease("2f12b770", port: 24970), IClassFixture<StoredProgram>
{
    [Theory]
    [InlineData("certified")]
    [InlineData("strata")]
    public void A_users_own_file_gives_a_model(string run) => OwnFileShouldGiveAModel(run);

    [Fact]
    public void The_model_of_a_service_gives_the_stored_scores() => ServiceShouldGiveTheStoredScores("data/mails.csv");

    [Fact]
    public void Measured_links_give_the_stored_plan()
    {
        Succeeds("verify-plan", "stored/measured-links.plan.json");
        Succeeds("optimize-rates", "stored/measured-links.csv", "--objective", "time", "--out", "plan.json");
        StoredNumbers.FileShouldStay(Copy["stored/measured-links.plan.json"], Copy["plan.json"], 1e-3, 1e-6);
    }

    [FullFact]
    public void A_service_keeps_its_routes_codes_and_metrics() => ServiceShouldKeepItsRoutes();

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullTheory]
    [InlineData("service")]
    [InlineData("service-classes")]
    public void A_service_answers_as_before_and_takes_the_labels_of_its_open_ids(string run)
    {
        Processes.StartService(run, "--out", $"stored/{run}");
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}.asked.json"], RunClient("ask", run));
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}.labelled.json"], RunClient("label", run), 0.2, 2e-4);
        Processes.StopAll();
    }

    /// <summary>Node 1 is asked before it has a neighbour, so it answers from its own checkpoint.</summary>
    [FullFact]
    public void Nodes_that_serve_keep_their_models_and_open_ids()
    {
        const string Run = "service-nodes";
        Processes.Serve(Run, 1);
        StoredNumbers.FileShouldStay(Copy[$"stored/{Run}.asked.json"], RunClient("ask", Run, 1), 1e-3, 1e-6);
        Processes.Serve(Run, 0);
        RunClient("label", Run, 0);
        RunClient("label", Run, 1);
        Processes.StopAll();
    }

    [FullTheory]
    [InlineData("nodes-dadao", 1e-6)]
    [InlineData("nodes-fedavg", 5e-4)]
    public void Interrupted_nodes_go_on_to_the_optimum(string run, double tolerance) => NodesShouldGoOnToTheOptimum(run, tolerance);

    [FullTheory]
    [InlineData("objective")]
    [InlineData("rows")]
    public void A_program_opens_its_finished_and_its_interrupted_folder(string problem)
    {
        program.Run(Copy, problem, $"stored/csharp-{problem}");
        string interrupted = $"stored/csharp-{problem}-interrupted";
        ShouldHaveContinued(interrupted, program.Run(Copy, problem, interrupted));
    }

    [FullFact]
    public void A_program_predicts_and_learns() => program.Run(Copy, "learner", "new").ShouldContain("as expected");

    protected override string RunClient(string action, string run, int node = 0) => Processes.RunClient([action, run], node);
}

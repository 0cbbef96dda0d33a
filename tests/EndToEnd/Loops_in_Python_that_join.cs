using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

public sealed partial class Loops_in_Python_that_join : IDisposable
{
    private readonly Shell _shell = new();

    [FullFact]
    public void End_with_one_model_whatever_the_loop_uses() => ShouldAgree(Launch("plain", "torch"));

    [FullFact]
    public void End_with_one_model_under_the_trainer_of_Hugging_Face_with_LoRA() =>
        ShouldAgree(Launch("trainer", "torch", "transformers", "peft", "accelerate"));

    [FullFact]
    public void Mix_several_modules_and_optimizers_with_their_masters_and_share_out_the_rows()
    {
        string output = Run(2, "shapes.py", "followed", "torch");
        ShouldAgree(output);
        RowsIn(output).Distinct().Order().ShouldBe(Enumerable.Range(0, 9));
        output.ShouldNotContain("same batches");
    }

    [FullFact]
    public void Lose_nothing_to_an_old_checkpoint()
    {
        string output = Run(2, "shapes.py", "resumed", "torch");
        ShouldAgree(output);
        output.ShouldContain("this peer's weights have jumped, as when a checkpoint is loaded");
    }

    [FullFact]
    public void Hear_of_equal_batches_in_spite_of_dropout_and_of_unlike_learning_rates()
    {
        string output = Run(2, "shapes.py", "equal_batches", "torch");
        output.ShouldContain("reads the same batches as this peer");
        output.ShouldContain("the learning rate is 0.001 here and 0.01 at p1");
    }

    [FullFact]
    public void Hear_nothing_with_equal_gradients_of_other_batches_and_the_schedule_of_the_manual()
    {
        string output = Run(2, "shapes.py", "clipped", "torch");
        ShouldAgree(output);
        output.ShouldNotContain("same batches");
        output.ShouldNotContain("learning rate");
    }

    [FullFact]
    public void Are_refused_where_each_step_overwrites_the_corrections() =>
        Run(2, "shapes.py", "hidden_masters", "torch").ShouldContain("each step overwrites the peers' corrections of 'w'");

    [FullFact]
    public void Hear_that_steps_to_their_own_optimum_undo_the_corrections()
    {
        string output = Run(2, "shapes.py", "long_steps", "torch");
        ShouldAgree(output);
        output.ShouldContain("each step undoes the peers' corrections of 'w'");
    }

    [FullFact]
    public void Take_noise_after_each_step_for_a_checkpoint_at_most_once()
    {
        string output = Run(2, "shapes.py", "noisy", "torch");
        ShouldAgree(output);
        output.Split('\n').Count(line => line.Contains("weights have jumped")).ShouldBeLessThanOrEqualTo(2);
    }

    [FullFact]
    public void Count_all_optimizers_and_name_the_tensor_that_cannot_be_followed()
    {
        string output = Run(1, "shapes.py", "alone", "torch");
        output.ShouldContain("unfrozen: model: found gradients for 'body.weight', which was frozen");
        output.ShouldContain("average_inside: model: found that the frozen 'body.weight' keeps changing");
        output.ShouldContain("by_hand: model: found that 'head.weight' is trained without an optimizer's step; call peer.step()");
        output.ShouldContain("head_outside: optimizer: found that SGD trains a tensor of the shape [4] outside the model");
        output.ShouldContain("sharded: model: found 'head.weight', which is complex, sharded");
    }

    [FullFact]
    public void Keep_the_weights_that_all_load_at_their_end() => ShouldAgree(Run(2, "shapes.py", "restored", "torch"));

    [FullFact]
    public void Are_one_peer_with_the_other_ranks_of_their_machine()
    {
        string output = Run(3, "shapes.py", "ranks", "torch");
        ShouldAgree(output, copies: 3);
        RowsIn(output).Order().ShouldBe(Enumerable.Range(0, 8));
    }

    [FullFact]
    public void Are_refused_with_other_frozen_weights() =>
        Launch("frozen", "torch").ShouldMatch(@"\[p1\] .* has another model; all peers need the same names, shapes and frozen weights");

    [FullFact]
    public void Are_refused_with_the_name_of_another() =>
        Launch("namesakes", "torch").ShouldMatch(@"\[p1\] name: found 'gpu', which the peer at \S+ has too");

    [FullFact]
    public void Hear_which_argument_is_wrong() =>
        Run(1, "loops.py", "mistakes", "torch").ShouldContain("<model><optimizer><optimizer><peers><secret>");

    [FullFact]
    public void Are_not_needed_for_samplers_dicts_and_BatchNorm_which_from_torch_takes() =>
        Run(1, "modules.py", "", "torch", "transformers");

    [Theory]
    [InlineData("--processes: found '0'", "launch", "--processes", "0", "train.py")]
    [InlineData("train.py: found no such file", "launch", "--processes", "2", "train.py")]
    [InlineData("no-such-program: found no such program", "launch", "--processes", "2", "no-such-program")]
    public void Are_not_launched_by_a_wrong_command(string message, params string[] arguments)
    {
        Finished refused = _shell.Gossip(arguments);
        refused.Code.ShouldBe(2);
        refused.Error.ShouldContain(message);
    }

    [Fact]
    public void End_with_a_launcher_that_is_killed()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux has /proc");
        string script = _shell.Write("wait.sh", "echo $$\nexec sleep 3600\n");
        using Process launcher = _shell.Start("launch", "--processes", "1", "sh", script);
        string status = $"/proc/{launcher.StandardOutput.ReadLine()!.Split(' ')[1]}/exe";
        File.Exists(status).ShouldBeTrue();
        launcher.Kill();
        SpinWait.SpinUntil(() => new FileInfo(status).LinkTarget is null, Effort.Patience(3)).ShouldBeTrue();
    }

    public void Dispose() => _shell.Dispose();

    private static void ShouldAgree(string output, int copies = 2)
    {
        string[] models = [.. Model().Matches(output).Select(match => match.Groups[1].Value)];
        models.Length.ShouldBe(copies, output);
        models.Distinct().ShouldHaveSingleItem();
    }

    private static IEnumerable<int> RowsIn(string output) =>
        Rows().Matches(output).SelectMany(match => match.Groups[1].Value.Split(' ')).Select(row => int.Parse(row, null));

    private string Launch(string loop, params string[] modules) => Run(2, "loops.py", loop, modules);

    private string Run(int copies, string script, string argument, params string[] modules)
    {
        using Process launcher = _shell.Start(
            "launch",
            "--processes",
            $"{copies}",
            Python.With(modules),
            Repository.PathOf($"tests/EndToEnd/python/{script}"),
            argument
        );
        Task<string> output = launcher.StandardOutput.ReadToEndAsync(),
            error = launcher.StandardError.ReadToEndAsync();
        // Importing transformers alone takes a minute on a busy machine.
        if (!launcher.WaitForExit(Effort.Patience(300)))
            launcher.Kill(entireProcessTree: true);
        launcher.WaitForExit();
        launcher.ExitCode.ShouldBe(0, error.Result);
        return output.Result + error.Result;
    }

    [GeneratedRegex("model ([0-9a-f]{64})")]
    private static partial Regex Model();

    [GeneratedRegex("] rows ([0-9 ]+)")]
    private static partial Regex Rows();
}

using System.Diagnostics;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary><c>gossip.fit</c> and the models of Python. The checks stand in the folder python.</summary>
public sealed class Models_in_Python : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData(1), LongData(2), LongData(3)]
    public void Agree_with_the_command_on_drawn_frames_and_survive_a_pickle(int seed) => Check(["agree", $"{seed}"], "pandas", "pyarrow");

    [FullFact]
    public void Take_the_tables_of_all_libraries_and_suit_scikit_learn() => Check(["libraries"], "pandas", "pyarrow", "polars", "sklearn");

    [FullFact]
    public void Survive_later_runs_a_deleted_folder_threads_and_forks() => Check(["held"], "pandas");

    [FullFact]
    public void Hold_the_layers_and_the_parameters_of_a_network() => Check(["network"], "pandas");

    [FullFact]
    public void Go_by_names_and_tell_mistakes_in_the_words_of_Python() => Check(["mistakes"], "pandas");

    [FullFact]
    public void Keep_what_programs_of_earlier_releases_mean() => Check(["earlier"], "pandas");

    [FullFact]
    public void Keep_every_column_of_an_array_and_every_label_of_a_sparse_matrix() => Check(["labels"], "pandas", "scipy");

    [FullTheory]
    [InlineData("conventions"), InlineData("weights"), InlineData("search"), InlineData("long_tables"), InlineData("meanings")]
    [InlineData("without_weight"), InlineData("common_words")]
    public void Are_estimators_of_scikit_learn(string check) => Run("estimators.py", [check], "pandas", "sklearn");

    [FullTheory]
    [InlineData("layouts"), InlineData("holds_nothing"), InlineData("threads"), InlineData("forks"), InlineData("interrupted")]
    [InlineData("limited"), InlineData("bad_inputs"), InlineData("other_methods"), InlineData("killed")]
    [InlineData("further_columns"), InlineData("flat_valley"), InlineData("interrupted_in_a_mapping")]
    public void Are_fitted_by_a_good_guest(string check) => Run("guest.py", [check], "numpy");

    [FullFact]
    public void Are_fitted_beside_PyTorch() => Run("guest.py", ["beside_torch"], "torch");

    private void Check(string[] words, params string[] modules) => Run("frames.py", words, modules);

    private void Run(string script, string[] words, params string[] modules)
    {
        ProcessStartInfo start = new(Python.With(modules), [Repository.PathOf($"tests/EndToEnd/python/{script}"), .. words])
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python") },
        };
        using Process process = ChildProcess.Start(start);
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Out + finished.Error);
    }
}

using System.Diagnostics;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary><c>gossip.fit</c> and the models of Python. The checks stand in python/frames.py.</summary>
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

    private void Check(string[] words, params string[] modules)
    {
        ProcessStartInfo start = new(Python.With(modules), [Repository.PathOf("tests/EndToEnd/python/frames.py"), .. words])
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

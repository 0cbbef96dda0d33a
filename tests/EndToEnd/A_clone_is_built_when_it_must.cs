using System.Diagnostics;

namespace Gossip.EndToEnd.Tests;

/// <summary><c>./gossip</c> runs what the sources say, and asks the build only where it has to.</summary>
public sealed class A_clone_is_built_when_it_must
{
    [Fact]
    public void At_first_and_after_every_kind_of_change()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        Finished first = clone.Gossip("run", "two words");
        first.Out.ShouldBe("aone run two words\n");
        first.Error.ShouldContain("building gossip: the first time");
        Expect("aone", 1);

        clone.Write("src/Cli/a.cs", "b");
        Expect("bone", 2);
        clone.WriteOld("src/Cli/a.cs", "c");
        Expect("cone", 3);
        clone.Write("src/Cli/d.cs", "d");
        Expect("cdone", 4);
        File.Move(clone["src/Cli/a.cs"], clone["src/Cli/e.cs"]);
        Expect("dcone", 5);
        File.Delete(clone["src/Cli/d.cs"]);
        Expect("cone", 6);
        clone.WriteOld("Directory.Build.props", "two");
        Expect("ctwo", 7);
        // somebody else has built other sources in the same place
        File.WriteAllText(clone[$"{Repository.OutputOf("src/Cli")}/gossip"], "#!/bin/sh\necho other\n");
        Expect("ctwo", 8);
        // neither what is made nor a new date is a change
        clone.Write("src/Cli/obj/made.cs", "x");
        File.SetLastWriteTimeUtc(clone["src/Cli/e.cs"], DateTime.UtcNow);
        Expect("ctwo", 8);

        void Expect(string sources, int builds)
        {
            clone.Gossip().Out.ShouldBe(sources + "\n");
            clone.Gossip().ShouldBe(new Finished(0, sources + "\n", ""));
            clone.Builds.ShouldBe(builds);
            // A build with analyzers would compile every project again.
            File.ReadAllText(clone["options"]).ShouldContain("-p:RunAnalyzers=false");
        }
    }

    [Fact]
    public void And_is_compiled_ahead_on_request_and_from_then_on()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.Gossip().Error.ShouldContain("./gossip --compile-ahead");
        clone.Write("src/Cli/a.cs", "b");
        clone.Gossip().Out.ShouldBe("bone\n");
        clone.IsCompiledAhead.ShouldBeFalse();

        clone.Gossip("--compile-ahead").ShouldBe(new Finished(0, "", "compiling gossip ahead: the first time this takes some minutes\n"));
        clone.IsCompiledAhead.ShouldBeTrue();
        clone.Gossip("--compile-ahead").ShouldBe(new Finished(0, "", ""));
        clone.Gossip().ShouldBe(new Finished(0, "bone\n", ""));
        clone.Builds.ShouldBe(3);

        clone.Write("src/Cli/a.cs", "c");
        clone.Gossip().Out.ShouldBe("cone\n");
        clone.IsCompiledAhead.ShouldBeTrue();
    }

    [Fact]
    public void But_not_ahead_under_a_running_program()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        using Process running = clone.Start("wait");
        running.StandardOutput.ReadLine().ShouldBe("aone wait");
        Finished refused = clone.Gossip("--compile-ahead");
        clone.Write("go", "");
        running.WaitForExit();
        refused.Code.ShouldBe(1);
        refused.Error.ShouldStartWith($"error: gossip cannot be compiled ahead while process {running.Id} runs it");
        clone.Builds.ShouldBe(1);

        clone.Gossip("--compile-ahead").Code.ShouldBe(0);
        clone.IsCompiledAhead.ShouldBeTrue();
    }

    [Fact]
    public void And_says_so_if_the_compiler_of_machine_code_is_missing()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.Write("offline", "");
        clone.Gossip("--compile-ahead").Error.ShouldContain("warning: gossip works, but is not compiled ahead");
        clone.Gossip().ShouldBe(new Finished(0, "aone\n", ""));
    }

    [Fact]
    public void With_settings_for_the_compilers_that_the_program_does_not_get()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.Gossip().Code.ShouldBe(0);
        File.ReadAllText(clone["builds"]).ShouldBe("0 0 0x8000000\n");
        File.ReadAllText(clone["settings"]).ShouldBe($"{Environment.GetEnvironmentVariable("DOTNET_GCgen0size")}\n");
    }

    [Fact]
    public void A_mistake_in_the_sources_is_told_until_it_is_mended()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "mistake");
        for (int k = 0; k < 2; k++)
        {
            Finished refused = clone.Gossip();
            refused.Code.ShouldBe(1);
            refused.Error.ShouldContain("error CS1002");
        }
        clone.Write("src/Cli/a.cs", "a");
        clone.Gossip().Out.ShouldBe("aone\n");
    }

    /// <summary>Git Bash makes no link without a target. A caller may also die between making the lock and signing it.</summary>
    [Fact]
    public void Without_links_and_after_a_lock_that_names_nobody()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.WriteTool("ln", "#!/bin/sh\nexit 1\n");
        clone.WriteTool("sleep", "#!/bin/sh\n");
        clone.Write("src/Cli/obj/built/lock", "");
        clone.Gossip().Out.ShouldBe("aone\n");
    }

    /// <summary>A full disk leaves these two files, and so does a caller that dies while it takes a lock away.</summary>
    [Fact]
    public void A_lock_that_cannot_be_taken_away_is_named()
    {
        using Clone clone = new();
        clone.WriteTool("sleep", "#!/bin/sh\n");
        clone.Write("src/Cli/obj/built/lock", "");
        clone.Write("src/Cli/obj/built/lock.of", "");
        Finished refused = clone.Gossip();
        refused.Code.ShouldBe(1);
        refused.Error.ShouldEndWith($"remove {clone["src/Cli/obj/built/lock"]}*\n");
    }

    /// <summary>As when the machine has too little memory.</summary>
    [Fact]
    public void A_build_that_is_killed_without_a_word_is_told()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.Write("killed", "");
        clone.Gossip().ShouldBe(new Finished(1, "", """
            building gossip: the first time this loads its packages and takes a minute or two
            (before benchmarks and long runs, also run './gossip --compile-ahead' once)
            error: gossip was not built: dotnet build ended with code 137

            """));
        File.Delete(clone["killed"]);
        clone.Gossip().Out.ShouldBe("aone\n");
    }

    [Fact]
    public void A_file_that_is_gone_while_the_sources_are_read_is_none_of_them()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.WriteTool("find", """
            #!/bin/sh
            PATH=${PATH#*:} find "$@"
            printf 'src/Cli/gone.cs\0'
            """);
        clone.Gossip().Out.ShouldBe("aone\n");
        clone.Gossip().ShouldBe(new Finished(0, "aone\n", ""));
    }

    [Fact]
    public void Two_callers_wait_for_one_build_and_a_killed_one_is_done_again()
    {
        using Clone clone = new();
        clone.Write("src/Cli/a.cs", "a");
        clone.Write($"src/Cli/obj/Release/{Repository.Framework}/Half.dll", "half of it");
        clone.Write("slow", "");
        using (Process killed = clone.Start())
        {
            Shell.Until(() => clone.Builds == 1, "no build");
            killed.Kill(entireProcessTree: true);
            killed.WaitForExit();
        }
        using Process one = clone.Start(), two = clone.Start();
        Shell.Until(() => clone.Builds == 2, "no second build");
        File.Exists(clone[$"src/Cli/obj/Release/{Repository.Framework}/Half.dll"]).ShouldBeFalse();
        clone.Write("go", "");
        Shell.Wait(one).Out.ShouldBe("aone\n");
        Shell.Wait(two).Out.ShouldBe("aone\n");
        clone.Builds.ShouldBe(2);
    }

    /// <summary>The build goes by times, and would leave out what has changed but seems old.</summary>
    [LongFact]
    public void The_real_build_takes_sources_that_seem_old()
    {
        using Clone clone = new(isReal: true);
        clone.Write("src/Cli/Cli.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <AssemblyName>gossip</AssemblyName>
                <TargetFramework>{Repository.Framework}</TargetFramework>
              </PropertyGroup>
            </Project>
            """);
        clone.Write("src/Cli/Program.cs", """System.Console.WriteLine("first");""");
        Finished first = clone.Gossip();
        first.Out.ShouldBe("first\n", first.Error);
        clone.WriteOld("src/Cli/Program.cs", """System.Console.WriteLine("second");""");
        Finished second = clone.Gossip();
        second.Out.ShouldBe("second\n", second.Error);
    }
}

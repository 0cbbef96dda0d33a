using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Gossip.Experiments;
using Gossip.Experiments.Doctor;

namespace Gossip.Torch.Tests;

/// <summary><c>gossip doctor</c> and the ways to a libtorch for CUDA, in real processes.</summary>
public sealed class The_doctor : IDisposable
{
    private readonly Lab _lab = new();
    private readonly Processes _processes;

    public The_doctor() => _processes = new(_lab);

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public void Passes_on_two_devices_with_a_file_and_writes_JSON()
    {
        StandIn.SkipIfMissing();
        Paper.Write(_lab["own.yaml"], "problem: { data: rows.csv, loss: torch, model: cnn }");
        (int code, string output, string error) = _processes.Gossip("doctor", "own.yaml", "--json");
        code.ShouldBe(0, output + error);
        ILookup<string, JsonNode> findings = JsonNode.Parse(output)!["findings"]!
            .AsArray()
            .ToLookup(each => (string)each!["check"]!, each => each!);
        findings
            .Select(check => check.Key)
            .ShouldBe([
                "libraries",
                "devices",
                "dadao",
                "rows",
                "start",
                "busy share",
                "busy rows",
                "memory",
                "peak",
                "actors",
                "gradients",
                "repeatability",
            ]);
        findings["gradients"].Count().ShouldBe(1 + 2 * 7);
        ((double)findings["busy share"].Single()["value"]!).ShouldBeInRange(0.01, 1);
        findings["rows"].Count().ShouldBe(2 * 2);
        findings["actors"].Count().ShouldBe(2 * 2);
        findings["actors"].ShouldAllBe(run => (double)run["value"]! < 1e-12);
        ((double)findings["busy rows"].Single()["value"]!).ShouldBeInRange(0.01, 1);
        // 240 rows of 64 floats with a label, and two vectors of the cnn's parameters
        ((double)findings["memory"].Single()["value"]!).ShouldBe(240 * (64 * 4 + 8) + 2 * 4 * 13_251, 5_000);
        // Each card has held at least a model, its gradient, and a batch's first layer of 16 channels.
        findings["peak"].Count().ShouldBe(2);
        findings["peak"].ShouldAllBe(card => (double)card["value"]! > 2 * 4 * 13_251 + 16 * 16 * 64 * 4);
    }

    [Fact]
    public void Holds_a_linear_loss_in_float32_to_the_digits_of_that_type()
    {
        StandIn.SkipIfMissing();
        const string Yaml = "problem: { data: rows.csv, loss: softmax, l2: 0.1, dtype: float32 }\ngraph: ring:4";
        Experiment experiment = Experiment.Parse(Paper.Of(Yaml), _lab["own.yaml"]);
        Finding finding = GradientTrials.Of(experiment, "cuda:0", TestContext.Current.CancellationToken).First();
        finding.Passed.ShouldBeTrue(finding.Found);
        finding.Value!.Value.ShouldBeInRange(1e-9, 1e-5);
    }

    [FullTheory]
    [InlineData("STANDIN_DEVICES", "0", "devices", "check the driver with nvidia-smi")]
    [InlineData("STANDIN_CAPACITY", "1000", "dadao", "lower problem.batch")]
    [InlineData("STANDIN_ZEROS", "1", "dadao", "take another device")]
    [InlineData("STANDIN_NOISE", "1", "repeatability", "use problem.device: cpu")]
    [InlineData(StandIn.Variable, null, "devices", "run 'gossip install torch --cuda'")]
    public void Gives_each_failure_its_cure(string variable, string? value, string check, string cure)
    {
        StandIn.SkipIfMissing();
        _processes.Variables[variable] = value;
        _processes.Variables["PYTHONPATH"] = PyTorch("2.9.1+cu128");
        string[] failure = FirstFailure("--device", "cuda:0");
        failure[0].ShouldStartWith($"FAILED  {check}");
        failure[1].ShouldContain(cure);
    }

    [FullFact]
    public void Calls_an_old_driver_old()
    {
        StandIn.SkipIfMissing();
        (_processes.Variables["STANDIN_DEVICES"], _processes.Variables["STANDIN_DRIVER"]) = ("0", "11040");
        FirstFailure()[1].ShouldContain("the driver, for CUDA 11.4, is too old: update NVIDIA's driver");
    }

    [Fact]
    public void Follows_the_links_of_conda_to_its_environment()
    {
        string lib = Directory.CreateDirectory(_lab["env/lib"]).FullName;
        string links = Directory.CreateDirectory(_lab["env/lib/python3.13/site-packages/torch/lib"]).FullName;
        Directory.CreateDirectory(_lab["env/conda-meta"]);
        string file = LibtorchFolder.FileName("torch_cpu");
        File.WriteAllText(Path.Combine(lib, file), "");
        File.CreateSymbolicLink(Path.Combine(links, file), $"../../../../{file}");
        File.WriteAllText(Path.Combine(links, "..", "version.py"), "__version__ = '2.10.0'");
        _processes.Variables[StandIn.Variable] = Path.GetDirectoryName(links);
        FirstFailure()[1].ShouldEndWith($"export LD_LIBRARY_PATH={lib}'");
    }

    [Fact]
    public void Refuses_another_version_of_libtorch()
    {
        _processes.Variables[StandIn.Variable] = Path.Combine(PyTorch("2.9.1+cu128"), "torch");
        string[] failure = FirstFailure();
        failure[0].ShouldContain("GOSSIP_LIBTORCH: found libtorch 2.9.1 in ");
        failure[1].ShouldContain("version 2.10.x");
    }

    [Fact]
    public void Gives_the_words_of_the_loader()
    {
        StandIn.SkipIfMissing();
        string package = Path.Combine(PyTorch("2.10.0+cu128"), "torch");
        File.Delete(Directory.GetFiles(Path.Combine(package, "lib"), "libgomp*").Single());
        _processes.Variables[StandIn.Variable] = package;
        string[] failure = FirstFailure();
        failure[0].ShouldMatch(@"libgomp-\w+\.so\.1: cannot open shared object file");
        failure[1].ShouldContain("LD_LIBRARY_PATH");
    }

    [Fact]
    public void Tells_which_library_of_the_system_is_too_old()
    {
        SystemLibraries.OfGlibc(new(2, 28))!.Fault.ShouldBe("this system's glibc 2.28 is too old");
        SystemLibraries.OfGlibc(new(2, 34)).ShouldBeNull();
        const string Words = "/lib64/libstdc++.so.6: version `GLIBCXX_3.4.29' not found (required by libLibTorchSharp.so)";
        SystemLibraries.OfCppLibrary(Words)!.Fault.ShouldBe("this system's C++ library is too old, and lacks GLIBCXX_3.4.29");
    }

    /// <summary>Red Hat 9 has the library of GCC 11.</summary>
    [LongFact]
    public void Passes_with_the_library_of_GCC_11_and_has_a_cure_that_works_for_older_ones()
    {
        _processes.Variables[StandIn.Variable] = null;
        _processes.Variables["LD_LIBRARY_PATH"] = FromConda("libstdcxx-ng=11");
        ShouldPass();

        _processes.Variables["LD_LIBRARY_PATH"] = FromConda("libstdcxx-ng=10");
        string[] failure = FirstFailure("--device", "cpu");
        failure[0].ShouldContain("this system's C++ library is too old");
        string package = failure[1].Split("-c conda-forge ")[1].Split('\'')[0];
        _processes.Variables["LD_LIBRARY_PATH"] = $"{FromConda(package)}:{_processes.Variables["LD_LIBRARY_PATH"]}";
        ShouldPass();

        void ShouldPass()
        {
            (int code, string output, _) = _processes.Gossip("doctor", "--device", "cpu");
            code.ShouldBe(0, output);
        }

        string FromConda(string name)
        {
            bool hasMamba = Environment.GetEnvironmentVariable("PATH")!.Split(':').Any(folder => File.Exists($"{folder}/micromamba"));
            Assert.SkipUnless(hasMamba, "no micromamba here");
            using Process mamba = Process.Start("micromamba", ["create", "-y", "-q", "-p", _lab[name], "-c", "conda-forge", name]);
            mamba.WaitForExit();
            return Path.Combine(_lab[name], "lib");
        }
    }

    /// <summary>Nothing links to this library, as nothing does to the real one that cuDNN asks for by name.</summary>
    [FullFact]
    public void Loads_the_libraries_of_NVIDIA_beside_PyTorch_first()
    {
        StandIn.SkipIfMissing();
        string packages = PyTorch("2.10.0+cu128");
        string library = Path.Combine(Directory.CreateDirectory($"{packages}/nvidia/cuda_nvrtc/lib").FullName, "libnvrtc.so.12");
        File.WriteAllText(_lab["nvrtc.cpp"], "#include <cstdio>\nint told = fputs(\"nvrtc is loaded\\n\", stderr);");
        using (Process compiler = Process.Start("g++", ["-shared", "-fPIC", _lab["nvrtc.cpp"], "-o", library]))
            compiler.WaitForExit();
        _processes.Variables[StandIn.Variable] = Path.Combine(packages, "torch");
        _processes.Gossip("doctor", "--device", "cuda:7").Error.ShouldContain("nvrtc is loaded");
    }

    /// <summary>The stand-in links to the program's own libraries, but conda's are other files.</summary>
    [FullFact]
    public void Lets_another_build_of_libtorch_replace_the_programs_own()
    {
        StandIn.SkipIfMissing();
        string conda = Repository.PathOf("tests/Torch/obj/standin/conda");
        Paper.Write(
            _lab["own.yaml"],
            "problem: { data: rows.csv, loss: torch, model: mlp }\ngraph: ring:4\nmethod: { name: ad-psgd, step-size: 0.1 }\nstop: { time: 3 }"
        );
        double own = Loss("own");
        (_processes.Variables[StandIn.Variable], _processes.Variables["LD_LIBRARY_PATH"]) = (conda, Path.Combine(conda, "lib"));
        Loss("conda").ShouldBe(own, 1e-5);
        FirstFailure()[0].ShouldBe("FAILED  devices        no GPU");

        double Loss(string folder)
        {
            (int code, string output, string error) = _processes.Gossip("run", "own.yaml", "--json", "--out", folder);
            code.ShouldBe(0, error);
            return (double)JsonNode.Parse(output)!["loss"]!;
        }
    }

    [FullFact]
    public void Finds_the_PyTorch_of_the_users_Python()
    {
        StandIn.SkipIfMissing();
        // The stand-in has the CPU's kernels, so it is faster only for a module that wastes time on the CPU.
        const string SlowOnTheCpu = """
            import torch
            class Module(torch.nn.Linear):
                def forward(self, x):
                    for _ in range(0 if x.is_cuda else 20000):
                        x = x.flip(1)
                    return x @ self.weight.t() + self.bias
            torch.jit.script(Module(64, 3)).save(__file__ + ".pt")
            """;
        File.WriteAllText(_lab["slow"], SlowOnTheCpu);
        using (Process scripting = Process.Start(Python.With("torch"), [_lab["slow"]]))
            (scripting.WaitForExit(Effort.Patience(30)) && scripting.ExitCode == 0).ShouldBeTrue();
        (_processes.Variables[StandIn.Variable], _processes.Variables["PYTHONPATH"]) = (null, PyTorch("2.10.0+cu128"));
        const string Rest = "graph: ring:4\nmethod: { name: ad-psgd, step-size: 0.1 }\nstop: { time: 2 }";
        Paper.Write(_lab["slow.yaml"], $"problem: {{ data: rows.csv, loss: torch, module: slow.pt, device: auto }}\n{Rest}");
        Paper.Write(_lab["own.yaml"], $"problem: {{ data: rows.csv, loss: softmax, l2: 1, device: auto }}\n{Rest}");
        _processes.Gossip("run", "slow.yaml").Error.ShouldContain("problem.device: auto computes on cuda:0, cuda:1");
        _processes.Counted.Values.Single().Touched.ShouldBe("0 1");
        _processes.Gossip("install", "torch", "--cuda").Error.ShouldStartWith("libtorch 2.10.0 for CUDA was installed already");

        _processes.Variables["PYTHONPATH"] = null;
        _processes
            .Gossip("run", "own.yaml", "--out", "plain")
            .Error.ShouldContain("auto computes on the CPU, since libtorch sees no CUDA device");
    }

    /// <summary>The real pip takes a wheel from a folder, although it is for another Python. The wheel's libraries are empty, so the loader's words show which were chosen.</summary>
    [FullFact]
    public void Loads_what_pip_has_installed()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "the wheel is for Linux");
        Python.With("pip");
        (_processes.Variables["PIP_NO_INDEX"], _processes.Variables["PIP_FIND_LINKS"]) = ("1", _lab.Folder);
        _processes.Variables[StandIn.Variable] = null;
        _processes.Gossip("install", "torch", "--cuda").Error.ShouldContain("error: pip ended with code 1");
        Directory.GetFileSystemEntries(_lab["data/gossip"]).ShouldBeEmpty();

        using (ZipArchive wheel = ZipFile.Open(_lab["torch-2.10.0-py3-none-any.whl"], ZipArchiveMode.Create))
        {
            Add(wheel, "torch/version.py", "__version__ = '2.10.0+cu128'");
            Add(wheel, "torch/lib/libtorch_cpu.so", "");
            Add(wheel, "torch/lib/libtorch_cuda.so", "");
            Add(
                wheel,
                "torch-2.10.0.dist-info/METADATA",
                "Metadata-Version: 2.1\nName: torch\nVersion: 2.10.0\nRequires-Python: ==3.12.*\n"
            );
            Add(wheel, "torch-2.10.0.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n");
            Add(wheel, "torch-2.10.0.dist-info/RECORD", "");
        }
        (int code, _, string error) = _processes.Gossip("install", "torch", "--cuda");
        code.ShouldBe(0, error);
        FirstFailure()[0].ShouldContain($"{_lab["data/gossip/pytorch-2.10.0/torch/lib/libtorch_cpu.so"]}: file too short");

        static void Add(ZipArchive wheel, string name, string text)
        {
            using StreamWriter writer = new(wheel.CreateEntry(name).Open());
            writer.Write(text);
        }
    }

    /// <summary>The line of the first failure, and that of its cure.</summary>
    private string[] FirstFailure(params string[] options)
    {
        (int code, string output, string error) = _processes.Gossip(["doctor", .. options]);
        code.ShouldBe(1, output + error);
        return [.. output.Split('\n').SkipWhile(line => !line.StartsWith("FAILED", StringComparison.Ordinal)).Take(2)];
    }

    /// <summary>A folder for PYTHONPATH, with a package torch that has the stand-in's libraries and cannot be imported.</summary>
    private string PyTorch(string version)
    {
        string libraries = Directory.CreateDirectory(_lab["packages/torch/lib"]).FullName;
        File.WriteAllText(_lab["packages/torch/__init__.py"], "raise SystemExit(1)");
        File.WriteAllText(_lab["packages/torch/version.py"], $"__version__ = '{version}'");
        if (!StandIn.IsBuilt)
            File.WriteAllText(Path.Combine(libraries, LibtorchFolder.FileName("torch_cpu")), "");
        foreach (string file in StandIn.IsBuilt ? Directory.GetFiles(Path.Combine(StandIn.Folder, "lib")) : [])
            File.CreateSymbolicLink(Path.Combine(libraries, Path.GetFileName(file)), file);
        return _lab["packages"];
    }
}

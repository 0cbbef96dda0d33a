using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Optimizers_of_programs_keep_their_state : IDisposable
{
    /// <summary>All rows are equal, so every batch is the same. Without Gossip, the script prints where plain PyTorch ends.</summary>
    private const string Script = """
        import sys, gossip, torch
        torch.manual_seed(1)
        module = torch.nn.Sequential(torch.nn.Linear(3, 4), torch.nn.Tanh(), torch.nn.Linear(4, 2))
        module.unused = torch.nn.Parameter(torch.ones(2))
        rows, labels = torch.tensor([[1.0, -2.0, 0.5]] * 4), torch.zeros(4, dtype=torch.long)
        loss = torch.nn.functional.cross_entropy
        make = lambda parameters: torch.optim.NAdam(parameters, lr=0.02)
        if sys.argv[1:] == ["plain"]:
            optimizer = make(module.parameters())
            for step in range(12):
                optimizer.zero_grad()
                loss(module(rows), labels).backward()
                optimizer.step()
            print(loss(module(rows), labels).item())
        else:
            loader = torch.utils.data.DataLoader(torch.utils.data.TensorDataset(rows, labels), batch_size=2)
            gossip.serve(gossip.from_torch(module, loss, loader, make))
        """;

    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullFact]
    public void Four_rounds_of_three_steps_end_where_twelve_steps_of_PyTorch_do()
    {
        string python = Python.With("numpy", "torch");
        File.WriteAllText(_shell["model.py"], Script);
        System.Diagnostics.ProcessStartInfo plain = new(python, ["model.py", "plain"])
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python") },
        };
        double expected = JsonNode.Parse(Shell.Wait(Core.ChildProcess.Start(plain)).Out)!.GetValue<double>();

        Loss(Run(python, "keep")).ShouldBe(expected, 1e-5);
        Math.Abs(Loss(Run(python, "restart")) - expected).ShouldBeGreaterThan(1e-3);
    }

    [Fact]
    public void A_program_without_state_is_told_what_it_lacks()
    {
        const string Stateless = """
            import gossip, numpy as np
            class Model:
                def __init__(self, node): pass
                def start(self): return np.ones(2)
                def gradient(self, x, draw): return x
                def measure(self, x): return x @ x / 2
                def train(self, x, draw, steps): return x / 2
            gossip.serve(Model)
            """;
        File.WriteAllText(_shell["model.py"], Stateless);
        Finished finished = Run(Python.With("numpy"), "keep");
        finished.Code.ShouldBe(2);
        finished.Error.ShouldContain("method.local.state: found 'keep', expected restart, or a model with state_size");
    }

    private static double Loss(Finished finished)
    {
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!["loss"]!.GetValue<double>();
    }

    private Finished Run(string python, string state)
    {
        string experiment = $$"""
            problem: { loss: process, command: [{{python}}, model.py] }
            clients: 2
            method: { name: fedavg, local: { steps: 3, optimizer: program, state: {{state}} } }
            stop: { rounds: 4 }
            """;
        Paper.Write(_shell["e.yaml"], experiment);
        return _shell.Inside("run", "e.yaml", "--json");
    }
}

using Gossip.Core;
using Gossip.Objectives;
using TorchSharp;

namespace Gossip.Torch.Tests;

/// <summary>The stand-in has the CPU's kernels, so these modules bring a device's rounding and its faults themselves.</summary>
public sealed class The_check_of_a_device : OnTheStandIn
{
    private const int Width = 3;

    private static readonly Table s_rows = new("rows", ["a", "b", "c"], [0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 0], [0, 0, 0, 1]);

    /// <summary>The normalisation turns the rounding of a blank row into its whole input.</summary>
    [Fact]
    public void Passes_a_module_that_magnifies_the_rounding_of_blank_rows() =>
        Should.NotThrow(() => Check(node: 0, (layer, x, isOnDevice) =>
            {
                torch.Tensor rounded = x + (isOnDevice ? 1e-7 : -1e-7);
                return layer.forward(rounded / rounded.norm(1, keepdim: true));
            }));

    /// <summary>With the right labels, the gradient is about exp(−score), which a slightly other score changes by a third.</summary>
    [Fact]
    public void Passes_a_module_that_fits_its_rows_already() =>
        Should.NotThrow(() => Check(node: 0, (layer, x, isOnDevice) => layer.forward(x) + x * (isOnDevice ? 40.4 : 40)));

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Refuses_a_fault_that_zeros_would_hide(int node) =>
        Should
            .Throw<RunFailedException>(() => Check(node, (layer, x, isOnDevice) => layer.forward(isOnDevice ? 2 * x : x)))
            .Message.ShouldStartWith($"cuda:{node} computes another gradient than the host");

    private static void Check(int node, Func<TorchSharp.Modules.Linear, torch.Tensor, bool, torch.Tensor> forward)
    {
        Network network = new(new() { Module = () => new Layer(forward), Device = "round-robin" }, Width, Width);
        Made.Gradient(network.Objective(s_rows, 0, node), Made.Padded(network.Start));
    }

    private sealed class Layer : torch.nn.Module<torch.Tensor, torch.Tensor>
    {
        private readonly TorchSharp.Modules.Linear _linear = torch.nn.Linear(Width, Width);
        private readonly Func<TorchSharp.Modules.Linear, torch.Tensor, bool, torch.Tensor> _forward;

        public Layer(Func<TorchSharp.Modules.Linear, torch.Tensor, bool, torch.Tensor> forward)
            : base(nameof(Layer))
        {
            _forward = forward;
            RegisterComponents();
        }

        public override torch.Tensor forward(torch.Tensor input) => _forward(_linear, input, input.device_type == DeviceType.CUDA);
    }
}

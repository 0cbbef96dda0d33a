using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Core.Messages;
using Gossip.Objectives;
using Gossip.Torch.Devices;
using TorchSharp;
using TorchSharp.Modules;

namespace Gossip.Torch;

/// <summary>
/// A module whose parameters are views of one flat tensor, and their gradients of another: x goes in and ∇f comes out by one
/// copy each. For one thread at a time.
/// </summary>
internal sealed class ThreadModule : IDisposable
{
    private readonly torch.nn.Module _module;
    private readonly torch.nn.Module[] _kept;
    private readonly torch.Tensor _x, _gradient;
    private readonly torch.Tensor? _host;
    private readonly torch.Tensor[] _trained;
    private readonly bool _isSingle, _isScript;

    public ThreadModule(torch.nn.Module module, torch.Device device, bool isSingle)
    {
        (_module, _isSingle, _isScript, Device) = (module, isSingle, module is torch.jit.ScriptModule, device);
        torch.ScalarType type = isSingle ? torch.ScalarType.Float32 : torch.ScalarType.Float64;
        _kept = module.training ? [.. module.named_modules().Select(layer => layer.module).Where(layer => !layer.training)] : [];
        (string Name, Parameter Value)[] parameters = Move(module, device, type);
        // dropout draws from a generator that all threads share, and running statistics are no parameters: neither takes part
        module.eval();
        Parameters = [.. parameters.Select(p => new NamedArray(p.Name, p.Value.shape))];
        _trained = [.. parameters.Select(p => p.Value)];
        Dimension = checked((int)Parameters.Sum(p => p.Size));
        _x = torch.zeros(Dimension, type, device);
        _gradient = torch.zeros(Dimension, type, device);
        if (device.type != DeviceType.CPU) _host = torch.zeros(Dimension, type, torch.CPU);
        if (device.type == DeviceType.CUDA) _host = Pinned(_host!);
        using IDisposable off = torch.no_grad();
        long at = 0;
        foreach ((_, Parameter value) in parameters)
        {
            // A view that is left to the collector would keep the whole vector on its device.
            using torch.Tensor ofX = _x.narrow(0, at, value.numel());
            using torch.Tensor ofGradient = _gradient.narrow(0, at, value.numel());
            using torch.Tensor view = ofX.view(value.shape);
            view.copy_(value);
            value.set_(view);
            using torch.Tensor slot = ofGradient.view(value.shape);
            value.grad = slot;
            at += value.numel();
        }
    }

    /// <summary>Where it computes.</summary>
    public torch.Device Device { get; }

    /// <summary>The parameters in their order in x.</summary>
    public IReadOnlyList<NamedArray> Parameters { get; }

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>The module, and the flat tensors of its parameters and of their gradients.</summary>
    public (torch.nn.Module Module, torch.Tensor X, torch.Tensor Gradient) Parts => (_module, _x, _gradient);

    /// <summary>Enters training mode, except for the layers that the user has kept in evaluation mode.</summary>
    public void Train()
    {
        _module.train();
        foreach (torch.nn.Module layer in _kept) layer.eval();
    }

    /// <summary>See <see cref="NetworkOptions.MixesPrecision"/>.</summary>
    public bool MixesPrecision { get; set; }

    /// <inheritdoc cref="NetworkOptions.Loss"/>
    public Func<torch.Tensor, torch.Tensor, torch.Tensor>? Loss { get; init; }

    /// <summary>Parameters that are frozen, and buffers: with x they are all that a module of the same kind needs.</summary>
    public IReadOnlyList<NamedValues> Constants()
    {
        using IDisposable off = torch.no_grad();
        return
        [
            .. _module.named_parameters().Where(p => Parameters.All(own => own.Name != p.name))
                .Select(p => (p.name, (torch.Tensor)p.parameter))
                .Concat(ModuleBuffers.All(this))
                .Select(constant => new NamedValues(new(constant.Item1, constant.Item2.shape), ValuesOf(constant.Item2))),
        ];

        static double[] ValuesOf(torch.Tensor tensor)
        {
            using torch.Tensor wide = tensor.cpu().to(torch.ScalarType.Float64).contiguous();
            return MemoryMarshal.Cast<byte, double>(wide.bytes).ToArray();
        }
    }

    /// <summary>The parameters as they are.</summary>
    public double[] Get()
    {
        double[] x = new double[Dimension];
        Get(x);
        return x;
    }

    /// <summary>Writes the parameters as they are.</summary>
    public void Get(Span<double> x) => Read(_x, x[..Dimension], add: false, 1);

    /// <summary>Sets all parameters.</summary>
    public void Set(ReadOnlySpan<double> x)
    {
        torch.Tensor to = _host ?? _x;
        if (_isSingle) Floats.Narrow(x[..Dimension], MemoryMarshal.Cast<byte, float>(to.bytes));
        else x[..Dimension].CopyTo(MemoryMarshal.Cast<byte, double>(to.bytes));
        if (_host is null) return;
        using IDisposable off = torch.no_grad();
        _x.copy_(_host);
    }

    /// <summary>Forgets the gradients so far.</summary>
    public void ClearGradient()
    {
        using IDisposable off = torch.no_grad();
        _gradient.zero_();
    }

    /// <summary>y ← y + scale·(the gradients since they were last cleared).</summary>
    public void AddGradient(double scale, Span<double> y) => Read(_gradient, y[..Dimension], add: true, scale);

    /// <summary>y ← scale·(the gradients since they were last cleared).</summary>
    public void WriteGradient(double scale, Span<double> y) => Read(_gradient, y[..Dimension], add: false, scale);

    /// <summary>Adds the product of a loss's Hessian with v [d] to the gradients: it is the gradient of ∇lossᵀv (Pearlmutter, 1994).</summary>
    public void BackTwice(torch.Tensor loss, torch.Tensor v) =>
        torch.cat([.. torch.autograd.grad([loss], _trained, retain_graph: true, create_graph: true).Select(part => part.flatten())]).dot(v).backward();

    /// <summary>The module's scores for a batch.</summary>
    public torch.Tensor Scores(torch.Tensor batch)
    {
        if (_isScript) Libtorch.RunScriptsAsWritten();
        return Forward(() => ((torch.nn.IModule<torch.Tensor, torch.Tensor>)_module).call(batch));
    }

    /// <summary>Frees its memory at once.</summary>
    public void Dispose()
    {
        if (Device.type == DeviceType.CUDA && !_gradient.IsInvalid) EmptyGradients();
        _module.Dispose();
        foreach (torch.Tensor? tensor in (torch.Tensor?[])[.. _trained, _x, _gradient, _host]) tensor?.Dispose();
    }

    /// <summary>Listens to the next pass.</summary>
    public RowNorms Listen() => new(_module);

    /// <summary>What a module that returns losses says of a batch and its targets.</summary>
    public torch.Tensor Losses(torch.Tensor batch, torch.Tensor targets)
    {
        if (Loss is { } loss) return loss(Scores(batch), targets);
        Libtorch.RunScriptsAsWritten();
        return Forward(() => ((torch.nn.IModule<torch.Tensor, torch.Tensor, torch.Tensor>)_module).call(batch, targets));
    }

    /// <summary>A pass through the module, whose result has the parameters' type also with mixed precision. Measurements mix none, as whoever loads the saved model does not.</summary>
    private torch.Tensor Forward(Func<torch.Tensor> pass)
    {
        if (!MixesPrecision || !torch.is_grad_enabled()) return pass();
        Switches.MixPrecision(Device.type, isOn: true);
        try
        {
            return pass().to(_x.dtype);
        }
        finally
        {
            Switches.MixPrecision(Device.type, isOn: false);
        }
    }

    /// <summary>TorchSharp never frees a tensor that it was given as a gradient. So these and their base let go of their memory.</summary>
    private void EmptyGradients()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable off = torch.no_grad();
        try
        {
            torch.Tensor none = torch.empty([0], _gradient.dtype, Device);
            foreach (torch.Tensor parameter in _trained) parameter.grad?.set_(none);
            _gradient.set_(none);
        }
        catch (System.Runtime.InteropServices.ExternalException)
        {
            // The device has failed, and the run has told that.
        }
    }

    /// <summary>A copy in memory that CUDA reads and writes directly.</summary>
    private static torch.Tensor Pinned(torch.Tensor host)
    {
        using (host) return host.pin_memory();
    }

    /// <summary>Gives a module a device and a type; returns what it trains.</summary>
    private static (string Name, Parameter Value)[] Move(torch.nn.Module module, torch.Device device, torch.ScalarType type)
    {
        if (module is not torch.jit.ScriptModule script)
        {
            module.to(device, type);
            return [.. module.named_parameters().Where(p => p.parameter.requires_grad)];
        }
        // a script is loaded onto its device. Its cast turns integers into floats too, so these are put back
        (torch.jit.ScriptModule Part, string Name, torch.Tensor Value)[] tensors =
        [
            .. script.named_modules().Select(each => (torch.jit.ScriptModule)each.module).Prepend(script)
                .SelectMany(part => part.named_attributes(recurse: false).Where(each => each.name is not null).Select(each => (part, each.name, each.buffer.detach()))),
        ];
        if (tensors.Any(each => each.Value.is_floating_point() && each.Value.dtype != type))
        {
            using (torch.no_grad()) script.to(type);
            foreach ((torch.jit.ScriptModule part, string name, torch.Tensor value) in tensors.Where(each => !each.Value.is_floating_point())) part.set_attribute(name, value);
        }
        return [.. OfScript(script).Where(p => p.parameter.requires_grad)];
    }

    /// <summary>The parameters that a script computes with, of which TorchSharp itself names copies once they are moved.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "_named_parameters")]
    private static extern (string name, Parameter parameter)[] OfScript(torch.jit.ScriptModule module);

    private void Read(torch.Tensor from, Span<double> y, bool add, double scale)
    {
        if (_host is not null)
        {
            using IDisposable off = torch.no_grad();
            _host.copy_(from);
            from = _host;
        }
        if (!add && !_isSingle) y.Clear();
        if (!add && _isSingle) Floats.Widen(MemoryMarshal.Cast<byte, float>(from.bytes), y, scale);
        else if (_isSingle) Conversion.AddWidened(scale, MemoryMarshal.Cast<byte, float>(from.bytes), y);
        else Conversion.Add(scale, MemoryMarshal.Cast<byte, double>(from.bytes), y);
    }
}

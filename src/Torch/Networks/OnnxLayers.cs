using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Torch.Networks;

/// <summary>The built-in architectures as ONNX, in 32-bit floats. Names are those of <see cref="Architectures"/>.</summary>
internal sealed class OnnxLayers
{
    private readonly OnnxGraph _graph;
    private readonly Dictionary<string, (long[] Shape, float[] Values)> _parameters = [];

    public OnnxLayers(OnnxGraph graph, IReadOnlyList<NamedArray> parameters, ReadOnlySpan<double> x)
    {
        _graph = graph;
        int at = 0;
        foreach (NamedArray array in parameters)
        {
            float[] values = new float[array.Size];
            for (int k = 0; k < values.Length; k++) values[k] = (float)x[at++];
            _parameters[array.Name] = ([.. array.Shape], values);
        }
    }

    /// <summary>Adds an architecture for samples of the right shape, and returns the name of the classes' scores.</summary>
    public string Add(string architecture, string samples) => architecture switch
    {
        "softmax" => Linear(Flat(samples), "fc"),
        "mlp" => Mlp(samples),
        "cnn" => Linear(Relu(Linear(Flat(Half(Relu(Convolution(Half(Relu(Convolution(samples, "conv1"))), "conv2")))), "fc1")), "fc2"),
        "resnet18" => ResNet18(samples),
        "transformer" => Transformer(samples),
        _ => throw new ArgumentException($"no architecture '{architecture}'"),
    };

    private string Mlp(string samples)
    {
        string x = Linear(Flat(samples), "fc1");
        for (int k = 2; _parameters.ContainsKey($"fc{k}.weight"); k++) x = Linear(Relu(x), $"fc{k}");
        return x;
    }

    private string ResNet18(string samples)
    {
        string x = Relu(Norm(Convolution(samples, "conv1"), "norm1"));
        for (int layer = 1; layer <= 4; layer++)
            for (int block = 0; block < 2; block++) x = Residual(x, $"layer{layer}.{block}", layer > 1 && block == 0 ? 2 : 1);
        return Linear(Flat(_graph.Add("GlobalAveragePool", [x])), "fc");
    }

    private string Residual(string from, string name, long stride)
    {
        string x = Relu(Norm(Convolution(from, $"{name}.conv1", stride), $"{name}.norm1"));
        x = Norm(Convolution(x, $"{name}.conv2"), $"{name}.norm2");
        string around = _parameters.ContainsKey($"{name}.downsample.0.weight") ? Norm(Convolution(from, $"{name}.downsample.0", stride, padding: 0), $"{name}.downsample.1") : from;
        return Relu(_graph.Add("Add", [x, around]));
    }

    private string Transformer(string samples)
    {
        string x = _graph.Add("Conv", [samples, Parameter("patches.weight"), Parameter("patches.bias")], ("strides", _parameters["patches.weight"].Shape[2..]));
        x = _graph.Add("Add", [Turned(Shaped(x, 0, 0, -1), 0, 2, 1), Parameter("places")]);
        return Linear(Flat(Mean(LayerNorm(Attention(Attention(x, "block1"), "block2"), "norm"), 1)), "fc");
    }

    private string Attention(string from, string name)
    {
        const long heads = VisionTransformer.Heads, each = VisionTransformer.Width / heads;
        string qkv = Turned(Shaped(OfPatches(LayerNorm(from, $"{name}.norm1"), $"{name}.qkv"), 0, 0, -1, each), 0, 2, 1, 3);
        string scores = _graph.Add("Div", [_graph.Add("MatMul", [Part(0), Turned(Part(1), 0, 1, 3, 2)]), _graph.Constant([MathF.Sqrt(each)], 1)]);
        string heard = Shaped(Turned(_graph.Add("MatMul", [_graph.Add("Softmax", [scores]), Part(2)]), 0, 2, 1, 3), 0, 0, -1);
        string x = _graph.Add("Add", [from, OfPatches(heard, $"{name}.mix")]);
        return _graph.Add("Add", [x, OfPatches(Relu(OfPatches(LayerNorm(x, $"{name}.norm2"), $"{name}.fc1")), $"{name}.fc2")]);

        string Part(long k) => _graph.Add("Slice", [qkv, _graph.Constant(k * heads), _graph.Constant((k + 1) * heads), _graph.Constant(1)]);
    }

    private string LayerNorm(string x, string name)
    {
        string off = _graph.Add("Sub", [x, Mean(x, 2)]), deviation = _graph.Add("Sqrt", [_graph.Add("Add", [Mean(_graph.Add("Mul", [off, off]), 2), _graph.Constant([1e-5f], 1)])]);
        return _graph.Add("Add", [_graph.Add("Mul", [_graph.Add("Div", [off, deviation]), Parameter($"{name}.weight")]), Parameter($"{name}.bias")]);
    }

    private string OfPatches(string x, string name) => _graph.Add("Add", [_graph.Add("MatMul", [x, Turned(Parameter($"{name}.weight"), 1, 0)]), Parameter($"{name}.bias")]);

    private string Mean(string x, params long[] axes) => _graph.Add("ReduceMean", [x], ("axes", axes));

    private string Turned(string x, params long[] order) => _graph.Add("Transpose", [x], ("perm", order));

    private string Shaped(string x, params long[] shape) => _graph.Add("Reshape", [x, _graph.Constant(shape)]);

    private string Flat(string x) => _graph.Add("Flatten", [x], ("axis", 1));

    private string Relu(string x) => _graph.Add("Relu", [x]);

    private string Half(string x) => _graph.Add("MaxPool", [x], ("kernel_shape", new long[] { 2, 2 }), ("strides", new long[] { 2, 2 }));

    private string Linear(string x, string name) => _graph.Add("Gemm", [x, Parameter($"{name}.weight"), Parameter($"{name}.bias")], ("transB", 1));

    private string Convolution(string x, string name, long stride = 1, long padding = 1) => _graph.Add("Conv",
        _parameters.ContainsKey($"{name}.bias") ? [x, Parameter($"{name}.weight"), Parameter($"{name}.bias")] : [x, Parameter($"{name}.weight")],
        ("strides", new[] { stride, stride }), ("pads", new[] { padding, padding, padding, padding }));

    /// <summary>Normalisation over 32 groups of channels: each group as one channel, and then back.</summary>
    private string Norm(string x, string name)
    {
        const int groups = 32;
        float[] ones = [.. Enumerable.Repeat(1f, groups)];
        string grouped = Shaped(x, 0, groups, -1);
        string normal = _graph.Add("InstanceNormalization", [grouped, _graph.Constant(ones, groups), _graph.Constant(new float[groups], groups)], ("epsilon", 1e-5f));
        string back = _graph.Add("Reshape", [normal, _graph.Add("Shape", [x])]);
        return _graph.Add("Add", [_graph.Add("Mul", [back, Parameter($"{name}.weight", 1, 1)]), Parameter($"{name}.bias", 1, 1)]);
    }

    private string Parameter(string name, params long[] more)
    {
        (long[] shape, float[] values) = _parameters[name];
        return _graph.Constant(values, [.. shape, .. more]);
    }
}

using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Objectives.Models;

/// <summary>A graph of ONNX operators in the making. Field numbers are those of onnx.proto (github.com/onnx/onnx).</summary>
public sealed class OnnxGraph
{
    /// <summary>The type numbers of ONNX.</summary>
    public const int Single = 1, Int64 = 7, Text = 8, Double = 11;

    /// <summary>The name of what goes in: a row for each sample and a column for each feature.</summary>
    public const string Features = "features";

    private readonly ProtobufMessage _graph = new();
    private int _count;

    /// <summary>Adds an operator with its settings (whole numbers, lists of them, or 32-bit floats), and returns the name of its output.</summary>
    public string Add(string operation, string[] inputs, params (string Name, object Value)[] settings) => Add(operation, inputs, $"{operation}{++_count}", settings);

    /// <summary>The same with an output of a given name.</summary>
    public string Add(string operation, string[] inputs, string output, params (string Name, object Value)[] settings)
    {
        ProtobufMessage node = new();
        foreach (string input in inputs) node.Add(1, input);
        node.Add(2, output).Add(4, operation);
        foreach ((string name, object value) in settings) node.Add(5, Setting(new ProtobufMessage().Add(1, name), value));
        _graph.Add(1, node);
        return output;
    }

    /// <summary>Adds 64-bit floats.</summary>
    public string Constant(ReadOnlySpan<double> values, params long[] shape) => Constant(Double, MemoryMarshal.AsBytes(values), shape);

    /// <summary>Adds 32-bit floats.</summary>
    public string Constant(ReadOnlySpan<float> values, params long[] shape) => Constant(Single, MemoryMarshal.AsBytes(values), shape);

    /// <summary>Adds a list of whole numbers.</summary>
    public string Constant(params long[] values) => Constant(Int64, MemoryMarshal.AsBytes<long>(values), [values.Length]);

    /// <summary>Adds a list of texts.</summary>
    public string Constant(IReadOnlyList<string> texts)
    {
        ProtobufMessage tensor = new ProtobufMessage().Add(1, texts.Count).Add(2, Text);
        foreach (string text in texts) tensor.Add(6, text);
        return Named(tensor);
    }

    /// <summary>Declares an output with a number for each row, or so many; the whole graph's only input where <paramref name="isInput"/>.</summary>
    public void Declare(string name, int type, int? columns = null, bool isInput = false)
    {
        ProtobufMessage shape = new ProtobufMessage().Add(1, new ProtobufMessage().Add(2, "rows"));
        if (columns is { } width) shape.Add(1, new ProtobufMessage().Add(1, (long)width));
        _graph.Add(isInput ? 11 : 12, new ProtobufMessage().Add(1, name).Add(2, new ProtobufMessage().Add(1, new ProtobufMessage().Add(1, (long)type).Add(2, shape))));
    }

    /// <summary>The finished graph.</summary>
    internal ProtobufMessage Named(string name) => _graph.Add(2, name);

    private static ProtobufMessage Setting(ProtobufMessage setting, object value)
    {
        switch (value)
        {
            case float number: return setting.Add(2, number).Add(20, 1L);
            case long[] numbers:
                foreach (long number in numbers) setting.Add(8, number);
                return setting.Add(20, 7L);
            default: return setting.Add(3, Convert.ToInt64(value, null)).Add(20, 2L);
        }
    }

    private string Constant(int type, ReadOnlySpan<byte> raw, long[] shape)
    {
        ProtobufMessage tensor = new();
        foreach (long size in shape) tensor.Add(1, size);
        return Named(tensor.Add(2, (long)type).Add(9, raw.ToArray()));
    }

    private string Named(ProtobufMessage tensor)
    {
        string name = $"constant{++_count}";
        _graph.Add(5, tensor.Add(8, name));
        return name;
    }
}

using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Programs;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>The devices on which the nodes keep the rows of a linear loss. The first rows that it is given decide what <c>auto</c> takes.</summary>
/// <param name="text">The value of <c>problem.device</c>.</param>
/// <param name="place">Where it stands.</param>
/// <param name="isDeterministic">Whether kernels are chosen whose bits repeat.</param>
/// <param name="own">The nodes of a cluster's process; null for all. The first one's device is checked at once.</param>
/// <param name="isSingle">Whether rows and products are float32.</param>
/// <param name="kept">What a member of a pool has kept from its earlier nodes; null for nothing.</param>
internal sealed class LinearDevices(
    string text,
    string place,
    bool isDeterministic,
    IReadOnlyList<int>? own = null,
    bool isSingle = false,
    KeptParts? kept = null
) : ILinearDevices
{
    /// <summary>Even float32 stays far below this difference.</summary>
    private const double Tolerance = 1e-3;

    private readonly ConcurrentDictionary<string, Lazy<(bool IsRight, string[] Notes)>> _checked = new();
    private Placement _placement = Placement
        .Parse(text, place, needsFloat64: text == Placement.Auto && !isSingle)
        .DealtTo(own, kept ?? KeptParts.None);
    private bool _isPrepared;

    /// <summary>The choice of the run.</summary>
    public AutoChoice Auto { get; init; } = new();

    /// <summary>The rows of a gradient; null for all.</summary>
    public int? Batch { get; init; }

    /// <summary>Hears each note.</summary>
    public Action<string> Noted { get; init; } = _ => { };

    public bool IsCpu => _placement.IsCpu;

    public bool IsChosen => _isPrepared || IsCpu || text != Placement.Auto;

    public IReadOnlyList<string> Notes { get; private set; } = [];

    private int FirstNode => own is [var first, ..] ? first : 0;

    public IRowsOnDevice? Hold(LinearData data, int node)
    {
        if (!_isPrepared)
            Prepare(data);
        if (IsCpu)
            return null;
        torch.Device device = _placement.Of(node);
        LinearRows rows = new(data, FormulasOf(data), device)
        {
            IsSingle = isSingle,
            Check = () => Check(device).IsRight,
            Freed = () => _placement.Leases?.Return(node),
        };
        DeviceMemory.CountRows(BytesOf(data, rows.Type == torch.ScalarType.Float32 ? sizeof(float) : sizeof(double)));
        return rows;
    }

    public IProductSum? NewProductSum(int width)
    {
        if (IsCpu || _placement.Of(FirstNode) is not { type: DeviceType.CUDA } device)
            return null;
        // This refuses a device that fails its check, unless the user trusts it with the gradients too.
        Open();
        return new DeviceProductSum(device, width);
    }

    /// <summary>An entry of compressed rows is stored twice, each time as its value and its place.</summary>
    private static long BytesOf(LinearData data, long bytesEach)
    {
        Table table = data.Table;
        long features = table.Sparse is { } sparse
            ? 2 * (bytesEach + sizeof(int)) * sparse.Values.Length
            : bytesEach * table.Rows * (data.Columns?.Length ?? table.Width);
        return features + bytesEach * table.Targets.Length;
    }

    private static bool HasProportions(LinearData data) =>
        data.Loss is LogisticLoss && Array.Exists(data.Table.Targets, b => Math.Abs(b) < 1);

    private LossFormulas FormulasOf(LinearData data) =>
        (HasProportions(data) ? LossFormulas.OfProportions : LossFormulas.Of(data.Loss))
        ?? throw InputException.At(place, $"'{text}'", $"cpu: only built-in linear losses run on devices, not {data.Loss.Name}");

    private void Prepare(LinearData data)
    {
        _isPrepared = true;
        string[] found = IsCpu ? [] : Open();
        _placement = _placement.Faster(Auto, FirstNode, () => Time(data));
        Notes = [.. _placement.AllNotes, .. IsCpu ? [] : found];
        foreach (string note in Notes)
            Noted(note);
    }

    private string[] Open()
    {
        Switches.SetArithmetic(allowsTf32: false, isDeterministic);
        // The kernels of these losses are known, and the few that libtorch calls unrepeatable only count whole numbers.
        if (isDeterministic)
            Switches.AllowUnrepeatableKernels();
        return Check(_placement.Of(FirstNode)).Notes;
    }

    /// <summary>Times a gradient on the first of some rows.</summary>
    private SpeedTrial Time(LinearData data)
    {
        long each = data.Table.Sparse is { } sparse ? 1 + sparse.Values.Length / data.Table.Rows : data.Table.Width;
        int rows = (int)Math.Clamp(DeviceMemory.MostAtOnce / each, 1, Math.Min(Batch ?? int.MaxValue, data.Table.Rows));
        int[] all = [.. Enumerable.Range(0, rows)];
        LinearData some = new(data.Table.Take(all).Detached(), HasProportions(data) ? new SquareLoss() : data.Loss, data.Classes);
        LinearRows device = new(some, FormulasOf(some), _placement.Of(FirstNode)) { IsSingle = isSingle };
        IFiniteSum host = some.Loss.Of(some.Table, 0, some.Classes);
        (double[] x, double[] gradient) = (new double[Core.Padding.Of(host.Dimension)], new double[Core.Padding.Of(host.Dimension)]);
        SpeedTrial times = SpeedTrial.Of(rows, OnHost, _ => device.AddGradients(x, Batch is null ? [] : all, 1, gradient));
        device.FreeRows();
        return times;

        void OnHost(int count)
        {
            if (count == rows)
                host.Gradient(x, 0, gradient);
            else
                host.AddRowGradients(x, all.AsSpan(0, count), 1, gradient);
        }
    }

    private (bool IsRight, string[] Notes) Check(torch.Device device) =>
        _checked.GetOrAdd(device.ToString(), _ => new(() => Compare(device))).Value;

    /// <summary>Compares gradients of dense and of compressed rows with the host's, and takes the second twice.</summary>
    private (bool IsRight, string[] Notes) Compare(torch.Device device)
    {
        const int Rows = 64;
        const int Width = 512;
        int[] starts = [.. Enumerable.Range(0, Rows + 1).Select(row => row * Width)];
        int[] columns = [.. Enumerable.Range(0, Rows * Width).Select(entry => entry % Width)];
        (double[] numbers, double[] x) = (DeviceCheck.Normals(Rows * Width), DeviceCheck.Normals(Width));
        (IFiniteSum host, IFiniteSum dense) = Objectives(new Numbers<double>(numbers));
        IFiniteSum sparse = Objectives(new SparseRows(Width, starts, columns, numbers)).Device;
        double[] expected = DeviceCheck.Gradient(host, x);
        bool isRight = Agrees(dense) && Agrees(sparse);
        List<string> notes = isRight ? [] : [DeviceCheck.RefuseUnlessTrusted(device)];
        if (device.type == DeviceType.MPS && !isSingle)
            notes.Add("mps has no float64: gradients have about seven digits, and the error ends near 1e-12");
        if (!DeviceCheck.Repeats(sparse, x))
            notes.Add(DeviceCheck.DoesNotRepeat(device));
        DeviceObjective.FreeRowsOf(dense);
        DeviceObjective.FreeRowsOf(sparse);
        return (isRight, [.. notes]);

        bool Agrees(IFiniteSum tried) => DeviceCheck.Agree(DeviceCheck.Gradient(tried, x), expected, Tolerance);

        (IFiniteSum Host, IFiniteSum Device) Objectives(Numbers rows)
        {
            Table table = new("a check of the device", new NumberedNames(Width), rows, DeviceCheck.Normals(Rows));
            SquareLoss loss = new();
            IFiniteSum plain = loss.Of(table, 0, 1);
            LinearRows held = new(new(table, loss, 1), LossFormulas.Of(loss)!, device) { IsSingle = isSingle };
            return (plain, DeviceObjective.Of(plain, held));
        }
    }
}

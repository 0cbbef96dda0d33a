using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Torch.Devices;
using Gossip.Torch.Networks;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>
/// A neural network for rows of so many features and classes: the parameters that training starts from, and objectives whose x
/// is the vector of all parameters. The network keeps one module for each thread that computes and for each GPU, not one for each node.
/// </summary>
public sealed class Network : IModel
{
    private static readonly System.Runtime.CompilerServices.ConditionalWeakTable<object, object> s_taken = [];
    private readonly NetworkOptions _options;
    private readonly Func<torch.Device, torch.nn.Module> _make;
    private readonly List<string> _notes = [];
    private readonly ConcurrentDictionary<string, ConcurrentBag<ThreadModule>> _replicas = new();
    private readonly NetworkTrials _trials;
    private readonly PassSize _hostPass, _devicePass;
    private Placement _placement;
    private Dictionary<string, torch.Tensor> _statistics = [];
    private TrainingMode? _training;

    /// <summary>Whether the device that it has opened still waits for rows to be checked with.</summary>
    private bool _isUnchecked;

    /// <summary>Makes it, once; mistakes in options and files are <see cref="InputException"/>s.</summary>
    public Network(NetworkOptions options, int features, int classes)
    {
        (_options, Classes, _placement) = (options, classes, Placement.Parse(options.Device, options.Place("device"), needsFloat64: !options.IsSingle));
        Libtorch.Require(options.Place("loss"));
        if (options.MixesPrecision && !(options.IsSingle && Switches.CanMixPrecision)) throw InputException.At(options.Place("mixed-precision"), "'bfloat16'", "null: it needs 32-bit parameters, and Linux or macOS");
        Shape = [.. Shapes.Of(options, features).Select(size => (long)size)];
        (_make, string content) = Maker(options, Shape, classes);
        Description = string.Create(CultureInfo.InvariantCulture,
            $"{content}, samples {string.Join('x', Shape)}, {classes} classes, hidden {string.Join(',', options.Hidden)}, {(options.MixesPrecision ? "bfloat16" : IsSingle ? "float32" : "float64")}, seed {options.Seed}");
        (_hostPass, _devicePass, _trials) = (PassSize.For(features, options.Batch, isOnHost: true), PassSize.For(features, options.Batch, isOnHost: false), new(this, options, features));
        // on the CPU, since only the nodes tell which devices this process uses
        ThreadModule first = MakeOn(torch.CPU);
        LosesByRow = Check(first, asInSteps: false) is [2];
        (Parameters, Constants, Dimension) = (first.Parameters, first.Constants(), first.Dimension);
        Start = options.Model is null ? first.Get() : FirstParameters.Of(Parameters, IsConvex, options.Seed);
        Return(first);
        _placement = _placement.DealtTo(options.Own, options.Kept);
        IReadOnlyList<string> found = _placement.IsCpu ? [] : _trials.Prepare(_placement.Of(options.FirstNode));
        _placement = _placement.Faster(options.Auto ?? new(), options.FirstNode, () => _trials.Time(_placement.Of(options.FirstNode)));
        Note([.. _placement.AllNotes, .. _placement.IsCpu ? [] : found]);
        if (_placement.IsCpu && options.AllowsTf32) Note("problem.device: the CPU has no TF32, so it computes in float32");
        _isUnchecked = !_placement.IsCpu;
        if (!_placement.IsCpu || !MixesPrecision) return;
        first.MixesPrecision = true;
        Check(first, asInSteps: true);
    }

    /// <inheritdoc/>
    public double[] Start { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<string> Notes => _options.Script is { } script
        ? [$"{Path.GetFileName(script)} is a program that runs with your permissions: use only TorchScript that you trust", .. field ??= ModuleModes.Notes(this, _options), .. _notes]
        : _options.SeedsModule && _options.Module is not null ? [.. field ??= ModuleModes.Notes(this, _options), .. _notes]
        : _notes;

    /// <summary>The parameters' names and shapes in their order in x.</summary>
    public IReadOnlyList<NamedArray> Parameters { get; }

    /// <summary>Buffers and frozen parameters.</summary>
    internal IReadOnlyList<NamedValues> Constants { get; }

    /// <summary>How many scores a row has; or how many targets, where the module returns losses.</summary>
    internal int Classes { get; }

    /// <summary>Whether the module returns a loss for each row.</summary>
    internal bool LosesByRow { get; }

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>The shape of one sample.</summary>
    internal long[] Shape { get; }

    /// <summary>What it is, in words that differ for different networks.</summary>
    internal string Description { get; }

    /// <summary>The built-in architecture; null for a TorchScript file or a module.</summary>
    internal string? Architecture => _options.Model;

    /// <summary>Whether its objectives are convex.</summary>
    internal bool IsConvex => _options.Model == "softmax";

    /// <summary>Whether it computes in 32-bit floats.</summary>
    internal bool IsSingle => _options.IsSingle;

    /// <summary>Whether its products compute in bfloat16.</summary>
    internal bool MixesPrecision => _options.MixesPrecision;

    /// <summary>All devices of this process, whether or not they have nodes.</summary>
    internal IReadOnlyList<torch.Device> Devices => _placement.Devices;

    /// <summary>The type of its numbers.</summary>
    internal torch.ScalarType Type => IsSingle ? torch.ScalarType.Float32 : torch.ScalarType.Float64;

    /// <inheritdoc/>
    public IFiniteSum Objective(Table rows, double l2, int node)
    {
        TorchRows made = RowsOn(_placement.Of(node), rows, l2);
        made.Node = node;
        made.Training = _training;
        if (_placement.IsCpu) return made;
        DeviceMemory.CountRows(made.Bytes);
        Table first = rows.Take([.. Enumerable.Range(0, Math.Min(rows.Rows, NetworkTrials.MostRows))]);
        made.CheckDevice = () => _trials.Compare(made.Device, () => RowsOn(torch.CPU, first, 0).Data);
        if (made.Device.index == _placement.Of(_options.FirstNode).index) CheckFirstDevice(() => RowsOn(torch.CPU, first, 0).Data);
        return made;
    }

    /// <summary>Built-in architectures have one mode.</summary>
    void IModel.Meet(IReadOnlyList<Table> training, bool areAlike)
    {
        if (_training is not null || _options is not { Trains: true, HasOwnModules: false, Model: null }) return;
        _training = new(this, training, keepsStatistics: !areAlike || training.Any(table => table.Rows < 2));
        if (_training.HasFixedLayers) _notes.Add("BatchNorm keeps the module's statistics, since those of one node's rows may mislead");
    }

    /// <summary>Checks the device that it has opened with the first rows that it is given, which are on the host.</summary>
    private void CheckFirstDevice(NetworkTrials.OwnRows rows)
    {
        if (Interlocked.Exchange(ref _isUnchecked, false)) Note(_trials.Examine(_placement.Of(_options.FirstNode), rows));
    }

    /// <summary>An objective on any device.</summary>
    internal TorchRows RowsOn(torch.Device device, Table rows, double l2) => _options.ReturnsLoss ? new TorchLoss(this, rows, l2, device) : new TorchObjective(this, rows, l2, device);

    /// <summary>An objective of rows that stay on the host, and visit a device pass by pass: by default, that of this process.</summary>
    internal TorchRows RowsOf(torch.Tensor rows, torch.Tensor targets, torch.Device? device = null)
    {
        int outputs = _options.ReturnsLoss ? Classes : 1, features = (int)Shape.Aggregate((product, size) => product * size);
        Table empty = new("rows of the host", new NumberedNames(features), new double[features], new double[outputs], outputs: outputs);
        return RowsOn(device ?? _placement.Of(0), empty, 0).With(rows, targets);
    }

    /// <summary>The size of its passes over all rows.</summary>
    internal PassSize PassOn(torch.Device device) => _options.ReturnsLoss && !LosesByRow ? PassSize.All : device.type == DeviceType.CPU ? _hostPass : _devicePass;

    /// <summary>
    /// The rows of several objectives of one network as one objective; evenly thinned to about <paramref name="most"/> where there are more.
    /// Null where the loss is not a mean over rows.
    /// </summary>
    public static IFiniteSum? Pool(IEnumerable<IObjective> objectives, int most) => TorchRows.Pool([.. objectives.Select(Minibatch.WholeOf).Cast<TorchRows>()], most);

    /// <summary>The targets of rows as a module that returns losses takes them: [m], or [m, k] where a row has k of them.</summary>
    internal torch.Tensor Targets(Table rows) => torch.tensor(rows.Targets, Classes == 1 ? [rows.Rows] : [rows.Rows, Classes]).to(Type);

    /// <summary>A module with the parameters x, for the calling thread alone until it is returned. Without x, the caller sets them.</summary>
    internal ThreadModule Borrow(torch.Device device, ReadOnlySpan<double> x)
    {
        Libtorch.StayOnThisThread();
        if (!Bag(device).TryTake(out ThreadModule? replica)) replica = MakeOn(device);
        replica.MixesPrecision = MixesPrecision;
        if (!x.IsEmpty) replica.Set(x);
        replica.ClearGradient();
        return replica;
    }

    /// <summary>Gives it back.</summary>
    internal void Return(ThreadModule replica)
    {
        _training?.Reset(replica);
        Bag(replica.Device).Add(replica);
    }

    /// <summary>Gives its modules the statistics of BatchNorm that a safetensors file has. To be called before it computes.</summary>
    internal void ReadStatistics(string path)
    {
        if (Constants.Count == 0) return;
        // The file may be gone when a further module is made.
        using ThreadModule replica = MakeOn(torch.CPU);
        ModuleBuffers.Read(replica, path);
        _statistics = ModuleBuffers.Copies(replica, _ => true);
        _replicas.Clear();
    }

    /// <summary>Frees the start and the idle modules, for a run that trains modules of its own. Its devices are checked first.</summary>
    internal void Shed(IEnumerable<TorchRows> nodes)
    {
        foreach (TorchRows rows in nodes) rows.CheckDevice?.Invoke();
        Start = [];
        foreach (ThreadModule idle in _replicas.Values.SelectMany(bag => bag).Where(idle => idle.Device.type != DeviceType.CPU)) idle.Dispose();
        _replicas.Clear();
    }

    /// <summary>Gives cards to the next nodes of a member of a pool. Those that stay keep theirs.</summary>
    internal Network DealtTo(IReadOnlyList<int> own)
    {
        _placement = _placement.DealtTo(own, _options.Kept);
        return this;
    }

    /// <summary>Gives the card of a node back, and frees the modules that are idle there. Other nodes make new ones.</summary>
    internal void Leave(int node, torch.Device device)
    {
        _placement.Leases?.Return(node);
        while (device.type != DeviceType.CPU && Bag(device).TryTake(out ThreadModule? idle)) idle.Dispose();
    }

    private void Note(params IEnumerable<string> notes)
    {
        foreach (string note in notes)
        {
            _notes.Add(note);
            _options.Noted?.Invoke(note);
        }
    }

    private ConcurrentBag<ThreadModule> Bag(torch.Device device) => _replicas.GetOrAdd(device.ToString(), _ => []);

    /// <summary>A new module. Its layers draw their first weights from the generator that dropout uses too.</summary>
    internal ThreadModule MakeOn(torch.Device device)
    {
        try
        {
            ThreadModule made;
            lock (ModuleModes.Generator) made = new(_make(device), device, IsSingle) { MixesPrecision = _options.MixesPrecision, Loss = _options.Loss };
            ModuleBuffers.Write(made, _statistics);
            return made;
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, device) is { } fault)
        {
            throw fault;
        }
    }

    private static (Func<torch.Device, torch.nn.Module> Make, string Content) Maker(NetworkOptions options, long[] shape, int classes)
    {
        if (options.Module is { } own) return (_ => New(options.SeedsModule ? Seeded(own, options.Seed) : own()), "a module");
        if (options.Script is not { } path) return (_ => Architectures.Build(options.Model ?? "softmax", shape, classes, options.Hidden), options.Model ?? "softmax");
        Consent.Require("problem.module", Path.GetFileName(path));
        byte[] bytes = InputFile.Bytes(path, "a TorchScript file written by torch.jit.save");
        try
        {
            if (!Escapes.Held(() => Load(torch.CPU).Dispose()))
                throw InputException.At(path, "a program with unknown operators", $"only operators of libtorch {torch.__version__}");
        }
        catch (Exception error) when (error is ExternalException or ArgumentException)
        {
            throw InputException.At(path, "a file that is not TorchScript", "a file written by torch.jit.save");
        }
        return (Load, Convert.ToHexStringLower(SHA256.HashData(bytes)));

        torch.nn.Module Load(torch.Device device) => options.ReturnsLoss ? torch.jit.load<torch.Tensor, torch.Tensor, torch.Tensor>(bytes, device) : torch.jit.load<torch.Tensor, torch.Tensor>(bytes, device);
    }

    /// <summary>Refuses a module that shares a parameter with an earlier one: only the last of them would get x, and give a gradient.</summary>
    private static torch.nn.Module New(torch.nn.Module module)
    {
        if (!module.parameters().Where(parameter => parameter.requires_grad).Distinct<object>(ReferenceEqualityComparer.Instance).All(parameter => s_taken.TryAdd(parameter, module)))
            throw InputException.At("Module", "a module, or a layer, that an earlier call has returned", "a function that makes a new module at each call, and loads its weights if it has some");
        return module;
    }

    /// <summary>Makes a module with libtorch's generator at a seed, and leaves the generator as it was.</summary>
    private static torch.nn.Module Seeded(Func<torch.nn.Module> make, ulong seed)
    {
        using torch.Tensor before = torch.random.get_rng_state();
        torch.Generator.Default.manual_seed((long)seed);
        try
        {
            return make();
        }
        finally
        {
            torch.random.set_rng_state(before);
        }
    }

    /// <summary>Tries the module on two samples; the shape of what it returns. Only a pass as in steps mixes precision, so the host need not have a GPU's kernels.</summary>
    internal long[] Check(ThreadModule replica, bool asInSteps)
    {
        string place = _options.Script ?? _options.Place(_options.Model is null ? "module" : "model"), shape = string.Join(", ", Shape);
        if (replica.Dimension == 0) throw InputException.At(place, "no parameters to train", "a module with parameters that require a gradient");
        using DisposeScope scope = torch.NewDisposeScope();
        using IDisposable gradients = torch.set_grad_enabled(asInSteps);
        long[] found;
        try
        {
            torch.Tensor rows = torch.zeros([2, .. Shape], Type, replica.Device);
            found = (_options.ReturnsLoss ? replica.Losses(rows, torch.zeros(Classes == 1 ? [2] : [2, Classes], Type, replica.Device)) : replica.Scores(rows)).shape;
        }
        catch (Exception error) when (error is ExternalException or InvalidCastException or ArgumentException)
        {
            if (DeviceFaults.Of(error, replica.Device) is { } fault) throw fault;
            if (replica.Device.type != DeviceType.CPU && _options.Script is null) throw new RunFailedException($"{replica.Device} fails on this model ({Words(error)}); 'gossip doctor FILE' checks it");
            if (replica.Device.type == DeviceType.CPU && asInSteps) throw InputException.At(_options.Place("mixed-precision"), $"'bfloat16', in which this processor cannot compute the module ({Words(error)})", "null, or a GPU");
            // it has passed on the CPU
            if (replica.Device.type != DeviceType.CPU)
                throw InputException.At(place, $"a module that fails on {replica.Device} ({Words(error)})", "one that makes its tensors on the device of its input: tracing fixes the device, torch.jit.script does not. 'gossip doctor FILE' checks it");
            throw InputException.At(place, $"a module that rejects samples of shape [{shape}] ({Words(error)})", "one that accepts them, or another shape");
        }
        string returned = $"[{string.Join(", ", found)}] for two samples";
        if (_options.ReturnsLoss) return found is [] or [2] ? found : throw InputException.At(place, $"losses of shape {returned}", "one number, or [2]: one for each row");
        return found is [2, var each] && each == Classes ? found : throw InputException.At(place, $"scores of shape {returned}", $"[2, {Classes}]: one score for each class");
    }

    /// <summary>The line of libtorch's message that says what is wrong.</summary>
    internal static string Words(Exception error)
    {
        string[] lines = [.. error.Message.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0)];
        string line = lines.FirstOrDefault(text => text.StartsWith("RuntimeError:", StringComparison.Ordinal))
            ?? lines.LastOrDefault(text => text.StartsWith("builtins.", StringComparison.Ordinal))?["builtins.".Length..] ?? lines.FirstOrDefault() ?? error.GetType().Name;
        line = line.Replace("RuntimeError: ", "", StringComparison.Ordinal).TrimEnd('.');
        return line.Length > 120 ? line[..120] + "…" : line;
    }
}

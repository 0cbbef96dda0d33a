using Gossip.Core;
using Gossip.Peers;
using Gossip.Wire;
using TorchSharp.Modules;
using static TorchSharp.torch;

namespace Gossip.Experiments;

/// <summary>
/// A TorchSharp training loop as one of several peers that train one model. It stands in for the loop's optimizer: after each step, it mixes
/// fragments of the model with those of other peers. It waits only when it leads them by <see cref="PeerOptions.Lead"/> steps.
/// </summary>
/// <example>
/// <code>
/// Peer.Join(model, adam, new() { Seeds = "10.0.0.1:4053", Port = 4053, Peers = 4 }, optimizer =>
/// {
///     // the loop, unchanged: optimizer.zero_grad(); loss.backward(); optimizer.step();
/// });
/// </code>
/// </example>
public sealed class Peer : optim.Optimizer
{
    private readonly optim.Optimizer _optimizer;
    private readonly ModuleLoop _loop;
    private readonly CancellationToken _stop;

    private Peer(optim.Optimizer optimizer, ModuleLoop loop, bool isOver, CancellationToken stop)
        : base(IntPtr.Zero) => (_optimizer, _loop, IsOver, _stop) = (optimizer, loop, isOver, stop);

    /// <summary>
    /// The common clock for schedulers and for the loop's end: the mean of the peers' steps, or their sum with a
    /// <see cref="PeerOptions.Folder"/>. It never goes back.
    /// </summary>
    public long Steps => _loop.Clock;

    /// <summary>Whether the job in the folder had ended before this peer came. The model then has the final weights.</summary>
    public bool IsOver { get; }

    /// <summary>This peer's number, from 0, which no other present peer has. Add it to a seed, so that peers read different batches.</summary>
    public int Index => _loop.Progress.Index;

    /// <summary>The names of the peers that are there, this one first.</summary>
    public IReadOnlyList<string> Members => _loop.Progress.Members;

    /// <summary>All bytes that this peer has sent.</summary>
    public long BytesSent => _loop.Progress.BytesSent;

    /// <summary>The achieved H: this peer's steps for each exchange of the whole model; infinite before the first exchange.</summary>
    public double Every => _loop.Progress.Every;

    /// <inheritdoc/>
    public override IEnumerable<optim.ILearningRateController> ParamGroups => _optimizer.ParamGroups;

    /// <summary>
    /// Waits until the model has the peers' common weights, runs the loop, and waits for the others. The model then holds the same weights and
    /// BatchNorm statistics at every peer. If the loop throws, this peer leaves, and the others go on.
    /// </summary>
    /// <param name="model">The model, on its final device. All peers need the same names, shapes and frozen weights.</param>
    /// <param name="optimizer">The loop's optimizer. Its state stays here, except in the snapshots of a folder.</param>
    /// <param name="options">The seeds, and how many peers to wait for.</param>
    /// <param name="loop">The training loop. It steps the peer that it is given.</param>
    /// <param name="stop">Ends the waiting for other peers.</param>
    /// <exception cref="InputException">An option is wrong, or the other peers have another model.</exception>
    /// <exception cref="RunFailedException">No peer has finite weights at the end.</exception>
    public static void Join(
        nn.Module model,
        optim.Optimizer optimizer,
        PeerOptions options,
        Action<Peer> loop,
        CancellationToken stop = default
    )
    {
        ModuleTensors tensors = ModuleTensors.Of(model);
        using ModuleMirror mirror = new(tensors);
        LoopState state = new(
            [.. model.named_buffers().Select(each => each.buffer).Where(each => !each.is_floating_point())],
            new State(optimizer)
        );
        ModuleLoop driver = new(mirror, state, options.Notice ?? (line => Console.Error.WriteLine($"gossip: {line}")));
        LoopHost host = Task.Run(() => PeerStart.Host(options, mirror.Fragments, tensors.Description, driver, stop), stop)
            .GetAwaiter()
            .GetResult();
        try
        {
            _ = host.Failure.ContinueWith(failure => driver.Fail(failure.Result), TaskScheduler.Default);
            driver.Join(host.Do, host.Progress, stop);
            using Peer peer = new(optimizer, driver, host.IsOver, stop);
            loop(peer);
            if (host.IsOver)
                return;
            driver.Finish(stop);
            if (driver.Failure is { } failure)
                throw new RunFailedException(failure);
            Task.Run(() => host.Conclude(Background.Never.WaitAsync(stop)), stop).GetAwaiter().GetResult();
            stop.ThrowIfCancellationRequested();
            driver.CarryOutOrders(stop);
        }
        finally
        {
            driver.Dispose();
            Task.Run(Leave, CancellationToken.None).GetAwaiter().GetResult();
        }

        async Task Leave()
        {
            await host.Stop(withAll: driver is { HasEnded: true, Failure: null });
            await host.DisposeAsync();
        }
    }

    /// <summary>Takes a step of the loop's optimizer, then copies and corrects the fragments that exchanges ask for.</summary>
    public override Tensor step(Func<Tensor>? closure = null)
    {
        if (IsOver)
            throw InputException.At("Folder", "a step in a job that is over", "none while IsOver is true, or another folder for a new job");
        Tensor loss = _optimizer.step(closure);
        _loop.Step(ParamGroups.Select(group => group.LearningRate).DefaultIfEmpty(double.NaN).Max(), loss: double.NaN, _stop);
        return loss;
    }

    /// <inheritdoc/>
    public override void zero_grad() => _optimizer.zero_grad();

    /// <inheritdoc/>
    public override IEnumerable<Parameter> parameters() => _optimizer.parameters();

    /// <summary>The state of one of TorchSharp's optimizers. Its settings, such as the learning rate, stay as the loop has them.</summary>
    private sealed class State(optim.Optimizer optimizer) : IOptimizerState
    {
        private string Kind =>
            string.Join(
                ' ',
                [optimizer.GetType().Name, .. Settings.Select(Switches), .. optimizer.parameters().Select(each => $"{each.numel()}")]
            );

        private List<OptimizerOptions> Settings => (optimizer as OptimizerHelper)?.state_dict().Options ?? [];

        public void Save(BinaryWriter to)
        {
            if (optimizer is not OptimizerHelper known)
                return;
            to.Write(Kind);
            known.save_state_dict(to);
        }

        public bool TryLoad(BinaryReader from)
        {
            if (optimizer is not OptimizerHelper known || from.ReadString() != Kind)
                return false;
            using BinaryReader own = new(Blob.Of(to => Settings.ForEach(group => group.SaveStateDict(to))).Open());
            known.load_state_dict(from);
            Settings.ForEach(group => group.LoadStateDict(own));
            return true;
        }

        /// <summary>The settings that decide which tensors the state has.</summary>
        private static string Switches(OptimizerOptions group) =>
            group switch
            {
                Adam.Options adam => $"{adam.amsgrad}",
                AdamW.Options adam => $"{adam.amsgrad}",
                RMSProp.Options rms => $"{rms.centered},{rms.momentum > 0}",
                _ => "",
            };
    }
}

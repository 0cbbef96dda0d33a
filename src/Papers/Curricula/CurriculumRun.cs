using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Papers.Curricula;

/// <summary>A <see cref="Curriculum"/> at work. Clients in play share the weight of all.</summary>
internal sealed class CurriculumRun : ProtocolRun
{
    private readonly Curriculum _rule;
    private readonly Order _clients;
    private readonly Order[] _rows;
    private readonly double[] _share;

    public CurriculumRun(Curriculum rule, ProtocolFacts facts) : base(facts) =>
        (_rule, _clients, _rows, _share) = (rule, new(facts.Clients), [.. Enumerable.Range(0, facts.Clients).Select(i => new Order(facts.Rows(i).Rows))], Keep(1));

    public override void Open(ReadOnlySpan<double> x, Span<int> times)
    {
        int s = _rule.ChoosesClients ? _rule.InPlay(times.Length, Round, _rule.Rounds ?? 100) : times.Length;
        _share[0] = 0;
        if (s == times.Length) return;
        if (_rule.Clients != Ranking.Random)
        {
            // all send their loss, and so those that stay out need the model too
            for (int i = 0; i < times.Length; i++) _clients.Losses[i] = Facts.Rows(i).Value(x);
            FurtherNumbers += times.Length + (long)(times.Length - s) * Facts.Rows(0).Dimension;
        }
        _clients.Sort(_rule.Clients, new(Facts.Seed, RandomStreamId.ClientSampling, Round));
        foreach (int i in _clients.Items.AsSpan(s)) times[i] = 0;
        foreach (int i in _clients.Items.AsSpan(0, s)) _share[0] += Facts.Importance[i];
    }

    public override double Receive(int client, double ω) => _share[0] > 0 ? ω / _share[0] : ω;

    public override void Gradient(int client, ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        (IFiniteSum f, Order order, long round) = (Facts.Rows(client), _rows[client], draw / Facts.Local.Steps);
        int s = _rule.Rows == Ranking.All ? f.Rows : _rule.InPlay(f.Rows, draw % Facts.Local.Steps, Facts.Local.StepsOf(client));
        if (s == f.Rows)
        {
            base.Gradient(client, x, draw, gradient);
            return;
        }
        if (order.Round != round)
        {
            if (_rule.Rows != Ranking.Random) Facts.Losses(client)!.RowLosses(x, order.Losses);
            order.Sort(_rule.Rows, new(new CounterStream(Facts.Seed, RandomStreamId.Stream, client).Bits(round)));
            order.Round = round;
        }
        int batch = Math.Min(s, (Facts.Objectives[client] as Minibatch)?.Batch ?? s);
        for (int k = 0; k < batch; k++) order.Batch[k] = order.Items[batch < s ? Facts.Row(client, draw * batch + k, s) : k];
        x.CopyTo(gradient);
        Vectors.Scale(f.L2, gradient);
        for (int k = 0; k < batch; k += f.RowsAtOnce) f.AddRowGradients(x, order.Batch.AsSpan(k, Math.Min(f.RowsAtOnce, batch - k)), 1.0 / batch, gradient);
    }

    /// <summary>n items by their losses; equal ones by their numbers.</summary>
    private sealed class Order(int n)
    {
        private readonly (double Loss, int Item)[] _keys = new (double, int)[n];

        public double[] Losses { get; } = new double[n];

        public int[] Items { get; } = new int[n];

        public int[] Batch { get; } = new int[n];

        public long Round { get; set; } = -1;

        public void Sort(Ranking ranking, CounterStream random)
        {
            for (int k = 0; k < n; k++) _keys[k] = (ranking == Ranking.Random ? random.Uniform(k) : Losses[k], k);
            Array.Sort(_keys);
            for (int k = 0; k < n; k++) Items[k] = _keys[ranking == Ranking.Anti ? n - 1 - k : k].Item;
        }
    }
}

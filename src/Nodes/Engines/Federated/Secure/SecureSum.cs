using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>The server's side of one secure sum. Each step waits for all clients that are left.</summary>
internal sealed class SecureSum(IEnumerable<int> clients, int dimension, FixedPointForm form)
{
    private readonly SortedSet<int> _left = [.. clients];
    private readonly SortedDictionary<int, Parcel>[] _answers = [[], [], [], []];

    public SecureStep Step { get; private set; }

    /// <summary>Who has yet to answer this step.</summary>
    public IEnumerable<int> Awaited => _left.Except(Of(Step).Keys);

    /// <summary>Whose updates are in the sum.</summary>
    public IReadOnlyCollection<int> Senders => Of(SecureStep.Masked).Keys;

    /// <summary>Whether it has ended, with or without a result.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The sum, with NaN if an update did not fit; null where too few clients have stayed, or their shares were wrong.</summary>
    public double[]? Result { get; private set; }

    public double[] Question(int client) => Step == SecureStep.Keys ? [form.BytesPerNumber] : (Step switch
    {
        SecureStep.Shares => Parcel.Of(Of(SecureStep.Keys).Keys, j => Of(SecureStep.Keys)[j][j]),
        SecureStep.Masked => Parcel.Of(Of(SecureStep.Shares).Keys, j => Of(SecureStep.Shares)[j][client]),
        _ => Parcel.Of(Senders, _ => []),
    }).Words();

    /// <summary>Takes an answer. A client whose answer is malformed has dropped out.</summary>
    public void Receive(int client, SecureStep step, ReadOnlySpan<double> answer)
    {
        if (IsOver || step != Step || !_left.Contains(client)) return;
        (int bytes, IEnumerable<int> about) = step switch
        {
            SecureStep.Keys => (Parcel.KeyBytes, [client]),
            SecureStep.Shares => (Parcel.BoxBytes, Of(SecureStep.Keys).Keys),
            SecureStep.Masked => (form.BytesOf(dimension), [client]),
            _ => (Shamir.ShareBytes, Of(SecureStep.Shares).Keys.AsEnumerable()),
        };
        if (Parcel.Read(answer, bytes) is { } parcel && parcel.Keys.SequenceEqual(about)) Of(step).TryAdd(client, parcel);
        else _left.Remove(client);
    }

    /// <summary>Gives up those that have gone, and goes as far as the answers allow.</summary>
    public void Advance(Predicate<int> hasGone)
    {
        _left.RemoveWhere(hasGone);
        while (!IsOver && !Awaited.Any())
        {
            if (Of(Step).Count < SecureAggregation.Threshold(Of(SecureStep.Keys).Count)) IsOver = true;
            else if (Step == SecureStep.Unmask) (IsOver, Result) = (true, Unmask());
            else Step++;
        }
    }

    private SortedDictionary<int, Parcel> Of(SecureStep step) => _answers[(int)step];

    private byte[] PublicOf(int client) => Of(SecureStep.Keys)[client][client][Masks.PublicBytes..];

    private double[]? Unmask()
    {
        Func<IEnumerable<byte[]>, byte[]> join = Shamir.Join([.. Of(SecureStep.Unmask).Keys]);
        byte[] sum = new byte[form.BytesOf(dimension)];
        try
        {
            foreach (int i in Of(SecureStep.Shares).Keys)
            {
                byte[] secret = join(Of(SecureStep.Unmask).Values.Select(shares => shares[i]));
                if (Of(SecureStep.Masked).TryGetValue(i, out Parcel? sent))
                {
                    form.Add(1, sent[i], sum);
                    form.Add(-1, Masks.Of(secret, sum.Length), sum);
                    continue;
                }
                // the server adds the masks that the lost client would have added
                using ECDiffieHellman key = Masks.KeyOf(PublicOf(i), secret);
                foreach (int j in Senders) Masks.Add(form, Masks.Agree(key, PublicOf(j)), i, j, sum);
            }
            return form.Decode(sum);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}

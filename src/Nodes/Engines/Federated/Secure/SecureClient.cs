using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>
/// A client's side of one secure sum, with keys for this sum alone. It answers each step once and repeats that answer, so it never gives
/// away both shares of a client.
/// </summary>
internal sealed class SecureClient(int id, double[] update) : IDisposable
{
    private readonly ECDiffieHellman _sealing = Masks.NewKey(), _masking = Masks.NewKey();
    private readonly byte[] _seed = RandomNumberGenerator.GetBytes(Shamir.SecretBytes);
    private readonly List<double[]> _answers = [];
    private Parcel _keys = [], _seals = [], _shares = [];
    private FixedPointForm _form = FixedPointForm.Narrow;

    /// <summary>The answer to a question; null where that is out of turn, malformed, or about too few clients.</summary>
    public double[]? Answer(SecureStep step, ReadOnlySpan<double> question)
    {
        if ((int)step != _answers.Count) return _answers.ElementAtOrDefault((int)step);
        if (step == SecureStep.Keys) return Open(question);
        if (Parcel.Read(question, step switch { SecureStep.Shares => Parcel.KeyBytes, SecureStep.Masked => Parcel.BoxBytes, _ => 0 }) is not { } asked) return null;
        Parcel known = step switch { SecureStep.Masked => _keys, SecureStep.Unmask => _shares, _ => asked };
        bool hasEnough = asked.Count >= SecureAggregation.Threshold(_keys.Count);
        if (!hasEnough || !asked.ContainsKey(id) || !asked.Keys.All(known.ContainsKey)) return null;
        try
        {
            _answers.Add((step switch
            {
                SecureStep.Shares => Share(asked),
                SecureStep.Masked => Mask(asked),
                _ => Parcel.Of(_shares.Keys, j => asked.ContainsKey(j) ? _shares[j][..Shamir.ShareBytes] : _shares[j][Shamir.ShareBytes..]),
            }).Words());
            return _answers[^1];
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    public void Dispose()
    {
        _sealing.Dispose();
        _masking.Dispose();
    }

    private double[] Open(ReadOnlySpan<double> question)
    {
        _form = question is [var bytes] && bytes == FixedPointForm.Wide.BytesPerNumber ? FixedPointForm.Wide : FixedPointForm.Narrow;
        _answers.Add(new Parcel { [id] = [.. Masks.PublicOf(_sealing), .. Masks.PublicOf(_masking)] }.Words());
        return _answers[^1];
    }

    private Parcel Share(Parcel keys)
    {
        int t = SecureAggregation.Threshold(keys.Count);
        Func<int, byte[]> ofSeed = Shamir.Split(_seed, t), ofKey = Shamir.Split(_masking.ExportParameters(true).D!, t);
        (_keys, _seals) = (keys, Parcel.Of(keys.Keys, j => Masks.Agree(_sealing, keys[j][..Masks.PublicBytes])));
        return Parcel.Of(keys.Keys, j => Masks.Seal(_seals[j], id, [.. ofSeed(j), .. ofKey(j)]));
    }

    private Parcel Mask(Parcel boxes)
    {
        _shares = Parcel.Of(boxes.Keys, j => Masks.Open(_seals[j], j, boxes[j]));
        byte[] y = _form.Encode(update, boxes.Count);
        foreach (int j in boxes.Keys) Masks.Add(_form, j == id ? _seed : Masks.Agree(_masking, _keys[j][Masks.PublicBytes..]), id, j, y);
        return new() { [id] = y };
    }
}

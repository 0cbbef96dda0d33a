using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;

namespace Gossip.Objectives.Tests;

/// <summary>A table is UTF-8, has a byte order mark, or has its encoding named. No other table is read.</summary>
public sealed class Encodings_of_tables : IDisposable
{
    private const string Towns = "town,y\nŁódź,1\nBrno,2\n";

    private static readonly Encoding s_polish = CodePagesEncodingProvider.Instance.GetEncoding(1250)!;
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("t.csv", Towns)]
    [InlineData("t.txt", Towns)]
    [InlineData("t.arff", "@relation t\n@attribute town string\n@attribute y real\n@data\nŁódź,1\nBrno,2\n")]
    [InlineData("t.json", "{\"town\": \"Łódź\", \"y\": 1}\n{\"town\": \"Brno\", \"y\": 2}\n")]
    public void A_code_page_is_refused_with_both_cures_until_it_is_named(string name, string text)
    {
        string path = _folder.Write(name, s_polish.GetBytes(text));

        Refusal(path)
            .ShouldBe(
                $"{path}: found the byte 0xA3, which is no text in UTF-8, expected data; save the file as UTF-8 (\"CSV UTF-8\" in Excel), "
                    + "or set problem.encoding to its encoding, such as windows-1252"
            );
        TableSet.Read(path, new() { Encoding = "cp1250" }).Categories["town"].ShouldBe(["Brno", "Łódź"]);
    }

    [Theory, InlineData("utf-8"), InlineData("utf-16"), InlineData("utf-16be")]
    public void A_byte_order_mark_needs_no_key_and_overrules_one(string name)
    {
        Encoding encoding = Encoding.GetEncoding(name);
        string path = _folder.Write("t.txt", [.. encoding.Preamble, .. encoding.GetBytes(Towns)]);

        TableSet.Read(path, new()).Categories["town"].ShouldBe(["Brno", "Łódź"]);
        TableSet.Read(path, new() { Encoding = "cp1250" }).Categories["town"].ShouldBe(["Brno", "Łódź"]);
    }

    [Fact]
    public void Utf_16_without_a_mark_is_known_by_its_zeros()
    {
        string path = _folder.Write("t.csv", Encoding.Unicode.GetBytes("x,y\n1,2\n3,4\n"));

        Refusal(path).ShouldMatch("the byte 0x00, .* such as utf-16$");
        TableSet.Read(path, new() { Encoding = "utf-16" }).Tables[0].Columns.ShouldBe(["x"]);
    }

    [Fact]
    public void A_bad_byte_is_found_far_below_a_mark_and_as_the_last_one()
    {
        byte[] rows = Encoding.UTF8.GetBytes("\uFEFFx,y\n" + string.Concat(Enumerable.Repeat("1,2\n", 100_000)));

        Refusal(_folder.Write("far.csv", [.. rows, 0xFC, .. ",2\n"u8])).ShouldContain("the byte 0xFC");
        Refusal(_folder.Write("cut.csv", [.. rows, .. "1,"u8, 0xC3])).ShouldContain("the byte 0xC3");
    }

    [Fact]
    public void A_named_encoding_must_exist_and_fit()
    {
        string path = _folder.Write("t.csv", s_polish.GetBytes(Towns));

        Refusal(path, "klingon").ShouldStartWith("problem.encoding: found 'klingon'");
        Refusal(path, "utf8").ShouldContain("the byte 0xA3, which is no text in utf8");
    }

    private static string Refusal(string path, string? encoding = null) =>
        Should.Throw<InputException>(() => TableSet.Read(path, new() { Encoding = encoding })).Message;
}

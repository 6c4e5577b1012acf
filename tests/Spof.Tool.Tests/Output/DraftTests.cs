using System.Text;
using Spof.Tool.Output;

namespace Spof.Tool.Tests.Output;

/// <summary>An output that waits to be written is the same afterwards, however long it is, and leaves no file behind.</summary>
public sealed class DraftTests
{
    private static string[] Files() => Directory.GetFiles(Path.GetTempPath(), "spof-????????????????????????????????");

    private static Draft Of(string text, int times, string? place = null) =>
        Draft.WriteDraft(
            stream =>
            {
                for (var i = 0; i < times; i++)
                {
                    stream.Write(Encoding.UTF8.GetBytes(text));
                }
            },
            place
        );

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(700_000)]
    public void All_of_it_comes_out_again(int times)
    {
        const string Text = "Zürich → Köln\n";
        using var draft = Of(Text, times);
        using var bytes = new MemoryStream();
        using var writer = new StringWriter();

        draft.CopyTo(bytes);
        draft.CopyTo(writer);

        var all = string.Concat(Enumerable.Repeat(Text, times));
        Assert.True(all == Encoding.UTF8.GetString(bytes.ToArray()));
        Assert.True(all == writer.ToString());
    }

    [Fact]
    public void A_long_one_has_no_file_that_could_stay()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There the system removes the file when the process ends.");
        var before = Files();

        using var draft = Of("0123456789abcdef", 1_000_000);

        // Another process may be making one just now.
        Assert.True(SpinWait.SpinUntil(() => !Files().Except(before).Any(), TimeSpan.FromSeconds(10)));
    }

    [Theory]
    [InlineData(true, 16_000_000)]
    [InlineData(false, 3)]
    public void A_long_one_replaces_its_file_only_when_it_is_written(bool isWritten, int length)
    {
        var folder = Directory.CreateTempSubdirectory();
        var place = Path.Join(folder.FullName, "org.json");
        File.WriteAllText(place, "old");

        using (var draft = Of("0123456789abcdef", 1_000_000, place))
        {
            Assert.Equal((2, "old"), (folder.GetFiles().Length, File.ReadAllText(place)));
            if (isWritten)
            {
                draft.WriteTo(place);
            }
        }

        Assert.Equal(length, Assert.Single(folder.GetFiles()).Length);
        folder.Delete(recursive: true);
    }

    [Fact]
    public void What_fails_while_it_is_drawn_fails_at_once()
    {
        Assert.Throws<InvalidOperationException>(() => Draft.WriteDraft(_ => throw new InvalidOperationException()));
    }
}

using System.Text;
using Spof.Tool.Output;

namespace Spof.Tool.Tests.Output;

/// <summary>Verifies that buffered output of any length is written unchanged and leaves no temporary file.</summary>
public sealed class BufferedOutputTests
{
    private static string[] ListFiles() => Directory.GetFiles(Path.GetTempPath(), "spof-????????????????????????????????");

    private static BufferedOutput CreateDraft(string text, int times, string? place = null) =>
        BufferedOutput.Create(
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
    public void A_draft_is_written_completely(int times)
    {
        const string Text = "Zürich → Köln\n";
        using var draft = CreateDraft(Text, times);
        using var bytes = new MemoryStream();
        using var writer = new StringWriter();

        draft.CopyTo(bytes);
        draft.CopyTo(writer);

        var all = string.Concat(Enumerable.Repeat(Text, times));
        Assert.True(all == Encoding.UTF8.GetString(bytes.ToArray()));
        Assert.True(all == writer.ToString());
    }

    [Fact]
    public void A_long_draft_leaves_no_temporary_file()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows removes the file when the process ends.");
        var before = ListFiles();

        using var draft = CreateDraft("0123456789abcdef", 1_000_000);

        // Another process might be creating a temporary file at the same time.
        Assert.True(SpinWait.SpinUntil(() => !ListFiles().Except(before).Any(), TimeSpan.FromSeconds(10)));
    }

    [Theory]
    [InlineData(true, 16_000_000)]
    [InlineData(false, 3)]
    public void A_long_draft_replaces_its_file_only_when_it_is_written(bool isWritten, int length)
    {
        var folder = Directory.CreateTempSubdirectory();
        var place = Path.Join(folder.FullName, "org.json");
        File.WriteAllText(place, "old");

        using (var draft = CreateDraft("0123456789abcdef", 1_000_000, place))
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
    public void A_rendering_error_is_thrown_immediately()
    {
        Assert.Throws<InvalidOperationException>(() => BufferedOutput.Create(_ => throw new InvalidOperationException()));
    }
}

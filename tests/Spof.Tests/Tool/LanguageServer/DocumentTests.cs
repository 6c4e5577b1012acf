using Spof.Files;
using Spof.Tool.LanguageServer;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.LanguageServer;

public sealed class DocumentTests
{
    [Theory]
    [InlineData("a\nnew\nb\nc", 0, 0)]
    [InlineData("a\nnew\nb\nc", 2, 3)]
    [InlineData("a\nc", 2, 1)]
    public void A_line_moves_with_the_text(string edited, int line, int expected) =>
        Assert.Equal(expected, new DocumentText(edited).MapLine(line, new("a\nb\nc")));

    [Theory]
    [InlineData("values.yaml")]
    [InlineData("C# 100%41/größe?.yaml")]
    public void A_path_survives_the_conversion_to_a_URI(string name)
    {
        var path = Path.GetFullPath(name);
        Assert.Equal(path, DocumentUri.ToPath(DocumentUri.FromPath(path)));
    }

    [Theory]
    [InlineData("untitled:Untitled-1")]
    [InlineData("git:/shop/values.yaml?ref=HEAD")]
    public void Other_schemes_are_not_files(string uri) => Assert.Null(DocumentUri.ToPath(uri));

    [Fact]
    public async Task Unsaved_text_applies_to_the_threads_of_its_scan_and_to_nothing_after_it()
    {
        using var shop = new ShopFixture();
        shop.Write("open.yaml", "saved");
        shop.Write("closed.yaml", "saved");
        var unsaved = new UnsavedFiles([new(shop.GetPath("open.yaml"), "typed")]);

        var during = await unsaved.RunAsync(() => LargeStackThread.Start(() => (Read("open.yaml"), Read("closed.yaml"))));

        Assert.Equal(("typed", "saved"), during);
        Assert.Equal("saved", Read("open.yaml"));

        string Read(string file) => RegularFile.ReadText(shop.GetPath(file));
    }
}

using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

[EndToEnd]
public sealed class WatchTests
{
    [Fact(Timeout = 300_000)]
    public async Task Saving_a_file_prints_the_changes_and_a_broken_file_fixes_nothing()
    {
        using var shop = new ShopFixture();
        shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        using var spof = SpofProcess.Start(["watch", shop.Folder]);
        try
        {
            await ReadUntilAsync(spof.StandardOutput, "orders-db");
            await ReadUntilAsync(spof.StandardError, "Watching for changes");

            Save(ShopFixture.Manifest + "\n---\nkind: [");
            await ReadUntilAsync(spof.StandardError, "deploy/app.yaml:");
            Save(ShopFixture.Manifest);

            await ReadUntilAsync(spof.StandardOutput, ": 1 new, 2 in total");
            Assert.DoesNotContain(
                "orders-db",
                await ReadUntilAsync(spof.StandardOutput, "new       web"),
                StringComparison.Ordinal
            );
        }
        finally
        {
            spof.Kill();
            await spof.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        // Saves the way an editor does, so that no scan sees an empty file.
        void Save(string text)
        {
            shop.Write("deploy/app.swap", text);
            File.Move(shop.GetPath("deploy/app.swap"), shop.GetPath("deploy/app.yaml"), overwrite: true);
        }
    }

    /// <returns>All lines up to the one that contains the text.</returns>
    private static async Task<string> ReadUntilAsync(StreamReader stream, string text)
    {
        var read = "";
        while (!read.Contains(text, StringComparison.Ordinal))
        {
            read +=
                (await stream.ReadLineAsync(TestContext.Current.CancellationToken) ?? throw new EndOfStreamException(read))
                + "\n";
        }

        return read;
    }
}

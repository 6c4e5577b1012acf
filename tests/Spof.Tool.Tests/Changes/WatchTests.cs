using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

public sealed class WatchTests
{
    [Fact(Timeout = 300_000)]
    public async Task A_save_is_answered_with_what_it_changed_and_a_broken_file_cures_nothing()
    {
        using var shop = new Shop();
        shop.Write("deploy/app.yaml", Shop.WithWeb(2));
        using var spof = SpofProcess.Start(["watch", shop.Folder]);
        try
        {
            await UntilAsync(spof.StandardOutput, "orders-db");
            await UntilAsync(spof.StandardError, "Watching for changes");

            Save(Shop.Manifest + "\n---\nkind: [");
            await UntilAsync(spof.StandardError, "deploy/app.yaml:");
            Save(Shop.Manifest);

            await UntilAsync(spof.StandardOutput, ": 1 new, 2 in total");
            Assert.DoesNotContain("orders-db", await UntilAsync(spof.StandardOutput, "new       web"), StringComparison.Ordinal);
        }
        finally
        {
            spof.Kill();
            await spof.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        // As an editor does it, so that no scan meets an empty file.
        void Save(string text)
        {
            shop.Write("deploy/app.swap", text);
            File.Move(shop.Path("deploy/app.swap"), shop.Path("deploy/app.yaml"), overwrite: true);
        }
    }

    /// <returns>All lines up to the one that holds the text.</returns>
    private static async Task<string> UntilAsync(StreamReader stream, string text)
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

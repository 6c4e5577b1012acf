using PuppeteerSharp;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>
/// Provides one headless Chromium for a test class, from SPOF_BROWSER or else from the PATH. Tests are skipped if there is none.
/// </summary>
public sealed class Browser : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private IBrowser? _browser;

    public async ValueTask InitializeAsync()
    {
        if (ProgramLocator.Find("chromium") is { } path)
        {
            _browser = await Puppeteer.LaunchAsync(
                new()
                {
                    ExecutablePath = path,
                    Args = ["--disable-gpu", .. Environment.IsPrivilegedProcess ? ["--no-sandbox"] : Array.Empty<string>()],
                    Timeout = 300_000,
                    ProtocolTimeout = 300_000,
                }
            );
        }
    }

    public async Task<IPage> NewPageAsync(int width = 1440)
    {
        Assert.SkipWhen(_browser is null, ProgramLocator.DescribeInstallation("chromium"));
        var page = await _browser.NewPageAsync();
        page.DefaultTimeout = 300_000;
        await page.SetViewportAsync(new() { Width = width, Height = 900 });
        return page;
    }

    /// <summary>Writes the report, and opens it from the disk.</summary>
    public async Task OpenAsync(IPage page, Assessment assessment, string state = "")
    {
        var file = _folder[Guid.NewGuid() + ".html"];
        await using (var text = new StreamWriter(file))
        {
            HtmlReport.Write(text, assessment, new("1.0"));
        }

        await OpenFileAsync(page, file, state);
    }

    public static async Task OpenFileAsync(IPage page, string file, string state = "")
    {
        await page.GoToAsync($"{new Uri(file).AbsoluteUri}#{state}");
        await page.WaitForFunctionAsync("() => document.body.dataset.ready", new WaitForFunctionOptions { PollingInterval = 20 });
    }

    public async ValueTask DisposeAsync()
    {
        await (_browser?.DisposeAsync() ?? default);
        _folder.Dispose();
    }
}

using PuppeteerSharp;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>
/// Provides one headless browser for all tests of the page: the Chromium or Firefox in SPOF_BROWSER, or else Chromium from the PATH.
/// Tests are skipped if there is none.
/// </summary>
public sealed class Browser : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<Assessment, string> _filesByAssessment = new(ReferenceEqualityComparer.Instance);
    private IBrowser? _browser;

    public bool IsFirefox { get; private set; }

    public async ValueTask InitializeAsync()
    {
        if (ProgramLocator.Find("chromium") is { } path)
        {
            IsFirefox = Path.GetFileName(path).StartsWith("firefox", StringComparison.OrdinalIgnoreCase);
            string[] chromiumArguments = Environment.IsPrivilegedProcess ? ["--disable-gpu", "--no-sandbox"] : ["--disable-gpu"];
            _browser = await Puppeteer.LaunchAsync(
                new()
                {
                    ExecutablePath = path,
                    Browser = IsFirefox ? SupportedBrowser.Firefox : SupportedBrowser.Chrome,
                    Args = IsFirefox ? [] : chromiumArguments,
                    // Firefox must not look for updates or experiments.
                    ExtraPrefsFirefox = new() { ["network.dns.disabled"] = true },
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

    /// <summary>Opens the report of a scan in a new page.</summary>
    public async Task<IPage> OpenAsync(Assessment assessment, string state = "", int width = 1440)
    {
        var page = await NewPageAsync(width);
        await OpenAsync(page, assessment, state);
        return page;
    }

    /// <summary>Opens the report of FragileShop in a new page.</summary>
    public async Task<IPage> OpenSampleAsync(string state = "", int width = 1440) =>
        await OpenAsync(await Scanned.ScanSampleAsync("FragileShop"), state, width);

    /// <summary>Writes the report once, and opens it from the disk.</summary>
    public async Task OpenAsync(IPage page, Assessment assessment, string state = "")
    {
        if (!_filesByAssessment.TryGetValue(assessment, out var file))
        {
            file = _filesByAssessment[assessment] = _folder[Guid.NewGuid() + ".html"];
            await using var text = new StreamWriter(file);
            HtmlReport.Write(text, assessment, new("1.0"));
        }

        await OpenFileAsync(page, file, state);
    }

    /// <summary>Loads a report. The query makes the browser load it again if it is open.</summary>
    public static async Task OpenFileAsync(IPage page, string file, string state = "")
    {
        await page.GoToAsync($"{new Uri(file).AbsoluteUri}?{Guid.NewGuid()}#{state}");
        await page.WaitForFunctionAsync("() => document.body.dataset.ready", new WaitForFunctionOptions { PollingInterval = 20 });
    }

    public async ValueTask DisposeAsync()
    {
        await (_browser?.DisposeAsync() ?? default);
        _folder.Dispose();
    }
}

/// <summary>Lets the tests of the page share one browser. They run one at a time, because only one page has the keyboard.</summary>
[CollectionDefinition(nameof(Browser))]
public sealed class BrowserCollection : ICollectionFixture<Browser>;

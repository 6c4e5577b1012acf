using PuppeteerSharp;
using Spof.Analysis.Tests;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>The reader of the HTML report can type, sees what is selected, and keeps their place.</summary>
[EndToEnd]
[Collection(nameof(Browser))]
public sealed class PagePlaceTests(Browser browser)
{
    private const string SearchText = "document.querySelector('[type=search]').value";
    private const string SelectedCard = ".card[aria-pressed=true]";

    [ProgramTheory("chromium")]
    [InlineData("tab=risks")]
    [InlineData("tab=map")]
    public async Task A_search_box_works_with_undo_and_with_an_input_method(string view)
    {
        await using var page = await browser.OpenSampleAsync(view);
        var content = await page.GetTextAsync("#content");

        await page.TypeAsync("[type=search]", "redis");
        Assert.NotEqual(content, await page.GetTextAsync("#content"));
        await page.EvaluateExpressionAsync("[...'redis'].forEach(() => document.execCommand('undo'))");
        Assert.Equal("", await page.EvaluateExpressionAsync<string>(SearchText));
        Assert.Equal(content, await page.GetTextAsync("#content"));

        // Only Chromium lets a test act as an input method.
        if (!browser.IsFirefox)
        {
            foreach (var text in (string[])["r", "re", "red"])
            {
                await page.Client.SendAsync(
                    "Input.imeSetComposition",
                    new
                    {
                        text,
                        selectionStart = text.Length,
                        selectionEnd = text.Length,
                    }
                );
            }

            await page.Keyboard.SendCharacterAsync("redis");
            Assert.Equal("redis", await page.EvaluateExpressionAsync<string>(SearchText));
        }
    }

    [Fact]
    public async Task In_a_narrow_window_the_panel_leaves_the_selected_card_in_view_and_can_be_closed()
    {
        await using var page = await browser.OpenSampleAsync("tab=map", width: 800);

        await page.ClickButtonAsync("api.stripe.com");
        var card = await page.GetPositionAsync(SelectedCard);
        Assert.InRange(card.Bottom, card.Bottom - card.Top, (await page.GetPositionAsync(".selection")).Top);

        await page.ClickButtonAsync("Close");
        Assert.Empty(await page.GetTextsAsync(".selection"));
        Assert.StartsWith("api.stripe.com", await page.GetFocusedTextAsync(), StringComparison.Ordinal);
    }

    [ProgramTheory("chromium")]
    [InlineData(1280, false)]
    [InlineData(390, true)]
    public async Task The_map_fits_or_says_that_it_scrolls(int width, bool scrolls)
    {
        var system = new SystemBuilder().AddComponent("service-with-a-name-0", 1).AddEntryPoint("service-with-a-name-0");
        foreach (var i in Enumerable.Range(1, 3))
        {
            system
                .AddComponent($"service-with-a-name-{i}", 1)
                .AddDependency($"service-with-a-name-{i - 1}", $"service-with-a-name-{i}");
        }

        await using var page = await browser.OpenAsync(system.Analyze(), "view=flow", width);

        var isCardHidden = await page.EvaluateExpressionAsync<bool>(
            "[...document.querySelectorAll('.card')].some(card => card.getBoundingClientRect().right > document.querySelector('.scroll').getBoundingClientRect().right)"
        );
        Assert.Equal(scrolls, isCardHidden);
        Assert.Equal(scrolls, (await page.GetTextsAsync(".overflow:not([hidden])")).Length > 0);
    }

    [Fact]
    public async Task Open_evidence_and_the_scroll_position_survive_a_simulation_and_a_change_of_theme()
    {
        const string Risk = ".risks .blocks > li:nth-child(4)";
        await using var page = await browser.OpenSampleAsync();
        await page.ClickAsync($"{Risk} summary");
        await page.WaitForSelectorAsync($"{Risk} .finding");
        var position = await page.GetPositionAsync(Risk);

        await page.EvaluateExpressionAsync($"document.querySelector('{Risk} .link').click()");
        Assert.Single(await page.GetTextsAsync(".impact"));
        await page.GoBackInPageAsync();
        Assert.Equal(position, await page.GetPositionAsync(Risk));

        await page.EvaluateExpressionAsync("document.querySelector('[data-key=theme]').click()");
        Assert.Equal(position, await page.GetPositionAsync(Risk));
        Assert.NotEmpty(await page.GetTextsAsync($"{Risk} [open] .finding"));
    }

    [Fact]
    public async Task A_card_far_down_a_long_list_stays_in_its_place_when_it_fails()
    {
        var system = new SystemBuilder();
        foreach (var i in Enumerable.Range(10, 70))
        {
            system.AddComponent($"service-{i}", 1).AddEntryPoint($"service-{i}");
        }

        await using var page = await browser.OpenAsync(system.Analyze(), "view=domains");
        await page.ClickButtonAsync("Show 50 more");
        await page.ClickButtonAsync("service-70");
        var position = await page.GetPositionAsync(SelectedCard);

        await page.EvaluateExpressionAsync("document.querySelector('[data-key=lose]').click()");

        Assert.Equal(position, await page.GetPositionAsync(".card.gone"));
        Assert.InRange(await page.EvaluateExpressionAsync<double>("scrollY"), 1, double.MaxValue);
    }

    [Fact]
    public async Task The_panel_follows_the_selected_card_in_the_order_of_the_Tab_key_and_Escape_closes_it()
    {
        await using var page = await browser.OpenSampleAsync("tab=map");
        await page.ClickButtonAsync("storefront");

        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Tab");
        Assert.Equal("Simulate failure", await page.GetFocusedTextAsync());

        await page.Keyboard.PressAsync("Escape");
        Assert.Empty(await page.GetTextsAsync(".selection"));
        Assert.StartsWith("storefront", await page.GetFocusedTextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_copy_button_gets_its_label_back()
    {
        const string Button = ".copy button";
        await using var page = await browser.OpenSampleAsync("about=code:Orders");
        var label = await page.GetTextAsync(Button);

        var shown = await page.EvaluateFunctionAsync<string[]>(
            """
            async selector => {
              const button = document.querySelector(selector);
              navigator.clipboard.writeText = async () => {};
              const reset = await new Promise(resolve => {
                window.setTimeout = resolve;
                button.click();
              });
              const first = button.textContent;
              reset();
              return [first, button.textContent];
            }
            """,
            Button
        );

        Assert.Equal(["Copied", label], shown);
    }
}

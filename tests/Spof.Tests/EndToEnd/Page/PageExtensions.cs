using PuppeteerSharp;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>Reads and operates the HTML report.</summary>
internal static class PageExtensions
{
    extension(IPage page)
    {
        /// <summary>Shows the state that a URL fragment describes.</summary>
        public Task ShowAsync(string state) =>
            page.EvaluateFunctionAsync(
                "state => { history.pushState(null, '', '#' + state); dispatchEvent(new PopStateEvent('popstate')); }",
                state
            );

        /// <summary>Shows all views with all their content, as they are printed.</summary>
        public Task ShowAllAsync() => page.EvaluateExpressionAsync("dispatchEvent(new Event('beforeprint'))");

        public Task<string[]> GetTextsAsync(string selector) =>
            page.EvaluateFunctionAsync<string[]>(
                "selector => [...document.querySelectorAll(selector)].map(element => element.textContent)",
                selector
            );

        public async Task<string> GetTextAsync(string selector) => (await page.GetTextsAsync(selector))[0];

        /// <summary>Clicks the first button whose text starts with the given one.</summary>
        public async Task ClickButtonAsync(string text)
        {
            var button = await page.EvaluateFunctionHandleAsync(
                "text => [...document.querySelectorAll('button')].find(button => button.textContent.startsWith(text))",
                text
            );
            await ((IElementHandle)button).ClickAsync();
        }

        /// <summary>Clicks each button with the given text, and returns what each one writes to the clipboard.</summary>
        public Task<string[]> CopyAllAsync(string label) =>
            page.EvaluateFunctionAsync<string[]>(
                """
                label => {
                  const copied = [];
                  navigator.clipboard.writeText = async text => copied.push(text);
                  document.querySelectorAll('button').forEach(button => button.textContent === label && button.click());
                  return copied;
                }
                """,
                label
            );
    }
}

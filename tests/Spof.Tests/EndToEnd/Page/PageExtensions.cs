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

        /// <summary>Opens all evidence, and expands all lists.</summary>
        public Task ExpandAllAsync() =>
            page.EvaluateExpressionAsync(
                """
                for (const details of document.querySelectorAll('details')) {
                  details.open = true;
                  details.dispatchEvent(new Event('toggle'));
                }
                document.querySelectorAll('.more').forEach(button => button.click());
                """
            );

        /// <summary>Renders the printed report into the element "paper".</summary>
        public Task PreparePrintAsync() => page.EvaluateExpressionAsync("void dispatchEvent(new Event('beforeprint'))");

        /// <summary>Goes back in the history, and waits until the page shows that state.</summary>
        public Task GoBackInPageAsync() =>
            page.EvaluateExpressionAsync(
                "new Promise(done => { addEventListener('popstate', () => done(), { once: true }); history.back(); })"
            );

        /// <summary>Returns the position of the first matching element in the window.</summary>
        public async Task<(int Top, int Bottom)> GetPositionAsync(string selector)
        {
            var edges = await page.EvaluateFunctionAsync<int[]>(
                "selector => (({ top, bottom }) => [top, bottom].map(Math.round))(document.querySelector(selector).getBoundingClientRect())",
                selector
            );
            return (edges[0], edges[1]);
        }

        public Task<string> GetFocusedTextAsync() => page.EvaluateExpressionAsync<string>("document.activeElement.textContent");

        /// <summary>Chooses the option with a text in the drop-down list whose label contains another.</summary>
        public Task ChooseAsync(string label, string option) =>
            page.EvaluateFunctionAsync(
                """
                (label, text) => {
                  const list = [...document.querySelectorAll('select')].find(list => list.ariaLabel.includes(label));
                  list.value = [...list.options].find(option => option.text === text).value;
                  list.dispatchEvent(new Event('change'));
                }
                """,
                label,
                option
            );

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

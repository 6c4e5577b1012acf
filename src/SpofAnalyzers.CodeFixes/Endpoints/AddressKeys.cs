using System.Text.RegularExpressions;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Chooses the configuration key for a hard-coded address.</summary>
internal static class AddressKeys
{
    /// <summary>A deployment or a library may use any key of a conventional section such as <c>ConnectionStrings</c>.</summary>
    private const string Section = "EndpointOverrides";

    /// <summary>Generic first labels of host names, which do not identify a service.</summary>
    private static readonly string[] GenericHostLabels = ["www", "api", "app", "rest", "grpc", "services"];

    /// <summary>Returns a key that no source file, settings file or planned change of the solution uses.</summary>
    public static async Task<string> FindUnusedAsync(string host, FixContext context)
    {
        var texts = context.PlannedChanges.OfType<Replacement>().Select(planned => planned.Change.NewText!).ToList();
        foreach (
            var document in context.Solution.Projects.SelectMany(project => project.Documents.Concat(project.AdditionalDocuments))
        )
        {
            var text = (await document.GetTextAsync(context.CancellationToken).ConfigureAwait(false)).ToString();
            if (text.IndexOf(Section, StringComparison.OrdinalIgnoreCase) >= 0)
            {
                var settings = document is Document ? null : JsonReader.Parse(text).Root;
                texts.AddRange(
                    settings is null ? [text] : JsonSettingsFlattener.Flatten(settings).Select(setting => setting.Key)
                );
            }
        }

        // Code that binds a section, or computes a key in it, may read any of its keys.
        var section = CodeSnippets.NumberNames(Section).First(name => !IsMentioned($@"\b{name}(\b(?!:\w)|__(?!\w))"));
        return $"{section}:{CodeSnippets.NumberNames(CreateName(host)).First(name => !IsMentioned($@"{section}(:|__){name}\b"))}";

        bool IsMentioned(string pattern) => texts.Exists(text => Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase));
    }

    /// <summary>Returns <c>Orders</c> for <c>orders.contoso.com</c>, and <c>Remote</c> for an IP address.</summary>
    private static string CreateName(string host)
    {
        var labels = host.Split('.');
        var label = labels.Length > 2 && GenericHostLabels.Contains(labels[0]) ? labels[1] : labels[0];
        var name = string.Concat(
            NameTokenizer.SplitIntoWords(label).Select(word => char.ToUpperInvariant(word[0]) + word.Substring(1))
        );
        return Regex.IsMatch(name, "^[A-Z][A-Za-z0-9]*$") ? name : "Remote";
    }
}

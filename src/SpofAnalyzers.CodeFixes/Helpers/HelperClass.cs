using System.Text.RegularExpressions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Describes a class that a fix adds to the user's code.</summary>
/// <param name="Name">The preferred name of the class.</param>
/// <param name="Template">The name of its file in <c>Templates</c>, without the extension.</param>
internal sealed record HelperClass(string Name, string Template)
{
    /// <summary>The namespaces of the types in the template.</summary>
    public required string[] Usings { get; init; }

    /// <summary>The full names of the types that its project must reference.</summary>
    public required string[] RequiredTypes { get; init; }

    /// <summary>The lowest major version of .NET that its project may target.</summary>
    public int MinDotNetVersion { get; init; } = 6;

    /// <summary>Identifiers, one of which a referenced project must use to receive the class.</summary>
    public required string[] RelatedNames { get; init; }

    /// <summary>The text for each placeholder, which the template writes as <c>$Key$</c>.</summary>
    public (string Key, string Text)[] Values { get; init; } = [];

    /// <summary>The names of the <c>#if</c> sections of the template to keep.</summary>
    public string[] Variants { get; init; } = [];

    /// <summary>True if the class calls extension methods, so that it cannot be appended to a file with other imports.</summary>
    public bool RequiresOwnFile { get; init; }

    /// <summary>A class that this one calls, or null. Its placeholder is the name of its template.</summary>
    public HelperClass? Dependency { get; init; }

    /// <summary>Returns the declaration, with <see cref="Values"/> and further values in place of the placeholders.</summary>
    public string Format(IEnumerable<(string Key, string Text)> values)
    {
        using var reader = new StreamReader(typeof(HelperClass).Assembly.GetManifestResourceStream(Template)!);
        var template = Regex.Replace(
            reader.ReadToEnd(),
            @"#if (?<name>\w+)\r?\n(?<code>.*?)#endif\r?\n",
            section => Variants.Contains(section.Groups["name"].Value) ? section.Groups["code"].Value : "",
            RegexOptions.Singleline
        );
        return Values.Concat(values).Aggregate(template, (text, value) => text.Replace($"${value.Key}$", value.Text));
    }
}

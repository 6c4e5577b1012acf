using System.Text.RegularExpressions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Describes a class that a fix adds to the user's code.</summary>
/// <param name="Name">The preferred name of the class.</param>
/// <param name="Template">The name of its file in <c>Templates</c>, without the extension.</param>
/// <param name="Usings">The namespaces that the template uses.</param>
internal sealed record HelperClass(string Name, string Template, string[] Usings)
{
    /// <summary>The package that it uses, or null.</summary>
    public Package? Package { get; init; }

    /// <summary>The lowest major version of .NET that its project may target.</summary>
    public int MinDotNetVersion { get; init; } = 8;

    /// <summary>The text for each placeholder, which the template writes as <c>$Key$</c>.</summary>
    public (string Key, string Text)[] Values { get; init; } = [];

    /// <summary>The names of the <c>#if</c> sections of the template to keep.</summary>
    public string[] Variants { get; init; } = [];

    /// <summary>Returns the declaration, with <see cref="Values"/> and further values in place of the placeholders.</summary>
    public string Format(params (string Key, string Text)[] values)
    {
        using var reader = new StreamReader(typeof(HelperClass).Assembly.GetManifestResourceStream(Template)!);
        var template = Regex.Replace(
            reader.ReadToEnd().Replace("\r\n", "\n"),
            @"#if (?<name>\w+)\n(?<code>.*?)#endif\n",
            section => Variants.Contains(section.Groups["name"].Value) ? section.Groups["code"].Value : "",
            RegexOptions.Singleline
        );
        return Values.Concat(values).Aggregate(template, (text, value) => text.Replace($"${value.Key}$", value.Text));
    }
}

/// <summary>A helper class that exists, or that a change declares.</summary>
/// <param name="Assembly">The assembly name of its project.</param>
/// <param name="Namespace">Its namespace; empty for the global one.</param>
/// <param name="Name">Its name.</param>
/// <param name="Declaration">Its source text.</param>
/// <param name="IsPublic">True if the projects that reference its project can use it.</param>
internal sealed record DeclaredHelper(string Assembly, string Namespace, string Name, string Declaration, bool IsPublic);

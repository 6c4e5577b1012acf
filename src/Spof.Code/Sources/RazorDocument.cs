namespace Spof.Code.Sources;

/// <summary>Specifies where a <see cref="RazorCodeFragment"/> belongs in the generated class.</summary>
internal enum RazorCodeFragmentKind
{
    /// <summary>Part of a method that renders markup.</summary>
    Statement,

    /// <summary>Part of a member from a <c>@code</c> or <c>@functions</c> block.</summary>
    Member,

    /// <summary>The value of a directive such as <c>@inject</c>.</summary>
    Directive,
}

/// <summary>Represents a fragment of the C# code for a Razor file.</summary>
/// <param name="Kind">The part of the generated class that the fragment belongs to.</param>
/// <param name="Start">The offset in the Razor file.</param>
/// <param name="End">The end offset of copied text. Equals <paramref name="Start"/> for generated, single-line text.</param>
/// <param name="Text">The C# code.</param>
/// <param name="Directive">The name of the directive without <c>@</c>; null for the other kinds.</param>
internal readonly record struct RazorCodeFragment(
    RazorCodeFragmentKind Kind,
    int Start,
    int End,
    string Text,
    string? Directive = null
);

/// <summary>A parsed Razor file.</summary>
/// <param name="Path">The full path.</param>
/// <param name="Text">The content.</param>
/// <param name="Fragments">The C# fragments in source order.</param>
/// <param name="IsComplete">False if a construct is malformed or nested too deeply, so that code may be missing.</param>
internal sealed record RazorDocument(string Path, string Text, IReadOnlyList<RazorCodeFragment> Fragments, bool IsComplete)
{
    /// <summary>Returns true for a <c>.razor</c> file and false for a <c>.cshtml</c> file.</summary>
    public static bool IsComponent(string path) => path.EndsWith(".razor", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the values of all directives with this name, in source order.</summary>
    public IEnumerable<string> GetDirectives(string name) => Fragments.Where(p => p.Directive == name).Select(p => p.Text);
}

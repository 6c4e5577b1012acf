namespace SpofAnalyzers.Code;

/// <summary>Recognizes sample and demo projects, which are not deployed.</summary>
internal static class SampleProjects
{
    private static readonly string[] Words =
    [
        "Sample",
        "Samples",
        "Demo",
        "Demos",
        "Example",
        "Examples",
        "Playground",
        "Quickstart",
        "Tutorial",
    ];

    /// <summary>Returns true if the assembly name marks a sample, such as <c>Shop.Sample</c> or <c>EventDemo</c>.</summary>
    public static bool Is(Compilation compilation) =>
        (compilation.AssemblyName ?? "")
            .Split('.', '-', '_')
            .Any(part => Array.Exists(Words, w => part.EndsWith(w, StringComparison.OrdinalIgnoreCase)));
}

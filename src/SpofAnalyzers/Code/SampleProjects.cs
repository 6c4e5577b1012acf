namespace SpofAnalyzers.Code;

/// <summary>Recognizes sample and demo projects, which are not deployed.</summary>
internal static class SampleProjects
{
    private static readonly string[] SampleNameSuffixes =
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
    public static bool IsSampleProject(Compilation compilation) =>
        (compilation.AssemblyName ?? "")
            .Split('.', '-', '_')
            .Any(part => Array.Exists(SampleNameSuffixes, w => part.EndsWith(w, StringComparison.OrdinalIgnoreCase)));
}

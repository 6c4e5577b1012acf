namespace Spof.Benchmarks.Compilers;

/// <summary>Represents one invocation of the C# compiler by a build.</summary>
/// <param name="Folder">The project folder, in which the compiler runs.</param>
/// <param name="Arguments">The command-line arguments.</param>
internal sealed record CompilerCall(string Folder, IReadOnlyList<string> Arguments)
{
    /// <summary>Returns a copy without the analyzers, configuration and additional files of the given packages.</summary>
    /// <param name="packages">The package IDs, which are folder names in the package folder.</param>
    public CompilerCall WithoutPackages(params IReadOnlyList<string> packages) =>
        this with
        {
            Arguments = [.. Arguments.Where(a => !packages.Any(p => IsFromPackage(p, a)))],
        };

    public CompilerCall WithArguments(params IReadOnlyList<string> more) => this with { Arguments = [.. Arguments, .. more] };

    private static bool IsFromPackage(string package, string argument) =>
        argument.StartsWith('/') && argument.Replace('\\', '/').Contains($"/{package}/", StringComparison.OrdinalIgnoreCase);
}

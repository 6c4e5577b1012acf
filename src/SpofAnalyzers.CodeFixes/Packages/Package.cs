namespace SpofAnalyzers.CodeFixes;

/// <summary>A version of a package, and what it requires.</summary>
/// <param name="Version">The version.</param>
/// <param name="DotNet">The major version of .NET from which the requirements apply.</param>
/// <param name="Requires">The lowest version of each package that it brings along, directly or not, or that must match those.</param>
internal sealed record PackageRelease(string Version, int DotNet, params (string Id, string Version)[] Requires);

/// <summary>A package whose earlier versions restore and compile beside another one, but fail when the program runs.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="FixedIn">The first version that works.</param>
/// <param name="Harm">What the earlier versions do, as a verb phrase.</param>
internal sealed record BadNeighbor(string Id, string FixedIn, string Harm);

/// <summary>A package that a fix may add. The requirements are those of its manifest.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="TypeName">The full name of a type that shows that a project has it.</param>
/// <param name="Releases">The versions to choose from, the preferred one first.</param>
internal sealed partial record Package(string Id, string TypeName, params PackageRelease[] Releases)
{
    /// <summary>The names of the types that become ambiguous if the package is added.</summary>
    public string[] Conflicts { get; init; } = [];

    /// <summary>The packages beside which no edit may use this one, even if the project has it already.</summary>
    public BadNeighbor[] BadNeighbors { get; init; } = [];

    /// <summary>A library whose major version decides the release, followed by the packages that have the same major version.</summary>
    public string[] Basis { get; init; } = [];

    /// <summary>The packages that bring this one along from their version on, if their earlier versions do not.</summary>
    public (string Id, string Version)[] Carriers { get; init; } = [];
}

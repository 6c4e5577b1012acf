namespace Spof.Benchmarks.Generation;

/// <summary>Describes the location and size of a generated benchmark solution.</summary>
/// <param name="Folder">The full path.</param>
/// <param name="Projects">The number of projects.</param>
/// <param name="Files">The number of C# files.</param>
/// <param name="Lines">The number of lines in the C# files.</param>
internal sealed record GeneratedSolution(string Folder, int Projects, int Files, int Lines)
{
    public string SolutionFile => Path.Join(Folder, "Shop.slnx");
}

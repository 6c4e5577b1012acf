namespace Spof.Model;

/// <summary>What a part of a repository is there for. Each counts only where there is nothing of those before it.</summary>
public enum Purpose
{
    Product,
    Example,
    Tool,
    Test,
}

/// <summary>
/// Folders that show, build or test something and hold no system. Further down, a folder called <c>test</c> or <c>demo</c> is an environment
/// more often than not, and one called <c>Samples</c> or <c>Tools</c> what a service is about.
/// </summary>
public static class SideFolders
{
    private static readonly string[] Tests =
    [
        "tests",
        "testdata",
        "test-data",
        "testassets",
        "test-assets",
        "fixtures",
        "__fixtures__",
        "__snapshots__",
        "e2e",
    ];
    private static readonly string[] TestsAtTop = ["test", "benchmark", "benchmarks", "perf"];
    private static readonly string[] TestEndings = [".Test", "Tests", "-tests", ".Specs", ".Benchmarks"];
    private static readonly string[] Documentation = ["docs", "doc", "documentation"];
    private static readonly string[] Examples = ["samples", "sample", "examples", "example", "demos", "playground"];
    private static readonly string[] ToolsAtTop = ["tools", "build", "eng", "scripts", "hack", ".github"];

    /// <summary>Why a file is no part of the system, whatever else there is; null when it may be one.</summary>
    public static string? ReasonToLeaveOut(string path) => Around(path).Select(f => f.Reason).FirstOrDefault(r => r is not null);

    public static Purpose PurposeOf(string path) => Around(path).Select(f => f.Purpose).DefaultIfEmpty().Max();

    /// <summary>The outermost of these folders that the file lies in; empty for a file of the product.</summary>
    public static string FolderOf(string path) => Around(path).Select(f => f.Folder).FirstOrDefault("");

    private static IEnumerable<(string Folder, Purpose Purpose, string? Reason)> Around(string path)
    {
        var segments = path.Split('/');
        for (var depth = 0; depth < segments.Length - 1; depth++)
        {
            if (OfName(segments[depth], depth) is (not Purpose.Product and var purpose, var reason))
            {
                yield return (string.Join('/', segments[..(depth + 1)]), purpose, reason);
            }
        }
    }

    private static (Purpose Purpose, string? Reason) OfName(string name, int depth)
    {
        return Is(Tests)
            || (depth == 0 && Is(TestsAtTop))
            || Array.Exists(TestEndings, e => name.EndsWith(e, StringComparison.Ordinal))
                ? (Purpose.Test, "it is in a test folder")
            : Is(Documentation) ? (Purpose.Example, "it is in a documentation folder")
            : name == ".devcontainer" ? (Purpose.Tool, "a development container is not a deployment")
            : Is(Examples) && (depth < 2 || char.IsLower(name[0])) ? (Purpose.Example, null)
            : depth == 0 && Is(ToolsAtTop) ? (Purpose.Tool, null)
            : default((Purpose, string?));

        bool Is(string[] names) => names.Contains(name, StringComparer.OrdinalIgnoreCase);
    }
}

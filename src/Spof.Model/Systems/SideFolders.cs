namespace Spof.Model;

/// <summary>The purpose of a folder of a repository. A value is analyzed only if no input has an earlier value.</summary>
public enum Purpose
{
    Product,
    Example,
    Tool,
    Test,
}

/// <summary>
/// Recognizes folders that hold examples, tools or tests instead of the system. Some names count only near the root: deeper in
/// the tree, <c>test</c> or <c>demo</c> usually names an environment, and <c>Samples</c> or <c>Tools</c> a service's domain.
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

    /// <summary>Returns the reason why a file is always excluded from the system, or null if it may belong to it.</summary>
    public static string? ReasonToLeaveOut(string path) => Around(path).Select(f => f.Reason).FirstOrDefault(r => r is not null);

    public static Purpose PurposeOf(string path) => Around(path).Select(f => f.Purpose).DefaultIfEmpty().Max();

    /// <summary>Returns the outermost non-product folder that contains the file, or an empty string for a product file.</summary>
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
        var isTestFolder =
            Is(Tests)
            || (depth == 0 && Is(TestsAtTop))
            || Array.Exists(TestEndings, e => name.EndsWith(e, StringComparison.Ordinal));
        if (isTestFolder)
        {
            return (Purpose.Test, "it is in a test folder");
        }

        if (Is(Documentation))
        {
            return (Purpose.Example, "it is in a documentation folder");
        }

        if (name == ".devcontainer")
        {
            return (Purpose.Tool, "a development container is not a deployment");
        }

        if (Is(Examples) && (depth < 2 || char.IsLower(name[0])))
        {
            return (Purpose.Example, null);
        }

        return depth == 0 && Is(ToolsAtTop) ? (Purpose.Tool, null) : default((Purpose, string?));

        bool Is(string[] names) => names.Contains(name, StringComparer.OrdinalIgnoreCase);
    }
}

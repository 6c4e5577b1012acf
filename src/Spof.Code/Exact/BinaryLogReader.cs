using System.Diagnostics.CodeAnalysis;
using Microsoft.Build.Framework;
using Microsoft.Build.Logging.StructuredLogger;

namespace Spof.Code.Exact;

/// <summary>Reads the compiler invocations from an MSBuild binary log (<c>-bl</c>) without running a build.</summary>
internal static class BinaryLogReader
{
    private const string CompilerTaskName = "Csc";
    private static readonly string[] CompilerNames = ["csc.dll", "csc.exe", "csc"];

    /// <summary>Reads one C# compiler invocation for each project in the log.</summary>
    /// <param name="path">The full path of the log.</param>
    /// <param name="frameworks">The target framework to use for each multi-targeted project, by full project path.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The compiler invocations, by full project path.</returns>
    /// <exception cref="InvalidDataException">The file is not a binary log, or contains no C# compiler invocation.</exception>
    public static IReadOnlyDictionary<string, CompilerInvocation> Read(
        string path,
        IReadOnlyDictionary<string, string> frameworks,
        CancellationToken cancellationToken
    )
    {
        var invocations = new Dictionary<string, CompilerInvocation>(ScanRoot.PathComparer);
        try
        {
            foreach (var invocation in ReadInvocations(path, cancellationToken))
            {
                if (
                    !frameworks.TryGetValue(invocation.Project, out var framework)
                    || IsForFramework(framework, invocation.Arguments)
                )
                {
                    invocations[invocation.Project] = invocation;
                }
            }
        }
        catch (Exception e)
            when (e is IOException or NotSupportedException or InvalidDataException or FormatException or ArgumentException)
        {
            throw new InvalidDataException("the file is not a readable binary log", e);
        }

        return invocations.Count > 0
            ? invocations
            : throw new InvalidDataException(
                "the binary log contains no C# compiler call; create it with a full build (-bl --no-incremental)"
            );
    }

    // The log reader sets fields of these events by reflection, so trimming must keep them.
    [DynamicDependency(DynamicallyAccessedMemberTypes.NonPublicFields, typeof(BuildEventArgs))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.NonPublicFields, typeof(BuildMessageEventArgs))]
    private static IEnumerable<CompilerInvocation> ReadInvocations(string path, CancellationToken cancellationToken)
    {
        var projects = new Dictionary<int, string>();

        // In MSBuild.StructuredLogger 2.3.269, the overload that takes a path leaves the file open after the enumeration.
        using var log = File.OpenRead(path);
        foreach (var record in new BinLogReader().ReadRecords(log))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (record.Args is ProjectStartedEventArgs { ProjectFile: { Length: > 0 } file, BuildEventContext: { } started })
            {
                projects[started.ProjectContextId] = Path.GetFullPath(file);
            }
            else if (
                record.Args is TaskCommandLineEventArgs { TaskName: CompilerTaskName, BuildEventContext: { } called } call
                && projects.TryGetValue(called.ProjectContextId, out var project)
            )
            {
                yield return new CompilerInvocation(
                    project,
                    IsRestored: true,
                    References: null,
                    ParseCompilerArguments(call.CommandLine)
                );
            }
        }
    }

    /// <summary>Returns the arguments that follow the name of the compiler.</summary>
    private static IReadOnlyList<string> ParseCompilerArguments(string commandLine)
    {
        var words = CommandLineParser.SplitCommandLineIntoArguments(commandLine, removeHashComments: false).ToArray();
        var compilerIndex = Array.FindIndex(words, w =>
            CompilerNames.Contains(Path.GetFileName(w.Trim('"')), StringComparer.OrdinalIgnoreCase)
        );
        return words[(compilerIndex + 1)..];
    }

    /// <summary>Returns true if the output path contains a folder that is named after the target framework.</summary>
    private static bool IsForFramework(string framework, IEnumerable<string> arguments) =>
        arguments.Any(a =>
            a.StartsWith("/out:", StringComparison.Ordinal)
            && a.Replace('\\', '/').Split('/').Contains(framework, StringComparer.OrdinalIgnoreCase)
        );
}

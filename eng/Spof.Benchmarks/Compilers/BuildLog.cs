using Microsoft.Build.Framework;
using Microsoft.Build.Logging.StructuredLogger;
using Microsoft.CodeAnalysis;

namespace Spof.Benchmarks.Compilers;

/// <summary>Reads the C# compiler invocations from a binary log.</summary>
internal static class BuildLog
{
    public static IReadOnlyList<CompilerCall> ReadCompilerCalls(string log)
    {
        var folders = new Dictionary<int, string>();
        var calls = new List<CompilerCall>();
        foreach (var record in new BinLogReader().ReadRecords(log))
        {
            if (record.Args is ProjectStartedEventArgs { ProjectFile: { Length: > 0 } file, BuildEventContext: { } started })
            {
                folders[started.ProjectContextId] = Path.GetDirectoryName(Path.GetFullPath(file))!;
            }
            else if (record.Args is TaskCommandLineEventArgs { TaskName: "Csc", BuildEventContext: { } called } call)
            {
                calls.Add(new CompilerCall(folders[called.ProjectContextId], ParseArguments(call.CommandLine)));
            }
        }

        // The package also calls the compiler, for an empty program.
        return calls.FindAll(call => !call.Arguments.Any(argument => argument.Contains("spof.tmp", StringComparison.Ordinal)));
    }

    private static IReadOnlyList<string> ParseArguments(string commandLine)
    {
        var words = CommandLineParser.SplitCommandLineIntoArguments(commandLine, removeHashComments: false).ToArray();
        var compiler = Array.FindIndex(words, w =>
            Path.GetFileNameWithoutExtension(w.Trim('"')).Equals("csc", StringComparison.OrdinalIgnoreCase)
        );
        return words[(compiler + 1)..];
    }
}

using Microsoft.Build.Framework;
using Microsoft.Build.Logging;
using Microsoft.Build.Logging.StructuredLogger;
using Spof.Code.Exact;
using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

/// <summary>Tests logs that are written without the SDK. <see cref="ExactTests"/> reads the log of a real build.</summary>
public sealed class BinaryLogTests
{
    [Theory]
    [InlineData("net8.0", "/out:obj/Debug/net8.0/App.dll")]
    [InlineData("net8.0-windows", @"/out:obj\Debug\net8.0-windows\App.dll")]
    public void A_project_with_several_frameworks_uses_the_compiler_call_of_the_selected_one(string framework, string expected)
    {
        using var repository = new Repository();
        var (log, project) = (repository["build.binlog"], repository["App.csproj"]);
        WriteLog(
            log,
            project,
            "csc.exe /out:obj/Debug/net8.0/App.dll",
            @"csc.exe /out:obj\Debug\net8.0-windows\App.dll",
            "csc.exe /out:obj/Debug/net11.0/App.dll /reference:lib/net8.0/Polly.dll"
        );
        var frameworks = new Dictionary<string, string> { [project] = framework };

        var invocations = BinaryLogReader.Read(log, frameworks, TestContext.Current.CancellationToken);

        Assert.Equal([expected], invocations[project].Arguments);
    }

    [Fact]
    public void The_next_build_can_replace_a_log_that_was_read()
    {
        using var repository = new Repository();
        var log = repository["build.binlog"];
        WriteLog(log, repository["App.csproj"], "csc.exe /out:App.dll");

        BinaryLogReader.Read(log, new Dictionary<string, string>(), TestContext.Current.CancellationToken);

        using var replaced = File.Open(log, FileMode.Truncate, FileAccess.Write, FileShare.None);
        Assert.Equal(0, replaced.Length);
    }

    private static void WriteLog(string path, string project, params string[] commands)
    {
        var events = new EventArgsDispatcher();
        var logger = new BinaryLogger { Parameters = path + ";ProjectImports=None" };
        var context = new BuildEventContext(nodeId: 1, targetId: 1, projectContextId: 1, taskId: 1);
        logger.Initialize(events);
        events.Dispatch(new ProjectStartedEventArgs("", "", project, "Build", null!, null!) { BuildEventContext = context });
        foreach (var command in commands)
        {
            events.Dispatch(new TaskCommandLineEventArgs(command, "Csc", MessageImportance.High) { BuildEventContext = context });
        }

        logger.Shutdown();
    }
}

using System.Diagnostics;
using Spof.Files;
using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Programs;

/// <summary>Builds programs with the installed SDK.</summary>
/// <param name="dotnet">The full path of the <c>dotnet</c> executable.</param>
/// <param name="shouldBuild">False to use the output of an earlier build.</param>
internal sealed class ProgramBuilder(string dotnet, bool shouldBuild)
{
    public string Dotnet => dotnet;

    public bool ShouldBuild => shouldBuild;

    /// <summary>Builds a program and returns the full path of its assembly.</summary>
    /// <exception cref="ProofException">The build fails, or its output is missing.</exception>
    public async Task<string> BuildAsync(PlannedProgram program, CancellationToken cancellationToken)
    {
        // Build servers would outlive the command.
        string[] buildArguments = shouldBuild ? ["build", "--disable-build-servers", "-target:Build"] : ["msbuild"];
        var start = new ProcessStartInfo(dotnet, [.. buildArguments, program.ProjectFile, "-getProperty:TargetPath"])
        {
            WorkingDirectory = Path.GetDirectoryName(program.ProjectFile),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var (process, cleanup) = ChildProcess.Start(start);
        using (process)
        using (cleanup)
        {
            var errors = process.StandardError.ReadToEndAsync(cancellationToken);
            var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
            await process.WaitForExitAsync(cancellationToken);
            var lines = (await errors + output).Split(
                '\n',
                StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
            );
            if (process.ExitCode != 0)
            {
                var error = lines.FirstOrDefault(line => line.Contains("error", StringComparison.Ordinal))
                    ?? lines.FirstOrDefault();
                throw new ProofException($"{program.Project.Path} does not build: {TextRedactor.Redact(error ?? "")}");
            }

            return lines is [.., var assembly] && File.Exists(assembly)
                ? assembly
                : throw new ProofException($"{program.Project.Path} is not built, or has several target frameworks.");
        }
    }
}

/// <summary>Starts processes that end with this process.</summary>
internal static class ChildProcess
{
    /// <summary>Starts a process. Disposing the cleanup, or the exit of this process, kills its process tree.</summary>
    public static (Process Process, ExitCleanup Cleanup) Start(ProcessStartInfo start) =>
        ExitCleanup.RunUnlessExiting(() =>
        {
            var process = Process.Start(start)!;
            return (process, ExitCleanup.CreateForChild(process));
        });
}

using System.CommandLine;
using System.Reflection;
using Spof.Proving;
using Spof.Tool.Commands;
using Spof.Tool.Scanning;

namespace Spof.Tool;

/// <summary>Defines the commands of the tool, runs one, and maps its errors to exit codes.</summary>
internal static class CommandLine
{
    /// <summary>The version of the tool, without the build metadata that follows '+'.</summary>
    public static string Version { get; } = GetInformationalVersion().Split('+')[0];

    /// <summary>Runs one command and returns an <see cref="ExitCode"/> value, even if the command throws.</summary>
    public static async Task<int> RunAsync(
        string[] args,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken = default
    )
    {
        var root = CreateRootCommand(output, error);
        if (args.Length == 0)
        {
            CommandHelp.WriteOverview(output, root);
            return (int)ExitCode.Passed;
        }

        // A shell that requests completions passes an incomplete command line, so it is not checked for misspellings.
        var parsed = root.Parse(args);
        var isCompleting = args[0].StartsWith("[suggest", StringComparison.Ordinal);
        var argsWithEnvironment = EnvironmentOptions.AddToArguments(args, parsed);
        if (argsWithEnvironment.Length > args.Length)
        {
            parsed = root.Parse(argsWithEnvironment);
        }
        var misspelled = isCompleting ? null : CommandLineTypos.FindTypoMessage(parsed);
        if (misspelled is not null || parsed.Errors.Count > 0)
        {
            var problems = misspelled is null ? parsed.Errors.Select(e => e.Message) : [misspelled];
            foreach (var problem in problems)
            {
                await WriteErrorAsync(error, problem);
            }

            await error.WriteLineAsync(
                $"spof: Run '{CommandLineTypos.GetFullCommandName(parsed.CommandResult.Command)} --help' for usage."
            );
            return (int)ExitCode.Failure;
        }

        try
        {
            var configuration = new InvocationConfiguration
            {
                Output = output,
                Error = error,
                EnableDefaultExceptionHandler = false,
            };
            return await parsed.InvokeAsync(configuration, cancellationToken);
        }
        catch (OperationCanceledException problem)
        {
            await WriteErrorAsync(
                error,
                problem is CommandTimeoutException
                    ? problem.Message
                    : $"The command was canceled. {CurrentProcess.DescribeTime()}"
            );
            return (int)ExitCode.Cancelled;
        }
        catch (NothingToAnalyzeException problem)
        {
            await WriteErrorAsync(error, problem.Message);
            return (int)ExitCode.NothingToAnalyze;
        }
        catch (Exception problem)
            when (problem is UserError or SettingsException or ProofException or IOException or UnauthorizedAccessException)
        {
            await WriteErrorAsync(error, problem.Message);
            return (int)ExitCode.Failure;
        }
        catch (Exception problem)
        {
            // Any other exception is a bug in the tool. Report it in one line, with an exit code that no finding produces.
            await WriteErrorAsync(
                error,
                $"{InternalErrors.Describe(problem)}. Please report it with the stack trace from -v diagnostic."
            );
            if (ScanOptions.IsDiagnostic(parsed))
            {
                await error.WriteLineAsync(problem.ToString());
            }

            return (int)ExitCode.Failure;
        }
    }

    private static string GetInformationalVersion() =>
        typeof(CommandLine).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    // Messages contain paths and values from scanned files, so they are sanitized and joined into one line.
    private static Task WriteErrorAsync(TextWriter error, string message)
    {
        var lines = message.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return error.WriteLineAsync("spof: " + SafeText.MakeSafe(string.Join(' ', lines), 2000));
    }

    internal static RootCommand CreateRootCommand(TextWriter output, TextWriter error)
    {
        var root = new RootCommand("Finds the single points of failure (SPOFs) of .NET systems.")
        {
            ScanCommand.Create(output, error),
            FailCommand.Create(output, error),
            AdviseCommand.Create(output, error),
            FixCommand.Create(output, error),
            ProveCommand.Create(output, error),
            RoutesCommand.Create(output, error),
            ExplainCommand.Create(output, error),
            DoctorCommand.Create(output, error),
            RulesCommand.Create(output),
            GraphCommand.Create(output, error),
            DiffCommand.Create(output),
            WatchCommand.Create(output, error),
            BaselineCommand.Create(output, error),
            RiskCommand.Create(output, error),
            InitCommand.Create(output, error),
            ConfigCommand.Create(output),
            CompletionsCommand.Create(output),
            FragmentCommand.Create(output, error),
            MergeCommand.Create(output, error),
            FleetCommand.Create(output, error),
            McpCommand.Create(),
            LspCommand.Create(Console.OpenStandardInput, Console.OpenStandardOutput),
        };
        CommandHelp.AddTo(root);
        return root;
    }
}

using System.Collections.Immutable;
using System.CommandLine;
using System.ComponentModel;
using Spof.Proving.Observations;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;
using Spof.Proving.Running;
using Spof.Tool.Output;
using Spof.Tool.Proving;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>
/// Defines <c>spof prove</c>, which tests the claims of a scan on the running programs. It is the only command that starts them.
/// </summary>
internal sealed class ProveCommand
{
    public const string AllowOptionName = "--allow";
    public const string YesOptionName = "--yes";
    private const string JUnitFormat = "junit";
    private const string NextStep = "Next: complete them, start your servers, and run 'spof prove --trace'.";

    private readonly Argument<string[]> _names = new("name")
    {
        Description =
            "The dependencies to make unavailable, and the web programs to test with a second instance and a restart. Default: all.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<bool> _trace = new("--trace") { Description = "Only show which dependencies each request calls." };
    private readonly Option<bool> _start = new("--start")
    {
        Description = "Also start the programs while a dependency is silent, which takes longer.",
    };
    private readonly Option<string?> _since = new("--since")
    {
        HelpName = "ref",
        Description = "Test only the routes that changed since this branch diverged from the Git ref.",
    };
    private readonly Option<string[]> _requests = new("--requests")
    {
        HelpName = "file",
        Description = "An .http file to send in addition to those in the .spof folder. Repeatable.",
    };
    private readonly Option<int> _patience = new("--patience")
    {
        HelpName = "seconds",
        Description = "The time to wait for a response during an outage. A program gets six times as long to recover.",
        DefaultValueFactory = _ => 10,
    };
    private readonly Option<bool> _sequential = new("--sequential")
    {
        Description = "Send one request at a time. Use it if requests change the same data.",
    };
    private readonly Option<bool> _noBuild = new("--no-build") { Description = "Use the output of an earlier build." };
    private readonly Option<string[]> _allow = new(AllowOptionName)
    {
        HelpName = "host",
        Description = "Let the programs connect to a host that is not loopback. Repeatable.",
    };
    private readonly Option<bool> _yes = new(YesOptionName, "-y") { Description = "Run the plan without asking." };
    private readonly ScanOptions _scan;
    private readonly TextWriter _stdout;
    private readonly TextWriter _stderr;

    private ProveCommand(TextWriter stdout, TextWriter stderr)
    {
        (_stdout, _stderr) = (stdout, stderr);
        _scan = new(new FormatOptions(FormatOptions.Text, FormatOptions.Json, JUnitFormat), _names);
    }

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var prove = new ProveCommand(stdout, stderr);
        var command = new Command("prove", "Run the programs, cause outages, and test the claims of the scan")
        {
            prove._names,
            prove._trace,
            prove._start,
            prove._since,
            prove._requests,
            prove._patience,
            prove._sequential,
            prove._noBuild,
            prove._allow,
            prove._yes,
            CreateInitCommand(stdout),
        };
        prove._scan.AddTo(command);
        command.SetAction(
            (parsed, cancellationToken) =>
                TimeoutRunner.RunAsync(
                    parsed.GetValue(prove._scan.TimeoutOption),
                    token => prove.RunAsync(parsed, token),
                    cancellationToken
                )
        );
        return command;
    }

    private static Command CreateInitCommand(TextWriter stdout)
    {
        var scan = new ScanOptions();
        var command = new Command("init", "Write .spof/prove.yml and .spof/requests.http for you to complete");
        scan.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var request = scan.CreateRequest(parsed);
                var files = new ProofFiles(request);
                var plan = await CreatePlanAsync(request, files, allowedHosts: [], progress: null, cancellationToken);
                List<string> steps = [.. files.WriteSkeleton(plan), NextStep];
                if (scan.Output.IsJson(parsed))
                {
                    JsonReports.Write(stdout, new() { ["steps"] = steps.ToJsonArray(step => step) });
                }
                else
                {
                    steps.ForEach(stdout.WriteLine);
                }

                return (int)ExitCode.Passed;
            }
        );
        return command;
    }

    private static async Task<ProofPlan> CreatePlanAsync(
        ScanRequest request,
        ProofFiles files,
        ImmutableArray<string> allowedHosts,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        using (progress?.Start())
        {
            // The claims must not come from earlier observations, or a run would confirm itself.
            var settings = files.ReadSettings();
            var system = await ScanPipeline.LinkAllProgramsAsync(
                request with
                {
                    UsesObservations = false,
                },
                progress,
                cancellationToken
            );
            return ProofPlanner.CreatePlan(system, files.Root, settings, allowedHosts);
        }
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var request = _scan.CreateRequest(parsed);
        var files = new ProofFiles(request);
        var definitions = files.ReadRequests(parsed.GetValue(_requests) ?? []);
        var progress = new ProgressLine(_stderr, enabled: !_scan.IsSilent(parsed));
        var plan = await CreatePlanAsync(request, files, GetAllowedHosts(parsed), progress, cancellationToken);
        var requests = RequestPlanner.CreateRequests(plan, definitions);
        var options = CreateOptions(parsed, plan, files, cancellationToken);
        if (options.Routes is { IsEmpty: true })
        {
            _stderr.WriteLine("spof: The changes affect no route, so nothing was started.");
            WriteReport(parsed, new(new([], [], []), isTraceOnly: true));
            return (int)ExitCode.Passed;
        }

        plan = await ProofPlanner.CheckServersAsync(plan, cancellationToken);
        ShowPlan(plan, files, requests, options);
        if (!plan.Errors.IsEmpty)
        {
            return (int)ExitCode.Failure;
        }

        await ConfirmAsync(parsed, cancellationToken);
        var runner = new ProofRunner(plan, options, step => ReportProgress(parsed, step), cancellationToken);
        var result = await runner.RunAsync(
            files.Root,
            new ProgramBuilder(FindDotnet(), !parsed.GetValue(_noBuild)),
            requests,
            files.ReadOpenApiDocuments
        );
        var earlierFailures = ShortOutageHistory.Update(CacheLocation.GetCacheFolder(request.Root), request.Folder, result);
        result = result with { EarlierShortOutageFailures = earlierFailures };
        WriteReport(parsed, new(result, options.IsTraceOnly));
        files.WritePassedRuns(result, runner.Fingerprints);
        if (!options.IsTraceOnly && files.WriteObservations(plan, result) is > 0 and var count)
        {
            ReportProgress(
                parsed,
                $"{ObservationFile.FileName} has {Phrases.FormatCount(count, "observation", "observations")} for later scans."
            );
        }

        return (int)GetExitCode(result, options);
    }

    private static ExitCode GetExitCode(ProofResult result, ProofOptions options)
    {
        if (result.Claims.Any(claim => claim.IsUnexpectedFailure))
        {
            return ExitCode.GateFailed;
        }

        return result.FindInconclusiveReason(options.IsTraceOnly) is null ? ExitCode.Passed : ExitCode.Incomplete;
    }

    private static string FindDotnet()
    {
        try
        {
            return ExecutableLocator.Find("dotnet");
        }
        catch (Win32Exception)
        {
            throw new UserError("The programs cannot be built, because 'dotnet' is not in any folder of PATH.");
        }
    }

    private ImmutableArray<string> GetAllowedHosts(ParseResult parsed)
    {
        var hosts = parsed.GetValue(_allow) ?? [];
        return hosts.FirstOrDefault(host => Uri.CheckHostName(host) == UriHostNameType.Unknown) is { } invalid
            ? throw new UserError($"--allow needs one host name or IP address, without a port or wildcard: '{invalid}'.")
            : [.. hosts];
    }

    private ProofOptions CreateOptions(ParseResult parsed, ProofPlan plan, ProofFiles files, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(_patience) is < 1 or > 600)
        {
            throw new UserError("--patience must be a number of seconds from 1 to 600.");
        }

        var names = _scan.Input.GetNames(parsed);
        var programs = plan.Programs.Where(program => program.IsWebServer && ProgramImage.IsSupported).ToList();
        var known = plan
            .Dependencies.Select(dependency => dependency.Name)
            .Union(programs.Select(program => program.Name))
            .ToList();
        if (names.Except(known).ToList() is [var unknown, ..])
        {
            throw new UserError(
                $"'{unknown}' is no dependency or web program. Found: {Phrases.FormatList(known, 20)}.{PathOptions.SuggestFolder([unknown])}"
            );
        }

        var routes = parsed.GetValue(_since) is { } since
            ? new ChangedRoutes(plan, files.FindChangedFiles(since, cancellationToken))
            : null;
        programs.RemoveAll(program => parsed.GetValue(_trace) || routes?.Contains(program) == false || !IsNamed(program.Name));
        return new()
        {
            Patience = TimeSpan.FromSeconds(parsed.GetValue(_patience)),
            IsTraceOnly = parsed.GetValue(_trace),
            TestsSilentStartup = parsed.GetValue(_start),
            IsSequential = parsed.GetValue(_sequential),
            Dependencies = [.. plan.Dependencies.Where(dependency => IsNamed(dependency.Name))],
            Programs = [.. programs],
            Routes = routes,
        };

        bool IsNamed(string name) => names.Length == 0 || names.Contains(name);
    }

    private void ShowPlan(ProofPlan plan, ProofFiles files, List<PlannedRequest> requests, ProofOptions options)
    {
        var rows = PlanDescriber.Describe(plan, requests, options.Programs);
        rows.AddRange(files.FindInvalidOpenApiFiles(plan).Select(path => ("ignore", $"{path}: not a valid OpenAPI document")));
        _stderr.WriteLine("Plan:");
        rows.ForEach(row => _stderr.WriteLine($"  {row.Label, -8}{SafeText.MakeSafe(row.Text, 2000)}"));
        foreach (var error in plan.Errors)
        {
            _stderr.WriteLine("spof: " + SafeText.MakeSafe(error, 2000));
        }
    }

    /// <exception cref="UserError">There is no terminal to ask on.</exception>
    /// <exception cref="OperationCanceledException">The user declines.</exception>
    private async Task ConfirmAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(_yes))
        {
            return;
        }

        if (Console.IsInputRedirected || _stderr != Console.Error)
        {
            throw new UserError("Nothing was started. To run this plan without a terminal, add --yes.");
        }

        _stderr.Write("This runs the repository's code. A loopback address may be a tunnel to a real server. Continue? [y/N] ");
        var answer = await Task.Run(Console.ReadLine, cancellationToken).WaitAsync(cancellationToken);
        if (answer?.Trim().ToLowerInvariant() is not ("y" or "yes"))
        {
            throw new OperationCanceledException();
        }
    }

    private void ReportProgress(ParseResult parsed, string step)
    {
        if (!_scan.IsSilent(parsed))
        {
            _stderr.WriteLine(SafeText.MakeSafe(step));
        }
    }

    private void WriteReport(ParseResult parsed, ProofReport report)
    {
        switch (_scan.Output.GetFormat(parsed))
        {
            case FormatOptions.Json:
                report.WriteJson(_stdout);
                break;
            case JUnitFormat:
                report.WriteJUnit(_stdout);
                break;
            default:
                report.WriteText(
                    _stdout,
                    _scan.Output.GetTerminalStyle(parsed),
                    _scan.GetTextDetail(parsed) > TextDetail.Minimal
                );
                break;
        }
    }
}

using System.Collections.Immutable;
using System.CommandLine;
using System.ComponentModel;
using System.Net;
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
/// Defines <c>spof prove</c>, which tests the running programs with outages and restarts. It is the only command that starts them.
/// </summary>
internal sealed class ProveCommand
{
    public const string AllowOptionName = "--allow";
    public const string YesOptionName = "--yes";
    private const string JUnitFormat = "junit";
    private const string NextStep = "Next: complete them, start your servers, and run 'spof prove'.";

    private readonly Argument<string[]> _names = new("name")
    {
        Description =
            "The dependencies to make unavailable, and the web programs to test with a second instance and a restart. Default: all.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<bool> _trace = new("--trace") { Description = "Only show which dependencies each request calls." };
    private readonly Option<string?> _expect = new Option<string?>("--expect")
    {
        Description = $"Also exit with code 1 if a route fails during a {ProofPhase.ShortOutage.Describe()}.",
    }.AcceptOnlyFromAmong("survive");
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
    private readonly Option<string[]> _containers = new("--container")
    {
        HelpName = "name=host:port",
        Description = "Use a container of the job from 'spof init --prove', with its login, as a server. Repeatable.",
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
        var command = new Command("prove", "Run the programs, and test them with outages, a second instance and a restart")
        {
            prove._names,
            prove._expect,
            prove._trace,
            prove._start,
            prove._since,
            prove._requests,
            prove._patience,
            prove._sequential,
            prove._noBuild,
            prove._allow,
            prove._containers,
            prove._yes,
            CreateInitCommand(stdout),
        };
        prove._scan.AddTo(command);
        command.SetAction(
            (parsed, cancellationToken) =>
                TimeoutRunner.RunAsync(
                    parsed.GetValue(prove._scan.TimeoutOption),
                    token => prove.RunAsync(parsed, prove._scan.CreateRequest(parsed), token),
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
                var proof = new ProofScan(scan.CreateRequest(parsed));
                var plan = await proof.CreatePlanAsync(progress: null, cancellationToken);
                List<string> steps = [.. proof.Files.WriteSkeleton(plan), NextStep];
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

    private async Task<int> RunAsync(ParseResult parsed, ScanRequest request, CancellationToken cancellationToken)
    {
        var scan = new ProofScan(request) { AllowedHosts = GetAllowedHosts(parsed), Containers = GetContainers(parsed) };
        var files = scan.Files;
        var definitions = files.ReadRequests(parsed.GetValue(_requests) ?? []);
        var plan = await CreatePlanAsync(parsed, scan, cancellationToken);
        var requests = RequestPlanner.CreateRequests(plan, definitions);
        var options = CreateOptions(parsed, plan, files, cancellationToken);
        if (options.Routes is { IsEmpty: true })
        {
            _stderr.WriteLine("spof: The changes affect no route, so nothing was started.");
            return Report(parsed, new(new([], [], []) { IsTraceOnly = true }));
        }

        plan = await ProofPlanner.CheckServersAsync(plan, cancellationToken);
        ShowPlan(plan, files, requests, options);
        if (!plan.Errors.IsEmpty)
        {
            return (int)ExitCode.Failure;
        }

        await ConfirmAsync(parsed, cancellationToken);
        if (plan.LacksPackages && !request.ShouldRestorePackages && !parsed.GetValue(_noBuild))
        {
            ReportProgress(parsed, "Restoring the packages, with which the plan may change");
            return await RunAsync(parsed, request with { ShouldRestorePackages = true }, cancellationToken);
        }

        var runner = new ProofRunner(plan, options, step => ReportProgress(parsed, step), cancellationToken);
        var result = await runner.RunAsync(
            files.Root,
            new ProgramBuilder(FindDotnet(), !parsed.GetValue(_noBuild)),
            requests,
            files.ReadOpenApiDocuments
        );
        var earlierFailures = ShortOutageHistory.Update(CacheLocation.GetCacheFolder(request.Root), request.Folder, result);
        result = result with { EarlierShortOutageFailures = earlierFailures };
        files.WritePassedRuns(result, runner.Fingerprints);
        if (!options.IsTraceOnly && files.WriteObservations(plan, result) is > 0 and var count)
        {
            ReportProgress(
                parsed,
                $"{ObservationFile.FileName} has {Phrases.FormatCount(count, "observation", "observations")} for later scans."
            );
        }

        // The analysis is needed only if something has broken.
        var accepted = new Lazy<AcceptedFaults>(() => new(plan, scan.FindRisks(plan, cancellationToken)));
        return Report(
            parsed,
            new(result, expectsSurvival: parsed.GetValue(_expect) is not null, claim => accepted.Value.Find(claim))
        );
    }

    private async Task<ProofPlan> CreatePlanAsync(ParseResult parsed, ProofScan scan, CancellationToken cancellationToken)
    {
        using var progress = new ProgressLine(_stderr, enabled: !_scan.IsSilent(parsed)).Start();
        var plan = await scan.CreatePlanAsync(progress, cancellationToken);
        return
            scan.Containers.Keys.Except(plan.Dependencies.Select(dependency => dependency.Name)).FirstOrDefault() is { } unknown
            ? throw new UserError(
                $"--container: '{unknown}' is no dependency. Delete the job's file, and run 'spof init --prove'."
            )
            : plan;
    }

    private ImmutableDictionary<string, DnsEndPoint?> GetContainers(ParseResult parsed)
    {
        var containers = ImmutableDictionary.CreateBuilder<string, DnsEndPoint?>();
        foreach (var text in parsed.GetValue(_containers) ?? [])
        {
            var separator = text.LastIndexOf('=');
            var address = separator > 0 ? ProofSettingsReader.ParseAddress(text[(separator + 1)..]) : null;
            containers[text[..Math.Max(separator, 0)]] = address
                ?? throw new UserError("--container needs a name and an address, such as db=localhost:5432.");
        }

        return containers.ToImmutable();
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

    /// <summary>Writes the report, and returns the exit code.</summary>
    private int Report(ParseResult parsed, ProofVerdict verdict)
    {
        switch (_scan.Output.GetFormat(parsed))
        {
            case FormatOptions.Json:
                ProofJsonReport.Write(_stdout, verdict);
                break;
            case JUnitFormat:
                ProofJUnitReport.Write(_stdout, verdict);
                break;
            default:
                var isDetailed = _scan.GetTextDetail(parsed) > TextDetail.Minimal;
                new ProofTextReport(_stdout, _scan.Output.GetTerminalStyle(parsed), isDetailed).Write(verdict);
                break;
        }

        return verdict.Status switch
        {
            ProofStatus.Passed => (int)ExitCode.Passed,
            ProofStatus.Failed => (int)ExitCode.GateFailed,
            _ => (int)ExitCode.Incomplete,
        };
    }
}

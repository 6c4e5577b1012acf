using Microsoft.OpenApi;
using Spof.Files;
using Spof.Proving.Observations;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>
/// Runs a plan: builds and starts the programs, tries every request, tests each dependency in turn, and then the instances of each
/// program. It stops as soon as a program or a request fails without an outage.
/// </summary>
internal sealed class ProofRunner(
    ProofPlan plan,
    ProofOptions options,
    Action<string> reportProgress,
    CancellationToken cancellationToken
)
{
    /// <summary>The time that a program has to start while its dependencies are available.</summary>
    public static readonly TimeSpan StartupLimit = TimeSpan.FromMinutes(2);

    private readonly Dictionary<PlannedDependency, ScanPredictions> _predictions = plan.Dependencies.ToDictionary(
        dependency => dependency,
        dependency => new ScanPredictions(plan, dependency)
    );
    private readonly List<string> _warnings = [];
    private readonly List<TracedRequest> _traces = [];
    private readonly List<Claim> _claims = [];
    private readonly List<InstanceRun> _runs = [];
    private bool _expectsCalls;

    /// <summary>Gets the hash of the code of each tested program, by project ID, unless its build is older than that code.</summary>
    public Dictionary<string, string> Fingerprints { get; } = [];

    /// <summary>Runs the plan. All started processes have ended when the method returns or throws.</summary>
    /// <exception cref="ProofException">A program does not build, or a relay cannot listen.</exception>
    public async Task<ProofResult> RunAsync(
        ScanRoot root,
        ProgramBuilder builder,
        IReadOnlyList<PlannedRequest> requests,
        Func<PlannedProgram, IEnumerable<OpenApiDocument>> readDocuments
    )
    {
        var assemblies = new Dictionary<PlannedProgram, string>();
        foreach (var program in plan.Programs)
        {
            reportProgress($"{(builder.ShouldBuild ? "Building" : "Locating")} {program.Name}");
            assemblies[program] = await builder.BuildAsync(program, cancellationToken);
        }

        foreach (
            var program in options.Programs.Where(program =>
                builder.ShouldBuild || IsBuildCurrent(program, assemblies[program], root)
            )
        )
        {
            Fingerprints[program.Project.Id] = InstanceRunFile.ComputeFingerprint(plan.System, program.Project.Id, root);
        }

        using var testBed = new TestBed(plan);
        await testBed.OpenAsync(builder.Dotnet, assemblies, cancellationToken);
        var images = options.Programs.ToDictionary(
            program => program,
            program => testBed.Own(new ProgramImage(program, assemblies[program]))
        );
        var starter = new ProgramStarter(plan, testBed, reportProgress, cancellationToken);
        var testsDependencies = !options.Dependencies.IsEmpty || images.Count == 0;
        await starter.RunJobsAsync();
        if (CanContinue())
        {
            await StartProgramsAsync(testBed, starter, images, usesOriginals: testsDependencies || images.Count > 1);
        }

        if (testsDependencies && CanContinue())
        {
            using var sender = CreateSender(root, testBed, keepsNewCookies: false);
            var tracer = new RequestTracer(testBed, sender, cancellationToken);
            await TraceAsync(testBed, tracer, requests, readDocuments);
            starter.RecordCrashes();
            _expectsCalls = options.Dependencies.Any(dependency =>
                dependency.UntestableReason is null && MayBeCalledByRoute(dependency)
            );
            if (!options.IsTraceOnly && CanContinue())
            {
                await TestDependenciesAsync(testBed, sender, tracer);
            }
        }

        foreach (var (program, image) in images.Where(item => HasStartedTwice(item.Key)).TakeWhile(_ => CanContinue()))
        {
            reportProgress($"{program.Name}: {ProofPhase.SecondInstance.Describe()} and {ProofPhase.Restart.Describe()}");
            using var sender = CreateSender(root, testBed, keepsNewCookies: true);
            var test = new InstanceTest(program, image, plan, testBed, sender, cancellationToken);
            var (tested, run) = await test.RunAsync(requests, [.. readDocuments(program)]);
            _claims.AddRange(tested);
            _runs.Add(run);

            // A request of the user may work during the trace, and still fail on a fresh copy.
            _traces.AddRange(test.Traces.Where(traced => !testsDependencies || traced.IsBroken));
        }

        return CreateResult(testBed, starter);

        bool CanContinue() => ProofVerdict.FindSetupProblem(CreateResult(testBed, starter)) is null;
    }

    private ProofResult CreateResult(TestBed testBed, ProgramStarter starter)
    {
        var rejections = DescribeRejections(_traces, hasIssuer: testBed.Issuer is not null);
        return new(
            [.. _traces.Select(ConvertTrace)],
            [.. _claims],
            [.. starter.Failures.Values, .. _warnings, .. rejections, .. testBed.Warnings]
        )
        {
            IsTraceOnly = options.IsTraceOnly,
            ExpectsCalls = _expectsCalls,
            CrashedPrograms = [.. starter.Failures.Keys],
            InstanceRuns = [.. _runs],
        };
    }

    private bool HasStartedTwice(PlannedProgram program) =>
        _claims.Exists(claim =>
            claim.Program == program.Name && claim is { Phase: ProofPhase.SecondInstance, Verdict: not ClaimVerdict.NotTested }
        );

    /// <summary>Outages and calls from other programs need no isolation, and a program may read other files of its project.</summary>
    private async Task StartProgramsAsync(
        TestBed testBed,
        ProgramStarter starter,
        Dictionary<PlannedProgram, ProgramImage> images,
        bool usesOriginals
    )
    {
        var originals = testBed.Programs.Where(original => images.ContainsKey(original.Plan)).ToList();
        _claims.AddRange(await starter.StartAsync(images));
        if (usesOriginals)
        {
            originals.ForEach(testBed.ReplaceProcess);
            await starter.StartAsync(images: []);
            starter.RecordCrashes();
        }
    }

    private bool IsBuildCurrent(PlannedProgram program, string assembly, ScanRoot root) =>
        InstanceRunFile.ListSources(plan.System, program.Project.Id, root).Max(File.GetLastWriteTimeUtc)
        <= Directory.EnumerateFiles(Path.GetDirectoryName(assembly)!).Max(File.GetLastWriteTimeUtc);

    private RequestSender CreateSender(ScanRoot root, TestBed testBed, bool keepsNewCookies)
    {
        var headers = plan.Settings.Headers.WithComparers(StringComparer.OrdinalIgnoreCase);
        if (testBed.Issuer is { } issuer && !headers.ContainsKey("Authorization"))
        {
            headers = headers.Add("Authorization", $"Bearer {issuer.AccessToken}");
        }

        return new(root, program => testBed.GetProcess(program).EndPoint, headers) { KeepsNewCookies = keepsNewCookies };
    }

    /// <summary>Tries every request while all dependencies are available.</summary>
    private async Task TraceAsync(
        TestBed testBed,
        RequestTracer tracer,
        IReadOnlyList<PlannedRequest> requests,
        Func<PlannedProgram, IEnumerable<OpenApiDocument>> readDocuments
    )
    {
        reportProgress($"Tracing {Phrases.FormatCount(requests.Count, "request", "requests")}");
        await tracer.SignInAsync(requests);
        foreach (var request in requests.Where(request => !request.IsDefault))
        {
            _traces.Add(await tracer.TraceAsync(request));
        }

        foreach (var defaults in requests.Where(request => request.IsDefault).GroupBy(request => request.Program))
        {
            if (!testBed.GetProcess(defaults.Key).HasExited)
            {
                var explorer = new RequestExplorer(defaults.Key, tracer);
                _traces.AddRange(await explorer.TraceAsync([.. defaults], readDocuments(defaults.Key), plan.Settings.Parameters));
            }
        }

        if (tracer.SignInException is { } exception && _traces.Exists(traced => traced.Outcome.Status is 401 or 302))
        {
            _warnings.Add($"The sign-in at the test issuer may have failed with {exception}.");
        }
    }

    private async Task TestDependenciesAsync(TestBed testBed, RequestSender sender, RequestTracer tracer)
    {
        var testable = _traces.FindAll(traced =>
            traced.Outcome.IsSuccess
            && !traced.Request.Definition.IsSetup
            && IsSelected(traced.Request.Program, traced.Request.RouteName)
        );
        var run = new RunContext(options, testBed, sender, tracer, testable, reportProgress);
        foreach (var dependency in options.Dependencies)
        {
            _claims.AddRange(await TestAsync(dependency, run));
        }
    }

    private static IEnumerable<string> DescribeRejections(List<TracedRequest> traces, bool hasIssuer)
    {
        var failed = traces.FindAll(traced => !traced.Outcome.IsSuccess);
        if (failed.Exists(traced => traced.Outcome.Status == 401))
        {
            var advice = hasIssuer
                ? "check 'audience' under 'signIn', or use 'headers' if the program has its own tokens"
                : "set the authority to \"{{issuer}}\" for a test issuer, or add 'headers' for a key or token; for a login form, write a @setup request";
            yield return $"Some routes answered 401. In {ProofSettings.FileName}, {advice}.";
        }

        if (failed.Exists(traced => traced is { Request.IsDefault: true, Outcome.Status: 400 }))
        {
            yield return $"Some routes answered 400. In {ProofSettings.FileName}, add valid values under 'parameters'.";
        }

        if (hasIssuer && failed.Exists(traced => traced.Outcome.Status == 403))
        {
            yield return $"Some routes answered 403. In {ProofSettings.FileName}, add 'roles', 'scopes' or 'claims' under 'signIn'.";
        }
    }

    private bool IsSelected(PlannedProgram program, string route) => options.Routes?.Contains(program, route) ?? true;

    private async Task<IEnumerable<Claim>> TestAsync(PlannedDependency dependency, RunContext run)
    {
        if (plan.Programs.All(program => program == dependency.Program))
        {
            return [];
        }

        var predicted = GetPredictedClaims(dependency).ToList();
        if (
            options.Routes is not null
            && predicted.Count == 0
            && !run.Requests.Exists(traced => traced.Calls.ContainsKey(dependency))
        )
        {
            return [];
        }

        var reason = dependency.UntestableReason ?? FindRelayProblem(dependency, run.TestBed);
        if (reason is not null && predicted.Count == 0)
        {
            // No claim would carry the reason into the report.
            _warnings.Add($"{dependency.Name} was not tested, because {reason}.");
        }

        var tested = reason is null ? await CauseOutagesAsync(dependency, run) : [];
        var untested = predicted.Where(claim =>
            !tested.Exists(other => (other.Program, other.Subject) == (claim.Program, claim.Subject))
        );
        return [.. tested, .. untested.Select(claim => claim with { Reason = reason ?? claim.Reason })];
    }

    /// <summary>Background work is tested first, because the first outage may end it.</summary>
    private async Task<List<Claim>> CauseOutagesAsync(PlannedDependency dependency, RunContext run)
    {
        var claims = new List<Claim>();
        foreach (var program in run.TestBed.Programs.Where(program => !program.HasExited && program.Plan.Calls(dependency)))
        {
            var test = new BackgroundWorkTest(dependency, program, run, cancellationToken);
            claims.AddRange(await test.RunAsync(plan.System.CodeFindings) is { } claim ? [claim] : []);
        }

        var predictions = claims.Exists(claim => claim is { Verdict: ClaimVerdict.Confirmed, Outcome.HasExited: true })
            ? new(plan, dependency, expectsCrashes: true)
            : _predictions[dependency];

        // The test of a program's instances replaces its process, but may call the other programs.
        var isLastUse = dependency == options.Dependencies[^1] && (options.Programs.IsEmpty || plan.Programs.Length == 1);
        return [.. claims, .. await new DependencyTest(dependency, predictions, run, cancellationToken).RunAsync(isLastUse)];
    }

    private static string? FindRelayProblem(PlannedDependency dependency, TestBed testBed)
    {
        if (testBed.IsBypassed(dependency))
        {
            return $"a client connects to {dependency.Name} directly, which bypasses the relay";
        }

        return testBed.Programs.Any(program =>
            !program.HasExited && program.Plan != dependency.Program && program.Plan.Calls(dependency)
        )
            ? null
            : "no running program calls it";
    }

    /// <summary>Without a request for any route, no trace shows the calls that the scan has missed.</summary>
    private bool MayBeCalledByRoute(PlannedDependency dependency)
    {
        var hasOnlyProbes = _traces.TrueForAll(traced => traced.Request.Probe != ProbeKind.None);
        var routes =
            from program in plan.Programs
            where program != dependency.Program && program.Calls(dependency)
            from entry in program.Project.Entries
            where entry.Kind == EntryKind.Route && IsSelected(program, entry.Name)
            where
                hasOnlyProbes
                || entry.Needs.Any(need => program.DependenciesByClient.GetValueOrDefault(need.Dependency) == dependency)
            select entry;
        return routes.Any();
    }

    /// <summary>Returns an untested claim for each route, consumer and job that the scan connects with a dependency.</summary>
    private IEnumerable<Claim> GetPredictedClaims(PlannedDependency dependency) =>
        from program in plan.Programs
        where program != dependency.Program
        from entry in program.Project.Entries
        where entry.Kind != EntryKind.Startup && IsSelected(program, entry.Name)
        let route = _predictions[dependency].PredictRoute(program, entry, isSilent: false)
        where route.IsDependent
        select new Claim(dependency.Name, program.Name, entry.Name, ProofPhase.Refused, route.Prediction)
        {
            At = route.At,
            Reason = DescribeMissingRequest(program, entry),
            IsOutOfScope = entry.Kind.IsBackground() || plan.Settings.IsTurnedOff(dependency.Name),
        };

    private string DescribeMissingRequest(PlannedProgram program, ProgramEntry entry) =>
        RoutePattern.FromEntry(entry) switch
        {
            _ when entry.Kind.IsBackground() => "it runs in the background",
            { IsSafe: true } when !plan.Settings.AllowsWrites && RouteWrites.Find(program, entry) is not null =>
                "it may write, and no working request of yours leads to it",
            _ => "no working request leads to it",
        };

    private RequestTrace ConvertTrace(TracedRequest traced)
    {
        var request = traced.Request;
        var calls =
            from call in traced.Calls
            where call.Key.Program != request.Program
            orderby call.Key.Name
            let route = _predictions[call.Key].PredictRoute(request.Program, request.Entry, isSilent: false)
            select new TracedCall(call.Key.Name, call.Value, route.IsDependent || route.Prediction == Prediction.Unknown);
        return new(request.Program.Name, request.RouteName, traced.Outcome, [.. calls], request.Definition.At)
        {
            IsProbe = request.Probe != ProbeKind.None,
        };
    }
}

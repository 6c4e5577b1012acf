using Microsoft.OpenApi;
using Spof.Files;
using Spof.Proving.Observations;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>Runs a plan: builds and starts the programs, tests each dependency in turn, and then the instances of each program.</summary>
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
    private readonly List<string> _crashedNames = [];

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
        var originals = testBed.Programs.ToList();
        var claims = await StartProgramsAsync(testBed, images);
        var startable = claims.Where(claim => claim.Verdict != ClaimVerdict.NotTested).Select(claim => claim.Program).ToList();
        var traces = new List<TracedRequest>();
        var testsDependencies = !options.Dependencies.IsEmpty || images.Count == 0;
        if (testsDependencies || images.Count > 1)
        {
            // Outages and calls from other programs need no isolation, and a program may read other files of its project.
            originals.Where(original => images.ContainsKey(original.Plan)).ToList().ForEach(testBed.ReplaceProcess);
            await StartProgramsAsync(testBed, images: []);
        }

        if (testsDependencies)
        {
            using var sender = CreateSender(root, testBed, keepsNewCookies: false);
            claims.AddRange(await TestDependenciesAsync(testBed, sender, requests, readDocuments, traces));
        }

        var runs = new List<InstanceRun>();
        foreach (var (program, image) in images.Where(item => startable.Contains(item.Key.Name)))
        {
            reportProgress($"{program.Name}: {ProofPhase.SecondInstance.Describe()} and {ProofPhase.Restart.Describe()}");
            using var sender = CreateSender(root, testBed, keepsNewCookies: true);
            var test = new InstanceTest(program, image, plan, testBed, sender, cancellationToken);
            var (tested, run) = await test.RunAsync(requests, [.. readDocuments(program)]);
            claims.AddRange(tested);
            runs.Add(run);
            traces.AddRange(testsDependencies ? [] : test.Traces);
        }

        WarnAboutRejections(traces, hasIssuer: testBed.Issuer is not null);
        return new([.. traces.Select(ConvertTrace)], [.. claims], [.. _warnings, .. testBed.Warnings])
        {
            CrashedPrograms = [.. _crashedNames.Distinct()],
            InstanceRuns = [.. runs],
        };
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

    /// <summary>Adds a trace for each request to <paramref name="traces"/>, and returns the claims about the dependencies.</summary>
    private async Task<List<Claim>> TestDependenciesAsync(
        TestBed testBed,
        RequestSender sender,
        IReadOnlyList<PlannedRequest> requests,
        Func<PlannedProgram, IEnumerable<OpenApiDocument>> readDocuments,
        List<TracedRequest> traces
    )
    {
        reportProgress($"Tracing {Phrases.FormatCount(requests.Count, "request", "requests")}");
        var tracer = new RequestTracer(testBed, sender, cancellationToken);
        foreach (var request in requests.Where(request => !request.IsDefault))
        {
            traces.Add(await tracer.TraceAsync(request));
        }

        foreach (var defaults in requests.Where(request => request.IsDefault).GroupBy(request => request.Program))
        {
            if (!testBed.GetProcess(defaults.Key).HasExited)
            {
                var explorer = new RequestExplorer(defaults.Key, testBed, sender, tracer, cancellationToken);
                traces.AddRange(await explorer.TraceAsync([.. defaults], readDocuments(defaults.Key), plan.Settings.Parameters));
            }
        }

        WarnAboutCrashedPrograms(testBed);
        _crashedNames.AddRange(testBed.Programs.Where(program => program.HasCrashed).Select(program => program.Plan.Name));
        var testable = traces.FindAll(traced =>
            traced.Outcome.IsSuccess
            && !traced.Request.Definition.IsSetup
            && IsSelected(traced.Request.Program, traced.Request.RouteName)
        );
        var run = new RunContext(options, testBed, sender, tracer, testable, reportProgress);
        var claims = new List<Claim>();
        foreach (var dependency in options.IsTraceOnly ? [] : options.Dependencies)
        {
            claims.AddRange(await TestAsync(dependency, run));
        }

        return claims;
    }

    /// <summary>
    /// Starts the programs that do not run yet, all together. One that exits is started once more, because it may need another one.
    /// </summary>
    /// <param name="testBed">The programs.</param>
    /// <param name="images">The programs of which two copies start instead.</param>
    /// <returns>The claims about the start of those copies.</returns>
    private async Task<List<Claim>> StartProgramsAsync(TestBed testBed, Dictionary<PlannedProgram, ProgramImage> images)
    {
        var single = testBed
            .Programs.Where(program => !images.ContainsKey(program.Plan) && (program.IsStopped || program.HasCrashed))
            .ToList();
        var pairs = images.ToDictionary(
            item => item.Key,
            item => new SimultaneousStart(item.Key, item.Value, testBed, cancellationToken)
        );
        if (single.Count + pairs.Count == 0)
        {
            return [];
        }

        reportProgress($"Starting {Phrases.FormatCount(single.Count + pairs.Count, "program", "programs")}");
        var starts = Task.WhenAll(single.Select(program => program.RestartAsync(StartupLimit, cancellationToken)));
        await Task.WhenAll([starts, .. pairs.Values.Select(pair => pair.RunAsync())]);
        foreach (var (program, first) in single.Zip(await starts))
        {
            var outcome =
                program.HasExited && CallsProgram(program.Plan)
                    ? await program.RestartAsync(StartupLimit, cancellationToken)
                    : first;
            if (outcome.Kind == OutcomeKind.NoResponse)
            {
                _crashedNames.Add(program.Plan.Name);
                _warnings.Add($"{program.Plan.Name} {outcome.Description}.");
            }
        }

        foreach (var (_, pair) in pairs.Where(item => !item.Value.HasSucceeded && CallsProgram(item.Key)))
        {
            await pair.RunAsync();
        }

        return [.. pairs.Select(item => item.Value.Finish(new InstancePredictions(plan, item.Key).Migration))];

        static bool CallsProgram(PlannedProgram program) => program.Connections.Exists(c => c.Dependency.Program is not null);
    }

    private void WarnAboutCrashedPrograms(TestBed testBed) =>
        _warnings.AddRange(
            from program in testBed.Programs
            where program.HasCrashed
            select $"{program.Plan.Name} {program.DescribeExit()}, before any outage. To see its output, run it with 'dotnet run'."
        );

    private void WarnAboutRejections(List<TracedRequest> traces, bool hasIssuer)
    {
        var statuses = traces
            .Where(traced => traced is { Request.IsDefault: true, Outcome.IsSuccess: false })
            .Select(traced => traced.Outcome.Status)
            .ToList();
        if (statuses.Contains(401))
        {
            var advice = hasIssuer
                ? "check 'audience' under 'signIn', or use 'headers' if the program has its own tokens"
                : "add 'signIn' for a test issuer, or 'headers' for a key or token; for a login form, write a @setup request";
            _warnings.Add($"Some routes answered 401. In {ProofSettings.FileName}, {advice}.");
        }

        if (statuses.Contains(400))
        {
            _warnings.Add($"Some routes answered 400. In {ProofSettings.FileName}, add valid values under 'parameters'.");
        }

        if (statuses.Contains(403) && hasIssuer)
        {
            _warnings.Add(
                $"Some routes answered 403. In {ProofSettings.FileName}, add 'roles', 'scopes' or 'claims' under 'signIn'."
            );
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
        return [.. claims, .. await new DependencyTest(dependency, predictions, run, cancellationToken).RunAsync()];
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
        return new(request.Program.Name, request.RouteName, traced.Outcome, [.. calls], request.Definition.At);
    }
}

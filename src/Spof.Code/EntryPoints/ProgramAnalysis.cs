using Spof.Code.Packages;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds the entry points of a program and their dependencies.</summary>
internal static class ProgramAnalysis
{
    /// <summary>Evaluates the startup code, then each entry point, then the failure of each remote call.</summary>
    /// <param name="graph">An empty call graph of the program.</param>
    /// <param name="classifier">Classifies the calls into its packages.</param>
    /// <param name="adjustEntries">Adjusts the entry points before their dependencies are determined; null to keep them.</param>
    public static IReadOnlyList<EntryPointAnalysisResult> Run(
        CallGraph graph,
        PackageCallClassifier classifier,
        Func<IReadOnlyList<ProgramEntryPoint>, IEnumerable<ProgramEntryPoint>>? adjustEntries = null
    )
    {
        var views = new RazorViewRenderer(graph);
        var libraryUses = new LibraryUses(graph);
        var bus = new ConventionBusIntrinsics(graph, libraryUses);
        var writes = new WriteFinder();
        graph.Intrinsics.Insert(0, writes);

        // These models refine what ClientIntrinsics assumes of every client.
        graph.Intrinsics.InsertRange(
            graph.Intrinsics.FindIndex(intrinsic => intrinsic is ClientIntrinsics),
            [
                new AbstractionIntrinsics(graph),
                new IdentityEmailIntrinsics(graph),
                new RequestChainIntrinsics(graph),
                new InterceptorIntrinsics(graph),
                new OutboxIntrinsics(graph, libraryUses),
                bus,
                new BackgroundClientIntrinsics(graph, libraryUses),
                new MajorityClientIntrinsics(graph, libraryUses),
                new StartupProviderIntrinsics(graph, libraryUses),
            ]
        );
        graph.Intrinsics.AddRange([
            views,
            new MapperIntrinsics(graph),
            new UnregisteredClientIntrinsics(graph),
            new SdkClientIntrinsics(graph),
            new PackageCallIntrinsics(graph, classifier),
            new UntracedClientIntrinsics(graph),
            new UnmodeledPackageIntrinsics(graph),
            new MissingSdkIntrinsics(graph),
        ]);
        graph.Log.ObservedNames.UnionWith(
            ClientIntrinsics.EnqueueMethodNames.Concat(MessageFactFinder.GetMethodNames(graph.Dependencies.Models))
        );
        var startup = StartupEvaluator.Evaluate(graph);
        var web = new WebApplicationModel(graph);
        List<ProgramEntryPoint> entries =
        [
            .. HostedServiceEntryPoints.Find(graph, startup),
            .. MinimalApiEntryPoints.Find(web),
            .. new ControllerEntryPoints(web).Find(),
            .. RazorPageEntryPoints.Find(web, views),
            .. BlazorEntryPoints.Find(web, views),
            .. FastEndpointsEntryPoints.Find(web),
            .. RpcEntryPoints.Find(web),
            .. HealthCheckEntryPoints.Find(web),
            .. ConsumerEntryPoints.Find(graph, bus),
            .. AzureFunctionEntryPoints.Find(graph),
        ];
        graph.Dispatcher.Delegates.ResolvePendingInvocations();
        entries.AddRange(QueuedJobEntryPoints.Find(graph));
        entries.ForEach(web.Pipeline.AddToEntryPoint);
        entries = [.. entries.Select(web.NormalizeRouteName)];
        entries.AddRange(startup is null ? [] : [startup with { LibraryUses = libraryUses }]);
        graph.Dispatcher.Delegates.ResolvePendingInvocations();
        entries.AddRange(UnreachedClassEntryPoints.Find(graph));
        graph.Dispatcher.Delegates.ResolvePendingInvocations();

        var flow = new ExceptionFlow(graph, OutageExceptions.Create);
        var adjustedEntries = adjustEntries?.Invoke(entries) ?? entries;
        var possibleEntries = adjustedEntries
            .Select(entry => entry with { Condition = entry.Condition.Assume(graph.HostCondition).GetPossibleSettings() })
            .Where(entry => !entry.Condition.IsFalse);
        var results = writes.MarkWrites([
            .. possibleEntries.Select(entry => EntryDependencyCollector.Collect(entry, flow)).OfType<EntryPointAnalysisResult>(),
        ]);
        results = new HostStoppingLoops(graph, flow).MarkDependencies(results);
        var timeoutFlow = new ExceptionFlow(graph, OutageExceptions.CreateForTimeout) { IgnoresUnresolvedCalls = true };
        var skipped = classifier.Packages.FindSkippedSetup();
        return results.ConvertAll(result => AddUnresolvedSetup(MarkUnhandledTimeouts(result, timeoutFlow), graph, skipped));
    }

    /// <summary>Prevents the claim that an entry point has no dependencies, if the setup of an unread package may add some.</summary>
    private static EntryPointAnalysisResult AddUnresolvedSetup(
        EntryPointAnalysisResult result,
        CallGraph graph,
        PackageAssembly? skipped
    )
    {
        (SyntaxNode? location, CallReason reason) = result.Entry switch
        {
            _ when skipped is not null => (
                result.Entry.Location,
                $"package '{skipped.File.PackageId}' is not fully analyzed, and may add calls"
            ),
            { Category: EntryKind.Startup or EntryKind.Health or EntryKind.Consumer } => (
                graph.UnresolvedSetupCall?.Syntax,
                "the setup methods of packages that were not found may add calls"
            ),
            { IsWeb: true } => (
                graph.UnresolvedMiddlewareCall?.Syntax,
                CallReason.InMissingPackage("the middleware of a package that was not found may make calls")
            ),
            _ => default,
        };
        return location is not null && result is { Dependencies: [], UnresolvedCalls: [] or [(_, _, UnresolvedTarget.Optional)] }
            ? result with
            {
                UnresolvedCalls = [(reason, location, UnresolvedTarget.PackageSetup)],
            }
            : result;
    }

    /// <summary>Marks the dependencies whose fallback handles a refused connection, but not a timeout.</summary>
    private static EntryPointAnalysisResult MarkUnhandledTimeouts(EntryPointAnalysisResult result, ExceptionFlow timeoutFlow)
    {
        if (!result.Dependencies.Any(MayMissTimeout))
        {
            return result;
        }

        var afterTimeout = EntryDependencyCollector.Collect(result.Entry, timeoutFlow)?.Dependencies ?? [];
        return result with
        {
            Dependencies = [.. result.Dependencies.Select(use => use with { FailsOnTimeout = FailsOnTimeout(use) })],
        };

        bool FailsOnTimeout(EntryDependency use) =>
            MayMissTimeout(use)
            && afterTimeout.Any(other =>
                other.Strength == CallDependencyStrength.Hard
                && other.Dependency.Equals(use.Dependency)
                && other.Route == use.Route
                && other.RequiredSettings.Count == use.RequiredSettings.Count
            );
    }

    private static bool MayMissTimeout(EntryDependency use) =>
        use.Reason?.Kind == ReasonKind.Handled && OutageExceptions.HasSeparateTimeoutException(use.Dependency);
}

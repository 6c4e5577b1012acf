namespace SpofAnalyzers.Health;

/// <summary>Finds health checks that call an external dependency.</summary>
internal static class DependencyChecks
{
    /// <summary>The methods of health check packages that inspect only the local process, or only display results.</summary>
    private static readonly string[] OfTheProcess =
    [
        "AddPrivateMemoryHealthCheck",
        "AddWorkingSetHealthCheck",
        "AddVirtualMemorySizeHealthCheck",
        "AddProcessHealthCheck",
        "AddProcessAllocatedMemoryHealthCheck",
        "AddDiskStorageHealthCheck",
        "AddWindowsServiceHealthCheck",
        "AddFolder",
        "AddFile",
        "AddApplicationStatus",
        "AddSystemInfo",
        "AddHangfire",
    ];

    /// <summary>
    /// Returns the first registered check that calls an external dependency and can make the overall status unhealthy, or null. A
    /// check whose failure status is <c>Degraded</c> is ignored.
    /// </summary>
    public static IInvocationOperation? First(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            // Checks are chained to AddHealthChecks, or added to a builder parameter whose type is named in the file.
            var summary = TreeSummary.SummaryOfFile(tree, cancellationToken);
            if (!summary.MayMention("AddHealthChecks") && !summary.MayMention("IHealthChecksBuilder"))
            {
                continue;
            }

            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (
                var call in names
                    .CallNames.Where(n => n.StartsWith("Add", StringComparison.Ordinal))
                    .SelectMany(names.Calls)
                    .OrderBy(c => c.SpanStart)
            )
            {
                if (
                    context.Model(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation
                    && Asks(operation)
                    && !DevelopmentOnly.Covers(operation)
                )
                {
                    return operation;
                }
            }
        }

        return null;
    }

    private static bool Asks(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        return method.Extends("IHealthChecksBuilder")
            && (
                method.Name == "AddDbContextCheck"
                || (
                    method.ContainingAssembly.Name.StartsWith("HealthChecks.", StringComparison.Ordinal)
                    && !OfTheProcess.Contains(method.Name)
                )
            )
            && !IsDegraded(call.Arguments.Argument("failureStatus"));
    }

    /// <summary>Returns true unless the failure status is omitted, null or <c>Unhealthy</c>.</summary>
    private static bool IsDegraded(IOperation? status) =>
        status?.Unwrapped() is { } value
        && value.ConstantValue is not { HasValue: true, Value: null }
        && value is not IFieldReferenceOperation { Field.Name: "Unhealthy" };
}

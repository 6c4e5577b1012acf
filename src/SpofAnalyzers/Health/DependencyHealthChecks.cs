namespace SpofAnalyzers.Health;

/// <summary>Finds health checks that call an external dependency.</summary>
internal static class DependencyHealthChecks
{
    /// <summary>The methods of health check packages that inspect only the local process, or only display results.</summary>
    private static readonly string[] InProcessHealthCheckMethods =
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
    public static IInvocationOperation? FindFirst(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Trees)
        {
            // Checks are chained to AddHealthChecks, or added to a builder parameter whose type is named in the file.
            var wordFilter = FileWordFilter.Get(tree, cancellationToken);
            if (!wordFilter.MayMention("AddHealthChecks") && !wordFilter.MayMention("IHealthChecksBuilder"))
            {
                continue;
            }

            var names = SyntaxNameIndex.Get(tree, cancellationToken);
            var addMethodNames = names.FindCallNames("Add*");
            var callsInSourceOrder = addMethodNames.SelectMany(names.GetCalls).OrderBy(call => call.SpanStart);
            foreach (var call in callsInSourceOrder)
            {
                if (
                    context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation
                    && IsDependencyCheckThatReportsUnhealthy(operation)
                    && !DevelopmentOnlyCode.IsDevelopmentOnly(operation)
                )
                {
                    return operation;
                }
            }
        }

        return null;
    }

    /// <summary>Returns true for a method of a health check package whose check calls no other system.</summary>
    public static bool IsInProcess(string methodName) => InProcessHealthCheckMethods.Contains(methodName);

    private static bool IsDependencyCheckThatReportsUnhealthy(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (!method.IsExtensionOn("IHealthChecksBuilder") || !ChecksDependency(method))
        {
            return false;
        }

        return !MayBeDegraded(call.Arguments.FindArgument("failureStatus"));
    }

    private static bool ChecksDependency(IMethodSymbol method)
    {
        if (method.Name == "AddDbContextCheck")
        {
            return true;
        }

        var isInHealthChecksPackage = method.ContainingAssembly.Name.StartsWith("HealthChecks.", StringComparison.Ordinal);
        return isInHealthChecksPackage && !IsInProcess(method.Name);
    }

    /// <summary>Returns true unless the failure status is omitted, null or <c>Unhealthy</c>.</summary>
    private static bool MayBeDegraded(IOperation? status) =>
        status?.UnwrapConversions() is { } value
        && value.ConstantValue is not { HasValue: true, Value: null }
        && value is not IFieldReferenceOperation { Field.Name: "Unhealthy" };
}

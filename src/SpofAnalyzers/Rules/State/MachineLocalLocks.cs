namespace SpofAnalyzers.Rules;

/// <summary>Recognizes operating system locks: named synchronization primitives and lock files.</summary>
internal static class MachineLocalLocks
{
    /// <summary>The words that identify regenerated files, for which concurrent writers are harmless.</summary>
    private static readonly string[] RegeneratedFileWords = ["thumb", "cache", "image", "preview"];

    /// <summary>Describes a named synchronization primitive. Returns null if it is unnamed or a single-instance guard.</summary>
    public static string? DescribeNamedPrimitive(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            creation.Arguments.FindArgument("name") is not { } name
            || name.ConstantValue is { HasValue: true, Value: null or "" }
            || IsSingleInstanceGuard(creation, context, cancellationToken)
        )
        {
            return null;
        }

        return name.ConstantValue is { HasValue: true, Value: string text }
            ? $"The {creation.Type!.Name} '{text}'"
            : $"A named {creation.Type!.Name}";
    }

    /// <summary>Describes a file that is opened exclusively and named like a lock file. Returns null for other files.</summary>
    public static string? DescribeLockFile(
        ImmutableArray<IArgumentOperation> arguments,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            // The constant 0 is FileShare.None.
            arguments.FindArgument("share")
                is not { ConstantValue: { HasValue: true, Value: 0 } }
            || arguments.FindArgument("path") is not { } path
            || GetConstantPathEnd(path, context, cancellationToken) is not { } pathEnd
        )
        {
            return null;
        }

        var fileName = pathEnd.Substring(pathEnd.LastIndexOfAny(['/', '\\']) + 1);
        return
            IsLockFileName(fileName)
            && !RegeneratedFileWords.Any(w => pathEnd.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0)
            ? $"The lock file '{fileName}'"
            : null;
    }

    /// <summary>
    /// Returns true if the primitive is created during startup, as in <c>new Mutex(true, "Global\\shop", out var isFirst)</c>.
    /// Such a lock intentionally allows one instance per machine.
    /// </summary>
    private static bool IsSingleInstanceGuard(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        creation.GetEnclosingSymbol() is IMethodSymbol
        && CodePhase.GetPhase(creation, context, cancellationToken) == UsePhase.Startup;

    private static bool IsLockFileName(string name) =>
        name.EndsWith(".lock", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".lck", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".pid", StringComparison.OrdinalIgnoreCase)
        || name.Equals("lock", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith("lockfile", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the constant end of a path, or null if the end is computed.</summary>
    private static string? GetConstantPathEnd(IOperation path, FactContext context, CancellationToken cancellationToken) =>
        ValueFlow.SplitPath(path, context, cancellationToken)?.LastOrDefault()?.ConstantValue.Value as string;
}

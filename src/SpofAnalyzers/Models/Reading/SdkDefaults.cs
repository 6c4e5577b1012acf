namespace Spof.Libraries;

/// <summary>
/// Describes the default retries and timeouts of a library when its server refuses connections, returns 503 or does not respond.
/// The values were measured, unless <see cref="MeasuredVersion"/> names another source. Other versions may differ.
/// </summary>
/// <param name="MeasuredVersion">The library and the version that was measured, on Linux with .NET 10.</param>
/// <param name="Retries">The number of times that a request is retried.</param>
/// <param name="OverridingNames">The identifiers with which code can override the defaults.</param>
internal sealed record SdkDefaults(string MeasuredVersion, int Retries, params string[] OverridingNames)
{
    /// <summary>The timeout of one attempt in seconds, infinite if there is none, or null if it has not been measured.</summary>
    public double? AttemptSeconds { get; init; }

    /// <summary>The sum of the delays between the attempts, in seconds; 0 if it is below a second or unknown.</summary>
    public int RetryDelaySeconds { get; init; }

    /// <summary>The first version with these defaults. Null if they are assumed for any version.</summary>
    public MinimumPackageVersion? Since { get; init; }

    /// <summary>Returns the defaults of a library in a program; null if they are unknown or the program may override them.</summary>
    public static SdkDefaults? Find(Library library, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var defaults in library.Defaults)
        {
            if (defaults.Since is { } since)
            {
                if (context.PackageVersions is null || !context.PackageVersions.TryGetValue(since.Package, out var version))
                {
                    return null;
                }

                if (version < since.Version)
                {
                    continue;
                }
            }

            return defaults.AreInEffect(context, cancellationToken) ? defaults : null;
        }

        return null;
    }

    /// <summary>Returns true if no source file of the program mentions a name that can override the defaults.</summary>
    private bool AreInEffect(FactContext context, CancellationToken cancellationToken)
    {
        var otherTrees = context.Sources.OtherCompilations.SelectMany(compilation => compilation.SyntaxTrees);
        return !context.Trees.Concat(otherTrees).Any(MayOverrideDefaults);

        bool MayOverrideDefaults(SyntaxTree tree) =>
            Array.Exists(OverridingNames, name => FileWordFilter.Get(tree, cancellationToken).MayMention(name));
    }
}

/// <summary>The first version of a package that has a behavior.</summary>
internal sealed record MinimumPackageVersion(string Package, Version Version);

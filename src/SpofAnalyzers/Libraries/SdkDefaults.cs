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

    /// <summary>Returns true if no source file of the program mentions a name that can override the defaults.</summary>
    public bool AreInEffect(FactContext context, CancellationToken cancellationToken)
    {
        var otherTrees = context.Sources.OtherCompilations.SelectMany(compilation => compilation.SyntaxTrees);
        return !context.Trees.Concat(otherTrees).Any(MayOverrideDefaults);

        bool MayOverrideDefaults(SyntaxTree tree) =>
            Array.Exists(OverridingNames, name => FileWordFilter.Get(tree, cancellationToken).MayMention(name));
    }
}

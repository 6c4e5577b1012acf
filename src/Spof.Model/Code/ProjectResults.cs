namespace Spof.Model;

/// <summary>The facts of a project that are required even if its dependencies and findings are cached.</summary>
public sealed record ProjectFactSummary
{
    /// <summary>The HTTP and gRPC clients.</summary>
    public ImmutableArray<ClientSummary> Clients { get; init; } = [];

    /// <summary>True if the project connects to a database, cache or broker.</summary>
    public bool HasConnections { get; init; }

    /// <inheritdoc cref="CodeProject.AffinityEndpoint"/>
    public Evidence? AffinityEndpoint { get; init; }

    /// <inheritdoc cref="LoadQuality.Candidates"/>
    public int CandidateCallCount { get; init; }

    /// <inheritdoc cref="LoadQuality.Bound"/>
    public int BoundCallCount { get; init; }

    /// <inheritdoc cref="LoadQuality.MatchedByName"/>
    public int NameMatchedCallCount { get; init; }

    /// <summary>The summary of a project that is not analyzed.</summary>
    public static ProjectFactSummary None { get; } = new();
}

/// <summary>Describes a client, so that its registration and its calls can be matched across projects.</summary>
/// <param name="Index">Its position among the extracted clients of its project.</param>
/// <param name="Name">Its name in messages.</param>
/// <param name="IsRegistered">True if it is registered with the client factory.</param>
/// <param name="CallLocations">The file and span of each call, as opaque text.</param>
public sealed record ClientSummary(int Index, string Name, bool IsRegistered, ImmutableArray<string> CallLocations);

/// <summary>The dependencies of a project's own code.</summary>
/// <param name="Dependencies">The dependencies, sorted by ID.</param>
/// <param name="UsageHash">A hash of the types and calls through which the code uses them, in hexadecimal.</param>
public sealed record ProjectDependencies(ImmutableArray<CodeDependency> Dependencies, string UsageHash);

/// <summary>The state and findings of one project, before those of other projects refine them.</summary>
public sealed record ProjectRuleResult
{
    /// <inheritdoc cref="CodeProject.State"/>
    public ImmutableArray<StateHolder> State { get; init; } = [];

    /// <summary>The findings that do not depend on the deployment, sorted by rule and position.</summary>
    public ImmutableArray<CodeFinding> Findings { get; init; } = [];

    /// <inheritdoc cref="CodeModel.DeferredFindings"/>
    public ImmutableArray<DeferredFinding> DeferredFindings { get; init; } = [];

    /// <summary>The rule ID of each finding that is suppressed in code or disabled by configuration.</summary>
    public ImmutableArray<string> SuppressedRuleIds { get; init; } = [];
}

/// <summary>The decompiled source of an assembly, as the cache stores it.</summary>
/// <param name="Files">For each type, an AES initialization vector followed by the encrypted UTF-8 text.</param>
public sealed record EncryptedSources(byte[][] Files);

/// <summary>The code of a project that may rely on being the only process.</summary>
/// <param name="Uses">Some examples of each kind.</param>
public sealed record ProjectProcessLocalUses(ImmutableArray<ProcessLocalUse> Uses);

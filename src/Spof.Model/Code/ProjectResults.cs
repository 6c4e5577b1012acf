namespace Spof.Model;

/// <summary>The facts of a project that are required even if its dependencies and findings are cached.</summary>
public sealed record ProjectFactSummary
{
    /// <summary>The HTTP and gRPC clients.</summary>
    public ImmutableArray<ClientSummary> Clients { get; init; } = [];

    /// <summary>The connections to databases, caches and brokers.</summary>
    public ImmutableArray<ClientSummary> Connections { get; init; } = [];

    /// <summary>The names that the code passes to the client factory; null if it computes one, which can be any name.</summary>
    public ImmutableArray<string>? RequestedClientNames { get; init; }

    /// <inheritdoc cref="CodeProject.AffinityEndpoint"/>
    public Evidence? AffinityEndpoint { get; init; }

    /// <inheritdoc cref="CodeProject.ProcessLocalUses"/>
    public ImmutableArray<ProcessLocalUse> ProcessLocalUses { get; init; } = [];

    /// <inheritdoc cref="CodeProject.OwnEndpoint"/>
    public Evidence? OwnEndpoint { get; init; }

    /// <inheritdoc cref="LoadQuality.Candidates"/>
    public int CandidateCallCount { get; init; }

    /// <inheritdoc cref="LoadQuality.Bound"/>
    public int BoundCallCount { get; init; }

    /// <inheritdoc cref="LoadQuality.MatchedByName"/>
    public int NameMatchedCallCount { get; init; }

    /// <summary>The summary of a project that is not analyzed.</summary>
    public static ProjectFactSummary None { get; } = new() { RequestedClientNames = [] };
}

/// <summary>Describes a client or connection, so that its registration and its uses can be matched across projects.</summary>
/// <param name="Index">Its position among the extracted clients or connections of its project.</param>
/// <param name="Name">Its name in messages.</param>
/// <param name="TypeNames">The simple names of the types through which code obtains it.</param>
/// <param name="IsUseMissing">True if other projects could use it, but no use has been found.</param>
public sealed record ClientSummary(int Index, string Name, ImmutableArray<string> TypeNames, bool IsUseMissing)
{
    /// <summary>True for a client that is registered with the client factory.</summary>
    public bool IsRegistered { get; init; }

    /// <summary>The file and span of each call of a client, as opaque text.</summary>
    public ImmutableArray<string> CallLocations { get; init; } = [];
}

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

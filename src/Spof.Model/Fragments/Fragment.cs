namespace Spof.Model;

/// <summary>One repository as a part of a larger system.</summary>
public sealed record Fragment(FragmentHead Head, FragmentBody Body)
{
    /// <summary>What stands for a repository of which nothing is known but its name: a gap in the coverage.</summary>
    /// <param name="repository">Its name.</param>
    /// <param name="tool">Version of the tool.</param>
    /// <param name="reason">Why, as the end of a sentence.</param>
    public static Fragment OfFailure(string repository, string tool, string reason) =>
        new(
            new(repository, "", tool) { FragmentVersion = FragmentHead.Layout, Error = reason },
            new()
            {
                System = new() { Name = repository, Environment = "" },
            }
        );
}

/// <summary>The graph of a repository, and what it takes to join it with others.</summary>
public sealed record FragmentBody
{
    /// <summary>Its judged targets. Each host that it needs is a component <c>host:…</c> in them.</summary>
    public required SystemModel System { get; init; }

    public ImmutableArray<SharedName> Provides { get; init; } = [];

    public ImmutableArray<SharedName> Needs { get; init; } = [];

    /// <summary>Its warnings and errors as it stands alone, whether accepted or not.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>The risks that its owners have taken.</summary>
    public ImmutableArray<TakenRisk> Risks { get; init; } = [];

    /// <summary>The levels that its <c>spof.yml</c> gives rules.</summary>
    public ImmutableArray<RuleSetting> Rules { get; init; } = [];

    public ImmutableArray<FailedChecks> Checks { get; init; } = [];

    public ImmutableArray<ServedPart> Parts { get; init; } = [];

    public ImmutableArray<SharedCode> Code { get; init; } = [];

    public ImmutableArray<CodeHost> Hosts { get; init; } = [];
}

/// <summary>An acceptance of what a rule says about a node, without the day on which it was read.</summary>
public sealed record TakenRisk(
    string RuleId,
    string NodeId,
    string Owner,
    string Reason,
    DateOnly Until,
    string? Ticket,
    SourcePosition At
);

/// <summary>The checks that a resource does not pass.</summary>
public sealed record FailedChecks(string NodeId, ImmutableArray<ConceptCheck> Checks);

/// <summary>What a call to a program or a proxy reaches behind it.</summary>
/// <param name="NodeId">What is called.</param>
/// <param name="PartId">A group of the program's routes, or a route of the proxy.</param>
/// <param name="Routes">Method and path of each route of the group; empty for a proxy.</param>
/// <param name="IsCertain">Of a proxy: true where every call goes that way.</param>
public sealed record ServedPart(string NodeId, string PartId, ImmutableArray<string> Routes, bool IsCertain = false);

/// <summary>A program that nothing in its repository deploys, or a library: what it calls is decided where it runs.</summary>
/// <param name="ProjectId">Its project.</param>
/// <param name="Calls">What it and the projects that it references call.</param>
/// <param name="Packages">Ids of the packages that they reference, in lower case.</param>
public sealed record SharedCode(string ProjectId, ImmutableArray<CodeCall> Calls, ImmutableArray<string> Packages);

/// <summary>One thing that shared code calls.</summary>
/// <param name="Name">Name of the client.</param>
/// <param name="Key">The setting that holds its address; null where there is none.</param>
/// <param name="Endpoints">The hosts that hold where nobody sets it.</param>
/// <param name="Technology">What it speaks.</param>
/// <param name="Strength">How much the program needs it.</param>
/// <param name="Phase">When it does.</param>
/// <param name="Evidence">The client, then what names those hosts.</param>
public sealed record CodeCall(
    string Name,
    string? Key,
    ImmutableArray<EndpointAddress> Endpoints,
    string Technology,
    Strength Strength,
    Phase Phase,
    ImmutableArray<Evidence> Evidence
);

/// <summary>A workload as code of other repositories sees it, which runs there in an image or a package.</summary>
/// <param name="NodeId">Its component.</param>
/// <param name="Namespace">Where it looks up short names; null outside of Kubernetes.</param>
/// <param name="Addresses">Its settings that name hosts.</param>
/// <param name="Messages">What its own code sends and takes.</param>
public sealed record CodeHost(
    string NodeId,
    string? Namespace,
    ImmutableArray<SetAddress> Addresses,
    ImmutableArray<MessageUse> Messages
);

/// <summary>The hosts in one setting, by its key with ':' separators; nothing else of its value.</summary>
public sealed record SetAddress(string Key, ImmutableArray<EndpointAddress> Endpoints, Evidence At);

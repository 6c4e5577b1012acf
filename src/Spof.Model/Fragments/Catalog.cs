namespace Spof.Model;

/// <summary>
/// An entity of a Backstage catalog. References are lowercase, include the kind, and omit the default namespace.
/// </summary>
/// <param name="Kind">The kind of the entity, such as "component".</param>
/// <param name="Name">The name of the entity.</param>
/// <param name="Owner">The owner; null if none is specified.</param>
/// <param name="Provides">The references to the entity itself and to the APIs that it provides.</param>
/// <param name="Needs">The references to the APIs that it consumes and the entities that it depends on.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record BackstageEntity(
    string Kind,
    string Name,
    string? Owner,
    ImmutableArray<string> Provides,
    ImmutableArray<string> Needs,
    SourcePosition At
);

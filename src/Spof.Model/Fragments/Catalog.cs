namespace Spof.Model;

/// <summary>An entity of a Backstage catalog. References are in lower case, with their kind and without the namespace <c>default</c>.</summary>
/// <param name="Kind">Its kind, such as "component".</param>
/// <param name="Name">Its name.</param>
/// <param name="Owner">Null where it names none.</param>
/// <param name="Provides">The reference to itself, and those to its APIs.</param>
/// <param name="Needs">The APIs that it consumes and what it depends on.</param>
/// <param name="At">Where it is declared.</param>
public sealed record CatalogEntity(
    string Kind,
    string Name,
    string? Owner,
    ImmutableArray<string> Provides,
    ImmutableArray<string> Needs,
    SourcePosition At
);

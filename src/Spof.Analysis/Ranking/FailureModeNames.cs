namespace Spof.Analysis.Ranking;

/// <summary>Names the rows of one deployment as its owner would.</summary>
/// <param name="components">The components of the deployment, by ID.</param>
internal sealed class FailureModeNames(Dictionary<string, Component> components)
{
    private const int MaxNameLength = 30;
    private const int MaxAddressLength = 26;
    private const int MaxKeyLength = 21;

    /// <summary>Returns the name of a component, of the failure domain of a finding, or of an unresolved address.</summary>
    public string GetName(string key, Finding? failure, UnlinkedEndpoint? address)
    {
        if (components.TryGetValue(key, out var component))
        {
            return GetName(component);
        }

        if (
            address is { IsNamedAfterClient: true, Key: null, Text: "Program" or "Startup" }
            && components.TryGetValue(address.From, out var caller)
        )
        {
            return key == address.Text ? $"a server of {caller.Name}" : key.Replace($"({address.Text})", $"of {caller.Name}");
        }

        return failure is null ? ShortenKey(key) : GetDomainName(failure);
    }

    /// <summary>Lists as many of the programs of one row as fit.</summary>
    public static string GetName(List<Component> programs) =>
        Phrases.FormatToFit(MaxNameLength, maxItems: 3, count =>
            Phrases.FormatList(programs.Select(program => program.Name), count)
        );

    /// <summary>Shortens long names where they stay unique, and adds to equal names the parts of their IDs that differ.</summary>
    public static IEnumerable<FailureModeRow> MakeUnique(List<FailureModeRow> rows)
    {
        var rowsByName = rows.ToLookup(row => row.Name);
        var rowsByPrefix = rows.ToLookup(row => row.Name.Split(" (")[0]);
        var rowsByShortName = rows.ToLookup(Shorten);
        return rows.Select(row =>
            row with
            {
                Name = rowsByShortName[Shorten(row)].Count() == 1 ? Shorten(row) : GetUniqueName(row, [.. rowsByName[row.Name]]),
            }
        );

        string Shorten(FailureModeRow row)
        {
            if (
                row is { Name.Length: > MaxNameLength, Kind: ComponentKind.Workload, Name: [>= 'A' and <= 'Z', ..] }
                && !row.Name.Contains(' ')
            )
            {
                // The first parts of a long project name are those of its company and product.
                return string.Join('.', row.Name.Split('.').TakeLast(2));
            }

            var isAddress = row.NodeId is null || new NodeId(row.NodeId) is { IsUndeclared: true } or { IsHost: true };
            if (!isAddress || row.Name.TrimEnd(')').Split(" (") is not [var product, var key] || key.Contains(' '))
            {
                return row.Name;
            }

            var isProductEnough = !product.Contains('.') && rowsByPrefix[product].Count() == 1;
            if (key == product || (isProductEnough && row.Name.Length > MaxAddressLength))
            {
                return product;
            }

            return key.Length > MaxKeyLength ? $"{product} ({key.Split(':').MaxBy(section => section.Length)})" : row.Name;
        }
    }

    /// <summary>Removes the part of a name that only says that its key holds a connection string.</summary>
    private static string ShortenKey(string name) => name.Replace("(ConnectionStrings:", "(").Replace(":ConnectionString)", ")");

    /// <summary>Returns the name of a component, with the product of a store if the name does not show it.</summary>
    private static string GetName(Component component)
    {
        const int ComparedLetters = 3;

        if (component is { IsUndeclared: true, Kind: ComponentKind.Database, Technology: { Length: > MaxNameLength } products })
        {
            return ShortenKey(component.Name.Replace(products, "database"));
        }

        if (
            !(component.BackingStore ?? component.Kind).IsStore()
            || component.Technology is not { Length: >= ComparedLetters } product
            || component.Name.Contains(product[..ComparedLetters], StringComparison.OrdinalIgnoreCase)
        )
        {
            return ShortenKey(component.Name);
        }

        // A host without a domain is often only a default, which production replaces.
        if (new NodeId(component.Id).IsHost && !component.Name.Contains('.'))
        {
            return $"{product} ({component.Name})";
        }

        var name = $"{component.Name} ({product})";
        return name.Length <= MaxNameLength || component.IsExternal ? name : component.Name;
    }

    private static string GetUniqueName(FailureModeRow row, List<FailureModeRow> namesakes)
    {
        var ownParts = SplitId(row).Where(part => !namesakes.TrueForAll(other => SplitId(other).Contains(part))).ToList();
        return ownParts.Count == 0 ? row.Name : $"{row.Name} ({string.Join(' ', ownParts)})";

        static string[] SplitId(FailureModeRow row) => row.NodeId?.Split(':', '/')[1..] ?? [];
    }

    private string GetDomainName(Finding finding)
    {
        var name = $"{finding.Class?.ToString().ToLowerInvariant()} {finding.NodeName}".TrimStart();
        return finding switch
        {
            { Nodes.IsEmpty: false } => "Docker host",
            { Class: FailureClass.Zone or FailureClass.Host, Witness: [var causeId, ..] } =>
                $"{name} ({components[causeId].Name})",
            _ => name,
        };
    }
}

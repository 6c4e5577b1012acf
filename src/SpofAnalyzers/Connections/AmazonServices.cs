namespace SpofAnalyzers.Connections;

/// <summary>Hosts of the services of Amazon, which a client is not told: it puts them together from the service and the region.</summary>
internal static class AmazonServices
{
    /// <summary>What a client without a region in the code is known by: the service is the same, wherever it runs.</summary>
    private const string RegionUnknown = "the region is set outside the code";

    /// <summary>The host in a region that is written as a constant (<c>eu-west-1</c>, <c>EUWest1</c>); null for one that says no more.</summary>
    public static string? Host(Server server, string region) =>
        server.AmazonName is { } service && RegionName(region) is { } name
            ? $"{service}.{name}.amazonaws.com{(name.StartsWith("cn-", StringComparison.Ordinal) ? ".cn" : "")}"
            : null;

    /// <summary>
    /// The service in a region that is not known. The address that the SDK reads from its environment, or from the section <c>AWS</c> of the
    /// configuration where the container makes the client, wins over it.
    /// </summary>
    public static AddressFact Somewhere(ClientApi api, Location location)
    {
        var isOfContainer = api.TypeArgument is not null;
        return new()
        {
            Source = isOfContainer ? AddressSource.ConfigurationKey : AddressSource.EnvironmentVariable,
            Key = isOfContainer ? "AWS:ServiceURL" : "AWS_ENDPOINT_URL",
            Text = api.Server.AmazonName + ".amazonaws.com",
            UnknownReason = RegionUnknown,
            Location = location,
        };
    }

    /// <summary>The address of a client whose package is missing, from the region or the address written in its creation or registration.</summary>
    /// <param name="made">The creation or call.</param>
    /// <param name="api">What it makes.</param>
    /// <param name="resolve">Follows a written address.</param>
    public static AddressFact Written(ExpressionSyntax made, ClientApi api, Func<ExpressionSyntax, AddressFact> resolve)
    {
        if (NamedSettings.Assigned((SyntaxNode)made, "ServiceURL") is { } address)
        {
            return resolve(address);
        }

        foreach (var member in made.DescendantNodes().OfType<MemberAccessExpressionSyntax>())
        {
            if (
                member.Expression is SimpleNameSyntax { Identifier.ValueText: "RegionEndpoint" }
                && Host(api.Server, member.Name.Identifier.ValueText) is { } host
            )
            {
                return new()
                {
                    Source = AddressSource.Literal,
                    Text = host,
                    Location = member.GetLocation(),
                };
            }
        }

        var isHidden = made.DescendantNodes()
            .OfType<ArgumentSyntax>()
            .Any(a => a.Expression is IdentifierNameSyntax { Identifier.ValueText: var name } && IsSettings(name));
        return isHidden ? MadeElsewhere(made.GetLocation()) : Somewhere(api, made.GetLocation());
    }

    /// <summary>What is known where settings are passed that the code does not show: they may name another host than Amazon's.</summary>
    public static AddressFact MadeElsewhere(Location location) =>
        AddressFact.Unknown("the client options are created elsewhere", location);

    /// <summary>True for types and variables of settings, which may name a host; credentials do not.</summary>
    public static bool IsSettings(string name) =>
        name.EndsWith("config", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith("options", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith("settings", StringComparison.OrdinalIgnoreCase);

    private static string? RegionName(string region)
    {
        if (region.IndexOf('-') > 0)
        {
            return region.ToLowerInvariant();
        }

        var isField =
            region.Length > 4
            && char.IsUpper(region[0])
            && char.IsUpper(region[1])
            && char.IsUpper(region[2])
            && char.IsDigit(region[region.Length - 1]);
        var direction = isField ? region.Substring(2, region.Length - 3) : "";
        return isField && direction.Skip(1).All(char.IsLower)
            ? $"{region.Substring(0, 2)}-{direction}-{region[region.Length - 1]}".ToLowerInvariant()
            : null;
    }
}

using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Evaluates a rule against the connection strings that appear in a project's code and settings files. Connection strings that a
/// deployment supplies, for example in environment variables, are left to the <c>spof</c> tool.
/// </summary>
internal static class ConnectionStringRuleEvaluator
{
    public static ConnectionDriver GetDefaultDriver(Server server)
    {
        if (server == Server.SqlServer)
        {
            return ConnectionDriver.SqlClient;
        }

        if (server == Server.PostgreSql)
        {
            return ConnectionDriver.Npgsql;
        }

        return server == Server.MySql ? ConnectionDriver.MySqlConnector : ConnectionDriver.Other;
    }

    public static ConnectionUse CreateConnectionUse(
        ConnectionCheck check,
        ConnectionDriver driver,
        string name,
        AddressFact address,
        IReadOnlyCollection<string> options,
        FactContext context
    ) => new(check, driver, name, address.Key, options, ConnectionValues.GetExemptHosts(context));

    /// <summary>
    /// Returns the most severe finding for the values that the address has in code or settings files. Every settings file with the
    /// same problem becomes an additional location.
    /// </summary>
    /// <returns>
    /// If no value has a problem: a finding marked <see cref="RuleFinding.DependsOnDeployment"/> if the address is read from
    /// configuration, which a deployment can override; otherwise, null.
    /// </returns>
    public static RuleFinding? Evaluate(
        DiagnosticDescriptor rule,
        Location location,
        ConnectionUse use,
        AddressFact address,
        FactContext context
    )
    {
        var finding = CreateBaseFinding(rule, location, use, address);
        var results = ConnectionValues
            .GetKnownConnectionStrings(address, context)
            .Select(v => (v.Text, v.Source, Issue: use.Analyze(v.Text, location: null)))
            .Where(v => v.Issue is not null)
            .OrderByDescending(v => v.Issue!.Caveat is null)
            .ToArray();
        if (results is not [var worst, ..])
        {
            return address.Key is null ? null : finding with { DependsOnDeployment = true };
        }

        var resultsWithSameFix = results.Where(v => v.Issue!.Fix == worst.Issue!.Fix);
        var affectedValues = resultsWithSameFix.Select(v => v.Source).OfType<ConfigurationValue>().ToArray();
        var issue = worst.Issue!;
        if (affectedValues.Length > 0)
        {
            var sourceNames = RuleMessage.ListNames(affectedValues.Select(ConnectionValues.DescribeSource));
            issue = use.Analyze(worst.Text, sourceNames)!;
        }

        var valueLocations = affectedValues.Select(v => v.Location).DefaultIfEmpty(address.Location);
        return finding.WithProperty(FindingKeys.Host, issue.Host).WithAdditionalLocations([.. valueLocations]) with
        {
            Fix = issue.Fix,
            Caveat = issue.Caveat,
            Arguments = issue.Arguments.ToImmutableArray(),
        };
    }

    /// <summary>Creates a finding that identifies the connection, but has no message arguments or fix yet.</summary>
    private static RuleFinding CreateBaseFinding(
        DiagnosticDescriptor rule,
        Location location,
        ConnectionUse use,
        AddressFact address
    )
    {
        var finding = new RuleFinding(
            rule,
            Fix: "",
            location,
            AdditionalLocations: ImmutableArray<Location>.Empty,
            Arguments: ImmutableArray<string>.Empty,
            Properties: ImmutableDictionary<string, string?>.Empty
        )
        {
            Connection = address.Key is null ? null : (use, address),
        };
        return finding
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithProperty(FindingKeys.ConfigurationKey, address.Key);
    }
}

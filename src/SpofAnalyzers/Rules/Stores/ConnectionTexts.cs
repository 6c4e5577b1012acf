using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Evaluates a rule against the connection strings that are known in a compilation. Connection strings that a deployment supplies
/// are left to the <c>spof</c> tool.
/// </summary>
internal static class ConnectionTexts
{
    public static ConnectionDriver DriverOf(Server server)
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

    public static ConnectionUse UseOf(
        ConnectionDriver driver,
        string name,
        AddressFact address,
        IReadOnlyCollection<string> options,
        FactContext context
    ) => new(driver, name, address.Key, options, ConnectionValues.ExemptHosts(context));

    /// <summary>
    /// Returns the most severe finding for the known connection strings, with each file that has the same problem.
    /// </summary>
    /// <returns>
    /// If no known connection string has a problem: an unresolved finding if a deployment can override the value; otherwise,
    /// null.
    /// </returns>
    public static RuleFinding? Judge(
        DiagnosticDescriptor rule,
        Location at,
        ConnectionUse use,
        AddressFact address,
        FactContext context
    )
    {
        var finding = new RuleFinding(
            rule,
            "",
            DiagnosticSeverity.Info,
            at,
            ImmutableArray<Location>.Empty,
            ImmutableArray<string>.Empty,
            ImmutableDictionary<string, string?>.Empty
        )
        {
            Connection = address.Key is null ? null : (use, address),
        }
            .With("dependencyKind", "database")
            .With("configKey", address.Key);
        if (address.IsEmbedded)
        {
            finding = finding.With("isEmbedded", "true");
        }

        var judged = ConnectionValues
            .KnownConnectionStrings(address, context)
            .Select(v => (v.Text, v.Source, Verdict: use.Judge(rule.Id, v.Text, null)))
            .Where(v => v.Verdict is not null)
            .OrderByDescending(v => v.Verdict!.IsWarning)
            .ToArray();
        if (judged is not [var worst, ..])
        {
            return address.Key is null ? null : finding with { IsOpen = true };
        }

        var files = judged
            .Where(v => v.Verdict!.Fix == worst.Verdict!.Fix)
            .Select(v => v.Source)
            .OfType<ConfigurationValue>()
            .ToArray();
        var verdict =
            files.Length == 0
                ? worst.Verdict!
                : use.Judge(rule.Id, worst.Text, MessageText.ListNames(files.Select(ConnectionValues.PlaceOf)))!;
        finding = finding
            .With("host", verdict.Host)
            .AlsoAt([.. files.Select(f => f.Location).DefaultIfEmpty(address.Location)]) with
        {
            Fix = verdict.Fix,
            Severity = verdict.IsWarning ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            Arguments = verdict.Arguments.ToImmutableArray(),
        };
        return verdict.Edit is var (kind, value) && (files.Length > 0 || address.Location.SourceTree == at.SourceTree)
            ? finding.With(kind, value)
            : finding;
    }
}

namespace Spof.Reporting;

/// <summary>Gives each server of an assessment one name. The clients of one server get the same name.</summary>
public sealed class ServerNames
{
    private readonly Dictionary<FailureModeRow, string> _names = new(ReferenceEqualityComparer.Instance);

    public ServerNames(Assessment assessment)
    {
        var servers = (
            from row in assessment.FailureModes.Rows
            join target in assessment.System.AnalyzedTargets.Select(target => new TargetLookup(target))
                on row.TargetId equals target.Target.Id
            let name = ServerName.Find(row, target)
            where name is not null
            let component = target.FindComponent(row.NodeId) is { IsExternal: false, HostedBy: null } declared ? declared : null
            select new NamedRow(row, name, ServerName.FindSetting(row, target), component)
        ).ToList();
        var serversByName = servers.ToLookup(server => server.Name);
        foreach (var server in servers)
        {
            _names[server.Row] = (
                server.Declared is null ? FindSameServer(server, servers) : MakeUnique(server, serversByName[server.Name])
            ).ToString();
        }
    }

    /// <summary>Returns the name of the server of a row; null if the row has no server, or the files do not name it.</summary>
    public string? Find(FailureModeRow row) => _names.GetValueOrDefault(row);

    /// <summary>Returns the more exact name of a server that a client knows only by its product, or only by its setting.</summary>
    private static ServerName FindSameServer(NamedRow client, List<NamedRow> servers)
    {
        var name = client.Name;
        var others = servers.Where(other => other.Name != name);
        var same = name switch
        {
            { Product: ServerName.UnknownDatabase } => others.Where(other =>
                other.Row.Kind == ComponentKind.Database && (client.Setting is null || other.Setting == client.Setting)
            ),
            { Label: null } => others.Where(other => other.Name.Product == name.Product),
            _ => [],
        };
        return same.Select(other => other.Name).Distinct().ToList() is [var only] ? only : name;
    }

    /// <summary>Tells apart declared servers of one product that have no name of their own, by the files that declare them.</summary>
    private static ServerName MakeUnique(NamedRow server, IEnumerable<NamedRow> sameName)
    {
        var namesakes = sameName.Where(other => other.Declared is { } component && component.Id != server.Declared!.Id).ToList();
        if (namesakes.Count == 0 || server.Name.Label is not null)
        {
            return server.Name;
        }

        var file = GetFileName(server);
        var hasOwnFile = file is not null && namesakes.TrueForAll(other => GetFileName(other) != file);
        return server.Name with
        {
            Label = hasOwnFile && server.Declared!.Cloud is not null ? $"in {file}" : server.Declared!.Name,
        };

        static string? GetFileName(NamedRow named) => Path.GetFileName(named.Declared!.Evidence.FirstOrDefault()?.At.Path);
    }

    private sealed record NamedRow(FailureModeRow Row, ServerName Name, string? Setting, Component? Declared);
}

namespace Spof.Reporting;

/// <summary>Gives each server of an assessment one name. The clients of one server get the same name.</summary>
public sealed class ServerNames
{
    private readonly Dictionary<FailureModeRow, string> _names = new(ReferenceEqualityComparer.Instance);
    private readonly ILookup<string?, ServerName> _namesByProduct;

    /// <summary>The names of the databases by their setting. The key null has all of them.</summary>
    private readonly ILookup<string?, ServerName> _databasesBySetting;

    /// <summary>The IDs of the declared servers by their name and file. A key without a file has those of all files.</summary>
    private readonly ILookup<(ServerName Name, string? File), string> _declaredIds;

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
        _namesByProduct = servers.Select(server => server.Name).Distinct().ToLookup(name => name.Product);
        _databasesBySetting = servers
            .Where(server => server.Row.Kind == ComponentKind.Database)
            .SelectMany(server => new[] { null, server.Setting }, (server, setting) => (Setting: setting, server.Name))
            .Distinct()
            .ToLookup(database => database.Setting, database => database.Name);
        _declaredIds = servers
            .Where(server => server.Declared is not null)
            .SelectMany(
                server => new[] { null, server.FileName },
                (server, file) => (server.Name, File: file, server.Declared!.Id)
            )
            .Distinct()
            .ToLookup(server => (server.Name, server.File), server => server.Id);
        foreach (var server in servers)
        {
            _names[server.Row] = (server.Declared is null ? FindSameServer(server) : MakeUnique(server)).ToString();
        }
    }

    /// <summary>Returns the name of the server of a row; null if the row has no server, or the files do not name it.</summary>
    public string? Find(FailureModeRow row) => _names.GetValueOrDefault(row);

    /// <summary>Returns the more exact name of a server that a client knows only by its product, or only by its setting.</summary>
    private ServerName FindSameServer(NamedRow client)
    {
        var name = client.Name;
        var candidates = name switch
        {
            { Product: ServerName.UnknownDatabase } => _databasesBySetting[client.Setting],
            { Label: null } => _namesByProduct[name.Product],
            _ => [],
        };
        return candidates.Where(other => other != name).Take(2).ToList() is [var only] ? only : name;
    }

    /// <summary>Tells apart declared servers of one product that have no name of their own, by the files that declare them.</summary>
    private ServerName MakeUnique(NamedRow server)
    {
        if (server.Name.Label is not null || IsAloneIn(file: null))
        {
            return server.Name;
        }

        var isNamedByFile = server.Declared!.Cloud is not null && IsAloneIn(server.FileName);
        return server.Name with { Label = isNamedByFile ? $"in {server.FileName}" : server.Declared.Name };

        bool IsAloneIn(string? file) => _declaredIds[(server.Name, file)].Count() == 1;
    }

    private sealed record NamedRow(FailureModeRow Row, ServerName Name, string? Setting, Component? Declared)
    {
        public string? FileName => Path.GetFileName(Declared?.Evidence.FirstOrDefault()?.At.Path);
    }
}

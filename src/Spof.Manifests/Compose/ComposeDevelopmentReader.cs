namespace Spof.Manifests.Compose;

/// <summary>Reads the settings, ports and logins of a Compose project that developers start.</summary>
internal static class ComposeDevelopmentReader
{
    private const string Development = "Development";

    /// <summary>
    /// Returns null for a project of another environment. One that publishes the port of no server may be that of production, so
    /// only the names of its containers are returned.
    /// </summary>
    public static DevelopmentSetup? Read(ComposeGroup group, List<ComposeService> services, Func<ComposeService, bool> isJob)
    {
        var environment = EnvironmentNames.FindEnvironmentName(group.Variant ?? group.Folder, Development) ?? Development;
        if (!EnvironmentNames.AreEquivalent(environment, Development))
        {
            return null;
        }

        var setup = new DevelopmentSetup(group.Files[^1], [.. services.Select(service => ReadService(service, isJob(service)))]);
        return setup.PublishesServer ? setup : setup with { Services = [.. setup.Services.Select(RemoveValues)] };
    }

    private static DevelopmentService RemoveValues(DevelopmentService service) =>
        new()
        {
            HostNames = service.HostNames,
            Image = service.Image,
            Product = service.Product,
        };

    private static DevelopmentService ReadService(ComposeService service, bool isJob)
    {
        var image = service.Image?.Text;
        var build = service.Build.Declaration;
        var server = image is null ? null : ServerImage.FindServer(image);
        var names = new[] { service.Name, ImageName.GetShortName(image ?? "") };
        return new()
        {
            HostNames = [.. service.HostNames.Prepend(service.Name).Distinct()],
            Image = image,
            Product = server?.Product,
            ConnectionString = ServerImage.Find(server) is { } known ? FormatConnectionString(service, known) : null,
            PublishedPorts = service
                .Ports.Where(port => port is { HostPort: not null, ContainerPort: not null })
                .DistinctBy(port => port.ContainerPort)
                .ToImmutableDictionary(port => port.ContainerPort!.Value, port => port.HostPort!.Value),
            Assemblies = build?.EntryAssembly is { } assembly ? [assembly] : [.. names.Where(_ => server is null)],
            ProjectFiles = build is { EntryAssembly: null } ? build.ProjectFiles : [],
            IsJob = isJob,
            Variables = [.. service.Environment.KnownValues],
        };
    }

    private static string FormatConnectionString(ComposeService service, ServerImage image)
    {
        var login = new ServerLogin(
            Find(image.UserVariable) ?? image.DefaultUser,
            Find(image.PasswordVariable) ?? image.DefaultPassword
        );
        return image.FormatConnectionString(service.Name, login, Find(image.DatabaseVariable));

        string? Find(string? name) => service.Environment.Find(name ?? "") is { IsKnown: true } variable ? variable.Text : null;
    }
}

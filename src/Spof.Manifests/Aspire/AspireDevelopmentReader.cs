using Spof.Libraries;
using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Aspire;

/// <summary>Reads the settings, ports and logins that an AppHost gives its resources in run mode.</summary>
internal sealed class AspireDevelopmentReader(AppModel model, DevelopmentSetups setups)
{
    public DevelopmentSetup Read() =>
        new(model.Host.File.Path, [.. model.Resources.Where(r => r is { HasImage: true, Parent: null }).Select(ReadService)]);

    /// <summary>A managed service that runs as a container has no image, but the name of its class begins with that of the server.</summary>
    private static ServerImage? FindImage(AppResource resource) =>
        resource.Server.Integration switch
        {
            { Kind: not ResourceKind.Container } => null,
            { Type: { } image } => ServerImage.Find(ServerImage.FindServer(image)),
            var managed => ServerImage.All.FirstOrDefault(image =>
                managed.ProvisioningClass.StartsWith(image.Server.Name, StringComparison.Ordinal)
            ),
        };

    private static InterpretedCall? FindCall(AppResource resource, string method) =>
        resource.Calls.FindLast(call => call.Name == method);

    private static string? FindImageName(AppResource server)
    {
        var image = FindCall(server, "WithImage");
        var tag = FindCall(server, "WithImageTag")?[0].Text ?? image?[1, "tag"].Text;
        return (image?[0, "image"].Text ?? server.Integration.Type, tag) is ({ } name, not null)
            ? $"{name}:{tag}"
            : image?[0].Text;
    }

    /// <summary>Returns the fixed port of a server on this machine; null if Aspire chooses one in each run.</summary>
    private static int? FindHostPort(AppResource server)
    {
        var ports =
            from call in server.Calls
            from argument in call.Arguments.Where(argument => argument.Name is null or "port")
            where call.Name is "WithHostPort" or "WithEndpoint" or ['A', 'd', 'd', ..]
            select argument.Value.Data as long?;
        return (int?)ports.FirstOrDefault(port => port is > 0 and <= ushort.MaxValue);
    }

    private DevelopmentService ReadService(AppResource resource)
    {
        var image = FindImage(resource);
        var variables =
            from variable in resource.Environment.Members
            let value = FindText(variable.Value)
            where value is not null
            select (variable.Key, value);
        return new()
        {
            HostNames = [resource.Host],
            Image = FindImageName(resource),
            Product = image?.Server.Product,
            ConnectionString = image is null ? null : FindText(new(resource)),
            PublishedPorts =
                image is not null && FindHostPort(resource) is { } port
                    ? ImmutableDictionary<int, int>.Empty.Add(image.Port, port)
                    : [],
            ProjectFiles = resource is { Kind: ResourceKind.Project, Path: { } project } ? [project] : [],
            IsJob = model.Resources.Exists(other =>
                other.Waits.Exists(wait => wait.Other == resource && wait.Until == StartCondition.Completed)
            ),
            Variables = [.. variables],
        };
    }

    /// <summary>Returns the text that a program receives for a value; null if only the running AppHost knows it.</summary>
    private string? FindText(Value value) =>
        value.Data switch
        {
            null => null,
            AppResource resource when FindImage(resource) is { } image => image.FormatConnectionString(
                resource.Host,
                FindLogin(resource.Server, image),
                FindDatabase(resource)
            ),
            AppResource { Calls: [{ Name: "AddParameter" } added, ..] } parameter => FindSetting($"Parameters:{parameter.Name}")
                ?? FindKnownText(added[1, "value"].Data is string ? added[1, "value"] : parameter.Given),
            AppResource { Calls: [{ Name: "AddConnectionString" }, ..] } named => FindSetting(
                ConfigurationKey.ConnectionStringsPrefix + named.Name
            ),
            AppResource { Server.Kind: ResourceKind.Cloud } => null,
            _ => FindKnownText(value),
        };

    private string? FindKnownText(Value value) =>
        model.Evaluation.Symbols.InferUnknownFromPlaceholders(model.Interpreter.ConvertToText(value))
            is { Unknown: null, Text: [_, ..] text }
        && !text.Contains(ResourceBuilderCallHandler.PortPlaceholder, StringComparison.Ordinal)
            ? text
            : null;

    private string? FindSetting(string key) =>
        setups.FindUserSecret(model.Host.File.Path, key) ?? FindKnownText(model.Configuration.GetValue(key));

    /// <summary>Aspire keeps a password that it has generated in the user secrets of the AppHost.</summary>
    private ServerLogin FindLogin(AppResource server, ServerImage image)
    {
        var arguments = server.Calls.FirstOrDefault()?.Arguments ?? [];
        var unnamed = arguments.Where(a => a is { Name: null, Value.Data: AppResource }).Select(a => a.Value).ToList();
        var hasUser = image.UserVariable is not null;
        var password = Find("WithPassword", "password", hasUser ? 1 : 0) ?? FindSetting($"Parameters:{server.Name}-password");
        var user = hasUser ? Find("WithUserName", "userName", 0) : null;

        // Aspire gives MongoDB an administrator, which its image does not have by default.
        var defaultUser = image.Server == Server.MongoDb && password is not null ? "admin" : image.DefaultUser;
        return new(user ?? defaultUser, password ?? image.DefaultPassword);

        string? Find(string method, string parameter, int position) =>
            FindText(
                FindCall(server, method)?[0]
                    ?? arguments.FirstOrDefault(argument => argument.Name == parameter).Value
                    ?? unnamed.ElementAtOrDefault(position)
                    ?? Value.Null
            );
    }

    private static string? FindDatabase(AppResource resource) =>
        resource.Parent?.Calls.Find(call => call.Name == "AddDatabase" && call[0, "name"].Text == resource.Name) is { } added
            ? added[1, "databaseName"].Text ?? resource.Name
            : null;
}

using System.Text.RegularExpressions;
using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Represents the resources that an AppHost declares in run or publish mode. The interpreted program uses this object as its
/// <c>IDistributedApplicationBuilder</c>.
/// </summary>
internal sealed partial class AppModel : Instance, ILibrary
{
    private const int StepsOfResource = 4000;

    private readonly List<(Value Condition, Func<Value> Run)> _deferred = [];

    /// <summary>The resource whose deployment callback is currently running.</summary>
    private AppResource? _configured;

    public AppModel(AppHost host, Evaluation evaluation, HostConfiguration configuration, bool isPublished)
        : base("IDistributedApplicationBuilder")
    {
        (Host, Configuration, IsPublished) = (host, configuration, isPublished);
        Program = new(host.Source, evaluation, this);
    }

    public AppHost Host { get; }

    public HostConfiguration Configuration { get; }

    /// <summary>True in publish mode; false in run mode.</summary>
    public bool IsPublished { get; }

    /// <summary>True if the program has queried the execution mode or configured how a resource is published.</summary>
    public bool MindsPublishing { get; set; }

    public Interpreter Program { get; }

    public Evaluation Evaluation => Program.Evaluation;

    /// <summary>The resources, in the order in which they were added.</summary>
    public List<AppResource> Resources { get; } = [];

    public Value ExecutionContext =>
        With(
            ("IsPublishMode", IsPublished),
            ("IsRunMode", !IsPublished),
            ("Operation", new(new StaticName(IsPublished ? "Publish" : "Run")))
        );

    /// <summary>Evaluates the program, and then the callbacks that Aspire calls when the model is complete.</summary>
    public void Build()
    {
        Evaluation.Try(null, () =>
        {
            Program.Run();
            _deferred.ToList().ForEach(step => Program.Branches.Choose(step.Condition, step.Run, () => Value.Null));
        });
        Evaluation.Budget.Resume();
        if (
            Host.Source.Types.FirstOrDefault(type =>
                type.BaseNames.Contains("InfrastructureResolver") && Redundancy().IsMatch(string.Concat(type.Parts))
            ) is
            { } resolver
        )
        {
            Resources
                .FindAll(r => r.Kind == ResourceKind.Cloud)
                .ForEach(r => r.UnknownReason = $"the effect of the resolver '{resolver.Name}' is not analyzed");
        }

        Host.Source.Errors.ForEach(at =>
            Evaluation.AddGap(at, "this is not valid C#, so the app model may be incomplete", GapKind.Error)
        );
    }

    public void Defer(AppResource about, Func<Value> step) =>
        _deferred.Add((Program.Branches.Condition is { } open && open != about.Condition ? open : true, step));

    /// <summary>
    /// Runs a callback that changes how a resource is deployed. If it calls code outside the scanned files, the result is
    /// unknown.
    /// </summary>
    public Value Configure(AppResource resource, MethodCall call, params Value[] handed)
    {
        _configured = resource;
        Program.Call(call[0], handed);
        _configured = null;
        return Value.Null;
    }

    public Value Settle(Value value) => Configuration.Settle(value);

    public Value? InvokeStatic(string type, MethodCall call) =>
        (type, call.Name) switch
        {
            ("DistributedApplication", "CreateBuilder") => new(this),
            ("ReferenceExpression", "Create") or ("BicepFunction", "Interpolate") => call[0],
            ("Environment", "GetEnvironmentVariable") => Configuration.Variable(call[0]),
            ("ParameterResourceBuilderExtensions", _) => Program.Unknown("it is generated"),
            _ when type.EndsWith("Extensions", StringComparison.Ordinal) && call[0].Data is AppModel or AppResource => (
                (Instance)call[0].Data!
            ).Invoke(call with { Arguments = [.. call.Arguments.Skip(1)] }),
            _ => null,
        };

    /// <summary>Handles a call that cannot be interpreted by reporting a gap if the call may change the model.</summary>
    public void Miss(Value receiver, MethodCall call)
    {
        if (
            receiver.Data is StaticName helper
            && helper.Last != "BicepFunction"
            && call.Values.Any(value => value.Data is Instance and not AppResource)
        )
        {
            _configured?.UnknownReason = $"the effect of '{helper.Last}' on it is unknown";
        }

        if (
            Changes().IsMatch(call.Name)
            || call.Values.Any(value =>
                value.Data is AppModel || (value.Data is Function function && Changes().IsMatch(function.Syntax.ToString()))
            )
            || (receiver.Data is AppModel && call.Name.StartsWith("Add", StringComparison.Ordinal))
        )
        {
            Evaluation.AddGap(call.At, $"the effect of '{call.Name}' on the app model is unknown", deploys: true);
        }
    }

    public override Value? Invoke(MethodCall call) =>
        call.Name switch
        {
            nameof(ExecutionContext) => AskForMode(),
            nameof(Configuration) => Configuration.Section("", Program),
            "Environment" => Answering(asked =>
                asked.Name switch
                {
                    "EnvironmentName" => Configuration.Environment,
                    "ApplicationName" => Host.Name,
                    "ContentRootPath" => ".",
                    ['I', 's', .. var name] => Configuration.Environment.Equals(
                        asked[0].Text ?? name,
                        StringComparison.OrdinalIgnoreCase
                    ),
                    _ => (Value?)null,
                }
            ),
            "AppHostDirectory" => ".",
            nameof(Resources) => new Collections(Program).ListOf(Resources.Select(resource => new Value(resource))),
            "CreateResourceBuilder" => Program.OnEach(call[0], one =>
                Find(one) is { } known ? new(known) : Program.UnknownOf(one)
            ),
            "AddResource" when call[0].Data is Instance own => new(AddOwn(own, call)),
            ['A', 'd', 'd', ..] when !call.IsRead => Add(call) is { } added ? new(added, call.At) : null,
            _ => null,
        };

    /// <summary>Returns the resource that a value is or names, or null.</summary>
    public AppResource? Find(Value value) =>
        value.Data as AppResource ?? (value.IsNull ? null : Resources.Find(r => r.Own == value.Data || r.Name == value.Text));

    /// <summary>
    /// Resolves a path in the AppHost against the scanned root. Returns null if it is unknown or outside the root.
    /// </summary>
    public string? PathOf(Value path) => path is { Unknown: null, Text: { } text } ? RootedPath.Resolve(Host.Folder, text) : null;

    /// <summary>Adds the resource for an <c>Add…</c> call. Returns null for an unknown method without a name argument.</summary>
    public AppResource? Add(MethodCall call)
    {
        var known = Integrations.Find(call.Name);
        if (known is null && call[0, "name"].Data is not string)
        {
            return null;
        }

        var isEnvironment = call.Name.EndsWith("Environment", StringComparison.Ordinal);
        var resource = Add(
            call[0, "name"].Or(call.Name[3..]),
            known ?? new(isEnvironment ? ResourceKind.Environment : ResourceKind.External) { Publisher = Publisher.Unknown },
            call.At!
        );
        if (known is null)
        {
            resource.UnknownReason = $"the integration '{call.Name}' is not supported";
            Evaluation.AddGap(call.At, $"the deployment of '{resource.Name}' is unknown, because '{call.Name}' is not supported");
        }

        ReadArguments(resource, call);
        return resource;
    }

    /// <summary>
    /// Adds a resource. Different branches may add the same name, in which case it is unknown which is deployed.
    /// </summary>
    public AppResource Add(Value name, Integration integration, SourcePosition at, AppResource? parent = null)
    {
        Evaluation.Budget.Spend(StepsOfResource);
        var text = Program.TextOf(name);
        var shown = NoName().Replace(Redaction.Text(Evaluation.Symbols.Shown(text.Text)), "-").Trim('-');
        var resource = new AppResource(
            this,
            shown.Length is 0 or > 64 ? $"resource-{Resources.Count + 1}" : shown,
            integration,
            at
        )
        {
            Parent = parent,
        };
        if (text.Unknown is { } doubt && integration.Kind != ResourceKind.Value)
        {
            Evaluation.AddGap(at, $"the name of a resource is unknown: {doubt.Reason}", deploys: resource.Condition is not null);
        }

        Resources.Add(resource);
        Provisioning.Prepare(resource);
        return resource;
    }

    private Value AskForMode()
    {
        MindsPublishing = true;
        return ExecutionContext;
    }

    [GeneratedRegex(@"\b(WithReplicas|ReplicaAnnotation|WithReference|AddProject|AddContainer|MinReplicas|Replicas)\b")]
    private static partial Regex Changes();

    [GeneratedRegex("Zone|HighAvailability|Sku|Replica")]
    private static partial Regex Redundancy();

    [GeneratedRegex("[^A-Za-z0-9_]+")]
    private static partial Regex NoName();

    private void ReadArguments(AppResource resource, MethodCall call)
    {
        switch (call.Name)
        {
            case "AddParameter" or "AddParameterFromConfiguration":
                resource.Given = ReadParameterValue(resource, call);
                break;
            case "AddConnectionString" when !call.Callback.IsNull:
                Program.Call(call.Callback, resource.Given = new BaseLibrary(Program, this).TextBuilder());
                break;
            case "AddConnectionString":
                // A connection string for the developer's machine does not indicate the deployed value.
                var text =
                    call[1].Text?.AsSpan().ContainsAny("=:") == true
                        ? call[1]
                        : Configuration.Find(ConfigurationKey.ConnectionStrings + resource.Name);
                resource.Given = SettingFactory
                    .Create("Url", Evaluation.Symbols.Shown(text.Text), [])
                    .Endpoints.Any(e => !SingleHost.IsLocal(e.Host))
                    ? text
                    : Value.Null;
                break;
            case "AddExternalService":
                resource.Given = Program.TextOf(call[1]) is { Unknown: null } url ? url : Value.Null;
                break;
            case "AddContainer":
                resource.Image = call[1, "image"];
                break;
            case "AddDockerfile":
                resource.Invoke(call with { Name = "WithDockerfile", Arguments = [.. call.Arguments.Skip(1)] });
                break;
            case "AddBicepTemplate" or "AddAWSCloudFormationTemplate":
                resource.Path = PathOf(call[1]);
                break;
            case var _ when resource.Kind == ResourceKind.DaprComponent:
                resource.Integration = resource.Integration with { Type = call[1, "type"].Text ?? resource.Integration.Type };
                resource.Path = PathOf((call.Values.LastOrDefault()?.Data as Instance)?["LocalPath"] ?? Value.Null);
                break;
            case var _ when resource.Kind == ResourceKind.Project:
                resource.Path = call.TypeArguments is [var project]
                    ? Host.ProjectNamed(project.Last)
                    : Host.ProjectAt(PathOf(call[1, "projectPath"]));
                if (resource.Path is null)
                {
                    Evaluation.AddGap(call.At, $"the project of '{resource.Name}' is not in the scanned files");
                }

                if (call.Name == "AddAzureFunctionsProject")
                {
                    Defer(resource, () => WithHostStorage(resource));
                }

                break;
        }
    }

    private Value ReadParameterValue(AppResource resource, MethodCall call)
    {
        var argument = call[1, "value"].Data is Function ? Program.Call(call[1]) : call[1, "value"];
        var isSecret = call
            .Arguments.Index()
            .Any(a =>
                a.Item.Value.Data is true
                && (a.Item.Name == "secret" || (a.Item.Name is null && (a.Index != 2 || call.Name != "AddParameter")))
            );
        if (isSecret)
        {
            return Program.Unknown($"the parameter '{resource.Name}' is secret");
        }

        return call.Name == "AddParameter" && argument.Data is string
            ? argument
            : Configuration.Find(argument.Data as string ?? "Parameters:" + resource.Name);
    }

    /// <summary>Assigns a shared storage account to an Azure Functions project that has no host storage.</summary>
    private Value WithHostStorage(AppResource functions) =>
        !functions.Environment[ResourceCalls.HostStorage].IsNull
            ? Value.Null
            : functions.Invoke(
                new(
                    nameof(WithHostStorage),
                    functions.At,
                    (null, new(Find("funcstorage") ?? Add(new("AddAzureStorage", functions.At, (null, "funcstorage")))))
                )
            )!;

    /// <summary>
    /// Adds a resource object that was passed to <c>AddResource</c>. <c>WithImage</c> later makes it a container.
    /// </summary>
    private AppResource AddOwn(Instance own, MethodCall call)
    {
        var isChild = own.IsA("IResourceWithParent") == true && own.IsA("ContainerResource") != true;
        var parent = isChild
            ? own.Arguments.Where(a => a.Data is Instance).Select(Find).FirstOrDefault(r => r is not null)
            : null;
        var kind = GetCustomResourceKind(own);
        var resource = Add(own.Arguments.FirstOrDefault(a => a.Data is string, own.Type), new(kind), call.At!, parent);
        (resource.Own, own.Members["Name"]) = (own, resource.Name);
        resource.Given = kind == ResourceKind.Value ? Program.Unknown("it is computed when the AppHost runs") : Value.Null;
        return resource;
    }

    private static ResourceKind GetCustomResourceKind(Instance instance)
    {
        if (instance.IsA("ExecutableResource") == true)
        {
            return ResourceKind.Executable;
        }

        return instance.IsA("ParameterResource") == true ? ResourceKind.Value : ResourceKind.External;
    }
}

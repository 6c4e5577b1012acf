using System.Text.RegularExpressions;
using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Represents the resources that an AppHost declares in run or publish mode. The interpreted program uses this object as its
/// <c>IDistributedApplicationBuilder</c>.
/// </summary>
internal sealed partial class AppModel : InterpretedObject, ILibraryEmulator
{
    private const int BudgetStepsPerResource = 4000;

    private readonly List<(Value Condition, Func<Value> Run)> _deferred = [];

    /// <summary>The resource whose deployment callback is currently running.</summary>
    private AppResource? _resourceBeingConfigured;

    public AppModel(AppHost host, EvaluationContext evaluation, AppHostConfiguration configuration, bool isPublished)
        : base("IDistributedApplicationBuilder")
    {
        (Host, Configuration, IsPublishMode) = (host, configuration, isPublished);
        Interpreter = new(host.Source, evaluation, this);
    }

    public AppHost Host { get; }

    public AppHostConfiguration Configuration { get; }

    /// <summary>True in publish mode; false in run mode.</summary>
    public bool IsPublishMode { get; }

    /// <summary>True if the program has queried the execution mode or configured how a resource is published.</summary>
    public bool IsPublishAware { get; set; }

    public CSharpInterpreter Interpreter { get; }

    public EvaluationContext Evaluation => Interpreter.Evaluation;

    /// <summary>The resources, in the order in which they were added.</summary>
    public List<AppResource> Resources { get; } = [];

    public Value ExecutionContext =>
        FromMembers(
            ("IsPublishMode", IsPublishMode),
            ("IsRunMode", !IsPublishMode),
            ("Operation", new(new StaticSymbolName(IsPublishMode ? "Publish" : "Run")))
        );

    /// <summary>Evaluates the program, and then the callbacks that Aspire calls when the model is complete.</summary>
    public void Build()
    {
        Evaluation.RunIsolated(null, () =>
        {
            Interpreter.Run();
            _deferred
                .ToList()
                .ForEach(step => Interpreter.Branches.EvaluateConditional(step.Condition, step.Run, () => Value.Null));
        });
        Evaluation.Budget.Resume();
        // A custom InfrastructureResolver can change the redundancy settings of any Azure resource.
        var resolver = Host.Source.Types.FirstOrDefault(type =>
            type.AllBaseTypeNames.Contains("InfrastructureResolver")
            && GetRedundancySettingRegex().IsMatch(string.Concat(type.Declarations))
        );
        if (resolver is not null)
        {
            Resources
                .FindAll(r => r.Kind == ResourceKind.Cloud)
                .ForEach(r => r.UnknownReason = $"the effect of the resolver '{resolver.Name}' is not analyzed");
        }

        Host.Source.SyntaxErrorPositions.ForEach(at =>
            Evaluation.AddGap(at, "this is not valid C#, so the app model may be incomplete", GapKind.Error)
        );
    }

    public void Defer(AppResource resource, Func<Value> step) =>
        _deferred.Add(
            (Interpreter.Branches.CurrentCondition is { } condition && condition != resource.Condition ? condition : true, step)
        );

    /// <summary>
    /// Runs a callback that changes how a resource is deployed. If it calls code outside the scanned files, the result is
    /// unknown.
    /// </summary>
    public Value RunConfigurationCallback(AppResource resource, InterpretedCall call, params Value[] arguments)
    {
        _resourceBeingConfigured = resource;
        Interpreter.CallFunction(call[0], arguments);
        _resourceBeingConfigured = null;
        return Value.Null;
    }

    public Value ResolveUnsetSetting(Value value) => Configuration.ResolveUnsetSetting(value);

    public Value? InvokeStatic(string type, InterpretedCall call) =>
        (type, call.Name) switch
        {
            ("DistributedApplication", "CreateBuilder") => new(this),
            ("ReferenceExpression", "Create") or ("BicepFunction", "Interpolate") => call[0],
            ("Environment", "GetEnvironmentVariable") => Configuration.GetEnvironmentVariable(call[0]),
            ("ParameterResourceBuilderExtensions", _) => Interpreter.CreateUnknown("it is generated"),
            _ when type.EndsWith("Extensions", StringComparison.Ordinal) && call[0].Data is AppModel or AppResource => (
                (InterpretedObject)call[0].Data!
            ).Invoke(call with { Arguments = [.. call.Arguments.Skip(1)] }),
            _ => null,
        };

    /// <summary>Handles a call that cannot be interpreted by reporting a gap if the call may change the model.</summary>
    public void OnUnresolvedCall(Value receiver, InterpretedCall call)
    {
        if (
            receiver.Data is StaticSymbolName helper
            && helper.SimpleName != "BicepFunction"
            && call.ArgumentValues.Any(value => value.Data is InterpretedObject and not AppResource)
        )
        {
            _resourceBeingConfigured?.UnknownReason = $"the effect of '{helper.SimpleName}' on it is unknown";
        }

        if (MayChangeModel(receiver, call))
        {
            Evaluation.AddGap(call.At, $"the effect of '{call.Name}' on the app model is unknown", mayDeployResources: true);
        }
    }

    private static bool MayChangeModel(Value receiver, InterpretedCall call)
    {
        if (GetModelChangingApiRegex().IsMatch(call.Name))
        {
            return true;
        }

        if (call.ArgumentValues.Any(value => value.Data is AppModel || IsModelChangingFunction(value)))
        {
            return true;
        }

        return receiver.Data is AppModel && call.Name.StartsWith("Add", StringComparison.Ordinal);

        static bool IsModelChangingFunction(Value value) =>
            value.Data is InterpretedFunction function && GetModelChangingApiRegex().IsMatch(function.Syntax.ToString());
    }

    public override Value? Invoke(InterpretedCall call) =>
        call.Name switch
        {
            nameof(ExecutionContext) => QueryExecutionContext(),
            nameof(Configuration) => Configuration.GetSection("", Interpreter),
            "Environment" => FromCallHandler(environmentCall =>
                environmentCall.Name switch
                {
                    "EnvironmentName" => Configuration.Environment,
                    "ApplicationName" => Host.Name,
                    "ContentRootPath" => ".",
                    ['I', 's', .. var name] => Configuration.Environment.Equals(
                        environmentCall[0].Text ?? name,
                        StringComparison.OrdinalIgnoreCase
                    ),
                    _ => (Value?)null,
                }
            ),
            "AppHostDirectory" => ".",
            nameof(Resources) => new CollectionEmulator(Interpreter).CreateList(
                Resources.Select(resource => new Value(resource))
            ),
            "CreateResourceBuilder" => Interpreter.MapAlternatives(call[0], alternative =>
                FindResource(alternative) is { } resource ? new(resource) : Interpreter.CreateUnknownFrom(alternative)
            ),
            "AddResource" when call[0].Data is InterpretedObject customInstance => new(AddCustomResource(customInstance, call)),
            ['A', 'd', 'd', ..] when !call.IsPropertyRead => AddResource(call) is { } added ? new(added, call.At) : null,
            _ => null,
        };

    /// <summary>Returns the resource that a value is or names, or null.</summary>
    public AppResource? FindResource(Value value) =>
        value.Data as AppResource
        ?? (value.IsNull ? null : Resources.Find(r => r.CustomInstance == value.Data || r.Name == value.Text));

    /// <summary>
    /// Resolves a path in the AppHost against the scanned root. Returns null if it is unknown or outside the root.
    /// </summary>
    public string? ResolvePath(Value path) =>
        path is { Unknown: null, Text: { } text } ? Evaluation.Files.Resolve(Host.Folder, text, path.At) : null;

    /// <summary>Adds the resource for an <c>Add…</c> call. Returns null for an unknown method without a name argument.</summary>
    public AppResource? AddResource(InterpretedCall call)
    {
        var knownIntegration = HostingIntegrations.Find(call.Name);
        if (knownIntegration is null && call[0, "name"].Data is not string)
        {
            return null;
        }

        var isEnvironment = call.Name.EndsWith("Environment", StringComparison.Ordinal);
        var resource = AddResource(
            call[0, "name"].DefaultIfNull(call.Name[3..]),
            knownIntegration
                ?? new(isEnvironment ? ResourceKind.Environment : ResourceKind.External) { Publisher = AspirePublisher.Unknown },
            call.At!
        );
        if (knownIntegration is null)
        {
            resource.UnknownReason = $"the integration '{call.Name}' is not supported";
            Evaluation.AddGap(call.At, $"the deployment of '{resource.Name}' is unknown, because '{call.Name}' is not supported");
        }

        resource.Calls.Add(call);
        ReadArguments(resource, call);
        return resource;
    }

    /// <summary>Returns a unique name such as "unnamed-line-12" for a resource whose name could not be evaluated.</summary>
    private string CreateNameFromLocation(SourcePosition at)
    {
        var name = $"unnamed-line-{at.Line}";
        return Resources.Any(resource => resource.Name == name) ? $"{name}-{Resources.Count}" : name;
    }

    /// <summary>
    /// Adds a resource. Different branches may add the same name, in which case it is unknown which is deployed.
    /// </summary>
    public AppResource AddResource(Value name, HostingIntegration integration, SourcePosition at, AppResource? parent = null)
    {
        Evaluation.Budget.Spend(BudgetStepsPerResource);
        var text = Interpreter.ConvertToText(name);
        var displayName = GetInvalidNameCharactersRegex()
            .Replace(Redaction.RedactText(Evaluation.Symbols.GetDisplayName(text.Text)), "-")
            .Trim('-');
        var resource = new AppResource(
            this,
            displayName.Length is 0 or > 64 ? CreateNameFromLocation(at) : displayName,
            integration,
            at
        )
        {
            Parent = parent,
        };
        if (text.Unknown is { } unknown && integration.Kind != ResourceKind.Value)
        {
            Evaluation.AddGap(
                at,
                $"the name of a resource is unknown: {unknown.Reason}",
                mayDeployResources: resource.Condition is not null
            );
        }

        Resources.Add(resource);
        AzureProvisioning.InitializeInfrastructure(resource, this);
        return resource;
    }

    private Value QueryExecutionContext()
    {
        IsPublishAware = true;
        return ExecutionContext;
    }

    [GeneratedRegex(@"\b(WithReplicas|ReplicaAnnotation|WithReference|AddProject|AddContainer|MinReplicas|Replicas)\b")]
    private static partial Regex GetModelChangingApiRegex();

    [GeneratedRegex("Zone|HighAvailability|Sku|Replica")]
    private static partial Regex GetRedundancySettingRegex();

    [GeneratedRegex("[^A-Za-z0-9_]+")]
    private static partial Regex GetInvalidNameCharactersRegex();

    private void ReadArguments(AppResource resource, InterpretedCall call)
    {
        switch (call.Name)
        {
            case "AddParameter" or "AddParameterFromConfiguration":
                resource.Given = ReadParameterValue(resource, call);
                break;
            case "AddConnectionString" when !call.Callback.IsNull:
                Interpreter.CallFunction(
                    call.Callback,
                    resource.Given = new BaseClassLibraryEmulator(Interpreter, this).CreateStringBuilder()
                );
                break;
            case "AddConnectionString":
                // A connection string for the developer's machine does not indicate the deployed value.
                var text =
                    call[1].Text?.AsSpan().ContainsAny("=:") == true
                        ? call[1]
                        : Configuration.GetValue(ConfigurationKey.ConnectionStringsPrefix + resource.Name);
                var endpoints = SettingFactory.Create("Url", Evaluation.Symbols.GetDisplayName(text.Text), []).Endpoints;
                var hasRemoteHost = endpoints.Any(e => !SingleHostChecks.IsLocalOrPlaceholder(e.Host));
                resource.Given = hasRemoteHost ? text : Value.Null;
                break;
            case "AddExternalService":
                resource.Given = Interpreter.ConvertToText(call[1]) is { Unknown: null } url ? url : Value.Null;
                break;
            case "AddContainer":
                resource.Image = call[1, "image"];
                break;
            case "AddDockerfile":
                resource.Invoke(call with { Name = "WithDockerfile", Arguments = [.. call.Arguments.Skip(1)] });
                break;
            case "AddBicepTemplate" or "AddAWSCloudFormationTemplate":
                resource.Path = ResolvePath(call[1]);
                break;
            case var _ when resource.Kind == ResourceKind.DaprComponent:
                resource.Integration = resource.Integration with { Type = call[1, "type"].Text ?? resource.Integration.Type };
                resource.Path = ResolvePath(
                    (call.ArgumentValues.LastOrDefault()?.Data as InterpretedObject)?["LocalPath"] ?? Value.Null
                );
                break;
            case var _ when resource.Kind == ResourceKind.Project:
                resource.Path = call.TypeArguments is [var project]
                    ? Host.FindProjectByTypeName(project.SimpleName)
                    : Host.FindProjectAt(ResolvePath(call[1, "projectPath"]));
                if (resource.Path is null)
                {
                    Evaluation.AddGap(call.At, $"the project of '{resource.Name}' is not in the scanned files");
                }

                break;
        }

        if (call.Name is "AddAzureFunctionsProject" or "AddAzureFunctionsApp")
        {
            Defer(resource, () => WithHostStorage(resource));
        }
    }

    private Value ReadParameterValue(AppResource resource, InterpretedCall call)
    {
        var argument = call[1, "value"].Data is InterpretedFunction ? Interpreter.CallFunction(call[1]) : call[1, "value"];
        var isSecret = call.Arguments.Index().Any(a => a.Item.Value.Data is true && IsSecretFlag(a.Item.Name, a.Index));
        var key = call.Name != "AddParameter" && argument.Data is string name ? name : "Parameters:" + resource.Name;
        var isLiteral = call.Name == "AddParameter" && argument.Data is string;
        if (isSecret)
        {
            Evaluation.DeclaredSecrets?.Add(() =>
                isLiteral ? argument with { At = argument.At ?? call.At } : Configuration.GetValue(key)
            );
            return Interpreter.CreateUnknown($"the parameter '{resource.Name}' is secret");
        }

        return isLiteral ? argument : Configuration.GetValue(key);

        bool IsSecretFlag(string? argumentName, int position)
        {
            if (argumentName is not null)
            {
                return argumentName == "secret";
            }

            // The third positional argument of AddParameter is publishValueAsDefault, not secret.
            return position != 2 || call.Name != "AddParameter";
        }
    }

    /// <summary>Assigns a shared storage account to an Azure Functions app that has no host storage.</summary>
    private Value WithHostStorage(AppResource functions)
    {
        if (!functions.Environment[ResourceBuilderCallHandler.HostStorageVariableName].IsNull)
        {
            return Value.Null;
        }

        var storage = FindResource("funcstorage") ?? AddResource(new("AddAzureStorage", functions.At, (null, "funcstorage")));
        var call = new InterpretedCall(nameof(WithHostStorage), functions.At, (null, new(storage)));
        return functions.Invoke(call)!;
    }

    /// <summary>
    /// Adds a resource object that was passed to <c>AddResource</c>. <c>WithImage</c> later makes it a container.
    /// </summary>
    private AppResource AddCustomResource(InterpretedObject instance, InterpretedCall call)
    {
        var isChild = instance.IsOfType("IResourceWithParent") == true && instance.IsOfType("ContainerResource") != true;
        var parent = isChild
            ? instance
                .ConstructorArguments.Where(a => a.Data is InterpretedObject)
                .Select(FindResource)
                .FirstOrDefault(r => r is not null)
            : null;
        var kind = GetCustomResourceKind(instance);
        var resource = AddResource(
            instance.ConstructorArguments.FirstOrDefault(a => a.Data is string, instance.Type),
            new(kind),
            call.At!,
            parent
        );
        (resource.CustomInstance, instance.Members["Name"]) = (instance, resource.Name);
        resource.Given =
            kind == ResourceKind.Value ? Interpreter.CreateUnknown("it is computed when the AppHost runs") : Value.Null;
        return resource;
    }

    private static ResourceKind GetCustomResourceKind(InterpretedObject instance)
    {
        if (instance.IsOfType("ExecutableResource") == true)
        {
            return ResourceKind.Executable;
        }

        return instance.IsOfType("ParameterResource") == true ? ResourceKind.Value : ResourceKind.External;
    }
}

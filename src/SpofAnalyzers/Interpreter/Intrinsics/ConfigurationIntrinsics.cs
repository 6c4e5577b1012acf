namespace SpofAnalyzers.Interpreter;

/// <summary>Models Microsoft.Extensions.Configuration, environment variables and the host environment.</summary>
internal sealed class ConfigurationIntrinsics : IIntrinsic
{
    /// <summary>The configuration key that represents the name of the host environment.</summary>
    public const string EnvironmentKey = "ASPNETCORE_ENVIRONMENT";

    public static bool IsConfiguration(ClosedType? type) =>
        type is { IsSource: false }
        && (type.Name == "ConfigurationManager" || ConfigurationApi.RootInterfaceNames.Contains(type.Name));

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind is CallKind.Set or CallKind.Subscription)
        {
            RecordAssignment(call, scope);
            return null;
        }

        if (call.Receiver is Setting setting && EvaluateOnSetting(setting, call, scope) is { } result)
        {
            return scope.Graph.Heap.AssignedSettings.Apply(result);
        }

        return call.Name switch
        {
            "Configuration" when call.Kind == CallKind.Get && (!call.IsBound || IsConfiguration(call.ResultType)) => Setting.Root,
            "Build" when IsConfiguration(call.ResultType) => Setting.Root,
            "GetEnvironmentVariable" => call[0]
                .Map(name => name.AsString is { } key ? new Setting(key) { IsEnvironmentVariable = true } : Value.Unknown),
            "IsDevelopment" when call.Arguments.IsEmpty => Value.False,
            "IsProduction" or "IsStaging" when call.Arguments.IsEmpty => TestEnvironment(call.Name.Substring("Is".Length)),
            "IsEnvironment" when call[0].AsString is { } name => TestEnvironment(name),
            "IsEnabledAsync" when IsFeatureManager(call.ReceiverType) && call[0].AsString is { } flag => TestFeature(flag),
            "EnvironmentName" when call.Kind == CallKind.Get => new Setting(EnvironmentKey),
            _ => null,
        };
    }

    private static void RecordAssignment(EvaluatedCall call, CallScope scope)
    {
        if (
            scope.IsStartup
            && call is { Name: EvaluatedCall.IndexerName, Receiver: Setting section }
            && call[0].AsString is { } key
        )
        {
            // The binder may convert a constant text to any type.
            var value = call[1] is Constant ? Value.Unknown : call[1];
            scope.Graph.Heap.AssignedSettings.Add(section.GetChild(key), value, scope.FullCondition);
        }
    }

    private static bool IsFeatureManager(ClosedType? type) =>
        type is { IsSource: false, Name: "IFeatureManager" or "IFeatureManagerSnapshot" or "IVariantFeatureManager" };

    /// <summary>
    /// Evaluates a feature flag. A flag can be enabled without a deployment, so a dependency behind a disabled flag is still
    /// reported, with unknown strength.
    /// </summary>
    private static SymbolicBoolean TestFeature(string flag)
    {
        var setting = new Setting("FeatureManagement:" + flag);
        var isTurnedOn = Condition.CreateEqualityTest(
            new(VariableKind.Choice, setting.Key, "it is behind a feature flag that is turned off")
        );
        return new(setting.CreateValueTest("false").Not().Or(isTurnedOn), setting.CreateValueTest("true").Not());
    }

    private static Value TestEnvironment(string name) =>
        FactOptions.DevelopmentEnvironments.Contains(name, StringComparer.OrdinalIgnoreCase)
            ? Value.False
            : SymbolicBoolean.From(Condition.CreateSettingTest(EnvironmentKey, name));

    private static Value GetChild(Setting section, Value name, bool isSection = false) =>
        name.Map(option =>
            ValueOperators.FormatConstant(option) is { } key
                ? section.GetChild(key) with
                {
                    IsSection = isSection,
                }
                : Value.Unknown
        );

    private static Value? EvaluateOnSetting(Setting setting, EvaluatedCall call, CallScope scope) =>
        call.Name switch
        {
            "GetSection" or "GetRequiredSection" => GetChild(setting, call[0], isSection: true),
            EvaluatedCall.IndexerName when call.ReceiverType is not { IsScalar: true } => GetChild(setting, call[0]),
            "GetConnectionString" => GetChild(setting.GetChild("ConnectionStrings"), call[0]),
            "GetValue" => EvaluateGetValue(setting, call),
            "Value" => setting with { IsSection = false },
            "Get" => EvaluateGet(setting, call, scope),
            "Bind" => EvaluateBind(setting, call, scope),
            "First" or "FirstOrDefault" or "Single" when call.Arguments.IsEmpty => setting.GetChild("0"),
            _ => null,
        };

    private static Value EvaluateGetValue(Setting section, EvaluatedCall call)
    {
        var offset = call[0] is TypeValue ? 1 : 0;
        var fallback = call[offset + 1];
        var hasDefault = fallback is Constant { Content: not (null or false) } or EnumMember;
        var isNullable = call.TypeArguments.FirstOrDefault()?.Name == nameof(Nullable);
        return GetChild(section, call[offset])
            .Map(value => value is Setting setting ? setting with { IsNullable = isNullable } : value)
            .Map(value => hasDefault && value is Setting setting ? setting.WithDefault(fallback) : value);
    }

    private static Value EvaluateGet(Setting section, EvaluatedCall call, CallScope scope)
    {
        var type = call.TypeArguments.FirstOrDefault() ?? (call[0] as TypeValue)?.Type;
        if (type is null || type.IsScalar || type.IsSystem)
        {
            return section with { IsSection = false };
        }

        var bound = scope.Graph.Heap.GetBoundObject(type, section);
        if (section.Key.Length == 0 || !HasOtherDefaults(call.Syntax))
        {
            return bound;
        }

        var isMissing = section.CreateValueTest("");
        return Union.Create([new(bound, isMissing.Not()), new(Value.Null, isMissing)]);
    }

    /// <summary>Returns true if the code replaces a missing section with an object whose values differ from those of its class.</summary>
    private static bool HasOtherDefaults(SyntaxNode read) =>
        read.Parent is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression, Right: var fallback }
        && fallback
            is not (
                ThrowExpressionSyntax
                or BaseObjectCreationExpressionSyntax { Initializer: null, ArgumentList.Arguments: [] }
            );

    private static Value EvaluateBind(Setting root, EvaluatedCall call, CallScope scope)
    {
        var section = call[0].AsString is null ? root : GetChild(root, call[0], isSection: true);
        if (section is Setting bound && call.ArgumentValues.OfType<Instance>().FirstOrDefault() is { } target)
        {
            scope.Graph.Heap.BindConfigurationSection(target, bound);
        }

        return Value.Unknown;
    }
}

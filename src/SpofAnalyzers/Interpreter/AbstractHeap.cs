namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Models the fields and auto-properties of classes that are declared in source. The analysis does not evaluate method bodies
/// in the order in which they run, so a member that can change after startup is never assumed to keep a value.
/// </summary>
internal sealed class AbstractHeap(CallGraph graph)
{
    private readonly Dictionary<(ClosedType, Setting), Instance> _boundObjects = [];
    private const string SingletonInitializationReason = "it is used only when a singleton is created";

    private readonly Dictionary<ClosedType, Instance> _statics = [];
    private readonly HashSet<SyntaxNode> _startupWrites = [];

    public AssignedSettings AssignedSettings { get; } = new();

    /// <summary>Returns a parameter of a primary constructor, which the class captures like a field.</summary>
    public static Value ReadPrimaryConstructorParameter(Value receiver, IParameterSymbol parameter) =>
        (receiver as Instance)?.FindMember(GetMemberKey(parameter)) ?? Value.Unknown;

    public void WritePrimaryConstructorParameter(Instance instance, IParameterSymbol parameter, Value value)
    {
        graph.Dispatcher.Delegates.Add(parameter.Name, value);
        instance.Members[GetMemberKey(parameter)] = value;
    }

    /// <summary>Binds a configuration section to an object. Values that the object already has become defaults.</summary>
    public Value BindConfigurationSection(Instance instance, Setting section)
    {
        if (instance.Section is null && !instance.IsPlaceholder)
        {
            instance.Section = section;

            // Only properties are bound. The keys of fields contain a dot.
            var propertyNames = instance.Members.Keys.Where(name => !name.Contains('.')).ToList();
            foreach (var name in propertyNames)
            {
                var setting = instance.Type?.Symbol.GetMembers(name) is [IPropertySymbol property]
                    ? section.GetChild(property)
                    : section.GetChild(name);
                instance.Members[name] = instance.Members[name].Map(value => OverrideWithSetting(value, setting));
            }
        }

        return instance;
    }

    /// <summary>Returns the object that holds the static members of a type.</summary>
    public Instance GetStatics(ClosedType type) =>
        _statics.GetOrAdd(type, _ => new(type) { IsSingleton = true, IsPinned = true });

    /// <summary>
    /// Returns the value of a member. If other code may change the member, the result includes an unknown value.
    /// </summary>
    /// <param name="instance">The object.</param>
    /// <param name="member">A field, event or auto-property.</param>
    /// <param name="owner">The closed type that declares the member.</param>
    /// <param name="scope">The scope of the code that reads the member.</param>
    public Value Read(Instance instance, ISymbol member, ClosedType owner, CallScope scope)
    {
        member = (member as IFieldSymbol)?.AssociatedSymbol ?? member;
        if (member.IsStatic)
        {
            RunStaticConstructor(owner, scope);
        }

        var stored = instance.FindMember(GetMemberKey(member)) ?? Value.Unassigned;
        var value = stored.Map(option => option == Value.Unassigned ? ReadInitialValue(instance, member, owner, scope) : option);
        var holdsSettingOrClient = value is Union union
            ? union.Alternatives.Any(option => IsSettingOrClient(option.Value))
            : IsSettingOrClient(value);
        if (value.IsUnknown || holdsSettingOrClient)
        {
            return value;
        }

        return CanChange(instance, member, value, scope) ? Union.Create(value, Value.Unknown) : value;
    }

    public void Write(Instance instance, ISymbol member, EvaluatedCall call, CallScope scope)
    {
        member = (member as IFieldSymbol)?.AssociatedSymbol ?? member;
        if (scope.IsStartup && call.Syntax.Parent is { } assignment)
        {
            _startupWrites.Add(assignment);
        }

        graph.Dispatcher.Delegates.Add(member.Name, call.Arguments.Last().Value);
        Write(instance, GetMemberKey(member), call, scope);
    }

    /// <summary>
    /// Assigns a member. The old value is replaced only if the assignment certainly runs before any read, as in an object
    /// initializer or a constructor. Otherwise both values remain possible.
    /// </summary>
    public static void Write(Instance instance, string key, EvaluatedCall call, CallScope scope)
    {
        if (instance.IsPlaceholder)
        {
            return;
        }

        var value = call.Arguments.Last().Value;
        var old = instance.FindMember(key) ?? Value.Unassigned;
        var context = scope.Node.Context;
        var isConstructing =
            instance.Equals(context?.This)
            && context!.Body.Method?.MethodKind is MethodKind.Constructor or MethodKind.StaticConstructor;
        if (call.Syntax.Parent?.Parent is InitializerExpressionSyntax)
        {
            instance.Members[key] = value;
        }
        else if (scope.IsStartup)
        {
            instance.Members[key] = AssignAtStartup(instance, key, old, value, scope);
        }
        else if ((isConstructing || instance.Creator == scope.Node) && !scope.IsConditional)
        {
            instance.Members[key] = value;
        }
        else
        {
            instance.Members[key] = Union.Create([new(value, scope.Condition), new(old, Condition.True)]);
        }
    }

    /// <summary>
    /// Returns the value of a member after an assignment in startup code. One abstract object can stand for thousands, as in seed
    /// data. Each assignment adds to the conditions of all earlier values, so their sizes and their number are limited.
    /// </summary>
    private static Value AssignAtStartup(Instance instance, string key, Value old, Value value, CallScope scope)
    {
        instance.ConditionalAssignmentCounts.TryGetValue(key, out var count);
        if (count >= InterpreterLimits.MaxConditionalAssignments)
        {
            var possible = old.GetAlternatives().Concat(value.GetAlternatives());
            var undecided = possible.Select(option => option with { Condition = Condition.TooComplex });
            return Union.Create(undecided.Prepend(new(Value.Unknown, Condition.True)));
        }

        var condition = ContextWidening.WidenIfLarge(scope.FullCondition.Assume(instance.CreationCondition));
        instance.ConditionalAssignmentCounts[key] = condition.IsTrue ? 0 : count + 1;

        // Different conditions can be widened to the same one, so an assignment under it may not replace an earlier one.
        var replacesOld = condition.IsWidened ? condition.GetCertainSettings() : condition;
        var alternatives = Union.Create([new(value, condition), new(old, replacesOld.Not())]).GetAlternatives();
        return Union.Create(
            alternatives.Select(option => option with { Condition = ContextWidening.WidenIfLarge(option.Condition) })
        );
    }

    /// <summary>
    /// Returns the storage key. Fields include their type's name, because a derived class can reuse a private name.
    /// </summary>
    private static string GetMemberKey(ISymbol member) =>
        member is IPropertySymbol ? member.Name : $"{member.ContainingType.Name}.{member.Name}";

    private static bool IsSettingOrClient(Value value) => value is Setting or Instance { Connection: not null };

    private Value OverrideWithSetting(Value initial, Setting setting) =>
        AssignedSettings.Apply(setting).Map(value => value == setting ? UseAsDefault(initial, setting) : value);

    private Value UseAsDefault(Value initial, Setting setting) =>
        initial switch
        {
            Instance { Type.IsSource: true } nested => BindConfigurationSection(nested, setting with { IsSection = true }),
            Constant { Content: not (null or "" or false) } or EnumMember => setting.WithDefault(initial),
            _ => setting,
        };

    private Value ReadInitialValue(Instance instance, ISymbol member, ClosedType owner, CallScope scope)
    {
        var initial = EvaluateInitializer(instance, member, owner, scope);
        if (instance.Section is { } section && member is IPropertySymbol { DeclaredAccessibility: Accessibility.Public } bound)
        {
            return OverrideWithSetting(initial, section.GetChild(bound));
        }

        if (initial.IsUnknown && member is IPropertySymbol property && instance.Connection is not null)
        {
            // Entity Framework Core assigns the DbSet properties of a context.
            var type = graph.Types.Close(property.Type, owner.Bindings);
            return type?.Name == "DbSet" ? instance.Connection.GetClient(type) : initial;
        }

        return initial;
    }

    private Value EvaluateInitializer(Instance instance, ISymbol member, ClosedType owner, CallScope scope)
    {
        if (instance.IsPlaceholder && IsAssignedAnywhere(member))
        {
            return Value.Unknown;
        }

        if (graph.Program.GetBody(member) is not { } initializer)
        {
            // A positional property of a record has the value of its parameter.
            return instance.FindMember($"{member.ContainingType.Name}.{member.Name}") ?? Value.Unknown;
        }

        var result = RunInitialization(new(initializer, instance, owner.Bindings, ValueList<Value>.Empty), instance, scope);
        return result is AbortedResult || result == Value.Null ? Value.Unknown : result;
    }

    /// <summary>Evaluates the static constructor of a type, if it has one.</summary>
    public void RunStaticConstructor(ClosedType owner, CallScope scope)
    {
        if (owner.StaticConstructor is { } constructor && graph.Program.GetBody(constructor) is { } body)
        {
            var statics = GetStatics(owner);
            RunInitialization(new(body, statics, owner.Bindings, ValueList<Value>.Empty), statics, scope);
        }
    }

    private Value RunInitialization(CallingContext context, Instance instance, CallScope scope)
    {
        // An initializer does not really run at the read that triggers its evaluation, so the catch clauses there do not apply.
        var detached = scope with { StartupCondition = null, Point = null, Mode = CallMode.Callback, IsFilter = false };
        detached = instance.IsSingleton
            ? detached.WithMaxStrength(CallDependencyStrength.Start, SingletonInitializationReason)
            : detached;
        return graph.RunWithObjectLifetime(instance.IsSingleton, () => graph.EnterBody(context, detached).Result);
    }

    private bool IsAssignedAnywhere(ISymbol member) =>
        member is not (IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null })
        || member.ContainingType.Locations.Any(location =>
            location.SourceTree is { } tree
            && SyntaxNameIndex.Get(tree, graph.Program.CancellationToken).GetAssignments(member.Name).Count > 0
        );

    private bool CanChange(Instance instance, ISymbol member, Value value, CallScope scope)
    {
        if (member is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null })
        {
            return false;
        }

        // A number may change through ++ or a ref argument, which GetMutations does not find.
        if (value is Constant { Content: not (string or bool) } && !instance.IsFailureResult)
        {
            return true;
        }

        if (instance.HasEscaped && member.DeclaredAccessibility == Accessibility.Public && value is not (Instance or Function))
        {
            return true;
        }

        return !scope.IsStartup
            && !instance.IsFailureResult
            && graph.Program.GetMutations(member).Any(write => !_startupWrites.Contains(write));
    }

    /// <summary>Returns an object whose properties are the values of a section.</summary>
    public Instance GetBoundObject(ClosedType type, Setting section) =>
        _boundObjects.GetOrAdd((type, section), _ => new(type) { Section = section with { IsSection = true }, IsExact = true });
}

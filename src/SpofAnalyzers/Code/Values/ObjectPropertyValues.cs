namespace SpofAnalyzers.Code;

/// <summary>Collects the property values that an object gets in its initializer or through a local or lambda parameter.</summary>
internal sealed class ObjectPropertyValues
{
    private readonly Dictionary<string, IOperation> _values = new(StringComparer.Ordinal);

    private ObjectPropertyValues() { }

    /// <summary>The object creation or factory call that produces the object; null if it is unknown.</summary>
    public IOperation? Origin { get; private set; }

    /// <summary>The calls on the object or on its properties, such as <c>options.EndPoints.Add("a")</c>.</summary>
    public List<IInvocationOperation> Calls { get; } = [];

    /// <summary>The last value assigned to the named property; null if no assignment was found.</summary>
    public IOperation? this[string property] => _values.TryGetValue(property, out var value) ? value : null;

    /// <summary>Collects the property values of the object that an expression creates or refers to.</summary>
    /// <param name="expression">A creation, a call that returns the object, or a local that holds it.</param>
    public static ObjectPropertyValues FromExpression(IOperation expression)
    {
        var settings = new ObjectPropertyValues();
        var value = Unwrap(expression);
        if (value is ILocalReferenceOperation local)
        {
            settings.Origin = LocalWrites.GetSingleValue(local) is { } assignedValue ? Unwrap(assignedValue) : null;
            settings.CollectInitializer(settings.Origin);
            settings.CollectAssignmentsAndCalls(local.GetRootOperation(), o =>
                Unwrap(o) is ILocalReferenceOperation other && SymbolEqualityComparer.Default.Equals(other.Local, local.Local)
            );
            return settings;
        }

        settings.Origin = value;
        settings.CollectInitializer(value);
        if (value.Parent is IInvocationOperation directCall && directCall.Instance == value)
        {
            settings.Calls.Add(directCall);
        }

        // For "var x = new T { … }", later statements may set more properties.
        if (value.Parent is IVariableInitializerOperation { Parent: IVariableDeclaratorOperation declarator })
        {
            settings.CollectAssignmentsAndCalls(value.GetRootOperation(), o =>
                Unwrap(o) is ILocalReferenceOperation other
                && SymbolEqualityComparer.Default.Equals(other.Local, declarator.Symbol)
            );
        }

        return settings;
    }

    /// <summary>Collects the assignments and calls that a lambda or method makes on its parameter of the named type.</summary>
    public static ObjectPropertyValues FromParameter(IOperation function, string parameterType)
    {
        var settings = new ObjectPropertyValues();
        settings.CollectAssignmentsAndCalls(function, o =>
            Unwrap(o) is IParameterReferenceOperation parameter && parameter.Type?.Name == parameterType
        );
        return settings;
    }

    /// <summary>Returns the lambda that an argument passes, or null.</summary>
    public static IAnonymousFunctionOperation? GetLambda(IOperation argument) =>
        Unwrap(argument) switch
        {
            IDelegateCreationOperation { Target: IAnonymousFunctionOperation lambda } => lambda,
            IAnonymousFunctionOperation lambda => lambda,
            _ => null,
        };

    public bool HasConstantValue(string property, object value) =>
        this[property]?.ConstantValue is { HasValue: true, Value: { } constant } && constant.Equals(value);

    private void CollectInitializer(IOperation? origin)
    {
        var initializers = (origin as IObjectCreationOperation)?.Initializer?.Initializers.AsEnumerable() ?? [];
        foreach (var initializer in initializers)
        {
            switch (initializer)
            {
                case ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment:
                    _values[target.Property.Name] = assignment.Value;
                    break;
                case IMemberInitializerOperation { Initializer: var inner }:
                    Calls.AddRange(inner.Initializers.OfType<IInvocationOperation>());
                    break;
            }
        }
    }

    private bool ReplacesProductionValue(IPropertyReferenceOperation target) =>
        _values.ContainsKey(target.Property.Name)
        && (DevelopmentOnlyCode.IsDevelopmentOnly(target) || RegistrationConditions.IsInNonProductionBranch(target.Syntax));

    private void CollectAssignmentsAndCalls(IOperation body, Func<IOperation, bool> isTrackedObject)
    {
        foreach (var operation in body.DescendantsAndSelf())
        {
            switch (operation)
            {
                case ISimpleAssignmentOperation
                {
                    Target: IPropertyReferenceOperation { Instance: { } instance } target
                } assignment when isTrackedObject(instance) && !ReplacesProductionValue(target):
                    _values[target.Property.Name] = assignment.Value;
                    break;
                case ISimpleAssignmentOperation
                {
                    Target: IPropertyReferenceOperation { Instance: IPropertyReferenceOperation { Instance: { } outer } } target
                } assignment when isTrackedObject(outer):
                    _values[target.Property.Name] = assignment.Value;
                    break;
                case IInvocationOperation { Instance: { } instance } call when IsObjectOrNestedProperty(instance):
                    Calls.Add(call);
                    break;
            }
        }

        // Matches `options`, `options.EndPoints` and `options.Inner.EndPoints`.
        bool IsObjectOrNestedProperty(IOperation receiver)
        {
            if (isTrackedObject(receiver))
            {
                return true;
            }

            if (Unwrap(receiver) is not IPropertyReferenceOperation { Instance: { } owner })
            {
                return false;
            }

            return isTrackedObject(owner)
                || (owner is IPropertyReferenceOperation { Instance: { } outerOwner } && isTrackedObject(outerOwner));
        }
    }

    private static IOperation Unwrap(IOperation operation)
    {
        while (operation is IConversionOperation or IAwaitOperation)
        {
            operation = operation is IConversionOperation conversion
                ? conversion.Operand
                : ((IAwaitOperation)operation).Operation;
        }

        return operation;
    }
}

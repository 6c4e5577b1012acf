namespace SpofAnalyzers.Search;

/// <summary>Represents one dependency injection registration.</summary>
/// <param name="Service">The service type, or null if only the implementation is known.</param>
/// <param name="Implementation">The class that the container creates.</param>
/// <param name="IsSingleton">True if there is one instance per process.</param>
/// <param name="IsTryAdd">True for a <c>TryAdd</c> call, which keeps an earlier registration.</param>
/// <param name="IsConditional">True if the call is inside a conditional branch.</param>
internal sealed record ServiceRegistration(
    INamedTypeSymbol? Service,
    INamedTypeSymbol Implementation,
    bool IsSingleton,
    bool IsTryAdd,
    bool IsConditional
)
{
    /// <summary>True if the call runs only with an option that selects in-memory storage.</summary>
    public bool IsOptIn { get; init; }
}

/// <summary>
/// Finds the registrations of one compilation, in the container of the generic host or in Autofac. Facts and rules use it,
/// because they cannot evaluate the startup code that <c>ServiceResolver</c> needs.
/// </summary>
internal static class ServiceRegistrations
{
    /// <summary>
    /// The names that identify a registration. Scoped and transient registrations are read only to learn that a service has
    /// another implementation besides its singleton.
    /// </summary>
    private static readonly string[] RegistrationMemberNames =
    [
        "AddSingleton",
        "TryAddSingleton",
        "AddKeyedSingleton",
        "TryAddKeyedSingleton",
        "AddHostedService",
        "AddScoped",
        "TryAddScoped",
        "AddTransient",
        "TryAddTransient",
        "Singleton",
        "KeyedSingleton",
        "SingleInstance",
    ];

    /// <summary>The names of the methods that register a singleton.</summary>
    public static IReadOnlyList<string> SingletonMethods { get; } =
    ["AddSingleton", "TryAddSingleton", "AddKeyedSingleton", "TryAddKeyedSingleton"];

    public static string[] LifetimeNames { get; } = ["Singleton", "Scoped", "Transient"];

    /// <summary>
    /// Returns true for a method that registers a service, such as <c>TryAddKeyedScoped</c> or
    /// <c>ServiceDescriptor.Transient</c>.
    /// </summary>
    public static bool IsRegistration(string method) =>
        Array.Exists(LifetimeNames, lifetime => method.EndsWith(lifetime, StringComparison.Ordinal));

    /// <summary>Returns true if the operation is a call that registers a singleton.</summary>
    public static bool IsSingleton(IOperation? operation) =>
        operation is IInvocationOperation call && SingletonMethods.Contains(call.TargetMethod.Name);

    /// <summary>Returns the simple names of the types that a registration names. Returns none for any other call.</summary>
    public static IEnumerable<string> GetTypeNames(IInvocationOperation call)
    {
        if (!IsRegistration(call.TargetMethod.Name))
        {
            return [];
        }

        var typeOfArguments = call.Arguments.Select(argument => argument.Value.UnwrapConversions()).OfType<ITypeOfOperation>();
        var types = call.TargetMethod.TypeArguments.Concat(typeOfArguments.Select(typeOf => typeOf.TypeOperand));
        return types.Select(type => type.Name);
    }

    /// <summary>
    /// Returns the simple names of the classes that are registered for a service, as in <c>AddScoped&lt;IService, Class&gt;</c>.
    /// Only syntax is examined.
    /// </summary>
    public static IEnumerable<string> FindImplementationNames(
        string service,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        context
            .Trees.SelectMany(tree => IdentifierSearch.FindIdentifiers(service, tree, cancellationToken))
            .Select(FindImplementationName)
            .OfType<string>();

    private static string? FindImplementationName(SyntaxNode serviceName)
    {
        if (
            serviceName.Parent
            is not TypeArgumentListSyntax { Arguments: [var first, var second], Parent: GenericNameSyntax method }
        )
        {
            return null;
        }

        var isRegistration = first == serviceName && method.Identifier.ValueText.Contains("Add");
        return isRegistration ? SyntaxNameIndex.GetSimpleName(second) : null;
    }

    /// <summary>Returns the registrations of classes that are declared in source, by file and position.</summary>
    public static IEnumerable<ServiceRegistration> FindAll(
        Compilation compilation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from tree in compilation.SyntaxTrees
        from position in FileWordFilter.Get(tree, cancellationToken).GetRegistrationPositions()
        let registration = ReadRegistration(tree.GetRoot(cancellationToken), position, context, cancellationToken)
        where registration is not null
        select registration;

    /// <summary>Returns the classes that a compilation passes to generic helpers which register their type argument as a singleton.</summary>
    public static IEnumerable<ServiceRegistration> FindSingletonsOfHelpers(
        Compilation compilation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from helper in context.GetOrCreate(c => FindSingletonHelpers(c, cancellationToken)).Methods
        from call in MemberUses.Get(context).Find(helper, cancellationToken).OfType<IInvocationOperation>()
        where compilation.ContainsSyntaxTree(call.Syntax.SyntaxTree) && !DevelopmentOnlyCode.IsDevelopmentOnly(call)
        let types = GetRegisteredTypes(call.TargetMethod.TypeArguments, [])
        where types.Implementation is not null
        select new ServiceRegistration(
            types.Service,
            types.Implementation!,
            IsSingleton: true,
            IsTryAdd: false,
            RegistrationConditions.IsConditional(call.Syntax)
        );

    private static SingletonHelpers FindSingletonHelpers(FactContext context, CancellationToken cancellationToken)
    {
        var helpers =
            from compilation in context.Sources.AllCompilations
            from name in SingletonMethods
            from tree in FileWordFilter.FindFiles(compilation, name, cancellationToken)
            from call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name)
            let method = call.FirstAncestorOrSelf<MethodDeclarationSyntax>()
            where method is { Arity: > 0 }
            where
                call.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax registration }
                && registration.TypeArgumentList.Arguments.Any(type =>
                    context.GetSemanticModel(tree).GetTypeInfo(type, cancellationToken).Type is ITypeParameterSymbol
                )
            select context.GetSemanticModel(tree).GetDeclaredSymbol(method, cancellationToken);
        return new([.. helpers.OfType<IMethodSymbol>()]);
    }

    /// <summary>Returns true if a related compilation registers the class, with any lifetime.</summary>
    public static bool IsRegistered(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        context
            .Sources.GetCompilationsThatCanReference(type)
            .SelectMany(compilation => FindAll(compilation, context, cancellationToken))
            .Any(registration =>
                CrossCompilationSymbolComparer.Instance.Equals(
                    registration.Implementation.OriginalDefinition,
                    type.OriginalDefinition
                )
            );

    /// <summary>
    /// Returns true if the given range of the text is a name that registrations use, such as <c>AddSingleton</c>.
    /// </summary>
    public static bool IsRegistrationName(string text, int start, int length)
    {
        // Quickly reject most words: no registration name is shorter than "Singleton" or starts with another letter.
        if (length < 9 || text[start] is not ('A' or 'T' or 'S' or 'K'))
        {
            return false;
        }

        foreach (var name in RegistrationMemberNames)
        {
            if (name.Length == length && string.CompareOrdinal(name, 0, text, start, length) == 0)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the registration whose name starts at the position, or null if there is none or it cannot be read.
    /// </summary>
    public static ServiceRegistration? ReadRegistration(
        SyntaxNode root,
        int position,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var token = root.FindToken(position);
        var name = token.ValueText;
        if (token.SpanStart != position || !token.IsKind(SyntaxKind.IdentifierToken))
        {
            return null;
        }

        if (FindRegistrationCall(token.Parent, name) is not { } call)
        {
            return null;
        }

        var operation = context.GetSemanticModel(root.SyntaxTree).GetOperation(call, cancellationToken);
        if (operation is null || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        var isSingleton = name is not ("AddScoped" or "TryAddScoped" or "AddTransient" or "TryAddTransient");
        var (service, implementation) = operation switch
        {
            IInvocationOperation invocation => GetRegisteredTypes(invocation.TargetMethod.TypeArguments, invocation.Arguments),
            IObjectCreationOperation creation => GetRegisteredTypes([], creation.Arguments),
            _ => default,
        };
        if (implementation is null)
        {
            return null;
        }

        var isTryAdd = name.StartsWith("Try", StringComparison.Ordinal);
        return new ServiceRegistration(service, implementation, isSingleton, isTryAdd, RegistrationConditions.IsConditional(call))
        {
            IsOptIn = RegistrationConditions.IsGuardedByInMemoryOption(call),
        };
    }

    private static SyntaxNode? FindRegistrationCall(SyntaxNode? name, string nameText)
    {
        if (name is null)
        {
            return null;
        }

        switch (nameText)
        {
            // new ServiceDescriptor(typeof(I), typeof(C), ServiceLifetime.Singleton) and ServiceDescriptor.Describe(…)
            case "Singleton"
                when name.Parent is MemberAccessExpressionSyntax { Parent: ArgumentSyntax { Parent.Parent: { } outer } }:
                return outer as BaseObjectCreationExpressionSyntax ?? (SyntaxNode?)(outer as InvocationExpressionSyntax);

            // Autofac: builder.RegisterType<C>().As<I>().SingleInstance()
            case "SingleInstance":
                for (
                    var receiver = (name.Parent as MemberAccessExpressionSyntax)?.Expression;
                    receiver is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } chainedCall;
                    receiver = access.Expression
                )
                {
                    if (
                        access.Name.Identifier.ValueText
                        is "RegisterType"
                            or "Register"
                            or "RegisterGeneric"
                            or "RegisterInstance"
                    )
                    {
                        return chainedCall;
                    }
                }

                return null;

            default:
                return name.Parent switch
                {
                    MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax invocation } => invocation,
                    MemberBindingExpressionSyntax { Parent: InvocationExpressionSyntax invocation } => invocation,
                    InvocationExpressionSyntax invocation => invocation,
                    _ => null,
                };
        }
    }

    private static (INamedTypeSymbol? Service, INamedTypeSymbol? Implementation) GetRegisteredTypes(
        IEnumerable<ITypeSymbol> typeArguments,
        IEnumerable<IArgumentOperation> arguments
    )
    {
        INamedTypeSymbol? service = null;
        INamedTypeSymbol? implementation = null;
        foreach (var type in typeArguments.OfType<INamedTypeSymbol>())
        {
            service ??= type;
            implementation = GetSourceClassOrNull(type) ?? implementation;
        }

        foreach (var argument in arguments)
        {
            var value = argument.Value.UnwrapConversions();
            if (value is ITypeOfOperation { TypeOperand: INamedTypeSymbol operand })
            {
                service ??= operand;
                implementation = GetSourceClassOrNull(operand) ?? implementation;
            }
            else if (value is IDelegateCreationOperation { Target: IAnonymousFunctionOperation lambda })
            {
                implementation = GetFactoryResultType(lambda) ?? implementation;
            }
            else if (value is IAnonymousFunctionOperation unconvertedLambda)
            {
                implementation = GetFactoryResultType(unconvertedLambda) ?? implementation;
            }
            else if (
                value is IDelegateCreationOperation
                {
                    Target: IMethodReferenceOperation { Method.ReturnType: INamedTypeSymbol returnType }
                }
            )
            {
                implementation = GetSourceClassOrNull(returnType) ?? implementation;
            }
            else if (
                value.Type is INamedTypeSymbol
                {
                    TypeKind: TypeKind.Class,
                    SpecialType: SpecialType.None,
                    Name: not "Type"
                } instance
            )
            {
                implementation = GetSourceClassOrNull(instance) ?? implementation;
            }
        }

        return (service, implementation);
    }

    private static INamedTypeSymbol? GetFactoryResultType(IAnonymousFunctionOperation lambda)
    {
        INamedTypeSymbol? found = null;
        foreach (var returned in lambda.Body.Descendants().OfType<IReturnOperation>())
        {
            if (returned.ReturnedValue is { } value && value.UnwrapConversions().Type is INamedTypeSymbol type)
            {
                found = GetSourceClassOrNull(type) ?? found;
            }
        }

        return found;
    }

    private static INamedTypeSymbol? GetSourceClassOrNull(INamedTypeSymbol type) =>
        type is { TypeKind: TypeKind.Class, IsStatic: false } && type.Locations.Any(l => l.IsInSource) ? type : null;

    private sealed record SingletonHelpers(IReadOnlyList<IMethodSymbol> Methods);
}

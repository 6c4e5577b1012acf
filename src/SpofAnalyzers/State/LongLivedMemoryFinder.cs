namespace SpofAnalyzers.State;

/// <summary>Finds the long-lived memory that one type declares, and the operations that access it.</summary>
internal sealed class LongLivedMemoryFinder(INamedTypeSymbol owner, FactContext context, CancellationToken cancellationToken)
{
    private static readonly string[] HandlerMethodNames =
    [
        "Map",
        "MapGet",
        "MapPost",
        "MapPut",
        "MapPatch",
        "MapDelete",
        "MapMethods",
        "Use",
    ];

    private readonly MemberUses _uses = MemberUses.Get(context);
    private readonly SourceOperations _sources = SourceOperations.Get(context);

    public IEnumerable<LongLivedMemory> FindAll() =>
        FindMembers().Concat(FindCapturedLocals()).Concat(FindRegisteredCollections()).Concat(FindCacheEntries());

    private IEnumerable<LongLivedMemory> FindMembers() =>
        from field in owner.GetMembers().OfType<IFieldSymbol>()
        let member = field.AssociatedSymbol ?? field
        where IsMutable(field) && member is { IsImplicitlyDeclared: false } and not IEventSymbol
        // The uses of a private member are in its own files, but a lifetime requires the registrations of the whole program.
        where member.DeclaredAccessibility != Accessibility.Private || MayBeChanged(member, field.Type)
        let isLongLived = IsLongLived(field) || IsInLastingItem(field)
        where isLongLived || SharedOptions.MayBeInjected(owner, context, cancellationToken)
        where MayBeChanged(member, field.Type)
        where isLongLived || SharedOptions.IsChanged(member, context, cancellationToken)
        let initializer = _sources.GetInitializer(member, cancellationToken)
        where !IsAlias(member, field.Type)
        select CreateMemory(
            $"{owner.Name}.{member.Name}",
            field.Type,
            member.Locations[0],
            _uses.Find(member, cancellationToken),
            initializer
        ) with
        {
            Member = member,
        };

    private bool MayBeChanged(ISymbol member, ITypeSymbol type) =>
        _uses.FindMentions(member, cancellationToken).Any(name => MayChange(name, type));

    private bool IsLongLived(IFieldSymbol field) =>
        field.IsStatic
            ? !field.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "ThreadStaticAttribute")
            : ObjectLifetimes.Get(context).IsLongLived(owner, cancellationToken);

    /// <summary>Returns true for a collection in an object that a long-lived collection keeps forever.</summary>
    private bool IsInLastingItem(IFieldSymbol field)
    {
        if (
            field.IsStatic
            || StateContainer.FromType(field.Type) is null
            || ObjectLifetimes.Get(context).FindHoldingCollection(owner, cancellationToken) is not { } items
        )
        {
            return false;
        }

        var member = items.AssociatedSymbol ?? items;
        var holder = CreateMemory(
            member.Name,
            items.Type,
            member.Locations[0],
            _uses.Find(member, cancellationToken),
            initializer: null
        );
        return !holder.Accesses.Any(access => access.IsRemoval);
    }

    private static bool IsMutable(IFieldSymbol field) =>
        !field.IsConst
        && (!field.IsReadOnly || field.Type.Name == "SemaphoreSlim" || StateContainer.FromType(field.Type) is not null);

    /// <summary>Returns true for a member that only keeps an injected collection, which is analyzed at its registration.</summary>
    private bool IsAlias(ISymbol member, ITypeSymbol type) =>
        StateContainer.FromType(type) is not null
        && MemberWrites.Get(context).GetSingleValue(member, cancellationToken)?.UnwrapConversions()
            is IParameterReferenceOperation
            {
                Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } constructor
            }
        && !ObjectLifetimes.Get(context).FindCreations(constructor.ContainingType, cancellationToken).Any();

    /// <summary>Returns false if syntax shows that a use changes nothing. This avoids binding the uses of constant tables.</summary>
    private static bool MayChange(SimpleNameSyntax name, ITypeSymbol type)
    {
        var reference = SyntaxNameIndex.GetMemberAccessOrSelf(name);
        var container = StateContainer.FromType(type);
        return reference.Parent switch
        {
            AssignmentExpressionSyntax assignment when assignment.Left == reference => assignment.Parent
                is not InitializerExpressionSyntax
                && assignment.Parent?.Parent?.Parent is not ConstructorDeclarationSyntax,
            PrefixUnaryExpressionSyntax { OperatorToken.ValueText: "++" or "--" }
            or PostfixUnaryExpressionSyntax { OperatorToken.ValueText: "++" or "--" } => true,
            ArgumentSyntax { RefKindKeyword.ValueText: "ref" } => true,
            MemberAccessExpressionSyntax
            {
                Name.Identifier.ValueText: "Wait" or "WaitAsync",
                Parent: InvocationExpressionSyntax { ArgumentList.Arguments.Count: > 0 }
            } => true,
            _ when container is null => false,
            _ when container.ElementType is { SpecialType: SpecialType.None, IsReferenceType: true }
                    && type is not IArrayTypeSymbol => true,
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: var member } => member == "Writer"
                || ContainerOperations.ClassifyMethod(member) != ContainerOperation.None,
            ElementAccessExpressionSyntax item => item.Parent
                is AssignmentExpressionSyntax
                    or PrefixUnaryExpressionSyntax
                    or PostfixUnaryExpressionSyntax,
            _ => type is not IArrayTypeSymbol,
        };
    }

    /// <summary>Returns the locals of startup code that its request handlers capture.</summary>
    private IEnumerable<LongLivedMemory> FindCapturedLocals() =>
        from body in FindRoutingBodies()
        from variable in body.GetOperationsInSameFunction().OfType<IVariableDeclaratorOperation>()
        let local = variable.Symbol
        let references = body.Descendants()
            .OfType<ILocalReferenceOperation>()
            .Where(r => SymbolEqualityComparer.Default.Equals(r.Local, local))
            .ToList()
        where
            references.Exists(IsInNestedFunction)
            && !references.Exists(reference => ServiceRegistrations.IsSingleton(reference.Parent?.Parent))
        select CreateMemory(local.Name, local.Type, local.Locations[0], references, variable.Initializer?.Value);

    /// <summary>Returns the methods that map handlers and may share a local with them. Binding all others would slow the build.</summary>
    private IEnumerable<IOperation> FindRoutingBodies()
    {
        var calls =
            from call in CodeAccessLog.RunCandidateSearch(() => FindCalls(HandlerMethodNames))
            where call.ArgumentList.Arguments.Count > 0 && IsInRoutingCode(call)
            group call by CodeAccessLog
                .MarkAsRead(call)
                .Ancestors()
                .First(a => a is CompilationUnitSyntax or (MemberDeclarationSyntax and not GlobalStatementSyntax)) into body
            where MayCaptureLocal(body.Key)
            select body.First();
        return Bind(calls).Select(call => call.GetRootOperation());
    }

    private static bool MayCaptureLocal(SyntaxNode body)
    {
        var nodes = body.DescendantNodes(node => !IsFunction(node) && node is not TypeDeclarationSyntax).ToList();
        var locals = new HashSet<string>(nodes.OfType<VariableDeclaratorSyntax>().Select(local => local.Identifier.ValueText));
        return locals.Count > 0
            && nodes
                .Where(IsFunction)
                .SelectMany(function => function.DescendantTokens())
                .Any(token => locals.Contains(token.Text));

        static bool IsFunction(SyntaxNode node) => node is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax;
    }

    /// <summary>Returns false for a registration whose service type is written without type arguments.</summary>
    private static bool MayRegisterCollection(InvocationExpressionSyntax call) =>
        call.Expression
            is not MemberAccessExpressionSyntax
            {
                Name: GenericNameSyntax { TypeArgumentList.Arguments: [IdentifierNameSyntax, ..] }
            };

    private static bool IsInRoutingCode(InvocationExpressionSyntax call) =>
        SyntaxNameIndex.GetSimpleName(call) is not ("Map" or "Use")
        || call.ArgumentList.Arguments.Last().Expression is LambdaExpressionSyntax;

    private static bool IsInNestedFunction(IOperation reference) =>
        reference
            .GetAncestors()
            .Any(a =>
                a is ILocalFunctionOperation
                || (a is IAnonymousFunctionOperation && CodeTriggers.FindForCallback(a) == CodeTrigger.Request)
            );

    /// <summary>Returns the collections and channels that are themselves registered as singletons.</summary>
    private IEnumerable<LongLivedMemory> FindRegisteredCollections()
    {
        var calls = FindCalls(ServiceRegistrations.SingletonMethods).Where(MayRegisterCollection);
        foreach (var registration in Bind(calls).OfType<IInvocationOperation>())
        {
            if (
                registration.TargetMethod.TypeArguments is not [INamedTypeSymbol type, ..]
                || (StateContainer.FromType(type) is null && type.Name != "ChannelWriter")
            )
            {
                continue;
            }

            var instance = registration.Arguments.Skip(1).LastOrDefault()?.Value;
            var isDerivedService = instance
                .Descendants()
                .Any(o =>
                    o is IInvocationOperation { TargetMethod.Name: "GetRequiredService" or "GetService", Type.Name: "Channel" }
                );
            if (isDerivedService || DevelopmentOnlyCode.IsDevelopmentOnly(registration))
            {
                continue;
            }

            var localReads = instance is ILocalReferenceOperation local
                ? ValueFlow.FindReads(local.Local, local).Where(read => read != local)
                : [];
            var name = type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
            var memory = CreateMemory(
                name,
                type,
                registration.GetNameLocation(),
                FindInjections(type).Concat(localReads),
                instance
            );
            yield return ContainerOperations.IsQueue(type)
                ? memory with
                {
                    Shape = StateShape.Queue,
                    ElementType = type.TypeArguments[0],
                }
                : memory;
        }
    }

    /// <summary>Returns the expressions that get a registered collection, or an end of a channel, from the container.</summary>
    private IEnumerable<IOperation> FindInjections(INamedTypeSymbol service)
    {
        string[] typeNames = service.Name is "Channel" or "ChannelWriter"
            ? ["Channel", "ChannelWriter", "ChannelReader"]
            : [service.Name];
        return from typeName in typeNames
            from compilation in context.Sources.AllCompilations
            from tree in FileWordFilter.FindFiles(compilation, typeName, cancellationToken)
            from name in IdentifierSearch.FindIdentifiers(typeName, tree, cancellationToken)
            let syntax = name.Parent as QualifiedNameSyntax ?? (NameSyntax)name
            where syntax.Parent is ParameterSyntax or TypeArgumentListSyntax
            where
                context.GetSemanticModel(tree).GetSymbolInfo(syntax, cancellationToken).Symbol is INamedTypeSymbol type
                && type.TypeArguments.SequenceEqual<ISymbol?>(service.TypeArguments, CrossCompilationSymbolComparer.Instance)
            from injection in FindInjectedValues(syntax.Parent!)
            select injection;
    }

    private IEnumerable<IOperation> FindInjectedValues(SyntaxNode declaration)
    {
        if (
            context.GetSemanticModel(declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken)
            is IParameterSymbol parameter
        )
        {
            return _uses.Find(parameter, cancellationToken);
        }

        return
            declaration.Parent is GenericNameSyntax { Identifier.ValueText: "GetRequiredService" or "GetService" } method
            && SyntaxNameIndex.GetInvocation(method) is { } call
            && _sources.GetOperation(call, cancellationToken) is { } service
            ? [service]
            : [];
    }

    private IEnumerable<LongLivedMemory> FindCacheEntries() =>
        MemoryCacheEntries.Get(context, cancellationToken).FindWrittenBy(owner);

    /// <summary>Returns the calls in the type's own code that have one of the names and match a syntactic filter.</summary>
    private IEnumerable<InvocationExpressionSyntax> FindCalls(IEnumerable<string> names) =>
        from reference in owner.DeclaringSyntaxReferences
        from name in names
        where FileWordFilter.Get(reference.SyntaxTree, cancellationToken).MayMention(name)
        from call in SyntaxNameIndex.Get(reference.SyntaxTree, cancellationToken).GetCalls(name)
        let declaration = call.Ancestors()
            .First(a => a is TypeDeclarationSyntax { Identifier.ValueText.Length: > 0 } or CompilationUnitSyntax)
        where declaration.Span == reference.Span
        select call;

    private IEnumerable<IOperation> Bind(IEnumerable<SyntaxNode> calls) =>
        calls.Select(call => _sources.GetOperation(call, cancellationToken)).OfType<IOperation>();

    private LongLivedMemory CreateMemory(
        string name,
        ITypeSymbol type,
        Location location,
        IEnumerable<IOperation> references,
        IOperation? initializer
    )
    {
        List<IOperation> passedReferences = [];
        if (ContainerOperations.IsContainerOrChannelEnd(type))
        {
            var aliases = new FlowSearch<IOperation>(references, GetAliases);
            references = aliases.GetLeaves();
            passedReferences.AddRange(aliases.GetNodes().Where(alias => alias.Parent is IArgumentOperation));
        }

        var accesses = references.Select(MemoryAccess.Create).ToList();
        if (initializer is not null)
        {
            accesses.Add(new(initializer, ContainerOperation.Initialize, Key: null, [initializer]));
        }

        // An ActionBlock passes each item to the delegate that it was created with.
        if (type.Name == "ActionBlock")
        {
            var handlers = accesses
                .SelectMany(access => access.Values)
                .Select(value => value.UnwrapConversions())
                .OfType<IObjectCreationOperation>()
                .Select(creation => creation.Arguments.FindArgument("action"));
            var items = handlers
                .SelectMany(handler => handler.Descendants())
                .Where(use => use is IParameterReferenceOperation or IMethodReferenceOperation);
            accesses.AddRange([.. items.Select(item => new MemoryAccess(item, ContainerOperation.Remove, Key: null, []))]);
        }

        return new(name, type, location, accesses)
        {
            ReceivingCalls = [.. passedReferences.Select(alias => alias.Parent!.Parent!.Syntax)],
        };
    }

    /// <summary>Returns the next expressions that refer to the same collection, or to an end of the same channel.</summary>
    private IEnumerable<IOperation> GetAliases(IOperation collection) =>
        collection.Parent switch
        {
            ICoalesceAssignmentOperation lazy when lazy.Value.UnwrapConversions() is IInvocationOperation or IAwaitOperation =>
            [],
            IPropertyReferenceOperation { Property.Name: "Reader" or "Writer" } end => [end],
            ISimpleAssignmentOperation
            {
                Target: IMemberReferenceOperation
                {
                    Instance: null or IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }
                } target
            } when target != collection => _uses
                .Find(target.Member, cancellationToken)
                .Where(use => (use.Parent as ISimpleAssignmentOperation)?.Target != use),
            IFieldInitializerOperation { InitializedFields: [var field] } => _uses.Find(field, cancellationToken),
            IPropertyInitializerOperation { InitializedProperties: [var property] } => _uses.Find(property, cancellationToken),
            _ => new ForwardFlow(context, cancellationToken).GetCopies(collection),
        };
}

namespace SpofAnalyzers.Rules;

/// <summary>Finds the code that the patterns of a library model describe, whether or not its package is restored.</summary>
internal sealed class CodePatternMatcher(Library library, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns the matches in a file. They can belong to another library that uses the same names.</summary>
    public IEnumerable<SyntaxNode> Find(CodePattern pattern, SyntaxTree file) =>
        FindByName(pattern, file).Where(node => HasRequiredArguments(pattern, node));

    /// <summary>Returns the first pattern that matches a node, or null.</summary>
    public CodePattern? FindPattern(IEnumerable<CodePattern> patterns, SyntaxNode node) =>
        patterns.FirstOrDefault(pattern =>
            FindByName(pattern, node.SyntaxTree).Contains(node) && HasRequiredArguments(pattern, node)
        );

    /// <summary>Returns the name by which a message refers to a match.</summary>
    public string GetMemberName(CodePattern pattern, SyntaxNode node) =>
        FindTypeArgument(pattern, node)
        ?? pattern.Names.First(name => FindByName(pattern with { Names = [name] }, node.SyntaxTree).Contains(node));

    /// <summary>Returns the member that a call, creation or assignment uses, or null if it is not available.</summary>
    public ISymbol? GetMember(SyntaxNode node)
    {
        var use = (node as AssignmentExpressionSyntax)?.Left ?? node;
        return context.GetSemanticModel(node.SyntaxTree).GetSymbolInfo(use, cancellationToken).Symbol;
    }

    /// <summary>Returns true if the library declares a member, or the type that the member extends.</summary>
    public bool IsLibraryMember(ISymbol member)
    {
        var extendedType = (member as IMethodSymbol)?.ReducedFrom?.Parameters[0].Type;
        return IsLibraryType(member.ContainingType) || IsLibraryType(extendedType);
    }

    /// <summary>Returns true if a call, creation or assignment uses the library. Names decide if its package is missing.</summary>
    public bool UsesLibrary(SyntaxNode node)
    {
        if (GetMember(node) is { } member)
        {
            return IsLibraryMember(member);
        }

        var names = UnboundNameMatcher.CreateIfEnabled(context, cancellationToken);
        if (names is null || !names.IsLibraryReferenced(library.Packages, library.Namespaces, node))
        {
            return false;
        }

        if (node is not InvocationExpressionSyntax call)
        {
            return node is AssignmentExpressionSyntax
                || (
                    node is ObjectCreationExpressionSyntax creation
                    && names.GetExpressionType(creation)?.TypeKind is null or TypeKind.Error
                );
        }

        var candidates = context.GetSemanticModel(call.SyntaxTree).GetSymbolInfo(call, cancellationToken).CandidateSymbols;
        if (!candidates.IsEmpty)
        {
            return candidates.Any(IsLibraryMember);
        }

        if (UnboundNameMatcher.GetReceiverExpression(call) is not { } receiver)
        {
            return false;
        }

        return names.GetExpressionType(receiver) is { TypeKind: not TypeKind.Error } type
            ? IsLibraryType(type) || type.IsInNamespace("Microsoft.Extensions") || type.IsInNamespace("Microsoft.AspNetCore")
            : !IsAmbiguous(call, names);
    }

    public bool IsLibraryPackage(string id) =>
        library.Packages.Any(package => (id + ".").StartsWith(package + ".", StringComparison.OrdinalIgnoreCase));

    private bool IsLibraryType(ITypeSymbol? type)
    {
        // A project of the user can be named after the library, as in 'Elsa.Server'.
        var assembly = type?.ContainingAssembly?.Name ?? "";
        var isInPackage = type is { DeclaringSyntaxReferences.IsEmpty: true }
            ? IsLibraryPackage(assembly)
            : library.Packages.Contains(assembly);
        return isInPackage || library.Namespaces.Any(name => type.IsInNamespace(name));
    }

    /// <summary>Returns true if another referenced library selects a store with a method of the same name.</summary>
    private bool IsAmbiguous(InvocationExpressionSyntax call, UnboundNameMatcher names) =>
        context.Options.Models.VolatileStores.Any(store =>
            !store.Library.Packages.SequenceEqual(library.Packages)
            && FindPattern(store.Triggers, call) is not null
            && names.IsLibraryReferenced(store.Library.Packages, store.Library.Namespaces, call)
        );

    private IEnumerable<SyntaxNode> FindByName(CodePattern pattern, SyntaxTree file)
    {
        var words = FileWordFilter.Get(file, cancellationToken);
        if (!pattern.Names.Any(name => name.Contains("*") || words.MayMention(RemoveQualifier(name))))
        {
            return [];
        }

        var index = SyntaxNameIndex.Get(file, cancellationToken);
        return pattern.Kind switch
        {
            CodePatternKind.Method => index.FindCalls(index.FindCallNames(pattern.Names).Where(pattern.MatchesName)),
            CodePatternKind.Constructor => index
                .FindObjectCreations(pattern.Names)
                .Concat(index.GetObjectCreations(name: "").Where(CreatesType)),
            CodePatternKind.Property => pattern.Names.SelectMany(index.GetAssignments),
            CodePatternKind.Service => pattern
                .Names.SelectMany(FindMentions)
                .Where(CacheRegistrationAnalysis.IsImplementationOrRegistration)
                .Where(service => !IsRegisteredWith(service, pattern.Except)),
            CodePatternKind.Identifier => pattern
                .Names.SelectMany(FindMentions)
                .Where(name => !IsRegisteredWith(name, pattern.Except)),
            _ => pattern
                .Names.SelectMany(name => TextSearch.FindTokens(name, file, cancellationToken))
                .Select(token => token.Parent!)
                .Distinct()
                .Where(IsStringWithName),
        };

        bool CreatesType(SyntaxNode creation) => pattern.Names.Contains(GetMember(creation)?.ContainingType.Name);

        bool IsStringWithName(SyntaxNode node) =>
            node is LiteralExpressionSyntax or InterpolatedStringTextSyntax && pattern.Names.Any(node.ToString().Contains);

        IEnumerable<SimpleNameSyntax> FindMentions(string name) =>
            IdentifierSearch
                .FindIdentifiers(RemoveQualifier(name), file, cancellationToken)
                .Where(mention => SyntaxNameIndex.GetMemberAccessOrSelf(mention).ToString().Contains(name));
    }

    /// <summary>Returns true if the call around a name registers one of the types, an instance of it, or a factory for it.</summary>
    private bool IsRegisteredWith(SimpleNameSyntax name, string[] implementations) =>
        implementations.Length > 0
        && new StoreRegistration(name, context, cancellationToken).GetTypes().Any(type => implementations.Contains(type.Name));

    private static string RemoveQualifier(string name) => name.Substring(name.LastIndexOf('.') + 1);

    private bool HasRequiredArguments(CodePattern pattern, SyntaxNode node) =>
        (pattern.TypeArguments.Length == 0 || FindTypeArgument(pattern, node) is not null)
        && (
            pattern.Values.Length == 0
            || pattern
                .Values.Intersect(StoreRegistration.GetOperands(node).Select(GetValue), StringComparer.OrdinalIgnoreCase)
                .Any()
        )
        && (pattern.Outside.Length == 0 || !IsInCallbackOf(pattern.Outside, node))
        && (pattern.Receivers.Length == 0 || IsChainedOn(pattern.Receivers, node))
        && (pattern.Parameter is null || MayHaveArgument(node, pattern.Parameter))
        && (pattern.ValueSource is null || FindValueSource(node) == pattern.ValueSource)
        && (pattern.CallbackWithout.Length == 0 || HasCallbackWithout(pattern.CallbackWithout, node))
        && (!pattern.HasSingleItem || HasSingleItem(node));

    private string? FindValueSource(SyntaxNode node)
    {
        var operand = StoreRegistration.GetOperands(node).FirstOrDefault();
        if (operand is null || GetOperation((operand as PostfixUnaryExpressionSyntax)?.Operand ?? operand) is not { } value)
        {
            return null;
        }

        if (value.ConstantValue.HasValue || ValueFlow.GetConstantText(value, context, cancellationToken) is not null)
        {
            return "constant";
        }

        var isCombined =
            ValueFlow
                .SearchOrigins([value], _ => false, context, cancellationToken)
                .Any(origin => origin is IBinaryOperation or IInterpolatedStringOperation) != false;
        return !isCombined && ValueFlow.ResolveAddress(value, context, cancellationToken).Source == AddressSource.ConfigurationKey
            ? "setting"
            : null;
    }

    private static bool HasCallbackWithout(string[] methods, SyntaxNode node) =>
        StoreRegistration.GetOperands(node).FirstOrDefault() is LambdaExpressionSyntax callback
        && !callback
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => methods.Contains(SyntaxNameIndex.GetSimpleName(call)));

    private string? FindTypeArgument(CodePattern pattern, SyntaxNode node)
    {
        if (pattern.TypeArguments.Length == 0 || node is not InvocationExpressionSyntax call)
        {
            return null;
        }

        return StoreRegistration
            .GetTypeArguments(call)
            .Concat(call.ArgumentList.Arguments.Select(argument => argument.Expression))
            .Select(expression => context.GetSemanticModel(node.SyntaxTree).GetTypeInfo(expression, cancellationToken).Type?.Name)
            .FirstOrDefault(name => name is not null && CodePattern.MatchesAny(pattern.TypeArguments, name));
    }

    private static bool IsInCallbackOf(string[] methods, SyntaxNode node) =>
        node.Ancestors()
            .OfType<InvocationExpressionSyntax>()
            .Any(call =>
                call.ArgumentList.Contains(node) && CodePattern.MatchesAny(methods, SyntaxNameIndex.GetSimpleName(call) ?? "")
            );

    /// <summary>Returns true if one of the methods or types supplies the receiver of a call.</summary>
    public bool IsChainedOn(string[] names, SyntaxNode node) =>
        new FlowSearch<SyntaxNode>([node], FindReceiver).Any(receiver =>
            (receiver is InvocationExpressionSyntax call && names.Contains(SyntaxNameIndex.GetSimpleName(call)))
            || names.Contains(context.GetSemanticModel(node.SyntaxTree).GetTypeInfo(receiver, cancellationToken).Type?.Name)
        ) == true;

    /// <summary>Returns the receiver of a call, or the initializer of a variable.</summary>
    private IEnumerable<SyntaxNode> FindReceiver(SyntaxNode node) =>
        node switch
        {
            InvocationExpressionSyntax call when UnboundNameMatcher.GetReceiverExpression(call) is { } receiver => [receiver],
            IdentifierNameSyntax
                when GetMember(node) is ILocalSymbol local
                    && SourceOperations.Get(context).GetInitializer(local, cancellationToken) is { } value => [value.Syntax],
            _ => [],
        };

    /// <summary>Returns a constant or the name of a member, or null for another value.</summary>
    private string? GetValue(ExpressionSyntax value)
    {
        var constant = context.GetSemanticModel(value.SyntaxTree).GetConstantValue(value, cancellationToken).Value;
        return constant is bool or string
            ? constant.ToString()
            : (value as MemberAccessExpressionSyntax)?.Name.Identifier.ValueText;
    }

    private bool MayHaveArgument(SyntaxNode node, string parameter) =>
        GetOperation(node) is IInvocationOperation call
            ? call.Arguments.FindArgument(parameter) is not null
            : node is InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: not LambdaExpressionSyntax }, ..] };

    private bool HasSingleItem(SyntaxNode node) =>
        GetOperation(node) switch
        {
            IInvocationOperation call => call.Arguments.Any(argument => IsSingleItemList(argument.Value)),
            ISimpleAssignmentOperation assignment => IsSingleItemList(assignment.Value),
            _ => false,
        };

    private static bool IsSingleItemList(IOperation value) =>
        value.UnwrapConversionsAndAwaits()
            is IArrayCreationOperation { Initializer.ElementValues.Length: 1 }
                or { Syntax: CollectionExpressionSyntax { Elements: [ExpressionElementSyntax] } };

    private IOperation? GetOperation(SyntaxNode node) => SourceOperations.Get(context).GetOperation(node, cancellationToken);
}

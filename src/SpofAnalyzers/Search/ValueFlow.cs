namespace SpofAnalyzers.Search;

/// <summary>Finds where a value comes from: constants, configuration keys, and the expressions that produce it.</summary>
internal static class ValueFlow
{
    /// <summary>Resolves a value to its text or configuration key. An unknown result carries the reason.</summary>
    public static AddressFact ResolveAddress(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var fact = new AddressTracer(context, cancellationToken).Trace(value);
        return fact.Source == AddressSource.Literal && IsServiceDiscoveryName(fact.Text)
            ? fact with
            {
                Source = AddressSource.ServiceDiscovery,
            }
            : fact;
    }

    /// <summary>
    /// Returns the configuration key of a property of an options object, or null if the object is not bound to a section.
    /// </summary>
    public static AddressFact? ResolveOption(
        IOperation options,
        string property,
        FactContext context,
        CancellationToken cancellationToken
    ) => new AddressTracer(context, cancellationToken).TraceOptionsMember(options, property);

    /// <summary>Returns the text of a value, or null if a part of it is not constant.</summary>
    public static string? GetConstantText(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        new AddressTracer(context, cancellationToken).ResolveConstantString(value);

    /// <summary>Returns the path of a configuration section: "" for the root, or null if it is unknown.</summary>
    public static string? GetSection(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        new AddressTracer(context, cancellationToken).ResolveSection(value);

    /// <summary>
    /// Returns the expressions that a value may directly come from: the arms of a choice, the values of a variable, or the
    /// results of a called method. Null literals and throw expressions are left out. The result is empty if the value cannot be
    /// followed further.
    /// </summary>
    public static IEnumerable<IOperation> GetSources(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        IEnumerable<IOperation> sources = value.UnwrapConversionsAndAwaits() switch
        {
            IConditionalOperation { Type: not null, WhenFalse: { } whenFalse } choice => [choice.WhenTrue, whenFalse],
            ISwitchExpressionOperation choice => choice.Arms.Select(a => a.Value),
            ICoalesceOperation coalesce => [coalesce.Value, coalesce.WhenNull],
            ICoalesceAssignmentOperation coalesce => [coalesce.Target, coalesce.Value],
            ISimpleAssignmentOperation assignment => [assignment.Value],
            IConditionalAccessInstanceOperation instance when instance.GetConditionalAccessReceiver() is { } accessed =>
            [
                accessed,
            ],
            IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver } receiver => receiver
                .GetAncestors()
                .OfType<IObjectCreationOperation>()
                .Take(1),
            ILocalReferenceOperation local => LocalWrites.GetAllValues(local),
            IPropertyReferenceOperation { Property: { Name: "Value", ContainingType.Name: "Lazy" }, Instance: { } lazy } =>
                GetLazyResults(lazy, context, cancellationToken),
            IMemberReferenceOperation { Member: IFieldSymbol or IPropertySymbol } reference => MemberWrites
                .Get(context)
                .GetValues(reference.Member.OriginalDefinition, cancellationToken),
            IInvocationOperation call when Callees.Get(context).FindBody(call.TargetMethod, cancellationToken) is { } body =>
                SourceOperations.GetReturnedValues(body),
            _ => [],
        };
        return sources
            .Select(s => s.UnwrapConversionsAndAwaits())
            .Where(s => s is not (IThrowOperation or { ConstantValue: { HasValue: true, Value: null } }));
    }

    /// <summary>
    /// Returns the only source of a value, or null if it has none or several. A member that can be overridden has none.
    /// </summary>
    public static IOperation? GetOnlySource(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var member = (value.UnwrapConversionsAndAwaits() as IInvocationOperation)?.TargetMethod
            ?? (value.UnwrapConversionsAndAwaits() as IMemberReferenceOperation)?.Member;
        if (
            member
            is { IsVirtual: true }
                or { IsOverride: true }
                or IPropertySymbol { SetMethod.DeclaredAccessibility: not Accessibility.Private }
        )
        {
            return null;
        }

        return GetSources(value, context, cancellationToken).Take(2).ToList() is [var only] ? only : null;
    }

    /// <summary>Searches backward from the values through their sources. The leaves of the search are the origins.</summary>
    /// <param name="values">The values to follow.</param>
    /// <param name="isOrigin">Selects the expressions that the caller interprets itself. They are not followed.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public static FlowSearch<IOperation> SearchOrigins(
        IEnumerable<IOperation> values,
        Func<IOperation, bool> isOrigin,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        new(values.Select(v => v.UnwrapConversionsAndAwaits()), value =>
            isOrigin(value) ? [] : GetSources(value, context, cancellationToken)
        );

    /// <summary>
    /// Searches all operations that a value is built from: its operands, their sources, and the results of delegates.
    /// </summary>
    public static FlowSearch<IOperation> SearchSubexpressions(
        IOperation value,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        new([value], part =>
            part is IMethodReferenceOperation
            && SourceOperations.Get(context).GetDelegateBody(part, cancellationToken) is { } body
                ? SourceOperations.GetReturnedValues(body)
                : part.ChildOperations.Concat(GetSources(part, context, cancellationToken))
        );

    /// <summary>
    /// Returns the expressions that receive the value next: the reads of the local that stores it, or the calls of the method
    /// that returns it. Returns null if the value is used in another way or may reach unknown callers.
    /// </summary>
    public static IReadOnlyList<IOperation>? GetDestinations(
        IOperation value,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        value.GetParentSkippingConversions() switch
        {
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable } => FindReads(variable.Symbol, value),
            ISimpleAssignmentOperation { Target: ILocalReferenceOperation target } when target != value => FindReads(
                target.Local,
                value
            ),
            IReturnOperation => Callers.Get(context).FindAllCallers(value, cancellationToken),
            _ => null,
        };

    /// <summary>
    /// Returns the references to a local that do not assign it, in the member that contains <paramref name="place"/>.
    /// </summary>
    public static IReadOnlyList<IOperation> FindReads(ILocalSymbol local, IOperation place) =>
        [
            .. place
                .GetRootOperation()
                .Descendants()
                .OfType<ILocalReferenceOperation>()
                .Where(r =>
                    SymbolEqualityComparer.Default.Equals(r.Local, local) && (r.Parent as ISimpleAssignmentOperation)?.Target != r
                ),
        ];

    /// <summary>Returns the values that a file path is joined from, in order, or null if there are too many to follow.</summary>
    public static IReadOnlyList<IOperation>? SplitPath(IOperation path, FactContext context, CancellationToken cancellationToken)
    {
        var search = new FlowSearch<IOperation>([path.UnwrapConversionsAndAwaits()], part =>
            GetPathOperands(part, context, cancellationToken).Select(o => o.UnwrapConversionsAndAwaits())
        );
        var parts = search.GetLeaves().ToList();
        return search.IsCutShort ? null : parts;
    }

    private static IEnumerable<IOperation> GetLazyResults(
        IOperation lazy,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        GetSources(lazy, context, cancellationToken)
            .OfType<IObjectCreationOperation>()
            .Select(creation => creation.Arguments.FindArgument("valueFactory"))
            .OfType<IOperation>()
            .Select(factory => SourceOperations.Get(context).GetDelegateBody(factory, cancellationToken))
            .OfType<IOperation>()
            .SelectMany(SourceOperations.GetReturnedValues);

    private static IEnumerable<IOperation> GetPathOperands(
        IOperation path,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        path switch
        {
            { ConstantValue.HasValue: true } => [],
            IInvocationOperation
            {
                TargetMethod: { Name: "Combine" or "Join" or "GetFullPath", ContainingType.Name: "Path" }
                    or { Name: "CreateDirectory", ContainingType.Name: "Directory" }
            } join => join.Arguments.SelectMany(a =>
                CollectionLiterals.GetElements(a.Value.UnwrapConversionsAndAwaits()) ?? [a.Value]
            ),
            IPropertyReferenceOperation
            {
                Property: { Name: "FullName", ContainingType.Name: "FileSystemInfo" },
                Instance: { } item
            } => [item],
            IObjectCreationOperation { Type.Name: "DirectoryInfo" or "FileInfo", Arguments: [var name] } => [name.Value],
            ICoalesceOperation choice => [choice.Value],
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => [sum.LeftOperand, sum.RightOperand],
            IInterpolatedStringOperation text => text.Parts.Select(p => p.ChildOperations.First()),
            _ => GetOnlySource(path, context, cancellationToken) is { } source ? [source] : [],
        };

    /// <summary>
    /// Returns true for a URI that service discovery or the platform resolves: its scheme lists alternatives (<c>https+http</c>),
    /// or its host is a single label.
    /// </summary>
    private static bool IsServiceDiscoveryName(string? text)
    {
        if (text is null || UriEndpointParser.Parse(text) is not { Endpoints: { Count: > 0 } endpoints })
        {
            return false;
        }

        return endpoints.All(e =>
            (e.Scheme?.IndexOf('+') > 0 && e.Scheme.StartsWith("http", StringComparison.Ordinal))
            || HostClassifier.Classify(HostPortParser.RemoveEndpointName(e.Host), HostClassifierOptions.Empty).Class
                == HostClass.SingleLabel
        );
    }
}

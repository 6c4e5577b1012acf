namespace SpofAnalyzers.Interpreter;

/// <summary>Models collections and LINQ to Objects, so that lists of services, modules and types keep their elements.</summary>
internal sealed class CollectionIntrinsics : IIntrinsic
{
    private static readonly Element UnknownElement = new(Value.Unknown, Condition.True);

    /// <summary>Returns the elements of a value. A single unknown element represents all unknown ones.</summary>
    public static List<Element> GetElements(Value value, CallScope scope)
    {
        var elements = new List<Element>();
        foreach (var (option, condition) in value.GetAlternatives())
        {
            var knownElements = (option as Instance)?.Elements ?? [];
            elements.AddRange(
                condition.IsTrue
                    ? knownElements
                    : knownElements.ConvertAll(element => element with { Condition = element.Condition.And(condition) })
            );
            if (!AreAllElementsKnown(option, scope) && option != Value.Null && !elements.Contains(UnknownElement))
            {
                elements.Add(UnknownElement);
            }
        }

        scope.Graph.ChargeCurrentBody(elements.Count);
        return elements;
    }

    /// <summary>Returns an enumerator whose current value is one element.</summary>
    public static Instance CreateEnumerator(Element element) =>
        new(Type: null) { Members = { [nameof(IEnumerator<>.Current)] = GetItem(element) }, IsExact = true };

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind == CallKind.Construction)
        {
            return IsCollection(call.ResultType) ? EvaluateConstruction(call, scope) : null;
        }

        if (call.Name == nameof(IEnumerator<>.Current) && call.Receiver is Instance { Type: null } enumerator)
        {
            return enumerator.FindMember(call.Name)
                ?? CreateUnionOfElements(enumerator.Elements?.Select(e => e with { Value = GetItem(e) }) ?? []);
        }

        if (
            call.Name is "Add" or "TryAdd" or "Enqueue" or "Push" or "Insert"
            || call is { Name: EvaluatedCall.IndexerName, Kind: CallKind.Set }
        )
        {
            return EvaluateAdd(call, scope);
        }

        if (call is { Name: "WriteAsync" or "TryWrite", ReceiverType: { Name: "ChannelWriter", Arguments: [var item] } })
        {
            scope.Graph.Dispatcher.Delegates.Add(StoredDelegates.GetTypeStorageKey(item), call[0]);
            return Value.Unknown;
        }

        if (call.Receiver is not Instance { Elements: not null } collection)
        {
            return null;
        }

        if (call.Name is "AddRange" or "UnionWith")
        {
            GetElements(call[0], scope).ForEach(element => Insert(collection, element, scope));
            return Value.Unknown;
        }

        collection.HasUnknownElements |= call.Name.StartsWith("Remove", StringComparison.Ordinal) || call.Name == "Clear";
        var elements = GetElements(collection, scope);
        return elements.TrueForAll(element => element.Value.IsUnknown) && elements.Count > 0
            ? null
            : EvaluateQuery(elements, call, scope);
    }

    /// <summary>
    /// Returns true if all elements of the collection are known. In general, code that is evaluated later can add to a mutable
    /// collection. Startup code is an exception, because it is evaluated in execution order, and so is a singleton list of types,
    /// delegates or services, which is assumed not to change after startup.
    /// </summary>
    private static bool AreAllElementsKnown(Value value, CallScope scope)
    {
        if (value is not Instance { Elements: { } elements, HasUnknownElements: false } collection)
        {
            return false;
        }

        var isRegistry =
            collection.IsSingleton
            && elements.TrueForAll(element => element.Value is TypeValue or Function or Instance { IsSingleton: true });
        return collection.Type is null
            || (elements.Count > 0 && (scope.IsStartup || isRegistry || HasFixedSize(collection.Type)));
    }

    /// <summary>Returns true for an array, or for a collection expression whose target is a read-only interface.</summary>
    private static bool HasFixedSize(ClosedType type) =>
        type.Symbol.TypeKind == TypeKind.Array || type.Name is "IEnumerable" or "IReadOnlyCollection" or "IReadOnlyList";

    private static bool IsCollection(ClosedType? type) =>
        type is { IsSystem: true, Arguments.IsEmpty: false } && type.FindLibraryType(nameof(IEnumerable<>)) is not null;

    private static Value GetItem(Element element) =>
        element.Key is null
            ? element.Value
            : new Instance(Type: null) { Members = { ["Key"] = element.Key, ["Value"] = element.Value }, IsExact = true };

    private static Value CreateUnionOfElements(IEnumerable<Element> elements) =>
        Union.Create(elements.Select(element => new GuardedValue(element.Value, element.Condition)));

    private static Instance EvaluateConstruction(EvaluatedCall call, CallScope scope)
    {
        var collection = scope.Allocate(call, call.ResultType, isExact: true);
        var source = call.Arguments.FirstOrDefault(argument => argument.Type?.FindLibraryType(nameof(IEnumerable<>)) is not null);
        collection.Elements = source is null ? [] : GetElements(source.Value, scope);
        return collection;
    }

    private static Value? EvaluateAdd(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Arguments.IsEmpty
            || (call.Receiver is not Instance { Elements: not null } && call.DeclaringType is not { IsSystem: true })
        )
        {
            return null;
        }

        var value = call.Arguments.Last().Value;
        scope.Graph.Dispatcher.Delegates.Add(StoredDelegates.GetCollectionStorageKey(scope), value);
        scope.Graph.Framework.OnAddedToCollection(call.Arguments.Last(), scope);
        if (call.Receiver is Instance { Elements: not null } collection)
        {
            var key = call.Arguments.Length == 2 && call.Name != "Insert" ? call[0] : null;
            Insert(collection, new(value, Condition.True, key), scope);
        }

        return Value.Unknown;
    }

    /// <summary>
    /// Adds an element unless it is already present. Outside startup code, the collection is instead marked as having unknown
    /// elements if it is full, or if the element is a plain object (neither pinned nor a client).
    /// </summary>
    private static void Insert(Instance collection, Element element, CallScope scope)
    {
        var elements = collection.Elements!;
        var condition = scope.IsStartup ? scope.FullCondition.Assume(collection.CreationCondition) : scope.Condition;
        element = element with { Condition = element.Condition.And(condition) };
        var isPlainObject = element.Value is Instance { IsPinned: false, Connection: null };
        var isTracked = scope.IsStartup || (!isPlainObject && elements.Count < InterpreterLimits.MaxUnionSize);
        if (!isTracked || element.Value.IsUnknown)
        {
            collection.HasUnknownElements = true;
            var elementType = collection.Type?.Arguments.LastOrDefault();
            scope.Graph.Dispatcher.Delegates.Add(StoredDelegates.GetTypeStorageKey(elementType), element.Value);
        }
        else if (!elements.Contains(element))
        {
            elements.Add(element);
        }
    }

    private static Value? EvaluateQuery(List<Element> elements, EvaluatedCall call, CallScope scope) =>
        call.Name switch
        {
            "GetEnumerator"
            or "ToList"
            or "ToArray"
            or "AsEnumerable"
            or "ToImmutableArray"
            or "ToImmutableList"
            or "AsReadOnly"
            or "Cast"
            or "Distinct"
            or "ToHashSet"
            or "ToFrozenDictionary" => CreateSequence(elements, call, scope),
            "OrderBy" or "OrderByDescending" or "ThenBy" or "Reverse" => InvokeForEach(elements, call, scope, elements),
            "Values" => CreateSequence(elements.Select(element => element with { Key = null }), call, scope),
            "Concat" or "Union" => CreateSequence(elements.Concat(GetElements(call[0], scope)), call, scope),
            "Append" => CreateSequence(elements.Append(new(call[0], Condition.True)), call, scope),
            "Where" or "FindAll" => CreateSequence(Filter(elements, call, scope), call, scope),
            "OfType" => CreateSequence(FilterByType(elements, call, scope), call, scope),
            "Select" or "ConvertAll" => CreateSequence(Project(elements, call[0], scope), call, scope),
            "SelectMany" => CreateSequence(Flatten(elements, call, scope), call, scope),
            "ToDictionary" => CreateSequence(EvaluateToDictionary(elements, call, scope), call, scope),
            "First" or "Single" => FindFirst(Filter(elements, call, scope), orNull: false),
            "Last" => FindFirst(Filter([.. elements.AsEnumerable().Reverse()], call, scope), orNull: false),
            "FirstOrDefault" or "SingleOrDefault" or "Find" => FindFirst(Filter(elements, call, scope), orNull: true),
            "Any" or "Exists" => TestAny(elements, element => EvaluatePredicate(call.Callback, element, scope)),
            "Contains" => TestAny(elements, element => ValueOperators.TestEqual(element.Value, call[0])),
            "ForEach" => InvokeForEach(elements, call, scope, result: null),
            EvaluatedCall.IndexerName or "GetValueOrDefault" => FindByKey(elements, call[0]),
            "TryGetValue" => SetOutValue(FindByKey(elements, call[0]), call, scope),
            _ => call.Callback is null ? null : InvokeForEach(elements, call, scope, result: null),
        };

    private static IEnumerable<Element> FilterByType(List<Element> elements, EvaluatedCall call, CallScope scope) =>
        elements.Where(element =>
            !ValueOperators.TestType(element.Value, call.TypeArguments.FirstOrDefault(), scope.Graph).WhenTrue.IsFalse
        );

    /// <summary>Creates a query result. Each expression reuses one object, so that a loop around the query converges.</summary>
    private static Instance CreateSequence(IEnumerable<Element> elements, EvaluatedCall call, CallScope scope)
    {
        List<Element> list = [.. elements];
        var isMutable = call.Name is "ToList" or "ToDictionary" or "ToHashSet";
        var sequence = scope.Allocate(call, isMutable ? call.ResultType : null, isExact: true);
        sequence.Elements = list;
        return sequence;
    }

    private static Value InvokeForEach(List<Element> elements, EvaluatedCall call, CallScope scope, List<Element>? result)
    {
        foreach (var element in elements)
        {
            LibraryCalls.InvokeCallbacks(call, scope.WithCondition(element.Condition).WithCallbackMode(), GetItem(element));
        }

        return result is null ? Value.Unknown : CreateSequence(result, call, scope);
    }

    private static SymbolicBoolean EvaluatePredicate(Value? predicate, Element element, CallScope scope) =>
        SymbolicBoolean.From(
            predicate is null
                ? Value.True
                : scope.WithCondition(element.Condition).WithCallbackMode().Invoke(predicate, GetItem(element))
        );

    private static List<Element> Filter(List<Element> elements, EvaluatedCall call, CallScope scope)
    {
        var selected = new List<Element>();
        foreach (var element in elements)
        {
            var test = EvaluatePredicate(call.Callback, element, scope);
            var isUndecided = !test.WhenTrue.And(test.WhenFalse).IsFalse;
            var condition = element.Condition.And(test.WhenTrue);
            if (isUndecided && element.Value is TypeValue && elements.Count > InterpreterLimits.MaxUnionSize)
            {
                // The filter cannot be evaluated on a long list of types, such as a whole assembly. Keeping them all would not
                // help.
                return [UnknownElement];
            }

            if (isUndecided && !element.Value.IsUnknown)
            {
                var key = $"{scope.Node.Id}:{call.Syntax.SpanStart}:{selected.Count}";
                condition = condition.And(
                    Condition.CreateEqualityTest(new(VariableKind.Choice, key, CallDispatcher.UnknownClassReason))
                );
            }

            if (!condition.IsFalse)
            {
                selected.Add(element with { Condition = condition });
            }
        }

        return selected;
    }

    private static List<Element> Project(List<Element> elements, Value selector, CallScope scope) =>
        elements.ConvertAll(element => new Element(
            scope.WithCondition(element.Condition).WithCallbackMode().Invoke(selector, GetItem(element)),
            element.Condition
        ));

    private static IEnumerable<Element> Flatten(List<Element> elements, EvaluatedCall call, CallScope scope)
    {
        var collections = Project(elements, call[0], scope);
        var pairs = elements.Zip(collections, (outer, inner) => (Outer: outer, Inner: inner));
        return from pair in pairs from element in GetElements(pair.Inner.Value, scope) select SelectResult(pair.Outer, element);

        Element SelectResult(Element outer, Element inner)
        {
            var hasResultSelector = call.Arguments.Length > 1;
            var value = hasResultSelector ? scope.WithCallbackMode().Invoke(call[1], outer.Value, inner.Value) : inner.Value;
            return new Element(value, inner.Condition.And(outer.Condition));
        }
    }

    private static IEnumerable<Element> EvaluateToDictionary(List<Element> elements, EvaluatedCall call, CallScope scope)
    {
        var values = EvaluatedCall.IsFunction(call[1]) ? Project(elements, call[1], scope) : elements;
        var keys = Project(elements, call[0], scope);
        return values.Zip(keys, (element, key) => element with { Key = key.Value });
    }

    private static Value FindFirst(List<Element> elements, bool orNull)
    {
        var options = new List<GuardedValue>();
        var noEarlierMatch = Condition.True;
        foreach (var element in elements)
        {
            options.Add(new(element.Value, noEarlierMatch.And(element.Condition)));
            noEarlierMatch = element.Value.IsUnknown ? noEarlierMatch : noEarlierMatch.And(element.Condition.Not());
        }

        return Union.Create(orNull ? options.Append(new(Value.Null, noEarlierMatch)) : options);
    }

    private static Value TestAny(List<Element> elements, Func<Element, SymbolicBoolean> test) =>
        elements
            .Select(element =>
                (element.Value.IsUnknown ? SymbolicBoolean.Undecided : SymbolicBoolean.From(element.Condition)).And(test(element))
            )
            .Aggregate(SymbolicBoolean.From(Value.False), (any, next) => any.Or(next))
            .Simplify();

    private static Value FindByKey(List<Element> elements, Value key)
    {
        if (
            key is Constant { Content: int index }
            && elements.TrueForAll(element => element is { Key: null, Condition.IsTrue: true, Value.IsUnknown: false })
        )
        {
            return elements.ElementAtOrDefault(index)?.Value ?? Value.Unknown;
        }

        var tests = elements.ConvertAll(element =>
            element.Key is null ? SymbolicBoolean.Undecided : ValueOperators.TestEqual(element.Key, key)
        );

        // If the key decidably matches a known entry, the lookup is assumed not to return one of the unknown entries.
        var isDecided = tests.Exists(test => !test.WhenTrue.IsFalse && test.WhenTrue.And(test.WhenFalse).IsFalse);
        var matches = elements.Zip(tests, (element, test) => element with { Condition = element.Condition.And(test.WhenTrue) });
        return CreateUnionOfElements(matches.Where(element => !(isDecided && element.Value.IsUnknown)));
    }

    private static Value SetOutValue(Value value, EvaluatedCall call, CallScope scope)
    {
        scope.Graph.Dispatcher.SetOutValue(call, value);
        return Value.Unknown;
    }
}

namespace SpofAnalyzers.Rules;

/// <summary>Indexes rules by the names that trigger them, so that code without a matching rule costs only one lookup.</summary>
internal sealed class RuleTable
{
    private readonly Dictionary<string, OperationRule[]> _calls;
    private readonly Dictionary<string, OperationRule[]> _creations;
    private readonly Dictionary<string, OperationRule[]> _assignments;
    private readonly Dictionary<string, TypeRule[]> _rulesByBaseType;

    public RuleTable(IReadOnlyList<CodeRule> rules, LibraryModels models)
    {
        var operations = rules.OfType<OperationRule>().ToArray();
        _calls = IndexByName(operations, r => r.CalledMethodNames.Union(r.GetModeledCalls(models)));
        _creations = IndexByName(operations, r => r.CreatedTypeNames.Union(r.GetModeledCreations(models)));
        _assignments = IndexByName(operations, r => r.AssignedMemberNames.Union(r.GetModeledAssignments(models)));
        _rulesByBaseType = IndexByName(rules.OfType<TypeRule>(), r => r.BaseTypeNames);
        FactRules = [.. rules.OfType<FactRule>()];
        FileRules = [.. rules.OfType<FileRule>()];
        SettingsRules = [.. rules.OfType<SettingsRule>()];
    }

    public IReadOnlyList<FactRule> FactRules { get; }

    public IReadOnlyList<FileRule> FileRules { get; }

    public IReadOnlyList<SettingsRule> SettingsRules { get; }

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByCalledMethod => _calls;

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByCreatedType => _creations;

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByAssignedMember => _assignments;

    public bool HasCreationRules => _creations.Count > 0;

    public bool HasTypeRules => _rulesByBaseType.Count > 0;

    public OperationRule[] GetRulesForCreation(string type) => FindRules(_creations, type);

    /// <summary>Returns the rules that match the name of a called method, a created type or an assigned member.</summary>
    public OperationRule[] GetRulesForOperation(IOperation operation) =>
        operation switch
        {
            IInvocationOperation call => FindRules(_calls, call.TargetMethod.Name),
            IObjectCreationOperation { Type: { } type } => GetRulesForCreation(type.Name),
            ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } => FindRules(
                _assignments,
                target.Member.Name
            ),
            _ => [],
        };

    /// <summary>Returns the distinct rules that match a base class or an interface of the type.</summary>
    public IEnumerable<TypeRule> GetRulesForType(INamedTypeSymbol type)
    {
        HashSet<TypeRule>? found = null;
        for (var baseType = type.BaseType; baseType is { SpecialType: SpecialType.None }; baseType = baseType.BaseType)
        {
            Add(baseType.Name);
        }

        foreach (var contract in type.AllInterfaces)
        {
            Add(contract.Name);
        }

        return found ?? Enumerable.Empty<TypeRule>();

        void Add(string name)
        {
            if (_rulesByBaseType.TryGetValue(name, out var rules))
            {
                (found ??= []).UnionWith(rules);
            }
        }
    }

    private static OperationRule[] FindRules(Dictionary<string, OperationRule[]> index, string name) =>
        index.TryGetValue(name, out var rules) ? rules : [];

    private static Dictionary<string, T[]> IndexByName<T>(IEnumerable<T> rules, Func<T, IEnumerable<string>> getNames) =>
        rules
            .SelectMany(r => getNames(r).Select(n => (Name: n, Rule: r)))
            .GroupBy(p => p.Name, p => p.Rule, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);
}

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
        SettingsRules = [.. rules.OfType<SettingsRule>()];
    }

    public IReadOnlyList<FactRule> FactRules { get; }

    public IReadOnlyList<SettingsRule> SettingsRules { get; }

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByCalledMethod => _calls;

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByCreatedType => _creations;

    public IEnumerable<KeyValuePair<string, OperationRule[]>> RulesByAssignedMember => _assignments;

    public bool HasCallRules => _calls.Count > 0;

    public bool HasCreationRules => _creations.Count > 0;

    public bool HasAssignmentRules => _assignments.Count > 0;

    public bool HasTypeRules => _rulesByBaseType.Count > 0;

    public OperationRule[] GetRulesForCall(string method) => _calls.TryGetValue(method, out var rules) ? rules : [];

    public OperationRule[] GetRulesForCreation(string type) => _creations.TryGetValue(type, out var rules) ? rules : [];

    public OperationRule[] GetRulesForAssignment(string member) => _assignments.TryGetValue(member, out var rules) ? rules : [];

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

    private static Dictionary<string, T[]> IndexByName<T>(IEnumerable<T> rules, Func<T, IEnumerable<string>> getNames) =>
        rules
            .SelectMany(r => getNames(r).Select(n => (Name: n, Rule: r)))
            .GroupBy(p => p.Name, p => p.Rule, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);
}

namespace SpofAnalyzers.Interpreter;

/// <summary>Specifies what a <see cref="ConditionVariable"/> represents.</summary>
internal enum VariableKind
{
    /// <summary>A configuration value, which depends on the deployment.</summary>
    Setting,

    /// <summary>A property of the HTTP request, such as its path, which depends on the route.</summary>
    Request,

    /// <summary>Whether an earlier remote call has failed.</summary>
    Failure,

    /// <summary>A branch whose condition could not be evaluated.</summary>
    Branch,

    /// <summary>A choice between call targets that could not be resolved.</summary>
    Choice,
}

/// <summary>A variable of a path condition.</summary>
/// <param name="Kind">The kind of variable.</param>
/// <param name="Key">The configuration key, or another text that identifies the variable. Case is ignored.</param>
/// <param name="Reason">The reason why the value is unknown, or null for a setting.</param>
internal sealed record ConditionVariable(VariableKind Kind, string Key, string? Reason = null)
{
    /// <summary>The hash code of the key, ignoring case.</summary>
    public int KeyHash { get; } = StringComparer.OrdinalIgnoreCase.GetHashCode(Key);

    /// <summary>True for a setting that the code reads from the environment, so that no settings file supplies it.</summary>
    public bool IsEnvironmentVariable { get; init; }

    public int CompareTo(ConditionVariable other)
    {
        var order = Kind == other.Kind ? string.Compare(Key, other.Key, StringComparison.OrdinalIgnoreCase) : Kind - other.Kind;
        return order == 0 ? IsEnvironmentVariable.CompareTo(other.IsEnvironmentVariable) : order;
    }
}

/// <summary>One test of a conjunction: the variable has one of the values, or none of them.</summary>
internal sealed record ConditionTerm(ConditionVariable Variable, string[] Values, bool IsOneOf);

/// <summary>
/// A path condition, stored as a reduced, ordered decision diagram. The form is canonical, so the two branches of an
/// <c>if</c> statement join to the condition that held before it.
/// </summary>
internal sealed class Condition : IEquatable<Condition>
{
    private const string TrueText = "true";
    private const int TableSize = 1 << 15;

    // The unique table and the computed table of a decision diagram package. A new entry overwrites an old one. Entries are
    // immutable and match only identical inputs, so threads share the tables without locks, and no result depends on them.
    private static readonly Condition?[] UniqueTable = new Condition?[TableSize];
    private static readonly Combination?[] ComputedTable = new Combination?[TableSize];

    // An inner node tests one variable. It continues with the case for the variable's value, or with _otherwise if there
    // is no such case. The two leaves, True and False, have no variable.
    private readonly ConditionVariable? _variable;
    private readonly (string Value, Condition Then)[] _cases = [];
    private readonly Condition? _otherwise;
    private readonly int _size = 1;
    private readonly int _hash;

    /// <summary>One bit for each <see cref="VariableKind"/> that the condition tests.</summary>
    private readonly int _kinds;
    private Condition? _possibleSettings;
    private Condition? _negation;
    private Condition? _withMergedBranches;
    private Condition? _withMergedChoices;

    private Condition(bool value) => _hash = value ? 1 : 0;

    private Condition(ConditionVariable variable, (string Value, Condition Then)[] cases, Condition otherwise)
    {
        _variable = variable;
        _cases = cases;
        _otherwise = otherwise;
        _size += otherwise._size;
        _kinds = (1 << (int)variable.Kind) | otherwise._kinds;
        _hash = Hash.Combine(variable.KeyHash, otherwise._hash);
        foreach (var (value, then) in cases)
        {
            _size += then._size;
            _kinds |= then._kinds;
            _hash = Hash.Combine(_hash, Hash.Combine(value.GetHashCode(), then._hash));
        }
    }

    public static Condition True { get; } = new(true);

    public static Condition False { get; } = new(false);

    /// <summary>The condition that is true in code that runs only after a remote call has failed.</summary>
    public static Condition AfterFailure { get; } = CreateEqualityTest(new(VariableKind.Failure, ""));

    /// <summary>The unknown condition that replaces one larger than <see cref="InterpreterLimits.MaxConditionSize"/>.</summary>
    public static Condition TooComplex { get; } =
        CreateEqualityTest(new(VariableKind.Choice, "", "it depends on more conditions than the analysis tracks"));

    /// <summary>The number of nodes. A node counts once for each path that leads to it.</summary>
    public int Size => _size;

    public bool IsTrue => ReferenceEquals(this, True);

    public bool IsFalse => ReferenceEquals(this, False);

    /// <summary>True if <see cref="TooComplex"/> stands for a part of the condition.</summary>
    public bool IsWidened => DependsOn(VariableKind.Choice) && GetVariables().Contains(TooComplex._variable!);

    /// <summary>Returns the condition that a variable has a value.</summary>
    public static Condition CreateEqualityTest(ConditionVariable variable, string value = TrueText) =>
        CreateNode(variable, [(value, True)], False);

    /// <summary>
    /// Returns the condition that a setting has the given value, ignoring case. An empty value means "not set".
    /// </summary>
    public static Condition CreateSettingTest(string key, string value, bool isEnvironmentVariable = false) =>
        CreateEqualityTest(
            new(VariableKind.Setting, key) { IsEnvironmentVariable = isEnvironmentVariable },
            value.ToLowerInvariant()
        );

    /// <summary>Returns conditions of which exactly one holds, for a choice that could not be resolved.</summary>
    public static Condition[] CreateChoice(string key, int count, string reason)
    {
        var variable = new ConditionVariable(VariableKind.Choice, key, reason);
        var values = Enumerable.Range(0, count - 1).Select(index => $"{index:D5}").ToArray();
        var last = CreateNode(variable, [.. values.Select(value => (value, False))], True);
        return [.. values.Select(value => CreateEqualityTest(variable, value)), last];
    }

    public Condition And(Condition other) => LimitSize(Combine(this, other, absorbing: False));

    public Condition Or(Condition other) => LimitSize(Combine(this, other, absorbing: True));

    public Condition Not()
    {
        if (_variable is null)
        {
            return IsTrue ? False : True;
        }

        return _negation ??= CreateNode(
            _variable,
            Array.ConvertAll(_cases, @case => (@case.Value, @case.Then.Not())),
            _otherwise!.Not()
        );
    }

    /// <summary>Returns true if the condition tests a variable of the given kind.</summary>
    public bool DependsOn(VariableKind kind) => (_kinds & (1 << (int)kind)) != 0;

    /// <summary>Removes the variables of one kind by existential quantification.</summary>
    public Condition Eliminate(VariableKind kind) => Eliminate(kinds: 1 << (int)kind);

    private Condition Eliminate(int kinds)
    {
        if ((_kinds & kinds) == 0)
        {
            return this;
        }

        // A reduced diagram that tests a variable holds for some values.
        return (_kinds & ~kinds) == 0 ? True : EliminateInBranches(kinds);
    }

    private Condition EliminateInBranches(int kinds)
    {
        var cases = Array.ConvertAll(_cases, @case => (@case.Value, Then: @case.Then.Eliminate(kinds)));
        var otherwise = _otherwise!.Eliminate(kinds);
        return (kinds & (1 << (int)_variable!.Kind)) != 0
            ? cases.Aggregate(otherwise, (any, @case) => any.Or(@case.Then))
            : CreateNode(_variable, cases, otherwise);
    }

    /// <summary>
    /// Returns the condition on settings alone under which this one holds for some values of the other variables.
    /// </summary>
    public Condition GetPossibleSettings() => _possibleSettings ??= Eliminate(kinds: ~(1 << (int)VariableKind.Setting));

    /// <summary>
    /// Returns the condition on settings alone under which this one holds for all values of the other variables.
    /// </summary>
    /// <remarks>Settings come first in the variable order, so a condition that starts with another variable has none.</remarks>
    public Condition GetCertainSettings() =>
        _variable is { Kind: not VariableKind.Setting } ? False : Not().GetPossibleSettings().Not();

    /// <summary>Replaces all variables other than settings with one shared variable.</summary>
    public Condition MergeBranches() => _withMergedBranches ??= GetCertainSettings().Or(GetPossibleSettings().And(TooComplex));

    /// <summary>
    /// Replaces all <see cref="VariableKind.Choice"/> variables with a single one that has the reason of the first. This keeps
    /// conditions from growing as they are passed from callee to caller.
    /// </summary>
    public Condition MergeChoices() =>
        _withMergedChoices ??= DependsOn(VariableKind.Choice) ? MergeChoicesInto(FindChoice()!) : this;

    private Condition MergeChoicesInto(ConditionVariable first)
    {
        var certain = Not().Eliminate(VariableKind.Choice).Not();
        return certain.Or(Eliminate(VariableKind.Choice).And(CreateEqualityTest(new(first.Kind, first.Reason!, first.Reason))));
    }

    /// <summary>Substitutes Boolean variables. A variable for which <paramref name="evaluate"/> returns null remains.</summary>
    public Condition Substitute(Func<ConditionVariable, bool?> evaluate)
    {
        if (_variable is null)
        {
            return this;
        }

        if (evaluate(_variable) is { } value)
        {
            return GetCase(value ? TrueText : null).Substitute(evaluate);
        }

        var cases = Array.ConvertAll(_cases, @case => (@case.Value, @case.Then.Substitute(evaluate)));
        return CreateNode(_variable, cases, _otherwise!.Substitute(evaluate));
    }

    /// <summary>Simplifies this condition, given that another one holds.</summary>
    public Condition Assume(Condition fact)
    {
        if (_variable is null || fact._variable is null)
        {
            return this;
        }

        if (And(fact).IsFalse)
        {
            return False;
        }

        return Or(fact.Not()).IsTrue ? True : RemoveForcedVariables(fact);
    }

    /// <summary>Returns the distinct variables, outermost first.</summary>
    public List<ConditionVariable> GetVariables()
    {
        List<ConditionVariable> variables = [];
        Visit(this);
        return variables;

        void Visit(Condition node)
        {
            if (node._variable is null)
            {
                return;
            }

            if (!variables.Contains(node._variable))
            {
                variables.Add(node._variable);
            }

            foreach (var (_, then) in node._cases)
            {
                Visit(then);
            }

            Visit(node._otherwise!);
        }
    }

    /// <summary>Returns the disjunctive normal form: the condition holds if all terms of one conjunction hold.</summary>
    public IEnumerable<ConditionTerm[]> GetConjunctions()
    {
        if (_variable is null)
        {
            ConditionTerm[] emptyConjunction = [];
            return IsTrue ? [emptyConjunction] : [];
        }

        var caseBranches = _cases
            .GroupBy(@case => @case.Then, @case => @case.Value)
            .Select(group => (Term: new ConditionTerm(_variable, [.. group], IsOneOf: true), Then: group.Key));
        var otherwiseTerm = new ConditionTerm(_variable, [.. _cases.Select(@case => @case.Value)], IsOneOf: false);
        var branches = caseBranches.Append((Term: otherwiseTerm, Then: _otherwise!));
        return branches.SelectMany(
            branch => branch.Then.GetConjunctions(),
            (branch, rest) => rest.Prepend(branch.Term).ToArray()
        );
    }

    public bool Equals(Condition? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        if (other is not { _variable: not null } || _hash != other._hash)
        {
            return false;
        }

        return _variable?.CompareTo(other._variable) == 0 && _otherwise!.Equals(other._otherwise) && HasSameCases(other);
    }

    public override bool Equals(object? obj) => Equals(obj as Condition);

    public override int GetHashCode() => _hash;

    private bool HasSameCases(Condition other)
    {
        var areSame = _cases.Length == other._cases.Length;
        for (var i = 0; areSame && i < _cases.Length; i++)
        {
            areSame = _cases[i].Value == other._cases[i].Value && _cases[i].Then.Equals(other._cases[i].Then);
        }

        return areSame;
    }

    private static Condition LimitSize(Condition condition) =>
        condition._size > InterpreterLimits.MaxConditionSize ? TooComplex : condition;

    /// <summary>Creates a reduced node. It takes ownership of the array, and overwrites it.</summary>
    private static Condition CreateNode(ConditionVariable variable, (string Value, Condition Then)[] cases, Condition otherwise)
    {
        var count = 0;
        foreach (var @case in cases)
        {
            if (!@case.Then.Equals(otherwise))
            {
                cases[count++] = @case;
            }
        }

        if (count == 0)
        {
            return otherwise;
        }

        Array.Resize(ref cases, count);
        var node = new Condition(variable, cases, otherwise);
        ref var slot = ref UniqueTable[GetSlot(node._hash)];
        return slot is { } known && known.HasIdenticalParts(node) ? known : slot = node;
    }

    private static int GetSlot(int hash) => (hash ^ (hash >> 15)) & (TableSize - 1);

    /// <summary>Unlike equality, this test also compares the spelling and the reasons of the variables.</summary>
    private bool HasIdenticalParts(Condition other)
    {
        var areIdentical =
            _hash == other._hash
            && _variable == other._variable
            && ReferenceEquals(_otherwise, other._otherwise)
            && _cases.Length == other._cases.Length;
        for (var i = 0; areIdentical && i < _cases.Length; i++)
        {
            areIdentical = _cases[i].Value == other._cases[i].Value && ReferenceEquals(_cases[i].Then, other._cases[i].Then);
        }

        return areIdentical;
    }

    /// <summary>Computes the conjunction if <paramref name="absorbing"/> is false, and the disjunction if it is true.</summary>
    private static Condition Combine(Condition left, Condition right, Condition absorbing)
    {
        if (ReferenceEquals(left, absorbing) || ReferenceEquals(right, absorbing))
        {
            return absorbing;
        }

        if (left._variable is null)
        {
            return right;
        }

        if (right._variable is null || left.Equals(right))
        {
            return left;
        }

        ref var slot = ref ComputedTable[GetSlot(Hash.Combine(left._hash, right._hash) + absorbing._hash)];
        var combination = slot;
        if (combination?.HasOperands(left, right, absorbing) != true)
        {
            slot = combination = new(left, right, absorbing, CombineNodes(left, right, absorbing));
        }

        return combination.Result;
    }

    private static Condition CombineNodes(Condition left, Condition right, Condition absorbing)
    {
        var order = left._variable!.CompareTo(right._variable!);
        if (order != 0)
        {
            return order < 0 ? left.CombineBranches(right, absorbing) : right.CombineBranches(left, absorbing);
        }

        var cases = CombineCases(left, right, absorbing);
        return CreateNode(left._variable, cases, Combine(left._otherwise!, right._otherwise!, absorbing));
    }

    /// <summary>Combines the cases of two nodes that test the same variable. Cases are sorted by their values.</summary>
    private static (string Value, Condition Then)[] CombineCases(Condition left, Condition right, Condition absorbing)
    {
        var cases = new List<(string, Condition)>(left._cases.Length);
        var (l, r) = (0, 0);
        while (l < left._cases.Length || r < right._cases.Length)
        {
            var order = (l < left._cases.Length, r < right._cases.Length) switch
            {
                (true, false) => -1,
                (false, true) => 1,
                _ => string.CompareOrdinal(left._cases[l].Value, right._cases[r].Value),
            };
            var value = order <= 0 ? left._cases[l].Value : right._cases[r].Value;
            var leftThen = order <= 0 ? left._cases[l++].Then : left._otherwise!;
            var rightThen = order >= 0 ? right._cases[r++].Then : right._otherwise!;
            cases.Add((value, Combine(leftThen, rightThen, absorbing)));
        }

        return [.. cases];
    }

    /// <summary>Combines each branch with a condition that tests only later variables.</summary>
    private Condition CombineBranches(Condition later, Condition absorbing)
    {
        var cases = new (string, Condition)[_cases.Length];
        for (var index = 0; index < cases.Length; index++)
        {
            cases[index] = (_cases[index].Value, Combine(_cases[index].Then, later, absorbing));
        }

        return CreateNode(_variable!, cases, Combine(_otherwise!, later, absorbing));
    }

    /// <summary>Substitutes the variables whose value <paramref name="fact"/> determines.</summary>
    private Condition RemoveForcedVariables(Condition fact)
    {
        var result = this;
        foreach (var variable in GetVariables().FindAll(variable => variable.Kind != VariableKind.Setting))
        {
            var holds = CreateEqualityTest(variable);
            var canHold = !fact.And(holds).IsFalse;
            if (!canHold || fact.And(holds.Not()).IsFalse)
            {
                result = result.Substitute(other => other == variable ? canHold : null);
            }
        }

        return result;
    }

    private ConditionVariable? FindChoice()
    {
        if (_variable is null or { Kind: VariableKind.Choice })
        {
            return _variable;
        }

        return _cases.Aggregate(_otherwise!.FindChoice(), static (found, @case) => found ?? @case.Then.FindChoice());
    }

    /// <summary>Returns the branch for a value of the outermost variable.</summary>
    private Condition GetCase(string? value) => Array.Find(_cases, @case => @case.Value == value).Then ?? _otherwise!;

    private sealed record Combination(Condition Left, Condition Right, Condition Absorbing, Condition Result)
    {
        public bool HasOperands(Condition left, Condition right, Condition absorbing) =>
            ReferenceEquals(Left, left) && ReferenceEquals(Right, right) && ReferenceEquals(Absorbing, absorbing);
    }
}

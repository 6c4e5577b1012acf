namespace SpofAnalyzers.Interpreter;

/// <summary>Holds the values that startup code assigns to configuration keys.</summary>
internal sealed class AssignedSettings
{
    private readonly Dictionary<string, Value> _valuesByKey = new(StringComparer.OrdinalIgnoreCase);

    public void Add(Setting setting, Value value, Condition condition) =>
        _valuesByKey[setting.Key] = Union.Create([new(value, condition), new(Apply(setting), condition.Not())]);

    /// <summary>Replaces each setting in a value with what the code has assigned to it.</summary>
    public Value Apply(Value value) => _valuesByKey.Count == 0 ? value : value.Map(ApplyToAlternative);

    private Value ApplyToAlternative(Value value) =>
        value is Setting { IsSection: false } setting && _valuesByKey.TryGetValue(setting.Key, out var assigned)
            ? assigned.Map(option => option == new Setting(setting.Key) ? setting : option)
            : value;
}

using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Collects the values that templates declare as secret, so that an edit does not show their lines. That includes values which
/// the analysis never reads, because they are unused or overridden. They are evaluated only by <see cref="Evaluate"/>.
/// </summary>
internal sealed class DeclaredSecrets
{
    private readonly Queue<Func<Value?>> _secrets = [];
    private readonly List<(string Name, Func<Value?> GetValue)> _assignments = [];
    private readonly HashSet<string> _inputNames = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Adds a scalar, or a list or map in which every scalar is secret.</summary>
    public void Add(Func<Value?> getValue) => _secrets.Enqueue(getValue);

    /// <summary>Adds a secret variable or parameter. Each assignment to its name is secret too.</summary>
    public void AddInput(string name, Func<Value?> getDefault, Func<Value?> getArgument)
    {
        _inputNames.Add(name);
        Add(getDefault);
        Add(getArgument);
    }

    /// <summary>Adds an assignment in a parameter file or command, whose input may be declared as secret.</summary>
    public void AddAssignment(string name, Func<Value?> getValue) => _assignments.Add((name, getValue));

    /// <summary>Adds the entries of a map as assignments.</summary>
    public void AddAssignments(Value inputs)
    {
        foreach (var (name, value) in inputs.Entries)
        {
            AddAssignment(name, () => value);
        }
    }

    /// <summary>Returns the secret scalars of which at least a part is known. Call it once, after the scan.</summary>
    public List<Value> Evaluate()
    {
        _assignments.FindAll(assignment => _inputNames.Contains(assignment.Name)).ForEach(secret => Add(secret.GetValue));
        var scalars = new List<Value>();

        // Evaluating one secret can add others.
        while (_secrets.TryDequeue(out var getValue))
        {
            try
            {
                Collect(getValue() ?? Value.Null);
            }
            catch (EvaluationException)
            {
                // An expression that cannot be evaluated has no value to hide.
            }
        }

        return scalars;

        void Collect(Value value)
        {
            if (value.Text is { Length: > 0 } text && (value.Unknown is null || !SymbolicValueTable.IsOnePlaceholder(text)))
            {
                scalars.Add(value);
            }

            value.Items.Concat(value.Entries.Values).ToList().ForEach(Collect);
        }
    }
}

using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>
/// Represents a resource or module whose members are evaluated on first access. A member that fails or depends on itself is
/// reported as a gap and becomes unknown.
/// </summary>
internal sealed class LazyObject(EvaluationContext evaluation, StringComparer? names = null)
{
    private readonly Dictionary<string, LazyMember> _members = new(names);

    /// <summary>Computes the value of a member that is undeclared or null. Null if the object has no such members.</summary>
    public Func<string, Value>? FallbackResolver { get; set; }

    public IEnumerable<string> MemberNames => _members.Keys;

    /// <summary>Gets the value of a declared member, or null if the member is not declared.</summary>
    public Value? this[string name]
    {
        get
        {
            if (_members.TryGetValue(name, out var member) && member.Value is null)
            {
                var compute = member.Compute ?? throw new EvaluationException("a value depends on itself", member.At);
                try
                {
                    // Compute is null while the member is being evaluated, which is how the check above detects a cycle.
                    member.Compute = null;
                    member.Value = evaluation.EvaluateOrUnknown(member.At, compute);
                }
                finally
                {
                    member.Compute = compute;
                }
            }

            return member?.Value;
        }
    }

    public LazyObject DeclareMember(string name, SourcePosition? at, Func<Value> compute)
    {
        _members[name] = new(at) { Compute = compute };
        return this;
    }

    public Value? Find(string name)
    {
        var declaredValue = this[name];
        if (declaredValue is null or { IsNull: true } && FallbackResolver is not null)
        {
            return FallbackResolver(name);
        }

        return declaredValue;
    }

    private sealed class LazyMember(SourcePosition? at)
    {
        public SourcePosition? At => at;

        public Func<Value>? Compute { get; set; }

        public Value? Value { get; set; }
    }
}

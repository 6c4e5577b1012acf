using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>The parts of a parameter that its type marks as secure. A secure property counts at any depth of the value.</summary>
internal sealed class SecureParts
{
    private readonly HashSet<string> _properties = [];

    /// <param name="typeName">The type of the parameter.</param>
    /// <param name="partsByOwner">The types of a template and of those that it imports from.</param>
    public SecureParts(string typeName, ILookup<string, ArmTypePart> partsByOwner)
    {
        var seen = new HashSet<(string Property, string TypeName)>();
        var pending = new Stack<(string Property, string TypeName)>([("", typeName)]);
        while (pending.TryPop(out var use))
        {
            if (use.TypeName == ArmTypePart.Secure)
            {
                _properties.Add(use.Property);
            }

            var inner = partsByOwner[use.TypeName]
                .Select(part => (part.Property == "" ? use.Property : part.Property, part.TypeName));
            inner.Where(seen.Add).ToList().ForEach(pending.Push);
        }
    }

    public bool IsWholeValue => _properties.Contains("");

    public bool IsEmpty => _properties.Count == 0;

    /// <summary>Returns a copy of a value in which the secure parts are masked.</summary>
    public Value Mask(Value value, Func<Value, Value> mask) =>
        value.Data switch
        {
            _ when IsWholeValue => mask(value),
            List<Value> items => value with { Data = items.ConvertAll(item => Mask(item, mask)) },
            ValueMap map => value with
            {
                Data = Value
                    .CreateMap(map.Select(e => (e.Key, _properties.Contains(e.Key) ? mask(e.Value) : Mask(e.Value, mask))))
                    .Data,
            },
            _ => value,
        };
}

using System.Text.RegularExpressions;

namespace SpofAnalyzers.Interpreter;

/// <summary>Finds the server address in an abstract value.</summary>
internal static class AddressValues
{
    private static readonly Regex HostPrefixPattern = new(
        @"(//|@|\b(Host|Server|Data ?Source|Endpoint|Address|AccountName)\s*=\s*(tcp:)?)$",
        RegexOptions.IgnoreCase
    );

    private static readonly string[] AddressMemberNames =
    [
        "Host",
        "HostName",
        "Server",
        "DataSource",
        "Address",
        "BaseAddress",
        "Uri",
        "ConnectionString",
    ];

    /// <summary>Returns true for a property through which a client receives its address.</summary>
    public static bool IsAddressMember(string name) => AddressMemberNames.Contains(name);

    /// <summary>Returns the settings and literals in a value that can be a server address, with their conditions.</summary>
    public static IReadOnlyList<GuardedValue> Find(Value? value) =>
        [
            .. from option in TextIntrinsics.FoldDefaultsIntoSettings(value ?? Value.Unknown).GetAlternatives()
            let address = FindInAlternative(option.Value)
            where address is not null
            select option with
            {
                Value = address,
            },
        ];

    /// <summary>Returns the condition under which a value is not empty, but has none of the addresses that <see cref="Find"/> returns.</summary>
    public static Condition GetUnknownCondition(Value? value)
    {
        var computed = (value ?? Value.Unknown)
            .GetAlternatives()
            .Where(option => option.Value is TextValue or { IsUnknown: true })
            .Aggregate(Condition.False, (any, option) => any.Or(option.Condition));
        return Find(value).Aggregate(computed, (rest, address) => rest.And(address.Condition.Not()));
    }

    /// <summary>Returns the address that is set on a library's builder or options object, or null.</summary>
    public static Value? FindInObject(Value value) =>
        value is Instance instance
            ? AddressMemberNames
                .Select(instance.FindMember)
                .OfType<Value>()
                .Select(RemoveUnassigned)
                .FirstOrDefault(member => Find(member).Count > 0)
            : null;

    /// <summary>Returns true if the address matches a configuration key or host of the dependency.</summary>
    public static bool IsAddressOfDependency(RemoteDependency dependency, Value address)
    {
        if (address is not Setting setting)
        {
            return GetHosts(address, dependency.Server)
                .Any(host => dependency.Addresses.Contains(host, StringComparer.OrdinalIgnoreCase));
        }

        var key = ConfigurationKey.Normalize(setting.Key) + ":";
        return dependency
            .Addresses.Select(dependencyKey => ConfigurationKey.Normalize(dependencyKey) + ":")
            .Any(dependencyKey =>
                dependencyKey.StartsWith(key, StringComparison.OrdinalIgnoreCase)
                || key.StartsWith(dependencyKey, StringComparison.OrdinalIgnoreCase)
            );
    }

    public static IEnumerable<string> GetHosts(Value address, Server server) =>
        address.AsString is { } text
            ? EndpointParser.Parse(text, server.ConnectionStringFormat).Endpoints.Select(endpoint => endpoint.Host)
            : [];

    public static AddressFact ToFact(Value address, Location location)
    {
        if (address is not Setting setting)
        {
            return new()
            {
                Source = AddressSource.Literal,
                Text = address.AsString,
                Location = location,
            };
        }

        var fallbackAddress = setting.Fallback is Setting other ? ToFact(other, location) : null;
        return new()
        {
            Source = setting.IsEnvironmentVariable ? AddressSource.EnvironmentVariable : AddressSource.ConfigurationKey,
            Key = setting.Key,
            Text = setting.Fallback?.AsString,
            FallbackAddress = fallbackAddress,
            Location = location,
        };
    }

    private static Value RemoveUnassigned(Value value) =>
        Union.Create(value.GetAlternatives().Where(option => option.Value != Value.Unassigned));

    private static Value? FindInAlternative(Value value) =>
        value switch
        {
            Setting { Key.Length: > 0 } or Constant { Content: string { Length: > 0 } } => value,
            TextValue text => FindInText(text.Parts),
            Instance { Type.IsSource: false } instance => FindInLibraryObject(instance),
            _ => null,
        };

    /// <summary>Returns the only address in a library object's properties, or else in the call that created it.</summary>
    private static Value? FindInLibraryObject(Instance instance)
    {
        var source = FindInObject(instance)
            ?? instance.Origin?.ArgumentValues.FirstOrDefault(argument => argument is not Instance);
        return Find(source) is [var only] ? only.Value : null;
    }

    /// <summary>Returns the part of a concatenated string that determines the host, such as the setting after "Host=".</summary>
    private static Value? FindInText(ValueList<Value> parts)
    {
        for (var index = parts.Count - 1; index > 0; index--)
        {
            if (parts[index - 1].AsString is { } before && HostPrefixPattern.IsMatch(before))
            {
                return parts[index] as Setting;
            }
        }

        // A literal prefix identifies the host only if the host name ends within it, as in "https://host/" or "Host=db;".
        var containsWholeHost = parts[0].AsString is { } start && (start.Split('/').Length > 3 || start.Contains(';'));
        return containsWholeHost ? parts[0] : parts[0] as Setting;
    }
}

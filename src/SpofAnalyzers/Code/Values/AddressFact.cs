namespace SpofAnalyzers.Code;

internal enum AddressSource
{
    Unknown,
    Literal,
    ConfigurationKey,
    EnvironmentVariable,
    ServiceDiscovery,
}

/// <summary>Describes where an address comes from, as specified in the code.</summary>
internal sealed record AddressFact
{
    public static AddressFact CreateUnknown(string reason, Location location) =>
        new() { UnknownReason = reason, Location = location };

    public AddressSource Source { get; init; }

    /// <summary>
    /// The configuration key, such as <c>ConnectionStrings:Orders</c>, or the name of the environment variable.
    /// </summary>
    public string? Key { get; init; }

    /// <summary>
    /// The text of the literal, or the default value of a configuration read. An interpolated string is cut at its first hole.
    /// </summary>
    public string? Text { get; init; }

    /// <summary>Whether <see cref="Text"/> is only the constant prefix of the address.</summary>
    public bool IsPartial { get; init; }

    /// <summary>
    /// Whether the value passes through a connection string builder, which may change settings other than the server.
    /// </summary>
    public bool IsPassedThroughBuilder { get; init; }

    /// <summary>The address that is read if this key is not set; null if there is none.</summary>
    public AddressFact? FallbackAddress { get; init; }

    public string? UnknownReason { get; init; }

    /// <summary>The constants that an unknown address has in some branches or for some callers.</summary>
    public IReadOnlyList<AddressFact> LiteralChoices { get; init; } = [];

    /// <summary>The address itself if it is a constant, and otherwise <see cref="LiteralChoices"/>.</summary>
    internal IEnumerable<AddressFact> Literals => Source == AddressSource.Literal ? [this] : LiteralChoices;

    /// <summary>A parameter in the data flow to which callers pass different values; null if there is none.</summary>
    public IParameterSymbol? ParameterWithMultipleValues { get; init; }

    /// <summary>The location of the constant or the configuration read.</summary>
    public Location Location { get; init; } = Location.None;

    /// <summary>The other locations through which the address flows, such as an options class or a field.</summary>
    public IReadOnlyList<Location> FlowLocations { get; init; } = [];
}

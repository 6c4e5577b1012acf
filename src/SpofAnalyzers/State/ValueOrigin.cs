namespace SpofAnalyzers.State;

/// <summary>Specifies where the parts of a value come from, apart from its inputs.</summary>
[Flags]
internal enum ValueSources
{
    None = 0,

    /// <summary>A database, file or remote service, or code that is not available and may read one.</summary>
    Loaded = 1,

    /// <summary>The result of a method that does no I/O.</summary>
    Computed = 2,

    /// <summary>A random number or a new GUID.</summary>
    Random = 4,

    /// <summary>The current time.</summary>
    Clock = 8,

    /// <summary>A message that a library or a queue has delivered.</summary>
    Message = 16,

    /// <summary>The analyzed memory itself.</summary>
    Previous = 32,

    /// <summary>An argument of an event or callback of the application, which may or may not come from outside.</summary>
    Event = 64,

    /// <summary>The response to a call that creates something on a server. It is also <see cref="Loaded"/>.</summary>
    Created = 128,
}

/// <summary>Describes what a value is made from.</summary>
/// <param name="Sources">The kinds of sources.</param>
/// <param name="Inputs">The parameters, request properties and receiving methods whose data the value contains.</param>
/// <param name="QueryInputs">The inputs that only select what is loaded.</param>
internal sealed record ValueOrigin(ValueSources Sources, ImmutableHashSet<ISymbol> Inputs, ImmutableHashSet<ISymbol> QueryInputs)
{
    private static readonly ImmutableHashSet<ISymbol> NoSymbols = ImmutableHashSet.Create<ISymbol>(
        CrossCompilationSymbolComparer.Instance
    );

    public static ValueOrigin None { get; } = new(ValueSources.None, NoSymbols, NoSymbols);

    public ImmutableHashSet<ISymbol> AllInputs => Inputs.Union(QueryInputs);

    /// <summary>The origin for code that only holds a callback. Messages and events reach just the code inside it.</summary>
    public ValueOrigin OutsideCallback => this with { Sources = Sources & ~(ValueSources.Message | ValueSources.Event) };

    public static ValueOrigin FromInput(ISymbol input) => None with { Inputs = NoSymbols.Add(input) };

    public static ValueOrigin Combine(IEnumerable<ValueOrigin> origins) =>
        origins.Aggregate(None, (all, next) => all.Union(next));

    /// <summary>Returns true if the value has at least one of the sources.</summary>
    public bool Has(ValueSources sources) => (Sources & sources) != 0;

    /// <summary>Returns true if a server created the value without being given a key, so that the key cannot find it again.</summary>
    public bool IsCreatedWithout(ValueOrigin key) =>
        Has(ValueSources.Created) && !key.AllInputs.IsEmpty && !AllInputs.Overlaps(key.AllInputs);

    public ValueOrigin With(ValueSources sources) => this with { Sources = Sources | sources };

    public ValueOrigin Union(ValueOrigin other) =>
        new(Sources | other.Sources, Inputs.Union(other.Inputs), QueryInputs.Union(other.QueryInputs));

    /// <summary>Returns the origin of data that is loaded with this value as the query.</summary>
    public ValueOrigin ToLoadedData() =>
        new(ValueSources.Loaded | (Sources & (ValueSources.Message | ValueSources.Event)), NoSymbols, AllInputs);

    /// <summary>Returns the origin with each input replaced, for example a parameter by the origin of its argument.</summary>
    public ValueOrigin Substitute(Func<ISymbol, ValueOrigin> replace) =>
        Combine(Inputs.Select(replace).Concat(QueryInputs.Select(input => replace(input).ToLoadedData()))).With(Sources);
}

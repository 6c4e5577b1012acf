using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Holds the positions of HTTP-related names in one file. They are found from tokens, without binding, and are cached for the
/// lifetime of the syntax tree.
/// </summary>
internal sealed class HttpMentions
{
    private static readonly ConditionalWeakTable<SyntaxTree, HttpMentions> Cache = new();
    private static readonly LastValueCache<SyntaxTree, HttpMentions> CacheWithAliases = new();

    /// <summary>Substrings that a relevant file must contain. Searching the text is cheaper than visiting the tokens.</summary>
    private static readonly string[] PrefilterSubstrings = ["Http", "RestService", "Refit", "Grpc", "ServiceDefaults"];

    public static readonly string[] RegistrationNames = ["AddHttpClient", "AddGrpcClient", .. RefitMethods.Registrations];

    private static readonly HashSet<string> ConstructionNames = ["CreateClient", "ForAddress", .. RefitMethods.Factories];

    private HttpMentions(
        IReadOnlyList<int> registrations,
        IReadOnlyList<int> constructions,
        IReadOnlyList<int> calls,
        IReadOnlyList<int> settings,
        IReadOnlyList<int> defaultsCalls,
        int? handlerFilterPosition
    )
    {
        Registrations = registrations;
        Constructions = constructions;
        Calls = calls;
        Settings = settings;
        DefaultsCalls = defaultsCalls;
        HandlerFilterPosition = handlerFilterPosition;
    }

    private static HttpMentions None { get; } = new([], [], [], [], [], null);

    /// <summary>The positions of client registrations, such as <c>AddHttpClient</c>.</summary>
    public IReadOnlyList<int> Registrations { get; }

    /// <summary>
    /// The positions of <c>new HttpClient</c> (the keyword), <c>CreateClient</c>, <c>RestService.For</c> and
    /// <c>GrpcChannel.ForAddress</c>.
    /// </summary>
    public IReadOnlyList<int> Constructions { get; }

    /// <summary>Positions of method names that send a request.</summary>
    public IReadOnlyList<int> Calls { get; }

    /// <summary>Positions of <c>BaseAddress</c> and <c>Timeout</c> on the left of an assignment.</summary>
    public IReadOnlyList<int> Settings { get; }

    /// <summary>The positions of <c>ConfigureHttpClientDefaults</c> and of calls whose names suggest that they wrap it.</summary>
    public IReadOnlyList<int> DefaultsCalls { get; }

    /// <summary>
    /// The position of a name that can change the handlers of every client, such as <c>IHttpMessageHandlerBuilderFilter</c>. Null
    /// if there is none, or if the file does not mention resilience.
    /// </summary>
    public int? HandlerFilterPosition { get; }

    public IEnumerable<int> AllPositions =>
        [
            .. Registrations,
            .. Constructions,
            .. Calls,
            .. Settings,
            .. DefaultsCalls,
            .. new[] { HandlerFilterPosition }.OfType<int>(),
        ];

    public static bool IsRegistrationMethod(string method) => RegistrationNames.Contains(method);

    public static bool IsConstructionMethod(string method) => ConstructionNames.Contains(method);

    public static HttpMentions Get(SyntaxTree tree, CancellationToken cancellationToken)
    {
        CodeAccessLog.Current?.AddSearch(tree, CodeSearchKind.Http);
        if (Cache.TryGetValue(tree, out var cached))
        {
            return cached;
        }

        var read = Read(tree, null, cancellationToken);
        return Cache.GetValue(tree, _ => read);
    }

    /// <summary>Returns the mentions in a file, including aliases of <c>HttpClient</c>.</summary>
    public static HttpMentions Get(SyntaxTree tree, HttpClientAliases aliases, CancellationToken cancellationToken) =>
        aliases.HasAliasOrSubclass ? Get(tree, aliases.Names, cancellationToken) : Get(tree, cancellationToken);

    /// <summary>Returns the mentions in a file of a program that has subclasses of <c>HttpClient</c>, or the given aliases.</summary>
    public static HttpMentions Get(SyntaxTree tree, IReadOnlyCollection<string> aliases, CancellationToken cancellationToken)
    {
        var names = string.Join(" ", aliases);
        CodeAccessLog.Current?.AddSearch(tree, CodeSearchKind.HttpWithAliases, names);
        return CacheWithAliases.Get(tree, [names], () => Read(tree, aliases, cancellationToken));
    }

    private static HttpMentions Read(SyntaxTree tree, IReadOnlyCollection<string>? aliases, CancellationToken cancellationToken)
    {
        var text = tree.GetText(cancellationToken).ToString();
        var mentionsResilience = ResilienceNames.SuggestsResilience(text);
        if (
            aliases is null
            && !mentionsResilience
            && !Array.Exists(PrefilterSubstrings, n => text.IndexOf(n, StringComparison.Ordinal) >= 0)
        )
        {
            return None;
        }

        var mentionsClient =
            aliases is not null
            || text.IndexOf("HttpClient", StringComparison.Ordinal) >= 0
            || text.IndexOf("CreateClient", StringComparison.Ordinal) >= 0;
        var scanner = new HttpTokenScanner(mentionsResilience, aliases, mentionsClient);
        foreach (var token in tree.GetRoot(cancellationToken).DescendantTokens())
        {
            cancellationToken.ThrowIfCancellationRequested();
            scanner.Visit(token);
        }

        return scanner.ToMentions();
    }

    /// <summary>Classifies the tokens of one file and collects their positions.</summary>
    private sealed class HttpTokenScanner(bool mentionsResilience, IReadOnlyCollection<string>? aliases, bool mentionsClient)
    {
        private readonly List<int> _registrations = [];
        private readonly List<int> _constructions = [];
        private readonly List<int> _calls = [];
        private readonly List<int> _settings = [];
        private readonly List<int> _defaultsCalls = [];
        private int? _handlerFilterPosition;
        private string? _fileLocalAlias;

        public void Visit(SyntaxToken token)
        {
            if (token.IsKind(SyntaxKind.NewKeyword))
            {
                if (mentionsClient && MayCreateClient(token.Parent))
                {
                    _constructions.Add(token.SpanStart);
                }
            }
            else if (token.IsKind(SyntaxKind.IdentifierToken) && token.Parent is SimpleNameSyntax name)
            {
                Visit(token, name);
            }
        }

        public HttpMentions ToMentions() =>
            new(_registrations, _constructions, _calls, _settings, _defaultsCalls, _handlerFilterPosition);

        private void Visit(SyntaxToken token, SimpleNameSyntax name)
        {
            var text = token.ValueText;
            if (
                name.Parent is NameEqualsSyntax { Parent: UsingDirectiveSyntax { Name: { } target } }
                && SyntaxNameIndex.GetSimpleName(target) == "HttpClient"
            )
            {
                _fileLocalAlias = text;
                return;
            }

            if (text is "BaseAddress" or "Timeout")
            {
                SyntaxNode left = name.Parent is MemberAccessExpressionSyntax access ? access : name;
                if (mentionsClient && left.Parent is AssignmentExpressionSyntax assignment && assignment.Left == left)
                {
                    _settings.Add(token.SpanStart);
                }

                return;
            }

            if (mentionsResilience && text is ("IHttpMessageHandlerBuilderFilter" or "HttpMessageHandlerBuilderActions"))
            {
                _handlerFilterPosition = token.SpanStart;
                return;
            }

            if (SyntaxNameIndex.GetInvocation(name) is null)
            {
                return;
            }

            if (IsRegistrationMethod(text))
            {
                _registrations.Add(token.SpanStart);
            }
            else if (IsConstructionMethod(text))
            {
                _constructions.Add(token.SpanStart);
            }
            else if (HttpClientMethods.IsRequestMethodName(text))
            {
                if (mentionsClient || HttpClientMethods.IsUniqueToHttpClient(text))
                {
                    _calls.Add(token.SpanStart);
                }
            }
            else if (
                text == "ConfigureHttpClientDefaults"
                || ResilienceNames.IsServiceDefaults(text)
                || ResilienceNames.SuggestsResilience(text)
            )
            {
                _defaultsCalls.Add(token.SpanStart);
            }
        }

        /// <summary>
        /// Returns true if the expression may create an <c>HttpClient</c>. This includes a <c>new()</c> whose type the syntax
        /// does not show.
        /// </summary>
        private bool MayCreateClient(SyntaxNode? creation) =>
            creation switch
            {
                ObjectCreationExpressionSyntax { Type: var type } => IsHttpClientType(type),
                ImplicitObjectCreationExpressionSyntax { Parent: EqualsValueClauseSyntax value } => value.Parent switch
                {
                    VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax declaration } => IsHttpClientType(
                        declaration.Type
                    ),
                    PropertyDeclarationSyntax property => IsHttpClientType(property.Type),
                    _ => false,
                },
                ImplicitObjectCreationExpressionSyntax => true,
                _ => false,
            };

        private bool IsHttpClientType(TypeSyntax type) =>
            SyntaxNameIndex.GetSimpleName(type) is { } name
            && (name == "HttpClient" || name == _fileLocalAlias || aliases?.Contains(name) == true);
    }
}

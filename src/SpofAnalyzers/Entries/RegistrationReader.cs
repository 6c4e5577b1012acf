namespace SpofAnalyzers.Entries;

/// <summary>Reads the calls that fill a container: <c>AddScoped</c> and its like, with types, instances and factories, and decorators.</summary>
internal sealed class RegistrationReader(ProgramTypes program, TypeReader types)
{
    /// <summary>Calls that say how a service is made: by a constructor, a function, or as it is.</summary>
    private static readonly string[] Makers =
    [
        .. from prefix in new[] { "Add", "TryAdd", "AddKeyed", "TryAddKeyed" }
        from lifetime in new[] { "Singleton", "Scoped", "Transient" }
        select prefix + lifetime,
        "Decorate",
        "TryDecorate",
        "AddHostedService",
    ];

    /// <summary>Calls that register a class; what else they are given sets it up.</summary>
    private static readonly string[] Introducers = ["AddHttpClient", "AddDbContext", "AddDbContextPool"];

    /// <summary>True for a call that fills the container: who asks for the class later is another matter.</summary>
    public static bool Registers(string call) =>
        Makers.Contains(call) || Introducers.Contains(call) || call.StartsWith("Register", StringComparison.Ordinal);

    /// <summary>All registrations of the program, in the order of its files and their lines.</summary>
    public IEnumerable<Registration> Read() =>
        from call in Makers
            .Concat(Introducers)
            .SelectMany(program.CallsNamed)
            .GroupBy(c => c.SyntaxTree)
            .SelectMany(g => g.OrderBy(c => c.Span.End))
        where program.IsCalled(Declarations.MemberAround(call))
        from arguments in TypeArgumentsAt(call)
        let registration = Read(call, arguments)
        where registration is not null
        select registration;

    public static bool IsInBranch(SyntaxNode call) =>
        call.Ancestors()
            .TakeWhile(a => a is not MemberDeclarationSyntax)
            .Any(a => a is IfStatementSyntax or SwitchStatementSyntax);

    private IReadOnlyList<InvocationExpressionSyntax> CallsOf(MethodDeclarationSyntax method) =>
        program.CallsNamed(method.Identifier.ValueText);

    /// <summary>What the type parameters of a generic set-up method stand for: each call of it says so.</summary>
    private IReadOnlyList<ImmutableDictionary<string, CodeType>> TypeArgumentsAt(SyntaxNode at)
    {
        var none = ImmutableDictionary<string, CodeType>.Empty;
        if (Declarations.MemberAround(at) is not MethodDeclarationSyntax { TypeParameterList.Parameters: var parameters } method)
        {
            return [none];
        }

        var written = CallsOf(method)
            .Select(c => TypeArgumentsOf(c)?.Arguments ?? default)
            .Where(a => a.Count == parameters.Count);
        var known = written
            .Select(w =>
                parameters
                    .Zip(w, (p, a) => (Name: p.Identifier.ValueText, Type: types.Read(a, none)))
                    .Where(p => p.Type is not null)
                    .ToImmutableDictionary(p => p.Name, p => p.Type!)
            )
            .ToArray();
        return known.Length == 0 ? [none] : known;
    }

    private Registration? Read(InvocationExpressionSyntax call, ImmutableDictionary<string, CodeType> arguments)
    {
        var name = TreeNames.NameOf(call)!;
        var values = call.ArgumentList.Arguments.Select(a => a.Expression).ToList();
        var key = default(string);
        if (name.Contains("Keyed") && values.Count > 0)
        {
            var at = values[0] is TypeOfExpressionSyntax && values.Count > 1 ? 1 : 0;
            key = KeyOf(values[at]);
            values.RemoveAt(at);
        }

        CodeType?[] written =
        [
            .. (TypeArgumentsOf(call)?.Arguments ?? default).Select(a => types.Read(a, arguments)),
            .. values.OfType<TypeOfExpressionSyntax>().Select(t => types.Read(t.Type, arguments)),
        ];
        var maker = Introducers.Contains(name) ? null : values.Find(v => v is not TypeOfExpressionSyntax);
        if (written.Length == 0 && maker is null)
        {
            return null;
        }

        return new Registration(
            written.FirstOrDefault(),
            written.Length > 1 ? written[1]
                : maker is null ? written[0]
                : null,
            maker,
            Frame.OfStatic(call, types.Around(call)) with
            {
                Arguments = arguments,
            },
            name.EndsWith("Singleton", StringComparison.Ordinal),
            name.EndsWith("Decorate", StringComparison.Ordinal),
            IsInBranch(call)
                || (
                    Declarations.MemberAround(call) is MethodDeclarationSyntax setup
                    && CallsOf(setup) is { Count: > 0 } calls
                    && calls.All(IsInBranch)
                )
        )
        {
            Key = key,
            GivesWay = name.StartsWith("TryAdd", StringComparison.Ordinal),
        };
    }

    /// <summary>The text of a key, as far as it can be compared.</summary>
    public static string KeyOf(ExpressionSyntax key) =>
        key is LiteralExpressionSyntax literal ? literal.Token.ValueText : key.ToString();

    /// <summary>The type arguments that a call writes; null where it writes none.</summary>
    public static TypeArgumentListSyntax? TypeArgumentsOf(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax { Name: GenericNameSyntax generic } => generic.TypeArgumentList,
            MemberBindingExpressionSyntax { Name: GenericNameSyntax generic } => generic.TypeArgumentList,
            GenericNameSyntax generic => generic.TypeArgumentList,
            _ => null,
        };
}

using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Entries;

/// <summary>Tells by which types code asks what a connection leads to.</summary>
internal static class ConnectionClients
{
    private const string ContextOptions = "DbContextOptionsBuilder";

    /// <summary>True where the line gives the client itself, as a construction does; a line that registers one or sets it up gives a builder.</summary>
    public static bool IsMadeThere(ConnectionFact connection)
    {
        var member = MemberOf(connection);
        return connection.Models.ConstructorsOf(member).Length > 0
            || connection.Models.MethodsNamed(member).Any(a => a.Form == ApiForm.Static);
    }

    /// <summary>True where making the client succeeds without the server, as its options or the text that it is given say.</summary>
    public static bool ConnectsLater(ConnectionFact connection) =>
        connection.Options.Contains(ClientOptions.ConnectsLater)
        || (
            PlaceOf(connection) is { SourceTree: { } tree, SourceSpan: var span }
            && tree.GetRoot()
                .FindNode(span)
                .AncestorsAndSelf()
                .OfType<InvocationExpressionSyntax>()
                .FirstOrDefault()
                ?.ArgumentList.DescendantNodes()
                .OfType<LiteralExpressionSyntax>()
                .Any(l => l.Token.ValueText.Contains(ClientOptions.ConnectsLater)) == true
        );

    /// <summary>True where it is the connection of a context of ours, by whose type code asks for it.</summary>
    public static bool SetsUpContext(ConnectionFact connection)
    {
        var member = MemberOf(connection);
        return member.EndsWith("DbContext", StringComparison.Ordinal)
            || (
                member.StartsWith("Use", StringComparison.Ordinal)
                && connection
                    .Models.MethodsNamed(member)
                    .Any(a => a.Server == connection.Server && a.Receivers.Contains(ContextOptions))
            );
    }

    public static IReadOnlyCollection<string> TypesOf(ConnectionFact connection) =>
        SetsUpContext(connection) ? [connection.Name] : connection.Models.AskedThrough(connection.Server, MemberOf(connection));

    private static Location PlaceOf(ConnectionFact connection) => connection.Registration ?? connection.Location;

    /// <summary>The method or type by which the client is made.</summary>
    private static string MemberOf(ConnectionFact connection)
    {
        var at = PlaceOf(connection);
        var member = at.SourceTree?.GetRoot().FindToken(at.SourceSpan.Start).ValueText ?? "";
        if (member == "new")
        {
            member = at.SourceTree!.GetRoot().FindToken(at.SourceSpan.Start).GetNextToken().ValueText;
        }

        return member;
    }

    /// <summary>A distributed cache that is handed a multiplexer has no connection of its own: sessions, and the caches before it, ask that one.</summary>
    public static IEnumerable<CalledDependency> WithCaches(IReadOnlyList<CalledDependency> dependencies, ProgramTypes program) =>
        program.CallsNamed(ClientTypes.RedisCache).Count == 0 || dependencies.Any(d => d.TypeNames.Contains(ClientTypes.Session))
            ? dependencies
            : dependencies.Select(d =>
                d.TypeNames.Contains("IDistributedCache")
                    ? d with
                    {
                        TypeNames =
                        [
                            .. d.TypeNames.Union(LibraryModels.BuiltIn.AskedThrough(Server.Redis, ClientTypes.RedisCache)),
                        ],
                    }
                    : d
            );

    /// <summary>ASP.NET Core Identity asks the context that keeps its users.</summary>
    public static IReadOnlyList<CalledDependency> WithIdentities(IEnumerable<CalledDependency> dependencies, ProgramTypes program)
    {
        var ofOwnStores = TypesGivenTo(ClientTypes.OwnIdentityStore)
            .SelectMany(program.Named)
            .SelectMany(s => s.Bases)
            .SelectMany(b => b.DescendantNodes().OfType<IdentifierNameSyntax>())
            .Select(n => n.Identifier.ValueText);
        HashSet<string> contexts = [.. TypesGivenTo(ClientTypes.IdentityStores), .. ofOwnStores];
        return
        [
            .. dependencies.Select(d =>
                d.TypeNames.Any(contexts.Contains) ? d with { TypeNames = [.. d.TypeNames, .. ClientTypes.Identities] } : d
            ),
        ];

        IEnumerable<string> TypesGivenTo(string call) =>
            program
                .CallsNamed(call)
                .SelectMany(c => RegistrationReader.TypeArgumentsOf(c)?.Arguments ?? default)
                .Select(TreeNames.NameOf)
                .OfType<string>();
    }
}

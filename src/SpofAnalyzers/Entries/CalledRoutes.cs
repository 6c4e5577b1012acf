namespace SpofAnalyzers.Entries;

/// <summary>Tells which route of another program a call asks for: <c>GET orders/{id}</c>, <c>grpc Place</c>. The address before it may add to the path.</summary>
internal sealed class CalledRoutes(ProgramCode code)
{
    private static readonly string[] Verbs = ["Get", "Post", "Put", "Patch", "Delete", "Head"];

    /// <param name="call">The call that leaves the process.</param>
    /// <param name="dependency">Id of what it asks.</param>
    /// <param name="frame">The code that it stands in.</param>
    /// <returns>Null where the code does not show it.</returns>
    public string? RouteOf(InvocationExpressionSyntax call, string dependency, Frame frame)
    {
        var name = TreeNames.NameOf(call);
        if (name is null || code.Clients.Find(dependency) is not { } asked)
        {
            return null;
        }

        if (asked.Routes.TryGetValue(call, out var known))
        {
            return known;
        }

        if (asked.Server == Server.Grpc.Name)
        {
            return "grpc "
                + (name.EndsWith("Async", StringComparison.Ordinal) ? name.Substring(0, name.Length - "Async".Length) : name);
        }

        return asked.Server != Server.Http.Name ? null : Described(call, frame) ?? Written(call, name, frame);
    }

    /// <summary>The route that an attribute of an interface says, as Refit reads it.</summary>
    private string? Described(InvocationExpressionSyntax call, Frame frame)
    {
        var method = code.Calls.Find(call, frame).Receiver is { Declared.IsInterface: true } contract
            ? code
                .Hierarchy.Members(contract, TreeNames.NameOf(call)!)
                .Select(m => m.Member)
                .OfType<MethodDeclarationSyntax>()
                .FirstOrDefault()
            : null;
        return method
            ?.AttributeLists.SelectMany(l => l.Attributes)
            .Select(a =>
                TreeNames.NameOf(a.Name) is { } verb
                && Verbs.Contains(verb)
                && a.ArgumentList?.Arguments is [{ Expression: var path }, ..]
                    ? Route(verb, RouteText.TextOf(path, Frame.OfStatic(method), code))
                    : null
            )
            .FirstOrDefault(r => r is not null);
    }

    private string? Written(InvocationExpressionSyntax call, string name, Frame frame)
    {
        var arguments = call.ArgumentList.Arguments;
        if (arguments.Count == 0)
        {
            return null;
        }

        if (name.StartsWith("Send", StringComparison.Ordinal))
        {
            var message = arguments[0].Expression is IdentifierNameSyntax { Identifier.ValueText: var kept }
                ? code.Locals.ValueOf(kept, call)
                : arguments[0].Expression;
            return
                message
                    is BaseObjectCreationExpressionSyntax
                    {
                        ArgumentList.Arguments: [
                            { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: var method } },
                            { Expression: var uri },
                        ]
                    }
                ? Route(method, RouteText.TextOf(uri, frame, code))
                : null;
        }

        return Array.Find(Verbs, v => name.StartsWith(v, StringComparison.Ordinal)) is { } verb
            ? Route(verb, RouteText.TextOf(arguments[0].Expression, frame, code))
            : null;
    }

    /// <summary>Method and path, without a host and what is asked beside the path.</summary>
    public static string? Route(string verb, string? uri)
    {
        if (uri is null)
        {
            return null;
        }

        var start = uri.IndexOf("://", StringComparison.Ordinal) is var scheme && scheme < 0 ? 0 : uri.IndexOf('/', scheme + 3);
        var path = start < 0 ? "" : uri.Substring(start).Split('?', '#')[0].Trim('/');

        // The sidecar of Dapr is asked for "v1.0/invoke/APP/method/PATH".
        path = path.Split(['/'], 5) is ["v1.0", "invoke", _, "method", var inner] ? inner : path;
        return path.Length == 0 ? null : RouteText.NameToShow(verb.ToUpperInvariant() + " /" + path, []);
    }
}

using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Extracts the single host of a constant address. The rules classify the host.</summary>
internal static class HardCodedAddress
{
    /// <summary>
    /// Returns the constant endpoint that a sink (an API that connects to the address it is given) receives. Returns null for
    /// addresses that are not constants, overridable defaults, relative addresses, lists of hosts, and code that runs only in
    /// development.
    /// </summary>
    public static ParsedEndpoint? GetConstantEndpoint(EndpointSink sink)
    {
        if (sink.IsDevelopmentOnly || sink.IsUsedOnlyWhenUnconfigured)
        {
            return null;
        }

        if (sink.Address is not { Source: AddressSource.Literal, Text: { } text })
        {
            return null;
        }

        return IsOverridable(sink.Address.Location) || IsForDebugBuilds(sink.Address.Location)
            ? null
            : ParseSingleEndpoint(text, sink);
    }

    private static bool IsForDebugBuilds(Location literal) =>
        literal.SourceTree is { } tree && DevelopmentOnlyCode.IsUnderDebugDirective(tree.GetRoot().FindNode(literal.SourceSpan));

    private static ParsedEndpoint? ParseSingleEndpoint(string text, EndpointSink sink)
    {
        // An IPv6 address without brackets, such as "fd12::1" for IPAddress.Parse, cannot be any other kind of address.
        var name = HostClassifier.Normalize(text);
        if (name.IndexOf(':') >= 0 && HostClassifier.ParseIpAddress(name) is not null)
        {
            return new ParsedEndpoint(name);
        }

        // A property of a connection string builder holds only the value, so the keyword is added for parsing.
        var isValueOfKeyword = sink.Server.IsRelational && text.IndexOf('=') < 0;
        var parsed = EndpointParser.Parse(isValueOfKeyword ? "Server=" + text : text, sink.Server.ConnectionStringFormat);
        var namesHost = parsed.Form == AddressForm.Uri || !sink.Server.IsWeb;
        return namesHost && parsed.Endpoints.Count == 1 ? parsed.Endpoints[0] : null;
    }

    /// <summary>
    /// Returns true for the default value of a parameter or a settable instance property, which callers can override.
    /// </summary>
    public static bool IsOverridable(Location location)
    {
        var node = location.SourceTree?.GetRoot().FindNode(location.SourceSpan, getInnermostNodeForTie: true);
        for (; node is ExpressionSyntax or ArgumentSyntax or ArgumentListSyntax or EqualsValueClauseSyntax; node = node.Parent)
        {
            if (node is EqualsValueClauseSyntax { Parent: ParameterSyntax })
            {
                return true;
            }

            if (node is EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax property })
            {
                var isSettable =
                    property.AccessorList?.Accessors.Any(accessor =>
                        accessor.IsKind(SyntaxKind.SetAccessorDeclaration) || accessor.IsKind(SyntaxKind.InitAccessorDeclaration)
                    ) == true;
                return isSettable && !property.Modifiers.Any(SyntaxKind.StaticKeyword);
            }
        }

        return false;
    }
}

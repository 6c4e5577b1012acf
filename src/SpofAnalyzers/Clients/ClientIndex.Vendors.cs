using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>Finds calls through vendor SDKs, which have built-in endpoints.</content>
internal sealed partial class ClientIndex
{
    private void CallVendors()
    {
        foreach (var library in _context.Options.Models.Libraries)
        {
            if (library.Vendor is not { Types.Length: > 0 } vendor)
            {
                continue;
            }

            var calls = TreesOf(library)
                .SelectMany(t => TreeNames.NamesInFile(t, _cancellationToken).AllCalls)
                .Select(c => MatchVendorCall(library, vendor, c))
                .OfType<IOperation>()
                .ToArray();
            if (calls.Length == 0 || IsLeftToIntegration(library))
            {
                continue;
            }

            var unread = ResilienceCombination.Unreadable(calls[0].NameLocation());
            var draft = new ClientDraft(vendor.Name, ClientKind.Library, calls[0].NameLocation())
            {
                IsDevelopmentOnly = Array.TrueForAll(calls, DevelopmentOnly.Covers),
                IsMatchedByName = Array.TrueForAll(calls, c => c is not IInvocationOperation),
                Resilience =
                    library.Defaults is { } defaults && defaults.HoldIn(_context, _cancellationToken)
                        ? unread with
                        {
                            HasRetry = true,
                            Retries = defaults.Retries,
                        }
                        : unread,
            };
            draft.Addresses.Add(AddressOf(library, vendor, draft.Location));
            _drafts.Add(draft);
            foreach (var call in calls)
            {
                var method = TreeNames.NameOf((InvocationExpressionSyntax)call.Syntax)!;
                AddCall(
                    draft,
                    new(method, Vendor.IsUnsafe(method), CallOutcome.Propagates, IsPiped: false, null, call.Syntax.GetLocation()),
                    call
                );
            }
        }
    }

    /// <summary>
    /// Returns true if an Aspire integration creates all clients of a library, so its connection has the address.
    /// </summary>
    private bool IsLeftToIntegration(Library library)
    {
        var integrations = _context
            .Options.Models.Libraries.Where(row => row.Namespaces.Contains(library.Namespaces[0]))
            .SelectMany(row => row.Apis)
            .Where(api => api.IsNamed)
            .ToArray();
        return integrations.Length > 0
            && Files(integrations.Select(api => api.Name)).Any(file => file.Names.Calls(file.Name).Any())
            && !Files(integrations[0].Library.Services).Any(file => file.Names.Creations(file.Name).Count > 0);

        IEnumerable<(TreeNames Names, string Name)> Files(IEnumerable<string> names) =>
            from tree in _context.Compilation.SyntaxTrees.Concat(_context.Sources.Others.SelectMany(o => o.SyntaxTrees))
            from name in names
            where TreeSummary.SummaryOfFile(tree, _cancellationToken).MayMention(name)
            select (TreeNames.NamesInFile(tree, _cancellationToken), name);
    }

    private IEnumerable<SyntaxTree> TreesOf(Library library) =>
        _trees.Where(t =>
            FileImports.ImportsInCompilation(_context).MayContainBelow(library.Namespaces[0], t, _cancellationToken)
        );

    /// <summary>Returns the operation of a call to a vendor SDK, or null. If the SDK is not available, matches by name.</summary>
    private IOperation? MatchVendorCall(Library library, Vendor vendor, InvocationExpressionSyntax invocation)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        if (!Vendor.MayCall(TreeNames.NameOf(invocation) ?? ""))
        {
            return null;
        }

        var operation = _sources.At(invocation, _cancellationToken);
        if (operation is IInvocationOperation bound)
        {
            if (!vendor.IsCall(bound.TargetMethod, library))
            {
                return null;
            }

            _bound++;
        }
        else if (_names is null || !IsVendorCallByName(library, vendor, invocation, _names))
        {
            return null;
        }
        else
        {
            _matched++;
        }

        _candidates++;
        return operation;
    }

    /// <summary>Returns true if a call chain starts at an unresolved type named like a client of an imported library.</summary>
    private static bool IsVendorCallByName(Library library, Vendor vendor, InvocationExpressionSyntax call, NameMatch match)
    {
        var start = call.Expression;
        while (start is MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } or InvocationExpressionSyntax)
        {
            start = start is MemberAccessExpressionSyntax access
                ? access.Expression
                : ((InvocationExpressionSyntax)start).Expression;
        }

        var type = GetUnresolvedTypeName(start, match);
        return start != call.Expression && type is not null && vendor.IsCaller(type) && match.Names([], library.Namespaces, call);
    }

    private static string? GetUnresolvedTypeName(ExpressionSyntax expression, NameMatch match)
    {
        if (expression is BaseObjectCreationExpressionSyntax creation && TreeNames.TypeOf(creation) is { } created)
        {
            return TreeNames.NameOf(created);
        }

        if (match.TypeOf(expression) is { Name: not "" } type)
        {
            return type is IErrorTypeSymbol ? type.Name : null;
        }

        return (expression as IdentifierNameSyntax)?.Identifier.ValueText;
    }

    /// <summary>Returns the address that the program configures for a vendor SDK, else the vendor's default address.</summary>
    private AddressFact AddressOf(Library library, Vendor vendor, Location location)
    {
        SyntaxTree[] trees =
        [
            .. TreesOf(library),
            .. _context
                .Sources.Others.SelectMany(o => o.SyntaxTrees)
                .Where(t => TreeSummary.SummaryOfFile(t, _cancellationToken).MayMention(library.Namespaces[0])),
        ];
        var told = EndpointSinks
            .Extract(_context, trees, _cancellationToken)
            .Where(s => s.Api.Library == library && !s.IsDevelopmentOnly)
            .Select(s => s.Address)
            .GroupBy(a => (a.Source, a.Key, a.Text))
            .Select(g => g.First())
            .ToArray();
        return told.Length switch
        {
            0
                when vendor.ElsewhereType is { } type
                    && Array.Exists(trees, t => TreeNames.NamesInFile(t, _cancellationToken).Creations(type).Count > 0) =>
                AddressFact.Unknown($"'{type}' is given an address, but its library could not be resolved", location),
            0 => new AddressFact
            {
                Source = AddressSource.Literal,
                Text = "https://" + vendor.Host,
                Location = location,
            },
            1 => told[0],
            _ => AddressFact.Unknown($"clients of {vendor.Name} are configured with different addresses", told[0].Location),
        };
    }
}

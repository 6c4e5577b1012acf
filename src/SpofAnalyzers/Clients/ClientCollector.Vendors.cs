using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <content>Finds calls through vendor SDKs, which have built-in endpoints.</content>
internal sealed partial class ClientCollector
{
    private void AddVendorSdkCalls()
    {
        foreach (var library in _context.Options.Models.Libraries)
        {
            if (library.Vendor is not { ClientTypeSuffixes.Length: > 0 } vendor)
            {
                continue;
            }

            var calls = GetTreesImportingLibrary(library)
                .SelectMany(t => SyntaxNameIndex.Get(t, _cancellationToken).AllCalls)
                .Select(c => MatchVendorCall(library, vendor, c))
                .OfType<IOperation>()
                .Concat(FindVendorMethodGroups(library, vendor))
                .ToArray();
            if (calls.Length == 0 || IsConfiguredByAspireIntegration(library))
            {
                continue;
            }

            var adapterCalls = Array.FindAll(calls, call =>
                call.Syntax is InvocationExpressionSyntax syntax && IsAdapterCall(syntax)
            );
            var defaults = SdkDefaults.Find(library, _context, _cancellationToken);
            var unknownResilience = ResilienceCombination.CreateUnknown(calls[0].GetNameLocation());
            var builder = new ClientFactBuilder(vendor.Name, ClientKind.Library, calls[0].GetNameLocation())
            {
                IsDevelopmentOnly = Array.TrueForAll(calls, DevelopmentOnlyCode.IsDevelopmentOnly),
                IsMatchedByName = Array.TrueForAll(calls, c => c is not (IInvocationOperation or IMethodReferenceOperation)),
                Resilience = unknownResilience,
                Vendor = new(library, defaults, Array.ConvertAll(adapterCalls, call => call.Syntax.GetLocation())),
            };
            if (defaults is not null)
            {
                builder.Resilience = unknownResilience with { HasRetry = defaults.Retries > 0, Retries = defaults.Retries };
            }
            builder.Addresses.Add(ResolveVendorAddress(library, vendor, builder.Location));
            _builders.Add(builder);
            foreach (var call in calls.Except(adapterCalls))
            {
                var method = (call as IMethodReferenceOperation)?.Method.Name
                    ?? SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)call.Syntax)!;
                var site = new ClientCallSite(
                    method,
                    Vendor.MayChangeState(method),
                    CallOutcome.Propagates,
                    IsInResiliencePipeline: false,
                    Address: null,
                    call.Syntax.GetLocation()
                );
                AddCall(builder, site, call);
            }
        }
    }

    /// <summary>
    /// Returns true if an Aspire integration creates all clients of a library. The address then comes from the connection name
    /// that is passed to the integration, and not from the vendor's built-in endpoint.
    /// </summary>
    private bool IsConfiguredByAspireIntegration(Library library)
    {
        var integrations = _context
            .Options.Models.Libraries.Where(row => row.Namespaces.Contains(library.Namespaces[0]))
            .SelectMany(row => row.Apis)
            .Where(api => api.TakesConnectionOrServiceName)
            .ToArray();
        return integrations.Length > 0
            && FindFilesMentioning(integrations.Select(api => api.Name)).Any(file => file.Names.GetCalls(file.Name).Any())
            && !FindFilesMentioning(integrations[0].Library.Services)
                .Any(file => file.Names.GetObjectCreations(file.Name).Count > 0);

        IEnumerable<(SyntaxNameIndex Names, string Name)> FindFilesMentioning(IEnumerable<string> names) =>
            from tree in _context.Trees.Concat(_context.Sources.OtherCompilations.SelectMany(o => o.SyntaxTrees))
            from name in names
            where FileWordFilter.Get(tree, _cancellationToken).MayMention(name)
            select (SyntaxNameIndex.Get(tree, _cancellationToken), name);
    }

    /// <summary>Returns the remote methods that code converts to delegates. Only a scan follows a delegate to its callers.</summary>
    private IEnumerable<IOperation> FindVendorMethodGroups(Library library, Vendor vendor) =>
        from tree in _context.IsScan ? GetTreesImportingLibrary(library) : []
        from access in tree.GetRoot(_cancellationToken).DescendantNodes().OfType<MemberAccessExpressionSyntax>()
        where access.Parent is not (InvocationExpressionSyntax or MemberAccessExpressionSyntax)
        let name = access.Name.Identifier.ValueText
        where Vendor.MayBeRemoteCall(name) && !vendor.LocalMethods.Contains(name)
        let reference = _sourceOperations.GetOperation(access, _cancellationToken) as IMethodReferenceOperation
        where reference is not null && vendor.IsRemoteCall(reference.Method, library)
        select reference;

    private IEnumerable<SyntaxTree> GetTreesImportingLibrary(Library library) =>
        _trees.Where(t => ImportedNamespaces.Get(_context).MayUseNamespaceOrChild(library.Namespaces[0], t, _cancellationToken));

    /// <summary>Returns the operation of a call to a vendor SDK, or null. If the SDK is not available, matches by name.</summary>
    private IOperation? MatchVendorCall(Library library, Vendor vendor, InvocationExpressionSyntax invocation)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        if (IsAdapterCall(invocation))
        {
            return IsCalledOnVendorClient(library, vendor, invocation)
                ? _sourceOperations.GetOperation(invocation, _cancellationToken)
                : null;
        }

        var name = SyntaxNameIndex.GetSimpleName(invocation) ?? "";
        if (!Vendor.MayBeRemoteCall(name) || vendor.LocalMethods.Contains(name))
        {
            return null;
        }

        var operation = _sourceOperations.GetOperation(invocation, _cancellationToken);
        if (operation is IInvocationOperation bound)
        {
            if (!vendor.IsRemoteCall(bound.TargetMethod, library) && !IsCallOnTransport(bound, library))
            {
                return null;
            }

            _boundCount++;
        }
        else if (_nameMatcher is null || !IsVendorCallByName(library, vendor, invocation, _nameMatcher))
        {
            return null;
        }
        else
        {
            _matchedByNameCount++;
        }

        _candidateCount++;
        return operation;
    }

    /// <summary>Returns true for a request through a property of a client, as in <c>client.RequestAdapter.SendAsync</c>.</summary>
    private static bool IsCallOnTransport(IInvocationOperation call, Library library) =>
        call is { Instance: IPropertyReferenceOperation { Instance.Type: { } client }, Type.Name: nameof(Task) }
        && library.Vendor!.ClientTypes.Contains(client.Name)
        && client.IsInNamespace(library.Namespaces[0]);

    private bool IsAdapterCall(InvocationExpressionSyntax call) =>
        _context.Options.Models.Abstractions.Any(model => model.Adapters.Contains(SyntaxNameIndex.GetSimpleName(call)));

    private bool IsCalledOnVendorClient(Library library, Vendor vendor, InvocationExpressionSyntax call)
    {
        if (UnboundNameMatcher.GetReceiverExpression(call) is not { } receiver)
        {
            return false;
        }

        var type = _context.GetSemanticModel(call.SyntaxTree).GetTypeInfo(receiver, _cancellationToken).Type;
        return type.IsInNamespace(library.Namespaces[0])
            || (_nameMatcher is not null && IsVendorCallByName(library, vendor, call, _nameMatcher));
    }

    private static ExpressionSyntax? FindPreviousInChain(ExpressionSyntax expression) =>
        expression switch
        {
            MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } access => access.Expression,
            ElementAccessExpressionSyntax indexer => indexer.Expression,
            InvocationExpressionSyntax call => call.Expression,
            _ => null,
        };

    /// <summary>Returns true if a call chain starts at an unresolved type named like a client of an imported library.</summary>
    private bool IsVendorCallByName(Library library, Vendor vendor, InvocationExpressionSyntax call, UnboundNameMatcher matcher)
    {
        var chainRoot = call.Expression;
        while (FindPreviousInChain(chainRoot) is { } previous)
        {
            chainRoot = previous;
        }

        var type = GetUnresolvedTypeName(chainRoot, matcher);
        return chainRoot != call.Expression
            && type is not null
            && vendor.IsClientType(type)
            && matcher.IsLibraryReferenced([], library.Namespaces, call)
            && (vendor.ClientTypes.Contains(type) || MustComeFromLibrary(type, library, call.SyntaxTree));
    }

    /// <summary>Returns false if another missing package of the file may declare an unresolved type.</summary>
    private bool MustComeFromLibrary(string type, Library library, SyntaxTree file)
    {
        var root = library.Namespaces[0].Split('.')[0];
        var missing = MissingImports
            .Find(_context.GetSemanticModel(file))
            .Where(name => !_context.Options.Models.IsLocalPackage(name));
        return type.Contains(root) || missing.Select(name => name.Split('.')[0]).Distinct().SequenceEqual([root]);
    }

    private static string? GetUnresolvedTypeName(ExpressionSyntax expression, UnboundNameMatcher matcher)
    {
        if (
            expression is BaseObjectCreationExpressionSyntax creation
            && SyntaxNameIndex.GetCreatedTypeSyntax(creation) is { } created
        )
        {
            return SyntaxNameIndex.GetSimpleName(created);
        }

        if (matcher.GetExpressionType(expression) is { Name: not "" } type)
        {
            return type is IErrorTypeSymbol ? type.Name : null;
        }

        return (expression as IdentifierNameSyntax)?.Identifier.ValueText;
    }

    /// <summary>Returns the address that the program configures for a vendor SDK, else the vendor's default address.</summary>
    private AddressFact ResolveVendorAddress(Library library, Vendor vendor, Location location)
    {
        SyntaxTree[] trees =
        [
            .. GetTreesImportingLibrary(library),
            .. _context
                .Sources.OtherCompilations.SelectMany(o => o.SyntaxTrees)
                .Where(t => library.Namespaces[0].Split('.').All(FileWordFilter.Get(t, _cancellationToken).MayMention)),
        ];
        var configured = EndpointSinks
            .Extract(_context, trees, _cancellationToken)
            .Where(s => s.Api?.Library == library && !s.IsDevelopmentOnly)
            .Select(s => s.Address)
            .GroupBy(a => (a.Source, a.Key, a.Text))
            .Select(g => g.First())
            .ToArray();
        var hasOtherHost = vendor.OtherHostClientType is { } type && CreatesInstance(type);
        var hasBothHosts = hasOtherHost && CreatesInstance(vendor.Name + "Client");
        if (configured.Length == 1 && !hasBothHosts)
        {
            return configured[0];
        }

        if (configured.Length > 0)
        {
            return AddressFact.CreateUnknown(
                $"clients of {vendor.Name} are configured with different addresses",
                configured[0].Location
            );
        }

        if (hasOtherHost)
        {
            return AddressFact.CreateUnknown(
                $"'{vendor.OtherHostClientType}' is given an address, but its library could not be resolved",
                location
            );
        }

        return new AddressFact
        {
            Source = AddressSource.Literal,
            Text = "https://" + vendor.Host,
            Location = location,
        };

        bool CreatesInstance(string typeName) =>
            Array.Exists(trees, tree => SyntaxNameIndex.Get(tree, _cancellationToken).GetObjectCreations(typeName).Count > 0);
    }
}

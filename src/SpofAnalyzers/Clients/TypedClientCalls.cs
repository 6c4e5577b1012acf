namespace SpofAnalyzers.Clients;

/// <summary>Recognizes the requests of a typed client without collecting the clients of the program.</summary>
/// <remarks>Their findings are at the registration, so an edit of a typed client does not wait for that search.</remarks>
internal sealed class TypedClientCalls(FactContext context, CancellationToken cancellationToken)
{
    private const string RegistrationName = "AddHttpClient";

    /// <summary>Returns true if a request certainly uses the client that a registration injects into its class.</summary>
    public bool Includes(IInvocationOperation request) =>
        ClientOrigin.FindAll(request.GetReceiver(), context, cancellationToken).ToList() is [ClientOrigin.Injected injected]
        && IsRegisteredOnlyAsTypedClient(injected.Type.Name);

    private bool IsRegisteredOnlyAsTypedClient(string typeName)
    {
        var registrations = FindGenericCalls(typeName)
            .Where(method => method.Identifier.ValueText == RegistrationName)
            .Distinct()
            .ToList();
        return registrations is [var registration]
            && context.IsNonGenerated(registration.SyntaxTree)
            && CountDeclarations(typeName, SymbolFilter.Type) == 1
            && CountDeclarations(RegistrationName, SymbolFilter.Member) == 0
            && !registration.TypeArgumentList.Arguments.Any(HasOrdinaryRegistration);
    }

    private bool HasOrdinaryRegistration(TypeSyntax type) =>
        SyntaxNameIndex.GetSimpleName(type) is not { } name
        || FindGenericCalls(name)
            .Any(method => ServiceRegistrations.LifetimeNames.Any(lifetime => method.Identifier.ValueText == "Add" + lifetime));

    /// <summary>Returns the method names of the calls that have a type of this name as a type argument.</summary>
    private IEnumerable<GenericNameSyntax> FindGenericCalls(string typeName) =>
        from project in context.Sources.AnalyzedCompilations
        from file in FileWordFilter.FindFiles(project, typeName, cancellationToken)
        from name in IdentifierSearch.FindIdentifiers(typeName, file, cancellationToken)
        let method = name.Ancestors().OfType<GenericNameSyntax>().FirstOrDefault()
        where method is not null && SyntaxNameIndex.GetInvocation(method) is not null
        where method.TypeArgumentList.Arguments.Any(argument => SyntaxNameIndex.GetSimpleName(argument) == typeName)
        select method;

    private int CountDeclarations(string name, SymbolFilter filter) =>
        context.Sources.AllCompilations.Sum(project => project.GetSymbolsWithName(name, filter, cancellationToken).Count());
}

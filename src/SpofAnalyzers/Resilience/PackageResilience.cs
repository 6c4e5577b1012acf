namespace SpofAnalyzers.Resilience;

/// <summary>Determines whether a package may add resilience to clients. A compiler has only its metadata, which lists the methods that it calls.</summary>
internal static class PackageResilience
{
    private const string FactoryAssembly = "Microsoft.Extensions.Http";

    /// <summary>Returns true if a package, or one that it references, adds handlers to a client that can retry its requests.</summary>
    public static bool MayAddHandlers(IAssemblySymbol assembly) => CallsMethod(assembly, AddsHandler);

    /// <summary>Returns a method that startup code calls, and whose package may add such handlers to all clients; or null.</summary>
    public static IMethodSymbol? FindDefaultsMethod(FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.SourceModule.ReferencedAssemblySymbols.Any(assembly => CallsMethodDirectly(assembly, SetsDefaults))
            ? HostSetupMethods
                .Get(context)
                .GetMethods(cancellationToken)
                .FirstOrDefault(method =>
                    CallsMethod(method.ContainingAssembly, SetsDefaults) && MayAddHandlers(method.ContainingAssembly)
                )
            : null;

    private static bool SetsDefaults(string method) => method == "ConfigureHttpClientDefaults";

    private static bool AddsHandler(string method) =>
        method.StartsWith("Add", StringComparison.Ordinal) && ResilienceNames.SuggestsResilience(method);

    private static bool IsPackage(IAssemblySymbol assembly) =>
        !HostSetupMethods.IsFrameworkAssembly(assembly.Name) && assembly.Locations is [{ IsInMetadata: true }, ..];

    private static bool CallsMethod(IAssemblySymbol assembly, Func<string, bool> isMatch) =>
        new FlowSearch<IAssemblySymbol>([assembly], GetReferencedPackages).Any(package => CallsMethodDirectly(package, isMatch))
        != false;

    private static IEnumerable<IAssemblySymbol> GetReferencedPackages(IAssemblySymbol assembly) =>
        IsPackage(assembly) ? assembly.Modules.SelectMany(module => module.ReferencedAssemblySymbols).Where(IsPackage) : [];

    private static bool CallsMethodDirectly(IAssemblySymbol assembly, Func<string, bool> isMatch) =>
        IsPackage(assembly)
        && assembly.Modules.Any(module =>
            module.ReferencedAssemblies.Any(other => other.Name == FactoryAssembly)
            && module.GetMetadata()?.GetMetadataReader() is { } reader
            && reader.MemberReferences.Any(member => isMatch(reader.GetString(reader.GetMemberReference(member).Name)))
        );
}

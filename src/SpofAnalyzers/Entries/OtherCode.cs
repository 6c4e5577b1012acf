namespace SpofAnalyzers.Entries;

/// <summary>
/// Classes that a framework may find and start in ways that no other source of entries knows: components of Blazor, resolvers, filters, validators. What asks
/// for them is not followed, so each stands for itself: <c>class Home</c>.
/// </summary>
internal sealed class OtherCode(ProgramCode code, IReadOnlyList<SyntaxTree> own, HashSet<Identity> reached) : IEntrySource
{
    /// <summary>Bases of what runs for no request, and of what other sources of entries know, with whether it is registered at all.</summary>
    private static readonly HashSet<string> Aside = new(PassingCalls.Consumers, StringComparer.Ordinal)
    {
        "Migration",
        "ModelSnapshot",
        "IDesignTimeDbContextFactory",
        "Exception",
        "Attribute",
        "IHealthCheck",
        "ICommand",
        "Command",
        "IHostedService",
        "BackgroundService",
        "IJob",
        "IInvocable",
        "IRequestHandler",
        "INotificationHandler",
        "IPipelineBehavior",
        "IMiddleware",
    };

    /// <summary>Interfaces that say what a class can do, and not who starts it.</summary>
    private static readonly HashSet<string> Abilities = new(StringComparer.Ordinal)
    {
        "IDisposable",
        "IAsyncDisposable",
        "IEnumerable",
        "IEquatable",
        "IComparable",
        "IComparer",
        "IEqualityComparer",
        "ICloneable",
    };

    private readonly HashSet<SyntaxTree> _own = [.. own];

    public IEnumerable<Entry> Find()
    {
        HashSet<string?> handedOver =
        [
            .. code
                .Declared.Trees.SelectMany(tree => TreeNames.NamesInFile(tree, code.CancellationToken).GenericCalls)
                .Where(call =>
                    call.Identifier.ValueText != CommonSteps.AddsMiddleware
                    && !RegistrationReader.Registers(call.Identifier.ValueText)
                    && !PassingCalls.Providers.Contains(call.Identifier.ValueText)
                )
                .SelectMany(call => call.TypeArgumentList.Arguments)
                .Select(TreeNames.NameOf),
        ];
        return from declared in code.Declared.All
            where !declared.IsInterface && !declared.IsAbstract && !declared.IsStatic && !reached.Contains(declared)
            where handedOver.Contains(declared.Name) || IsFound(declared)
            let type = code.Types.Open(declared)
            where type.Client is null
            select new Entry(
                EntryForm.Other,
                "class " + declared.Name,
                declared.Parts[0],
                [new Work(null, type), .. BodiesOf(type)]
            );
    }

    /// <summary>
    /// True for a class of the program itself with a base, an interface or an attribute of a library: by these a framework knows its own. Of the libraries that
    /// it references, it may use a part.
    /// </summary>
    private bool IsFound(DeclaredType declared)
    {
        if (!declared.Parts.Exists(p => _own.Contains(p.SyntaxTree)))
        {
            return false;
        }

        var library = Array.FindAll(code.Hierarchy.Supertypes(code.Types.Open(declared)), t =>
            t.Declared is null && !Abilities.Contains(t.Name)
        );
        return !Array.Exists(library, t => Aside.Contains(t.Name))
            && (
                library.Length > 0
                || RazorViews.IsMarkup(declared)
                || declared.Attributes.Any(a =>
                    TreeNames.NameOf(a.Name) is { } name && code.Declared.Named(name + "Attribute").Count == 0
                )
            );
    }

    private static IEnumerable<Work> BodiesOf(CodeType type) =>
        from member in type.Declared!.Parts.SelectMany(p => p.Members)
        where
            member is MethodDeclarationSyntax or PropertyDeclarationSyntax
            && (member is not PropertyDeclarationSyntax property || ProgramTypes.IsComputed(property))
        select new Work(Frame.OfMember(member, type, type));
}

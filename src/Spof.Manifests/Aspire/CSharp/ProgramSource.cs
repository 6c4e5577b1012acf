using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Text;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Represents a type declared in the interpreted source, including all its partial declarations.</summary>
internal sealed class SourceType(ProgramSource source, string name, SourceType? outer)
{
    private const int MostBases = 10;

    public string Name => name;

    /// <summary>Gets the type that this type is nested in, or null for a top-level type.</summary>
    public SourceType? Outer => outer;

    public List<BaseTypeDeclarationSyntax> Parts { get; } = [];

    /// <summary>Gets this type and its base types that are declared in source, nearest first.</summary>
    public IEnumerable<SourceType> Lineage
    {
        get
        {
            List<SourceType> all = [this];
            for (var i = 0; i < Math.Min(all.Count, MostBases); i++)
            {
                all.AddRange([
                    .. all[i].OwnBaseNames.Select(written => source.TypeNamed(written, outer)).OfType<SourceType>().Except(all),
                ]);
            }

            return all;
        }
    }

    public IEnumerable<string> BaseNames => Lineage.SelectMany(type => type.OwnBaseNames);

    public IEnumerable<MemberDeclarationSyntax> Members => Parts.OfType<TypeDeclarationSyntax>().SelectMany(part => part.Members);

    private IEnumerable<string> OwnBaseNames =>
        Parts.SelectMany(part => part.BaseList?.Types ?? default).Select(written => ProgramSource.NameOf(written.Type));

    /// <summary>Returns the name of the enum member that matches the text, ignoring case, or null if there is none.</summary>
    public string? EnumMember(string? text) =>
        Parts
            .OfType<EnumDeclarationSyntax>()
            .SelectMany(part => part.Members, (_, member) => member.Identifier.ValueText)
            .FirstOrDefault(member => member.Equals(text, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the methods, properties, fields and enum members with a name, including inherited ones.</summary>
    public IEnumerable<SyntaxNode> Named(string member) => Lineage.SelectMany(type => source.MembersOf(type, member));
}

/// <summary>
/// Indexes the C# syntax of a program by name, without binding. A library file is parsed only when one of its types is requested.
/// </summary>
internal sealed partial class ProgramSource
{
    private readonly CSharpParseOptions _options;
    private readonly HashSet<ManifestFile> _parsed = [];
    private readonly ILookup<string, ManifestFile> _declaring;
    private readonly Dictionary<string, List<SourceType>> _types = [];
    private readonly Dictionary<(SourceType?, string), List<SyntaxNode>> _members = [];
    private readonly Dictionary<SyntaxNode, SourceType> _owners = [];
    private readonly List<UsingDirectiveSyntax> _usings = [];

    /// <param name="own">The files that may contain the entry point or extension methods.</param>
    /// <param name="libraries">All other source files.</param>
    /// <param name="symbols">The defined preprocessor symbols.</param>
    public ProgramSource(IEnumerable<ManifestFile> own, IEnumerable<ManifestFile> libraries, IEnumerable<string> symbols)
    {
        _options = new CSharpParseOptions(
            LanguageVersion.Preview,
            DocumentationMode.None,
            preprocessorSymbols: symbols
        ).WithFeatures([new("FileBasedProgram", "true")]);
        _declaring = libraries
            .SelectMany(file => TypeHead().Matches(file.Text), (file, head) => (file, head.Groups[1].Value))
            .ToLookup(d => d.Value, d => d.file);
        own.ToList().ForEach(Parse);
    }

    /// <summary>Gets the file with top-level statements, else the <c>Main</c> method, or null if there is neither.</summary>
    public SyntaxNode? EntryPoint { get; private set; }

    /// <summary>Gets the types declared in the files parsed so far.</summary>
    public IReadOnlyList<SourceType> Types => [.. _types.Values.SelectMany(named => named)];

    /// <summary>Gets the position of the first syntax error in each file that has one.</summary>
    public List<SourcePosition> Errors { get; } = [];

    /// <summary>Gets the types imported by <c>using static</c> directives.</summary>
    public IEnumerable<SourceType> Imported =>
        _usings.FindAll(u => u.Alias is null).Select(u => TypeNamed(NameOf(u.NamespaceOrType), null)).OfType<SourceType>();

    public static SourcePosition At(SyntaxNode node) => At(node.GetLocation());

    /// <summary>Returns the last segment of a type name without type arguments, or "[]" for an array.</summary>
    public static string NameOf(SyntaxNode? type) =>
        type switch
        {
            SimpleNameSyntax name => name.Identifier.ValueText,
            QualifiedNameSyntax name => NameOf(name.Right),
            AliasQualifiedNameSyntax name => NameOf(name.Name),
            MemberAccessExpressionSyntax access => NameOf(access.Name),
            NullableTypeSyntax nullable => NameOf(nullable.ElementType),
            PredefinedTypeSyntax word => word.Keyword.ValueText,
            ArrayTypeSyntax => "[]",
            _ => "",
        };

    /// <summary>Returns the receiver parameter of an extension member, or null for any other member.</summary>
    public static ParameterSyntax? ReceiverOf(SyntaxNode member) =>
        member switch
        {
            { Parent: ExtensionBlockDeclarationSyntax block } => block.ParameterList?.Parameters.FirstOrDefault(),
            MethodDeclarationSyntax { ParameterList.Parameters: [var first, ..] }
                when first.Modifiers.Any(SyntaxKind.ThisKeyword) => first,
            _ => null,
        };

    /// <summary>Returns the target of a <c>using</c> alias, or the name itself if it is not an alias.</summary>
    public string Unaliased(string name) =>
        _usings.Find(u => u.Alias?.Name.Identifier.ValueText == name) is { } alias ? NameOf(alias.NamespaceOrType) : name;

    /// <summary>Returns the type that a name refers to within another type, or null. Namespaces are ignored.</summary>
    public SourceType? TypeNamed(string name, SourceType? from)
    {
        _declaring[name].ToList().ForEach(Parse);
        return _types.GetValueOrDefault(name)?.Find(type => type.Outer == from)
            ?? (from is null ? null : TypeNamed(name, from.Outer));
    }

    /// <summary>Returns a type's members with the specified name, or the extension members if the type is null.</summary>
    public List<SyntaxNode> MembersOf(SourceType? type, string name) => [.. _members.GetValueOrDefault((type, name), [])];

    public SourceType? OwnerOf(SyntaxNode member) => _owners.GetValueOrDefault(member);

    private static SourcePosition At(Location location)
    {
        var span = location.GetLineSpan();
        return new(span.Path, span.StartLinePosition.Line + 1, span.StartLinePosition.Character + 1);
    }

    [GeneratedRegex(@"(?:class|record|struct|enum) +([A-Z]\w*)")]
    private static partial Regex TypeHead();

    private void Parse(ManifestFile file)
    {
        if (!_parsed.Add(file))
        {
            return;
        }

        if (Nesting.TooDeepAt(file.Text.Length, file.Text.CopyTo) is not null)
        {
            Errors.Add(file.Start);
            return;
        }

        var root = CSharpSyntaxTree.ParseText(file.Text, _options, file.Path).GetRoot();
        Errors.AddRange(
            root.GetDiagnostics().Where(d => d.Severity == DiagnosticSeverity.Error).Take(1).Select(d => At(d.Location))
        );
        Index(root, null);
    }

    private void Index(SyntaxNode node, SourceType? owner)
    {
        switch (node)
        {
            case GlobalStatementSyntax:
                EntryPoint = EntryPoint as CompilationUnitSyntax ?? node.Parent;
                return;
            case UsingDirectiveSyntax directive
                when directive.Alias is not null || directive.StaticKeyword.IsKind(SyntaxKind.StaticKeyword):
                _usings.Add(directive);
                return;
            case MethodDeclarationSyntax
            or PropertyDeclarationSyntax
            or VariableDeclaratorSyntax
            or EnumMemberDeclarationSyntax when owner is not null:
                AddMember(
                    node,
                    node.ChildTokens().LastOrDefault(token => token.IsKind(SyntaxKind.IdentifierToken)).ValueText,
                    owner
                );
                return;
            case BaseTypeDeclarationSyntax part and not ExtensionBlockDeclarationSyntax:
                var named = _types.GetOrNew(part.Identifier.ValueText);
                if (named.Find(type => type.Outer == owner) is not { } declared)
                {
                    named.Add(declared = new(this, part.Identifier.ValueText, owner));
                }

                (owner = declared).Parts.Add(part);
                break;
            case not (CompilationUnitSyntax or MemberDeclarationSyntax or VariableDeclarationSyntax):
                return;
        }

        foreach (var child in node.ChildNodes())
        {
            Index(child, owner);
        }
    }

    private void AddMember(SyntaxNode member, string name, SourceType owner)
    {
        _owners[member] = owner;
        _members.GetOrNew((owner, name)).Add(member);
        EntryPoint ??= name == "Main" ? member as MethodDeclarationSyntax : null;
        if (ReceiverOf(member) is not null)
        {
            _members.GetOrNew((null, name)).Add(member);
        }
    }
}

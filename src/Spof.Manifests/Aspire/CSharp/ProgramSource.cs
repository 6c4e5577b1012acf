using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Text;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>A type of the source, with all its parts.</summary>
internal sealed class SourceType(ProgramSource source, string name, SourceType? outer)
{
    private const int MostBases = 10;

    public string Name => name;

    /// <summary>The type that it is nested in.</summary>
    public SourceType? Outer => outer;

    public List<BaseTypeDeclarationSyntax> Parts { get; } = [];

    /// <summary>Itself and what it extends in the source, nearest first.</summary>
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

    /// <summary>Of an enumeration: the member that a text spells in any case; else null.</summary>
    public string? EnumMember(string? text) =>
        Parts
            .OfType<EnumDeclarationSyntax>()
            .SelectMany(part => part.Members, (_, member) => member.Identifier.ValueText)
            .FirstOrDefault(member => member.Equals(text, StringComparison.OrdinalIgnoreCase));

    /// <summary>Methods, properties, variables of fields and members of an enumeration, the inherited ones too.</summary>
    public IEnumerable<SyntaxNode> Named(string member) => Lineage.SelectMany(type => source.MembersOf(type, member));
}

/// <summary>The C# of a program, by names. Nothing is bound, and a file of a library is parsed only when a type of it is asked for.</summary>
internal sealed partial class ProgramSource
{
    private readonly CSharpParseOptions _options;
    private readonly HashSet<ManifestFile> _parsed = [];
    private readonly ILookup<string, ManifestFile> _declaring;
    private readonly Dictionary<string, List<SourceType>> _types = [];
    private readonly Dictionary<(SourceType?, string), List<SyntaxNode>> _members = [];
    private readonly Dictionary<SyntaxNode, SourceType> _owners = [];
    private readonly List<UsingDirectiveSyntax> _usings = [];

    /// <param name="own">Files that may hold the entry point or extension methods.</param>
    /// <param name="libraries">All others.</param>
    /// <param name="symbols">What is defined for the preprocessor.</param>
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

    /// <summary>The file with top-level statements, else the method <c>Main</c>; null where there is neither.</summary>
    public SyntaxNode? EntryPoint { get; private set; }

    /// <summary>The types of the files that are parsed so far.</summary>
    public IReadOnlyList<SourceType> Types => [.. _types.Values.SelectMany(named => named)];

    /// <summary>The first place in each file that is no valid C#.</summary>
    public List<SourcePosition> Errors { get; } = [];

    /// <summary>The types of <c>using static</c>.</summary>
    public IEnumerable<SourceType> Imported =>
        _usings.FindAll(u => u.Alias is null).Select(u => TypeNamed(NameOf(u.NamespaceOrType), null)).OfType<SourceType>();

    public static SourcePosition At(SyntaxNode node) => At(node.GetLocation());

    /// <summary>The last part of the name of a type, without type arguments; "[]" for an array.</summary>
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

    /// <summary>The parameter of an extension member that takes what it is called on; null for all other code.</summary>
    public static ParameterSyntax? ReceiverOf(SyntaxNode member) =>
        member.Parent is ExtensionBlockDeclarationSyntax block ? block.ParameterList?.Parameters.FirstOrDefault()
        : member is MethodDeclarationSyntax { ParameterList.Parameters: [var first, ..] }
        && first.Modifiers.Any(SyntaxKind.ThisKeyword)
            ? first
        : null;

    /// <summary>The name that an alias stands for; any other as it is.</summary>
    public string Unaliased(string name) =>
        _usings.Find(u => u.Alias?.Name.Identifier.ValueText == name) is { } alias ? NameOf(alias.NamespaceOrType) : name;

    /// <summary>The type as code in another one sees it. Namespaces are not told apart.</summary>
    public SourceType? TypeNamed(string name, SourceType? from)
    {
        _declaring[name].ToList().ForEach(Parse);
        return _types.GetValueOrDefault(name)?.Find(type => type.Outer == from)
            ?? (from is null ? null : TypeNamed(name, from.Outer));
    }

    /// <summary>Without a type, the extension members.</summary>
    public List<SyntaxNode> MembersOf(SourceType? type, string name) => [.. _members.GetValueOrDefault((type, name), [])];

    public SourceType? OwnerOf(SyntaxNode member) => _owners.GetValueOrDefault(member);

    private static SourcePosition At(Location place) =>
        place.GetLineSpan() switch
        {
            var span => new(span.Path, span.StartLinePosition.Line + 1, span.StartLinePosition.Character + 1),
        };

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

using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>Represents a type declared in the interpreted source, including all its partial declarations.</summary>
internal sealed class InterpretedType(ProgramSyntaxIndex source, string name, InterpretedType? outer)
{
    private const int MaxBaseTypes = 10;

    public string Name => name;

    /// <summary>Gets the type that this type is nested in, or null for a top-level type.</summary>
    public InterpretedType? ContainingType => outer;

    public List<BaseTypeDeclarationSyntax> Declarations { get; } = [];

    /// <summary>Gets this type and its base types that are declared in source, nearest first.</summary>
    public IEnumerable<InterpretedType> SelfAndBaseTypes
    {
        get
        {
            List<InterpretedType> types = [this];
            for (var i = 0; i < Math.Min(types.Count, MaxBaseTypes); i++)
            {
                var baseTypes = types[i]
                    .DirectBaseTypeNames.Select(baseName => source.FindType(baseName, outer))
                    .OfType<InterpretedType>();
                var newBaseTypes = baseTypes.Except(types).ToList();
                types.AddRange(newBaseTypes);
            }

            return types;
        }
    }

    public IEnumerable<string> AllBaseTypeNames => SelfAndBaseTypes.SelectMany(type => type.DirectBaseTypeNames);

    public IEnumerable<MemberDeclarationSyntax> Members =>
        Declarations.OfType<TypeDeclarationSyntax>().SelectMany(part => part.Members);

    private IEnumerable<string> DirectBaseTypeNames =>
        Declarations
            .SelectMany(part => part.BaseList?.Types ?? default)
            .Select(baseType => ProgramSyntaxIndex.GetSimpleName(baseType.Type));

    /// <summary>Returns the name of the enum member that matches the text, ignoring case, or null if there is none.</summary>
    public string? FindEnumMember(string? text) =>
        Declarations
            .OfType<EnumDeclarationSyntax>()
            .SelectMany(part => part.Members, (_, member) => member.Identifier.ValueText)
            .FirstOrDefault(member => member.Equals(text, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the methods, properties, fields and enum members with a name, including inherited ones.</summary>
    public IEnumerable<SyntaxNode> GetMembersByName(string member) =>
        SelfAndBaseTypes.SelectMany(type => source.GetMembers(type, member));
}

/// <summary>
/// Indexes the C# syntax of a program by name, without binding. A library file is parsed only when one of its types is requested.
/// </summary>
internal sealed partial class ProgramSyntaxIndex
{
    private readonly CSharpParseOptions _options;
    private readonly HashSet<ManifestFile> _parsedFiles = [];
    private readonly ILookup<string, ManifestFile> _libraryFilesByTypeName;
    private readonly Dictionary<string, List<InterpretedType>> _types = [];
    private readonly Dictionary<(InterpretedType?, string), List<SyntaxNode>> _members = [];
    private readonly Dictionary<SyntaxNode, InterpretedType> _containingTypes = [];
    private readonly List<UsingDirectiveSyntax> _usings = [];

    /// <summary>Parses the program files, and records which library file declares each type name.</summary>
    /// <param name="programFiles">The files that may contain the entry point or extension methods.</param>
    /// <param name="libraryFiles">All other source files.</param>
    /// <param name="symbols">The defined preprocessor symbols.</param>
    public ProgramSyntaxIndex(
        IEnumerable<ManifestFile> programFiles,
        IEnumerable<ManifestFile> libraryFiles,
        IEnumerable<string> symbols
    )
    {
        _options = new CSharpParseOptions(
            LanguageVersion.Preview,
            DocumentationMode.None,
            preprocessorSymbols: symbols
        ).WithFeatures([new("FileBasedProgram", "true")]);
        _libraryFilesByTypeName = libraryFiles
            .SelectMany(file => GetTypeDeclarationRegex().Matches(file.Text), (file, head) => (file, head.Groups[1].Value))
            .ToLookup(d => d.Value, d => d.file);
        programFiles.ToList().ForEach(Parse);
    }

    /// <summary>Gets the file with top-level statements, else the <c>Main</c> method, or null if there is neither.</summary>
    public SyntaxNode? EntryPoint { get; private set; }

    /// <summary>Gets the types declared in the files parsed so far.</summary>
    public IReadOnlyList<InterpretedType> Types => [.. _types.Values.SelectMany(named => named)];

    /// <summary>Gets the position of the first syntax error in each file that has one.</summary>
    public List<SourcePosition> SyntaxErrorPositions { get; } = [];

    /// <summary>Gets the types imported by <c>using static</c> directives.</summary>
    public IEnumerable<InterpretedType> StaticallyImportedTypes =>
        _usings
            .FindAll(u => u.Alias is null)
            .Select(u => FindType(GetSimpleName(u.NamespaceOrType), null))
            .OfType<InterpretedType>();

    public static SourcePosition GetPosition(SyntaxNode node) => GetPosition(node.GetLocation());

    /// <summary>Returns the last segment of a type name without type arguments, or "[]" for an array.</summary>
    public static string GetSimpleName(SyntaxNode? type) =>
        type switch
        {
            SimpleNameSyntax name => name.Identifier.ValueText,
            QualifiedNameSyntax name => GetSimpleName(name.Right),
            AliasQualifiedNameSyntax name => GetSimpleName(name.Name),
            MemberAccessExpressionSyntax access => GetSimpleName(access.Name),
            NullableTypeSyntax nullable => GetSimpleName(nullable.ElementType),
            PredefinedTypeSyntax word => word.Keyword.ValueText,
            ArrayTypeSyntax => "[]",
            _ => "",
        };

    /// <summary>Returns the receiver parameter of an extension member, or null for any other member.</summary>
    public static ParameterSyntax? GetReceiverParameter(SyntaxNode member) =>
        member switch
        {
            { Parent: ExtensionBlockDeclarationSyntax block } => block.ParameterList?.Parameters.FirstOrDefault(),
            MethodDeclarationSyntax { ParameterList.Parameters: [var first, ..] }
                when first.Modifiers.Any(SyntaxKind.ThisKeyword) => first,
            _ => null,
        };

    /// <summary>Returns the target of a <c>using</c> alias, or the name itself if it is not an alias.</summary>
    public string ResolveAlias(string name) =>
        _usings.Find(u => u.Alias?.Name.Identifier.ValueText == name) is { } alias ? GetSimpleName(alias.NamespaceOrType) : name;

    /// <summary>Returns the type that a name refers to within another type, or null. Namespaces are ignored.</summary>
    public InterpretedType? FindType(string name, InterpretedType? enclosingType)
    {
        _libraryFilesByTypeName[name].ToList().ForEach(Parse);
        return _types.GetValueOrDefault(name)?.Find(type => type.ContainingType == enclosingType)
            ?? (enclosingType is null ? null : FindType(name, enclosingType.ContainingType));
    }

    /// <summary>Returns a type's members with the specified name, or the extension members if the type is null.</summary>
    public List<SyntaxNode> GetMembers(InterpretedType? type, string name) => [.. _members.GetValueOrDefault((type, name), [])];

    public InterpretedType? GetContainingType(SyntaxNode member) => _containingTypes.GetValueOrDefault(member);

    private static SourcePosition GetPosition(Location location)
    {
        var span = location.GetLineSpan();
        return new(span.Path, span.StartLinePosition.Line + 1, span.StartLinePosition.Character + 1);
    }

    [GeneratedRegex(@"(?:class|record|struct|enum) +([A-Z]\w*)")]
    private static partial Regex GetTypeDeclarationRegex();

    private void Parse(ManifestFile file)
    {
        if (!_parsedFiles.Add(file))
        {
            return;
        }

        if (NestingDepthGuard.FindExcessiveNesting(file.Text.Length, file.Text.CopyTo) is not null)
        {
            SyntaxErrorPositions.Add(file.Start);
            return;
        }

        var root = CSharpSyntaxTree.ParseText(file.Text, _options, file.Path).GetRoot();
        SyntaxErrorPositions.AddRange(
            root.GetDiagnostics().Where(d => d.Severity == DiagnosticSeverity.Error).Take(1).Select(d => GetPosition(d.Location))
        );
        IndexDeclarations(root, null);
    }

    private void IndexDeclarations(SyntaxNode node, InterpretedType? owner)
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
            case BaseTypeDeclarationSyntax declaration and not ExtensionBlockDeclarationSyntax:
                var typesWithSameName = _types.GetOrAddNew(declaration.Identifier.ValueText);
                if (typesWithSameName.Find(type => type.ContainingType == owner) is not { } declared)
                {
                    declared = new(this, declaration.Identifier.ValueText, owner);
                    typesWithSameName.Add(declared);
                }

                declared.Declarations.Add(declaration);
                owner = declared;
                break;
            case not (CompilationUnitSyntax or MemberDeclarationSyntax or VariableDeclarationSyntax):
                return;
        }

        foreach (var child in node.ChildNodes())
        {
            IndexDeclarations(child, owner);
        }
    }

    private void AddMember(SyntaxNode member, string name, InterpretedType owner)
    {
        _containingTypes[member] = owner;
        _members.GetOrAddNew((owner, name)).Add(member);
        EntryPoint ??= name == "Main" ? member as MethodDeclarationSyntax : null;
        if (GetReceiverParameter(member) is not null)
        {
            _members.GetOrAddNew((null, name)).Add(member);
        }
    }
}

using System.Text;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>
/// Generates the C# class for a Razor file and preserves the line numbers of its code. See docs/architecture.md for the output.
/// </summary>
internal sealed class RazorClassWriter
{
    private const string ComponentsNamespace = "global::Microsoft.AspNetCore.Components";
    private const string MvcNamespace = "global::Microsoft.AspNetCore.Mvc";
    private const string TaskTypeName = "global::System.Threading.Tasks.Task";

    /// <summary>The limit for the generated text, in characters. It is twice the limit for a source file.</summary>
    private const int MaxGeneratedLength = 16 * 1024 * 1024;

    /// <summary>Methods without a body. Their calls record what the markup renders and which events it handles.</summary>
    private const string MarkerMethodDeclarations =
        "private static extern void RenderComponent<TRendered>(); private static extern void UseDefaultLayout<TDefaultLayout>(); "
        + "private static extern void RenderComponent(string typeName); "
        + "private static extern void RenderPartial(string name); private static extern void HandleEvent(object handler); "
        + $"private static extern void HandleEvent(global::System.Action handler); private static extern void HandleEvent(global::System.Func<{TaskTypeName}> handler); "
        + "private static extern void HandleEvent(global::System.Action<dynamic> handler);";

    private static readonly string[] CommonUsings =
    [
        "global::System",
        "global::System.Collections.Generic",
        "global::System.Linq",
        "global::System.Threading.Tasks",
    ];

    private static readonly Regex ModelTypeParameterRegex = new(@"\bTModel\b", RegexOptions.NonBacktracking);

    private readonly RazorDocument _document;
    private readonly RazorDocument[] _importsAndDocument;
    private readonly ProjectFile _project;
    private readonly bool _isComponent;
    private readonly TextLineCollection _lines;
    private readonly string _classDeclaration;
    private readonly string _modelType;
    private readonly StringBuilder _output = new();
    private readonly Dictionary<string, RazorCodeFragment> _injectDirectivesByName = [];
    private OutputScope _scope = OutputScope.Namespace;
    private int _line;
    private int _startOfLine;
    private int _renderMethodCount;
    private bool _hasBaseList;

    private RazorClassWriter(RazorDocument document, IEnumerable<RazorDocument> imports, ProjectFile project)
    {
        _document = document;
        _importsAndDocument = [.. imports, document];
        _project = project;
        _isComponent = RazorDocument.IsComponent(document.Path);
        _lines = SourceText.From(document.Text).Lines;
        _modelType = GetDirectives("model").LastOrDefault() ?? "dynamic";
        var parameters = string.Join(", ", document.GetDirectives("typeparam").Select(p => p.Split(' ', '\t')[0]));
        _classDeclaration = "public partial class " + GetClassName() + (parameters.Length > 0 ? $"<{parameters}>" : "");
    }

    private enum OutputScope
    {
        Namespace,
        Class,
        Method,
    }

    /// <summary>Returns the C# for a Razor file; null if it exceeds the size limit.</summary>
    /// <param name="document">The file.</param>
    /// <param name="imports">The import files that apply to it, outermost first.</param>
    /// <param name="project">The project that contains it.</param>
    public static string? Generate(RazorDocument document, IEnumerable<RazorDocument> imports, ProjectFile project) =>
        new RazorClassWriter(document, imports, project).Generate();

    private string? Generate()
    {
        WriteHeader();
        foreach (var fragment in _document.Fragments)
        {
            WriteFragment(fragment);
            if (_output.Length > MaxGeneratedLength)
            {
                return null;
            }
        }

        _output.Append('\n');
        EnterScope(OutputScope.Class);
        _output.Append(MarkerMethodDeclarations);
        if (!_isComponent && _project.UsesAspNetCore)
        {
            WriteViewMembers();
        }

        return _output.Append("\n}}\n").ToString();
    }

    /// <summary>
    /// Writes the namespace, the using directives and the directives from import files. All of it goes on the first line, so
    /// that the line numbers of the Razor file are preserved.
    /// </summary>
    private void WriteHeader()
    {
        string[] frameworkUsings = _isComponent
            ? [ComponentsNamespace]
            : [MvcNamespace, MvcNamespace + ".Rendering", MvcNamespace + ".ViewFeatures"];
        _output.Append($"namespace {GetNamespace()} {{ ");
        foreach (var name in CommonUsings.Concat(frameworkUsings).Concat(GetDirectives("using")).Distinct())
        {
            _output.Append($"using {name}; ");
        }

        // If several files inject the same name, the file nearest to the document wins.
        foreach (var inject in _importsAndDocument.SelectMany(d => d.Fragments).Where(p => p.Directive == "inject"))
        {
            _injectDirectivesByName[SplitInject(inject.Text).Name] = inject;
        }

        if (GetDirectives("layout").LastOrDefault() is { } layout && !_document.GetDirectives("layout").Any())
        {
            WriteDirective("layout", layout);
        }

        foreach (var piece in _importsAndDocument[..^1].SelectMany(d => d.Fragments))
        {
            if (piece.Directive == "attribute" || (piece.Directive == "inject" && IsEffectiveInjectDirective(piece)))
            {
                WriteDirective(piece.Directive, piece.Text.ReplaceLineEndings(" "));
            }
        }
    }

    private void WriteFragment(RazorCodeFragment fragment)
    {
        if (fragment.Directive == "inject" && !IsEffectiveInjectDirective(fragment))
        {
            return;
        }

        var position = _lines.GetLinePosition(fragment.Start);
        if (position.Line > _line)
        {
            _output.Append('\n', position.Line - _line);
            _startOfLine = _output.Length;
        }

        if (fragment.Directive is not null)
        {
            WriteDirective(fragment.Directive, fragment.Text);
        }
        else
        {
            EnterScope(fragment.Kind == RazorCodeFragmentKind.Member ? OutputScope.Class : OutputScope.Method);

            // Pad copied text to its column in the Razor file, unless the output line is already longer than that.
            var padding = fragment.End > fragment.Start ? position.Character - (_output.Length - _startOfLine) : 0;
            _output.Append(' ', Math.Max(0, padding)).Append(fragment.Text);
        }

        var end = _lines.GetLinePosition(fragment.End);
        _startOfLine = end.Line > position.Line ? _output.Length - end.Character : _startOfLine;
        _line = end.Line;
    }

    private void WriteDirective(string name, string value)
    {
        var (scope, text) = name switch
        {
            "page" => (OutputScope.Namespace, $"[{ComponentsNamespace}.Route({(value.Length > 0 ? value : "\"\"")})]"),
            "layout" => (OutputScope.Namespace, $"[{ComponentsNamespace}.Layout(typeof({value}))]"),
            "attribute" => (OutputScope.Namespace, value),
            "model" => (OutputScope.Class, $"public {value} Model {{ get; set; }}"),
            "inject" => (OutputScope.Class, CreateInjectedProperty(value)),
            _ => (_scope, ""),
        };
        EnterScope(scope);
        _output.Append(text);
    }

    private string CreateInjectedProperty(string value)
    {
        var (type, name) = SplitInject(value);
        return $"[{ComponentsNamespace}.Inject] public {SubstituteModelType(type)} {name} {{ get; set; }} = default!;";
    }

    /// <summary>
    /// Closes or opens class and method declarations until the output is in the given scope. An attribute must precede a
    /// class, so one that follows a member closes the class, which is then reopened as another part of the partial class.
    /// </summary>
    private void EnterScope(OutputScope scope)
    {
        for (; _scope > scope; _scope--)
        {
            _output.Append(" } ");
        }

        if (_scope == OutputScope.Namespace && scope > _scope)
        {
            _output.Append(_classDeclaration).Append(_hasBaseList ? "" : CreateBaseList()).Append(" { ");
            _hasBaseList = true;
            _scope = OutputScope.Class;
        }

        if (scope > _scope)
        {
            _output.Append($"private async {TaskTypeName} RenderMarkup{++_renderMethodCount}() {{ ");
            _scope = OutputScope.Method;
        }
    }

    private string CreateBaseList()
    {
        var baseType = GetDirectives("inherits").LastOrDefault() ?? GetDefaultBaseType();
        var constraints = _document.GetDirectives("typeparam").Select(p => p[p.Split(' ', '\t')[0].Length..]);
        var types = GetDirectives("implements").Distinct().Prepend(SubstituteModelType(baseType));
        return " : " + string.Join(", ", types) + string.Concat(constraints);
    }

    private string GetDefaultBaseType()
    {
        if (_isComponent)
        {
            return ComponentsNamespace + ".ComponentBase";
        }

        if (!_project.UsesAspNetCore)
        {
            return "object";
        }

        return _document.GetDirectives("page").Any()
            ? MvcNamespace + ".RazorPages.Page"
            : MvcNamespace + ".Razor.RazorPage<TModel>";
    }

    /// <summary>Writes the members that the Razor compiler adds to every view.</summary>
    private void WriteViewMembers()
    {
        List<(string Type, string Name)> helpers =
        [
            ($"Rendering.IHtmlHelper<{_modelType}>", "Html"),
            ("Rendering.IJsonHelper", "Json"),
            ("IViewComponentHelper", "Component"),
            ("IUrlHelper", "Url"),
        ];
        if (_document.GetDirectives("page").Any())
        {
            helpers.Add(($"ViewFeatures.ViewDataDictionary<{_modelType}>", "ViewData"));
        }

        foreach (var (type, name) in helpers.Where(h => !_injectDirectivesByName.ContainsKey(h.Name)))
        {
            _output.Append($" public {MvcNamespace}.{type} {name} {{ get; }}");
        }

        _output.Append($" public override {TaskTypeName} ExecuteAsync() => {TaskTypeName}.CompletedTask;");
    }

    /// <summary>Returns the Razor compiler's class name: the file name for a component, the relative path for a view.</summary>
    private string GetClassName()
    {
        var path = _isComponent ? Path.GetFileName(_document.Path) : Path.GetRelativePath(_project.Directory, _document.Path);
        return CreateIdentifier(Path.ChangeExtension(path, null));
    }

    private string GetNamespace()
    {
        var namespaceDocument = _importsAndDocument.LastOrDefault(d => d.GetDirectives("namespace").Any());
        if (namespaceDocument is null && !_isComponent)
        {
            return "AspNetCoreGeneratedDocument";
        }

        var folders = Path.GetRelativePath(
                Path.GetDirectoryName(namespaceDocument?.Path ?? _project.Path)!,
                Path.GetDirectoryName(_document.Path)!
            )
            .Split(Path.DirectorySeparatorChar)
            .Where(f => f is not "." and not "..")
            .Select(CreateIdentifier);
        var root = namespaceDocument?.GetDirectives("namespace").Last()
            ?? string.Join('.', _project.RootNamespace.Split('.').Select(CreateIdentifier));
        return string.Join('.', folders.Prepend(root));
    }

    private IEnumerable<string> GetDirectives(string name) => _importsAndDocument.SelectMany(d => d.GetDirectives(name));

    private bool IsEffectiveInjectDirective(RazorCodeFragment inject) =>
        ReferenceEquals(_injectDirectivesByName[SplitInject(inject.Text).Name].Text, inject.Text);

    private string SubstituteModelType(string type) =>
        _isComponent ? type : ModelTypeParameterRegex.Replace(type, _ => _modelType);

    private static (string Type, string Name) SplitInject(string value)
    {
        var start = value.AsSpan().LastIndexOfAny(' ', '\t') + 1;
        return (value[..start].TrimEnd(), value[start..]);
    }

    private static string CreateIdentifier(string name)
    {
        var identifier = string.Concat(name.Select(c => SyntaxFacts.IsIdentifierPartCharacter(c) ? c : '_'));
        if (!SyntaxFacts.IsValidIdentifier(identifier))
        {
            return "_" + identifier;
        }

        return SyntaxFacts.GetKeywordKind(identifier) == SyntaxKind.None ? identifier : "@" + identifier;
    }
}

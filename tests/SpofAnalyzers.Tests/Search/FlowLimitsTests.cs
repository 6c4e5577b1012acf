using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Shared;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Search;

/// <summary>Verifies that depth limits exist only in the interpreter and the search.</summary>
public sealed class FlowLimitsTests
{
    private static readonly string[] ExemptFolders = ["Interpreter", "Search", "bin", "obj"];
    private static readonly string[] LimitWords = ["depth", "hop", "hops", "steps", "callers", "nesting", "levels", "fuel"];

    [Fact]
    public void No_code_outside_of_the_engines_limits_traversal_depth()
    {
        var root = Checkout.GetPath("src", "SpofAnalyzers");
        var limits =
            from folder in Directory.GetDirectories(root)
            where !ExemptFolders.Contains(Path.GetFileName(folder))
            from file in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            from limit in FindLimits(File.ReadAllText(file))
            select $"{Path.GetRelativePath(root, file)}: {limit}";
        Assert.Empty(limits);
    }

    [Theory]
    [InlineData("private const int MaxDepth = 4;", true)]
    [InlineData("bool Read(object value, int hops) => hops > 0;", true)]
    [InlineData("void Read() { for (var steps = 0; steps < 3; steps++) { } }", true)]
    [InlineData("bool Read(int left) => left > 0 && Read(left - 1);", true)]
    [InlineData("int Limit => FlowLimits.MaxSteps;", true)]
    [InlineData("private const int DefaultRetries = 3;", false)]
    [InlineData("void Read() { var callers = Find(); }", false)]
    [InlineData("string Read(string text, int start) => text.Substring(start + 1);", false)]
    public void The_check_recognizes_a_limit(string member, bool isLimit) =>
        Assert.Equal(isLimit, FindLimits($"class C {{ {member} }}").Any());

    private static IEnumerable<string> FindLimits(string source) =>
        CSharpSyntaxTree
            .ParseText(source)
            .GetRoot()
            .DescendantNodes()
            .Where(node =>
                node switch
                {
                    ParameterSyntax { Type: PredefinedTypeSyntax { Keyword.Text: "int" } } counter => IsLimitName(
                        counter.Identifier.Text
                    ),
                    VariableDeclaratorSyntax { Initializer.Value: LiteralExpressionSyntax { Token.Value: int } } counter =>
                        IsLimitName(counter.Identifier.Text),
                    InvocationExpressionSyntax call => IsCountedRecursion(call),
                    IdentifierNameSyntax name => name.Identifier.Text == "FlowLimits",
                    _ => false,
                }
            )
            .Select(node => node.ToString());

    private static bool IsLimitName(string name) => NameTokenizer.SplitIntoWords(name).Any(LimitWords.Contains);

    private static bool IsCountedRecursion(InvocationExpressionSyntax call) =>
        call.Expression.ToString() == call.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.Text
        && call.ArgumentList.Arguments.Any(a =>
            a.Expression is BinaryExpressionSyntax { Right: LiteralExpressionSyntax { Token.Value: 1 } }
        );
}

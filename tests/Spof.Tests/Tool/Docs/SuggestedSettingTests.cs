using System.CommandLine;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Model;
using Spof.Tool.Proving;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that each setting that a message in the source suggests is one that the product reads.</summary>
public sealed partial class SuggestedSettingTests
{
    private static readonly Dictionary<string, Action<string>> ReadersByFile = new()
    {
        ["spof.yml"] = text => SettingsReader.Read("", text),
        ["org.yml"] = text => OrganizationReader.Read("", text),
        ["prove.yml"] = text => ProofSettingsReader.Read(text),
    };

    /// <summary>The options of other programs that occur in a text without the name of their program.</summary>
    private static readonly string[] OtherOptions =
    [
        "--batch-check",
        "--branch",
        "--no-incremental",
        "--replication-factor",
        "--restart",
    ];

    private static readonly Command Root = CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null);

    /// <summary>Gets a quoted key, a key with a value, a dotted path, or a name in camel case.</summary>
    [GeneratedRegex(
        @"(?<=(?<!\w)')(?!none')[a-z][\w.\[\]]*(?='|: )|(?<![\w./'-])[a-z]\w*((\[\])?\.(?!(yml|json)\b)[a-z]\w*)+(?![\w/])|(?<![\w.'])[a-z]+[A-Z]\w*"
    )]
    private static partial Regex Key { get; }

    /// <summary>Gets a path that belongs to <c>spof.yml</c> although its message does not name the file.</summary>
    [GeneratedRegex(@"(?<![\w./-])(gate|inputs|(nodes|links|entryPoints|programs|addresses)\[\])(\.[a-z]\w*)+")]
    private static partial Regex SettingPath { get; }

    [GeneratedRegex(@"(?<![\w-])--[a-z][a-z-]*[a-z]")]
    private static partial Regex OptionName { get; }

    [GeneratedRegex(@"\b(git|dotnet|helm|kubectl|curl|terraform|docker|oc|az|aws|redis-server) [^'(]*")]
    private static partial Regex OtherCommand { get; }

    [GeneratedRegex(@"\bspof(?<words>( [a-z]+)+)(?<rest>[^'(;]*)")]
    private static partial Regex OwnCommand { get; }

    [Fact]
    public void Each_setting_in_a_message_exists()
    {
        var messages = ReadMessages().ToList();

        Assert.Contains(messages, message =>
            message.Contains("'inputs.manifests.exclude' in spof.yml", StringComparison.Ordinal)
        );
        Assert.Contains(messages, message => message.Contains("'allowWrites: true' in prove.yml", StringComparison.Ordinal));
        var wrong = messages.SelectMany(FindUnknownSettings, (message, name) => $"{name}: {message}").ToList();
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Theory]
    [InlineData("Add them to 'exclude' in spof.yml.", "exclude")]
    [InlineData("Add them to 'exclude' in prove.yml.", null)]
    [InlineData("Set 'mttr' under 'nodes' in spof.yml.", null)]
    [InlineData("Set 'mttr' under 'links' in spof.yml.", "mttr")]
    [InlineData("Set nodes[].copies in spof.yml.", "nodes[].copies")]
    [InlineData("Update entryPoint in spof.yml.", "entryPoint")]
    [InlineData("coverage is low (gate.minimum)", "gate.minimum")]
    [InlineData("Name it under 'providers' in org.yml.", "providers")]
    [InlineData("Pass it with --value-file.", "--value-file")]
    [InlineData("Run 'spof doctor --write'.", "--write")]
    [InlineData("Run 'git fetch --unshallow', or 'spof fix --write'.", null)]
    [InlineData("Add it to spof.allowed_host.", "spof.allowed_host")]
    [InlineData("Add it to spof.allowed_hosts.", null)]
    public void A_wrong_suggestion_is_found(string message, string? expected) =>
        Assert.Equal(expected, FindUnknownSettings(message).SingleOrDefault());

    private static IEnumerable<string> FindUnknownSettings(string message) =>
        FindUnknownKeys(message)
            .Union(FindUnknownOptions(message))
            .Union(Find(OptionPageTests.GetKeyRegex(), message).Except(OptionPageTests.Keys));

    private static string[] Find(Regex pattern, string text) => [.. pattern.Matches(text).Select(match => match.Value)];

    /// <summary>Returns the keys that are valid neither at the top of their file nor below another key of the message.</summary>
    private static IEnumerable<string> FindUnknownKeys(string message)
    {
        var file = ReadersByFile.Keys.FirstOrDefault(name => Regex.IsMatch(message, $@"(?<![\w-]/|-){Regex.Escape(name)}"));
        var keys = Find(file is null ? SettingPath : Key, message);
        var read = ReadersByFile[file ?? "spof.yml"];
        return keys.Where(key => !IsKey(key, read) && !keys.Any(parent => parent != key && IsKey($"{parent}.{key}", read)));
    }

    /// <summary>Returns true if a reader knows a path. It does if it complains only of an unknown key after the last one.</summary>
    private static bool IsKey(string path, Action<string> read)
    {
        const string Probe = "probeOfTheTest";
        var names = path.Replace("[]", "", StringComparison.Ordinal).Split('.');
        return new[] { false, true }.Any(isList =>
        {
            var yaml = $"{{ {names[^1]}: 1, {Probe}: 1 }}";
            yaml = names[..^1]
                .Reverse()
                .Aggregate(yaml, (inner, name) => isList ? $"{{ {name}: [{inner}] }}" : $"{{ {name}: {inner} }}");
            return Record.Exception(() => read(yaml)) is SettingsException problem
                && problem.Message.Contains($"unknown key '{Probe}'", StringComparison.Ordinal);
        });
    }

    private static IEnumerable<string> FindUnknownOptions(string message)
    {
        var ofNamedCommands =
            from match in OwnCommand.Matches(message)
            let command = match.Groups["words"].Value.Split(' ').Aggregate(Root, FindSubcommand)
            from option in Find(OptionName, match.Groups["rest"].Value).Except(ListOptions(command))
            select option;
        return Find(OptionName, OtherCommand.Replace(message, ""))
            .Except(ListOptions(Root))
            .Except(OtherOptions)
            .Union(ofNamedCommands);

        static Command FindSubcommand(Command command, string name) =>
            command.Subcommands.FirstOrDefault(c => c.Name == name) ?? command;
    }

    private static IEnumerable<string> ListOptions(Command command) =>
        command
            .Options.SelectMany(option => option.Aliases.Append(option.Name))
            .Concat(command.Subcommands.SelectMany(ListOptions))
            .Append("--help");

    /// <summary>Returns each text of the source that has several words, with the constants of its file filled in.</summary>
    private static IEnumerable<string> ReadMessages() =>
        from path in Directory.EnumerateFiles(Checkout.GetPath("src"), "*.cs", SearchOption.AllDirectories).AsParallel()
        where !path.Split(Path.DirectorySeparatorChar).Intersect(["obj", "bin"]).Any()
        let root = CSharpSyntaxTree.ParseText(File.ReadAllText(path)).GetRoot()
        from text in root.DescendantNodes().OfType<ExpressionSyntax>()
        where IsText(text) && !(text.Parent is ExpressionSyntax parent && IsText(parent))
        let message = Render(text, root)
        where message.Contains(' ', StringComparison.Ordinal) || SettingPath.Match(message).Value == message
        select message;

    private static bool IsText(ExpressionSyntax expression) =>
        expression is InterpolatedStringExpressionSyntax or LiteralExpressionSyntax { Token.Value: string }
        || expression is BinaryExpressionSyntax { OperatorToken.Text: "+" } sum && (IsText(sum.Left) || IsText(sum.Right));

    private static string Render(SyntaxNode node, SyntaxNode file) =>
        node switch
        {
            LiteralExpressionSyntax literal => literal.Token.ValueText,
            InterpolatedStringExpressionSyntax text => string.Concat(text.Contents.Select(part => Render(part, file))),
            InterpolatedStringTextSyntax part => part.TextToken.ValueText,
            InterpolationSyntax hole => Render(hole.Expression, file),
            BinaryExpressionSyntax { OperatorToken.Text: "+" } sum => Render(sum.Left, file) + Render(sum.Right, file),
            MemberAccessExpressionSyntax when $"{node}" == "ProofSettings.FileName" => "prove.yml",
            IdentifierNameSyntax name => file.DescendantNodes()
                .OfType<VariableDeclaratorSyntax>()
                .Where(variable => variable.Identifier.Text == name.Identifier.Text)
                .Select(variable => (variable.Initializer?.Value as LiteralExpressionSyntax)?.Token.Value as string)
                .FirstOrDefault()
                ?? "…",
            _ => "…",
        };
}

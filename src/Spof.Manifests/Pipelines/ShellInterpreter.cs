using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Pipelines;

/// <summary>Follows a POSIX or PowerShell script without running it, and adds its commands as steps.</summary>
internal sealed partial class ShellInterpreter
{
    private const int MaxBlockDepth = 30;
    private const int MaxPositionalArguments = 9;

    private static readonly string[] Wrappers =
    [
        "sudo",
        "exec",
        "time",
        "env",
        "command",
        "npx",
        "!",
        "export",
        "local",
        "readonly",
        "declare",
    ];
    private static readonly string[] Shells = ["bash", "sh", "pwsh", "powershell", "source", "."];
    private static readonly string[] IgnoredCommands =
    [
        "then",
        "do",
        "else",
        "elif",
        "[",
        "[[",
        "set",
        "exit",
        "return",
        "true",
        "throw",
    ];

    private readonly PipelineRun _run;
    private readonly List<ShellCommand> _commands;
    private readonly SourcePosition _start;
    private readonly bool _isPowerShell;
    private readonly Stack<string> _outerFolders = [];
    private PipelineScope _scope;

    /// <summary>The step whose output the next command reads, or null.</summary>
    private PipelineStep? _pipeSource;

    private ShellInterpreter(PipelineRun run, string text, SourcePosition start, bool isPowerShell, PipelineScope scope) =>
        (_run, _commands, _start, _isPowerShell, _scope) = (run, run.ParseScript(text, isPowerShell), start, isPowerShell, scope);

    private ShellWordExpander Expander => new(_run, _scope, _isPowerShell);

    public static bool IsScript(string path) => path.EndsWith(".sh", StringComparison.OrdinalIgnoreCase) || IsPowerShell(path);

    /// <summary>Reads a script, and returns the variables and the working folder at its end.</summary>
    public static PipelineScope Read(PipelineRun run, string text, SourcePosition start, bool isPowerShell, PipelineScope scope)
    {
        var interpreter = new ShellInterpreter(run, text, start, isPowerShell, scope);
        interpreter.ReadBlock(0, interpreter._commands.Count);
        return interpreter._scope;
    }

    /// <summary>Reads a script file. The arguments are null if they are unknown.</summary>
    public static PipelineScope ReadFile(PipelineRun run, ManifestFile file, PipelineScope scope, string[]? arguments)
    {
        scope = scope.Enter().SetVariable(ShellWordExpander.ScriptFolderVariable, $"{PipelineTokens.Root}/{file.Folder}");
        if (arguments is not null)
        {
            scope = IsPowerShell(file.Path) ? BindNamedArguments(scope, arguments) : BindPositionalArguments(scope, arguments);
        }

        return Read(run, file.Text, file.Start, IsPowerShell(file.Path), scope);
    }

    private static bool IsPowerShell(string path) => path.EndsWith(".ps1", StringComparison.OrdinalIgnoreCase);

    private static PipelineScope BindPositionalArguments(PipelineScope scope, string[] arguments) =>
        Enumerable
            .Range(1, MaxPositionalArguments)
            .Aggregate(scope, (bound, number) => bound.SetVariable($"{number}", arguments.ElementAtOrDefault(number - 1) ?? ""))
            .SetVariable("@", string.Join(' ', arguments));

    private static PipelineScope BindNamedArguments(PipelineScope scope, string[] arguments) =>
        arguments
            .Zip(arguments.Skip(1))
            .Where(pair => pair.First.StartsWith('-') && !pair.Second.StartsWith('-'))
            .Aggregate(scope, (bound, pair) => bound.SetVariable(pair.First[1..], pair.Second));

    private void ReadCommand(ShellCommand command)
    {
        if (command.End == "(")
        {
            _outerFolders.Push(_scope.Folder);
        }

        if (
            _isPowerShell && GetPowerShellAssignmentRegex().Match(string.Join(' ', command.Words)) is { Success: true } assignment
        )
        {
            var value = assignment.Groups[2].Value;
            var isText = value is ['"' or '\'' or '$', ..] && command.Words.Length <= 3;
            Assign(assignment.Groups[1].Value, isText ? Expander.Expand(value) : PipelineTokens.Create(value));
        }
        else
        {
            ReadSimpleCommand(command);
        }

        if (command.End == ")")
        {
            RestoreFolder();
        }
    }

    private void ReadSimpleCommand(ShellCommand command)
    {
        var outerVariables = _scope.Variables;
        var prefix = command.Words.TakeWhile(word => Wrappers.Contains(word) || GetAssignmentRegex().IsMatch(word)).ToList();
        foreach (var parts in prefix.Select(word => word.Split('=', 2)).Where(parts => parts.Length == 2))
        {
            Assign(parts[0].TrimEnd('+'), ReadAssignedValue(parts[0], parts[1]));
        }

        var words = command.Words.Skip(prefix.Count).SelectMany(Expander.ExpandToArguments).ToArray();
        if (words.Length == 0)
        {
            return;
        }

        RunCommand(words, command);
        if (prefix.Count > 0)
        {
            _scope = _scope with { Variables = outerVariables };
        }
    }

    private string ReadAssignedValue(string name, string value)
    {
        var isArray = value is ['(', .., ')'];
        var text = Expander.Expand(isArray ? $" {value[1..^1]}" : value);
        return name.EndsWith('+') ? _scope.Variables.GetValueOrDefault(name[..^1]) + text : text;
    }

    private void Assign(string name, string value)
    {
        if (_conditionalValues?.GetOrAdd(name, _ => []) is { } values)
        {
            values.Add(value);
            values.Add(_scope.Variables.GetValueOrDefault(name, value));
        }

        _scope = _scope.SetVariable(name, value);
    }

    private void RunCommand(string[] allWords, ShellCommand command)
    {
        var pipeSource = _pipeSource;
        _pipeSource = null;
        string[] words = [.. allWords.TakeWhile(word => word is not (['>' or '<', ..] or ['1' or '2', '>', ..]))];
        if (words is not [var program, .. var arguments] || IgnoredCommands.Contains(program))
        {
            return;
        }

        switch (program.Split('(')[0].ToLowerInvariant())
        {
            // A command that prints only a secret is a step, because it can create a parameter file.
            case "echo"
            or "printf"
            or "write-host"
            or "write-output" when !PipelineTokens.IsSecret(arguments.LastOrDefault() ?? ""):
                Export(string.Join(' ', arguments), allWords[^1]);
                break;
            case "pushd" or "push-location":
                _outerFolders.Push(_scope.Folder);
                _scope = _scope.ChangeFolder(arguments.LastOrDefault());
                break;
            case "cd" or "set-location":
                _scope = _scope.ChangeFolder(arguments.LastOrDefault());
                break;
            case "popd" or "pop-location":
                RestoreFolder();
                break;
            case var _ when _functions.TryGetValue(program, out var body):
                var callerArguments = _scope.Variables.Where(variable => variable.Key is [>= '1' and <= '9' or '@']).ToList();
                _scope = BindPositionalArguments(_scope, arguments);
                ReadBlock(body.Start, body.End);
                _scope = _scope with { Variables = _scope.Variables.SetItems(callerArguments) };
                break;
            default:
                var isPiped = command.End == "|";
                var step = _scope.CreateStep(new(_start.Path, _start.Line + command.Line)) with
                {
                    Words = [GetProgramName(program), .. arguments],
                    Streams = CommandStreams.Create(allWords, ExpandHereDocument(command), isPiped, pipeSource),
                };
                _pipeSource = isPiped ? step : null;
                _run.Steps.Add(step);
                ReadCalledFile(step, words);
                break;
        }
    }

    private string? ExpandHereDocument(ShellCommand command) =>
        command.HereDocument is { Length: < PipelineRun.MaxValueLength } text
            ? Expander.ExpandText(text.Replace("\"", "\\\"", StringComparison.Ordinal))
            : null;

    private static string GetProgramName(string path) =>
        IsScript(path) ? path : RepositoryPath.GetFileName(path.Replace('\\', '/')).Replace(".exe", "", StringComparison.Ordinal);

    private void ReadCalledFile(PipelineStep step, string[] words)
    {
        if (step.IsCommand("make"))
        {
            MakeInterpreter.Read(_run, step, _scope);
            return;
        }

        var isSourced = words[0] is "source" or ".";
        var call = Shells.Contains(words[0]) ? [.. words.Skip(1).SkipWhile(word => word.StartsWith('-'))] : words;
        if (
            call is not [var path, .. var arguments]
            || !(isSourced || IsScript(path) || path.StartsWith("./", StringComparison.Ordinal))
        )
        {
            return;
        }

        var found = _run.FindPath(_scope.Folder, path);
        if (
            found is null
            || !(isSourced || IsScript(found) || !Path.HasExtension(found))
            || _run.Call(found, _scope) is not { } file
        )
        {
            return;
        }

        var end = ReadFile(_run, file, _scope, isSourced && arguments.Length == 0 ? null : arguments);
        if (isSourced)
        {
            var folder = _scope.Variables.Where(variable => variable.Key == ShellWordExpander.ScriptFolderVariable);
            _scope = _scope with { Variables = end.Variables.SetItems(folder) };
        }
    }

    private void RestoreFolder() => _scope = _outerFolders.TryPop(out var folder) ? _scope with { Folder = folder } : _scope;

    /// <summary>Records a variable or output that the script hands to later steps by printing it.</summary>
    private void Export(string text, string destination)
    {
        var isOutput = destination.Contains("GITHUB_OUTPUT", StringComparison.Ordinal);
        var isExported =
            isOutput
            || destination.Contains("GITHUB_ENV", StringComparison.Ordinal)
            || text.StartsWith("##vso", StringComparison.Ordinal);
        if (!isExported || GetExportRegex().Match(text) is not { Success: true } match)
        {
            return;
        }

        var (name, value) = (match.Groups["name"].Value, match.Groups["value"].Value);
        var key = (isOutput ? "outputs." : "env.") + name;
        var isAmbiguous = _scope.Exports.GetValueOrDefault(key, value) != value || value.Length > PipelineRun.MaxValueLength;
        _scope.Exports[key] = isAmbiguous ? PipelineTokens.Create(name) : PipelineTokens.HideSecret(name, value);
    }

    [GeneratedRegex(@"^[A-Za-z_]\w*\+?=")]
    private static partial Regex GetAssignmentRegex();

    [GeneratedRegex(@"^\$(?i:env:)?(\w+) ?= ?(.*)")]
    private static partial Regex GetPowerShellAssignmentRegex();

    [GeneratedRegex(@"^(?:##vso\[task\.setvariable variable=(?<name>[\w.-]+)[^\]]*\]|(?<name>[\w-]+)=)(?<value>.*)")]
    private static partial Regex GetExportRegex();
}

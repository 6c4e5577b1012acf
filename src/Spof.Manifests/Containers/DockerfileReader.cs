using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Containers;

/// <summary>Parses a Dockerfile into stages, ignoring instructions that do not affect what is run or copied.</summary>
internal static class DockerfileReader
{
    private static readonly string[] IgnoredInstructions =
    [
        "LABEL",
        "MAINTAINER",
        "VOLUME",
        "USER",
        "STOPSIGNAL",
        "ONBUILD",
        "SHELL",
        "HEALTHCHECK",
    ];

    /// <summary>Parses a Dockerfile. Errors are returned in <see cref="Dockerfile.Gaps"/>.</summary>
    /// <param name="path">The file that source positions refer to, relative to the scanned root.</param>
    /// <param name="text">The content of the Dockerfile.</param>
    /// <param name="buildArguments">The ARG values passed to the build, or null if there are none.</param>
    /// <param name="lineOffset">The number of lines before the text, if the Dockerfile is embedded in a Compose file.</param>
    public static Dockerfile Read(
        string path,
        string text,
        IReadOnlyDictionary<string, EnvVariable>? buildArguments = null,
        int lineOffset = 0
    )
    {
        var gaps = ImmutableArray.CreateBuilder<Gap>();
        if (text.Contains('\0'))
        {
            gaps.Add(new Gap(new SourcePosition(path, 1), "Dockerfile is not a text file", GapKind.Error));
            return new Dockerfile([], gaps.ToImmutable());
        }

        var parser = new DockerfileParser(buildArguments, gaps);
        foreach (var instruction in DockerfileLexer.SplitInstructions(path, text, lineOffset, gaps))
        {
            parser.ApplyInstruction(instruction);
        }

        parser.CloseStage();
        if (parser.Stages.Count == 0)
        {
            gaps.Add(new Gap(new SourcePosition(path, 1 + lineOffset), "Dockerfile has no FROM", GapKind.Error));
        }

        return new Dockerfile([.. parser.Stages], gaps.ToImmutable());
    }

    private sealed class DockerfileParser(
        IReadOnlyDictionary<string, EnvVariable>? buildArguments,
        ImmutableArray<Gap>.Builder gaps
    )
    {
        private readonly Dictionary<string, EnvVariable> _globalArguments = new(StringComparer.Ordinal);
        private readonly Dictionary<int, Dictionary<string, EnvVariable>> _variablesByStageIndex = [];
        private Dictionary<string, EnvVariable> _variables = new(StringComparer.Ordinal);
        private DockerfileStageBuilder? _stage;

        public List<DockerfileStage> Stages { get; } = [];

        public void ApplyInstruction(DockerfileInstruction instruction)
        {
            if (instruction.Keyword == "FROM")
            {
                ApplyFrom(instruction);
                return;
            }

            if (instruction.Keyword == "ARG")
            {
                ApplyArg(instruction);
                return;
            }

            if (_stage is null)
            {
                gaps.Add(new Gap(instruction.At, $"{instruction.Keyword} appears before the first FROM", GapKind.Error));
                return;
            }

            switch (instruction.Keyword)
            {
                case "ENV":
                    ApplyEnv(instruction, _stage);
                    break;
                case "WORKDIR":
                    _stage.WorkingFolder = ImagePath.Combine(_stage.WorkingFolder, Unquote(Expand(instruction.Arguments).Text));
                    break;
                case "COPY" or "ADD":
                    ApplyCopy(instruction, _stage);
                    break;
                case "RUN":
                    ApplyRun(instruction, _stage);
                    break;
                case "EXPOSE":
                    ApplyExpose(instruction, _stage);
                    break;
                case "ENTRYPOINT":
                    _stage.EntryPoint = ParseCommand(instruction);
                    // A new ENTRYPOINT resets the CMD of the base image.
                    _stage.Command ??= new DockerfileCommand([], IsShellForm: false, instruction.At);
                    break;
                case "CMD":
                    _stage.Command = ParseCommand(instruction);
                    break;
                default:
                    if (!IgnoredInstructions.Contains(instruction.Keyword))
                    {
                        gaps.Add(
                            new Gap(
                                instruction.At,
                                $"'{Shorten(instruction.Keyword)}' is not a Dockerfile instruction",
                                GapKind.Error
                            )
                        );
                    }

                    break;
            }
        }

        public void CloseStage()
        {
            if (_stage is not { } stageBuilder)
            {
                return;
            }

            _variablesByStageIndex[Stages.Count] = _variables;
            Stages.Add(stageBuilder.ToStage(Stages.Count));
            _stage = null;
        }

        private void ApplyFrom(DockerfileInstruction instruction)
        {
            CloseStage();
            var words = CommandLineTokenizer
                .Split(instruction.Arguments)
                .Where(w => !w.StartsWith("--", StringComparison.Ordinal))
                .ToArray();
            if (words.Length == 0)
            {
                gaps.Add(new Gap(instruction.At, "FROM has no image", GapKind.Error));
                return;
            }

            var image = VariableInterpolator
                .Expand(words[0], n => _globalArguments.GetValueOrDefault(n), DollarEscape.Backslash)
                .Text;
            var name = words.Length >= 3 && words[1].Equals("AS", StringComparison.OrdinalIgnoreCase) ? words[2] : null;
            var baseStageIndex = Stages.FindLastIndex(s => s.IsNamed(image));
            _variables =
                baseStageIndex < 0
                    ? new(StringComparer.Ordinal)
                    : new(_variablesByStageIndex[baseStageIndex], StringComparer.Ordinal);
            _stage = new DockerfileStageBuilder(name, image, baseStageIndex < 0 ? "/" : Stages[baseStageIndex].WorkingFolder);
        }

        private void ApplyArg(DockerfileInstruction instruction)
        {
            foreach (var word in CommandLineTokenizer.Split(instruction.Arguments))
            {
                var equals = word.IndexOf('=');
                var name = equals < 0 ? word : word[..equals];
                var value = equals < 0 ? null : Expand(word[(equals + 1)..]);
                var variable = buildArguments?.GetValueOrDefault(name);
                if (variable is null && _stage is not null)
                {
                    variable = _globalArguments.GetValueOrDefault(name);
                }

                if (variable is null && value is not null)
                {
                    variable = new EnvVariable(name, value.Text, value.UnknownReason, CreateEvidence(instruction, name));
                }
                if (variable is not null)
                {
                    (_stage is null ? _globalArguments : _variables)[name] = variable;
                }
            }
        }

        private void ApplyEnv(DockerfileInstruction instruction, DockerfileStageBuilder stage)
        {
            var words = CommandLineTokenizer.Split(instruction.Arguments);
            if (words.Length == 0)
            {
                return;
            }

            if (!words[0].Contains('='))
            {
                // In the legacy form "ENV NAME value", the value is the rest of the line.
                var rest = instruction.Arguments.AsSpan(words[0].Length).Trim().ToString();
                SetVariable(words[0], rest);
                return;
            }

            foreach (var word in words)
            {
                var equals = word.IndexOf('=');
                if (equals > 0)
                {
                    SetVariable(word[..equals], word[(equals + 1)..]);
                }
            }

            void SetVariable(string name, string value)
            {
                var expanded = Expand(value);
                var variable = new EnvVariable(name, expanded.Text, expanded.UnknownReason, CreateEvidence(instruction, name));
                _variables[name] = variable;
                stage.Environment.Add(variable);
            }
        }

        private void ApplyCopy(DockerfileInstruction instruction, DockerfileStageBuilder stage)
        {
            string? fromStage = null;
            var rest = instruction.Arguments;
            while (rest.StartsWith("--", StringComparison.Ordinal))
            {
                var space = rest.IndexOfAny([' ', '\t']);
                if (space < 0)
                {
                    return;
                }

                if (rest.StartsWith("--from=", StringComparison.Ordinal))
                {
                    fromStage = Expand(rest["--from=".Length..space]).Text;
                }

                rest = rest[space..].TrimStart();
            }

            var words = CommandLineTokenizer.ParseExecForm(rest) ?? CommandLineTokenizer.Split(rest);
            if (words.Length < 2)
            {
                gaps.Add(new Gap(instruction.At, $"{instruction.Keyword} needs a source and a destination", GapKind.Error));
                return;
            }

            var destination = Expand(words[^1]).Text;
            var sources = words[..^1]
                .Where(w => !w.StartsWith("<<", StringComparison.Ordinal))
                .Select(w => Expand(w).Text)
                .ToImmutableArray();
            if (sources.IsEmpty)
            {
                return;
            }

            var isFolder =
                destination.EndsWith('/') || destination.EndsWith('\\') || destination is "." or ".." || sources.Length > 1;
            stage.CopyInstructions.Add(
                new DockerfileCopy(
                    sources,
                    ImagePath.Combine(stage.WorkingFolder, destination),
                    isFolder,
                    fromStage,
                    instruction.At
                )
            );
        }

        private void ApplyRun(DockerfileInstruction instruction, DockerfileStageBuilder stage)
        {
            var text =
                instruction.HereDocuments.Count == 0 ? instruction.Arguments : string.Join('\n', instruction.HereDocuments);
            var words = CommandLineTokenizer.ParseExecForm(text) ?? CommandLineTokenizer.Split(text);
            stage.RunInstructions.Add(new DockerfileRun([.. words.Select(w => Expand(w).Text)], stage.WorkingFolder));
        }

        private void ApplyExpose(DockerfileInstruction instruction, DockerfileStageBuilder stage)
        {
            foreach (var word in CommandLineTokenizer.Split(instruction.Arguments))
            {
                var number = Expand(word).Text.AsSpan();
                var slash = number.IndexOf('/');
                if (int.TryParse(slash < 0 ? number : number[..slash], out var port) && port is > 0 and < 65536)
                {
                    stage.ExposedPorts.Add(port);
                }
            }
        }

        /// <summary>Parses an ENTRYPOINT or CMD. Variables are not expanded in the exec form, because it runs no shell.</summary>
        private DockerfileCommand ParseCommand(DockerfileInstruction instruction) =>
            CommandLineTokenizer.ParseExecForm(instruction.Arguments) is { } words
                ? new DockerfileCommand(words, IsShellForm: false, instruction.At)
                : new DockerfileCommand(
                    [.. CommandLineTokenizer.Split(instruction.Arguments).Select(w => Expand(w).Text)],
                    IsShellForm: true,
                    instruction.At
                );

        private InterpolatedText Expand(string text) => VariableInterpolator.Expand(text, FindVariable, DollarEscape.Backslash);

        private EnvVariable? FindVariable(string name) =>
            _stage is null ? _globalArguments.GetValueOrDefault(name) : _variables.GetValueOrDefault(name);

        private static Evidence CreateEvidence(DockerfileInstruction instruction, string name) =>
            new(EvidenceLayer.Manifest, instruction.At, $"{instruction.Keyword} {name}");

        private static string Unquote(string text)
        {
            var isQuoted = text.Length >= 2 && text[0] is '"' or '\'' && text[^1] == text[0];
            return isQuoted ? text[1..^1] : text;
        }

        private static string Shorten(string text) => text.Length <= 20 ? text : text[..20] + "…";
    }
}

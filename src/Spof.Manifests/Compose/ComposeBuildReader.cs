using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>Reads the <c>build</c> section of a Compose service and the Dockerfile that it references.</summary>
internal static class ComposeBuildReader
{
    public static ComposeImageBuild Read(YamlNode service, ComposeContext context, List<UnknownFact> unknowns)
    {
        if (service["build"] is not { IsNull: false } buildNode)
        {
            return ComposeImageBuild.None;
        }

        var build = ComposeMerger.NormalizeBuild(buildNode);
        var contextNode = build["context"];
        var folder = contextNode is null ? InterpolatedText.FromLiteral(".") : context.Expand(contextNode);
        if (!folder.IsKnown)
        {
            return ReportUnknownBuild(folder.UnknownReason!);
        }

        if (IsRemoteContext(folder.Text))
        {
            return ReportUnknownBuild("the build context is not part of this repository");
        }

        if (context.ResolvePath(contextNode ?? build, folder.Text) is not { } contextFolder)
        {
            return ReportUnknownBuild("the build context is outside the scanned folder");
        }

        var evidence = ComposeContext.CreateEvidence(buildNode.At, $"build: {(contextFolder.Length == 0 ? "." : contextFolder)}");
        var arguments = ReadBuildArguments(build["args"], context);
        if (build["dockerfile_inline"] is YamlScalar { Text: { } inline } inlineNode)
        {
            var offset = inlineNode.IsBlock ? inlineNode.Line : inlineNode.Line - 1;
            return CreateBuild(DockerfileReader.Read(inlineNode.At.Path, inline, arguments, offset), inlineNode.At.Path);
        }

        var name = build["dockerfile"] is { } nameNode ? context.Expand(nameNode) : InterpolatedText.FromLiteral("Dockerfile");
        if (!name.IsKnown)
        {
            return ReportUnknownBuild(name.UnknownReason!);
        }

        if (context.ScanContext.Files.Resolve(contextFolder, name.Text, build["dockerfile"]?.At) is not { } path)
        {
            return ReportUnknownBuild("the Dockerfile is outside the scanned folder");
        }

        if (context.ScanContext.Files.Open(path) is not { } file)
        {
            context.AddMissingDockerfile(buildNode.At, path);
            return new ComposeImageBuild(new BuildDeclaration(contextFolder, path, null, [], evidence, null), null, null, null);
        }

        context.ScanContext.AddInput(path, "dockerfile");
        return CreateBuild(DockerfileReader.Read(path, file.Text, arguments), path);

        ComposeImageBuild CreateBuild(Dockerfile dockerfile, string dockerfilePath)
        {
            context.ScanContext.AddGaps(dockerfile.Gaps);
            var target = context.Expand(build["target"]);
            var stage = dockerfile.FindTargetStage(target.Text.Length == 0 ? null : target.Text);
            if (stage is null)
            {
                if (target.Text.Length > 0)
                {
                    context.ReportGap(
                        build["target"]!.At,
                        "the Dockerfile has no stage with the name of the build target",
                        GapKind.Error
                    );
                }

                return new ComposeImageBuild(
                    new BuildDeclaration(contextFolder, dockerfilePath, null, [], evidence, null),
                    dockerfile,
                    null,
                    null
                );
            }

            var entryPoint = ImageEntryPoint.FromStage(dockerfile, stage, contextFolder, context.ScanContext.Files);
            var entryPointEvidence =
                entryPoint.At is { } position && entryPoint.EntryAssembly is { } assembly
                    ? ComposeContext.CreateEvidence(position, $"starts {assembly}")
                    : null;
            var declaration = new BuildDeclaration(
                contextFolder,
                dockerfilePath,
                entryPoint.EntryAssembly,
                entryPoint.ProjectFiles,
                evidence,
                entryPointEvidence
            );
            return new ComposeImageBuild(declaration, dockerfile, stage, entryPoint);
        }

        ComposeImageBuild ReportUnknownBuild(string reason)
        {
            unknowns.Add(new UnknownFact("build", reason, buildNode.At));
            return ComposeImageBuild.None;
        }
    }

    private static ImmutableDictionary<string, EnvVariable> ReadBuildArguments(YamlNode? node, ComposeContext context)
    {
        if (node is null)
        {
            return ImmutableDictionary<string, EnvVariable>.Empty;
        }

        var arguments = ImmutableDictionary.CreateBuilder<string, EnvVariable>(StringComparer.Ordinal);
        foreach (var (name, at, value) in ComposeMerger.NormalizeKeyValueList(node).Entries)
        {
            if (value.IsNull)
            {
                if (context.FindVariable(name, at) is { } projectVariable)
                {
                    arguments[name] = projectVariable;
                }

                continue;
            }

            var expanded = context.Expand(value);
            arguments[name] = new EnvVariable(
                name,
                expanded.Text,
                expanded.UnknownReason,
                ComposeContext.CreateEvidence(at, name)
            );
        }

        return arguments.ToImmutable();
    }

    private static bool IsRemoteContext(string context) =>
        context.Contains("://", StringComparison.Ordinal)
        || context.StartsWith("git@", StringComparison.Ordinal)
        || context.StartsWith("github.com/", StringComparison.Ordinal)
        || context.Contains(".git#", StringComparison.Ordinal);
}

using System.Buffers;
using System.Text.RegularExpressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;
using Spof.Manifests.Yaml;
using Spof.Shared;

namespace Spof.Fixing.Manifests;

/// <summary>Finds the lines of a file that hold a declared secret, a part of one, or a copy of one.</summary>
internal sealed partial class SecretLineFinder
{
    /// <summary>The length from which a text is recognized by its content. A shorter one is known only by its position.</summary>
    private const int MinCopyLength = 6;

    private readonly ILookup<string?, Secret> _secretsByPath;
    private readonly SearchValues<string> _secretTexts;
    private readonly string _joinedTexts;
    private readonly Dictionary<(string Path, string Text), ImmutableHashSet<string>> _linesByFile = [];

    public SecretLineFinder(ManifestSources sources)
    {
        Secret[] secrets =
        [
            .. sources.Secrets.Evaluate().Select(value => new Secret(value.At?.ValuePosition ?? value.At, value.Text!)),
            .. sources.ChartsAndOverlays.SelectMany(deployment => deployment.Objects).SelectMany(FindInKubernetesObject),
        ];
        string[] texts =
        [
            .. secrets
                .SelectMany(secret => secret.Text.Split('\n', StringSplitOptions.TrimEntries))
                .Where(text => text.Length >= MinCopyLength)
                .Distinct(),
        ];
        _secretsByPath = secrets.ToLookup(secret => secret.At?.Path);
        _secretTexts = SearchValues.Create(texts, StringComparison.Ordinal);
        _joinedTexts = string.Join('\n', texts);
    }

    /// <summary>Returns the change with its <see cref="FileChange.SecretLines"/>.</summary>
    public FileChange Mark(FileChange change) =>
        change with
        {
            SecretLines = _linesByFile.GetOrAdd((change.Path, change.Before), _ => FindLines(change.Path, change.Before)),
        };

    /// <summary>Returns the values of a Secret, of the Secrets in a list, or of the generators in a kustomization.</summary>
    private static IEnumerable<Secret> FindInKubernetesObject(YamlNode node)
    {
        if (node["kind"]?.Text != "Secret")
        {
            var literals =
                from generator in node["secretGenerator"]?.Items ?? []
                from literal in generator["literals"]?.Items ?? []
                select new Secret(literal.At, literal.Text ?? "");
            return (node["items"]?.Items ?? []).SelectMany(FindInKubernetesObject).Concat(literals);
        }

        var encoded = (node["data"]?.Entries ?? []).Select(entry =>
            (entry.Value.At, Text: ConfigurationValueLookup.DecodeBase64(entry.Value) ?? entry.Value.Text)
        );
        var plain = (node["stringData"]?.Entries ?? []).Select(entry => (entry.Value.At, entry.Value.Text));
        return from value in encoded.Concat(plain)
            where !string.IsNullOrEmpty(value.Text)
            from at in new[] { value.At, value.At.ValuePosition }.OfType<SourcePosition>()
            select new Secret(at, value.Text);
    }

    /// <summary>Returns the first line of a secret and those that continue it, by their indentation or their text.</summary>
    private static IEnumerable<int> GetLineNumbers(Secret secret, SourceLines lines)
    {
        var first = secret.At!.Line;
        return Enumerable
            .Range(first + 1, Math.Max(0, lines.Count - first))
            .TakeWhile(line =>
                lines.GetIndent(line).Length > lines.GetIndent(first).Length
                || secret.Text.Contains(lines[line].Trim().TrimEnd('\'', '"', ','), StringComparison.Ordinal)
            )
            .Prepend(first);
    }

    /// <summary>Matches the values that a line assigns, with or without quotes.</summary>
    [GeneratedRegex("""[:=]\s*(?:"(?<value>[^"]+)"|'(?<value>[^']+)'|(?<value>[^\s"',{}]+))""")]
    private static partial Regex GetAssignedValueRegex();

    private ImmutableHashSet<string> FindLines(string path, string text)
    {
        var lines = new SourceLines(text);
        var mayDeclareSecret =
            (ManifestFileExtensions.IsYaml(path) || ManifestFileExtensions.IsJson(path))
            && text.Contains("secret", StringComparison.OrdinalIgnoreCase);
        var documents = mayDeclareSecret ? YamlReader.Read(path, text.TrimStart('\uFEFF')).Documents.ToList() : [];
        var declared = _secretsByPath[path]
            .Concat(documents.SelectMany(FindInKubernetesObject))
            .SelectMany(secret => GetLineNumbers(secret, lines));
        var copies = Enumerable.Range(1, lines.Count).Where(line => SharesTextWithSecret(lines[line]));
        return [.. declared.Concat(copies).Select(line => lines[line].Trim()).Where(line => line.Length > 0)];
    }

    /// <summary>A template can compose a secret from several values, of which only one gives it its position.</summary>
    private bool SharesTextWithSecret(string line) =>
        _joinedTexts.Length > 0
        && (
            line.AsSpan().ContainsAny(_secretTexts)
            || GetAssignedValueRegex()
                .Matches(line)
                .Select(match => match.Groups["value"].Value)
                .Any(value => value.Length >= MinCopyLength && _joinedTexts.Contains(value, StringComparison.Ordinal))
        );

    private sealed record Secret(SourcePosition? At, string Text);
}

using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>What runs in a resource, and its settings, with secrets followed and references turned into the hosts of components.</summary>
/// <param name="index">The resources of the target.</param>
/// <param name="hosts">The host that stands for each component, and for each member of one that has an address of its own.</param>
/// <param name="evaluation">Of the target.</param>
internal sealed partial class CloudContainers(
    ResourceIndex index,
    IReadOnlyDictionary<KnownResource, string> hosts,
    Evaluation evaluation
)
{
    /// <summary>What the host of a component ends with for the pods of a cluster.</summary>
    public const string ClusterSuffix = ".cloud.svc";

    private const string Secret = "secret";
    private const string UnknownWord = "not-shown";
    private const int MostSecretsInRow = 3;
    private const int StepsOfLink = 300;

    private readonly Symbols _symbols = evaluation.Symbols;
    private readonly HashSet<string> _declared = [.. hosts.Values];

    /// <summary>Of a program whose containers are not known, one without an image.</summary>
    public ImmutableArray<ContainerDeclaration> ContainersOf(KnownResource owner) =>
        owner["containers"].IsNull
            ? []
            : [.. owner.ListOf("containers").DefaultIfEmpty(Value.Null).Select(container => Declare(owner, container))];

    /// <summary>A scalar for an object of Kubernetes. One that names a component is known well enough.</summary>
    public Value ForCluster(Value scalar) =>
        !Symbols.HasMark(scalar.Text) ? scalar
        : WithHosts(scalar.String, null, ClusterSuffix) is var text && text.Contains(ClusterSuffix, StringComparison.Ordinal)
            ? scalar with
            {
                Data = text,
                Unknown = null,
            }
        : scalar with { Data = text.Replace(UnknownWord, Doubt.StandIn, StringComparison.Ordinal) };

    [GeneratedRegex(@"\{\{resolve:[\w-]+:([^}]*)\}\}")]
    private static partial Regex DynamicReference();

    [GeneratedRegex(@"(?:SecretName=|secrets/|:secret:|:parameter)([^;:)""]+)", RegexOptions.IgnoreCase)]
    private static partial Regex SecretName();

    [GeneratedRegex($@"(?:[:,]|;\s*Port=)({Symbols.MarkPattern})", RegexOptions.IgnoreCase)]
    private static partial Regex Port();

    [GeneratedRegex(@"(://[^/\s;,]*)/[^\s;,?]+")]
    private static partial Regex UrlPath();

    private ContainerDeclaration Declare(KnownResource owner, Value container)
    {
        var (image, probe, variables) = (
            owner.Member(container, "image"),
            owner.Member(container, "liveness"),
            owner.All(owner.Member(container, "env"))
        );
        var shown = ImageReference.WithoutUser(_symbols.Shown(image.Text).TrimStart('/'));
        var stored = variables
            .Items.Select(v => owner.Member(v, "value"))
            .Where(v => !SecretName().IsMatch(v.Text ?? ""))
            .SelectMany(v => index.Addressed(v, owner).Concat(index.Named("Key Vault", v.Text ?? "")))
            .Distinct()
            .SelectMany(store => store.ListOf("settings"));
        Setting[] open =
            variables.Unknown is { } doubt && variables.Items.TrueForAll(v => v.IsOpaque)
                ? [SettingFactory.Missing("its addresses", doubt.Reason, [At(variables, owner.Label)])]
                : [];
        return new()
        {
            Name = _symbols.Shown(owner.Member(container, "name").Text) is { Length: > 0 } name ? name : owner.Label,
            Image = shown == "" ? null : shown,
            ImageAt = shown == "" ? null : At(image, "image: " + shown),
            Build = BuildOf(owner, container),
            Environment =
            [
                .. stored.SelectMany(v => SettingsOf(owner, v)).Select(s => s with { IsFromList = true }),
                .. variables.Items.SelectMany(v => SettingsOf(owner, v)),
                .. open,
            ],
            Probes =
                probe is { Unknown: null, Text: { } path }
                && Spof.Text.Redaction.Path(_symbols.Shown(path).Split('?')[0]) is var page
                    ? [new(IsLiveness: true, page, At(probe, "health check " + page))]
                    : [],
        };

        Evidence At(Value value, string text) => new(EvidenceLayer.Manifest, value.At ?? owner.Resource.At, text);
    }

    /// <summary>The project by the handler or the folder of a function.</summary>
    private BuildDeclaration? BuildOf(KnownResource owner, Value container)
    {
        var (code, handler) = (owner.Member(container, "code"), owner.Member(container, "handler"));
        var at = code.At ?? handler.At ?? owner.Resource.At;
        var path = code is { Unknown: null, Text: { } written } ? RootedPath.Resolve(RootedPath.Folder(at.Path), written) : null;
        var assembly = handler.Unknown is null && !Symbols.HasMark(handler.Text) ? handler.Text?.Split("::")[0] : null;
        string[] projects = path is null
            ? []
            :
            [
                path,
                .. evaluation
                    .Files.In(path)
                    .Where(file => file.EndsWith(".csproj", StringComparison.Ordinal) && RootedPath.Folder(file) == path),
            ];
        return (path ?? assembly) is null
            ? null
            : new(
                path ?? "",
                RootedPath.Join(path ?? RootedPath.Folder(at.Path), "Dockerfile"),
                assembly,
                [.. projects],
                new(EvidenceLayer.Manifest, at, $"the code of '{owner.Label}'"),
                null
            );
    }

    /// <summary>One setting; of a text that refers to several components without being a list of them, such as a script, one for each.</summary>
    private IEnumerable<Setting> SettingsOf(KnownResource owner, Value variable)
    {
        var (key, stored) = (_symbols.Shown(owner.Member(variable, "name").Text), owner.Member(variable, Secret));
        var written = stored.Or(owner.Member(variable, "value"));
        var value = WithSecrets(
            written,
            owner,
            isName: !stored.IsNull
                || (key.Contains(Secret, StringComparison.OrdinalIgnoreCase) && index.Named(Secret, written.Text ?? "").Any()),
            MostSecretsInRow
        );
        if (key == "" || value.Data is null)
        {
            return [];
        }

        var meant = index
            .Addressed(value, owner)
            .Concat(StoresNamed(value.Text ?? ""))
            .Select(resource => ComponentOf(resource, value.Text))
            .OfType<KnownResource>()
            .Distinct()
            .ToList();
        var text = value.Text ?? "";
        evaluation.Budget.Spend(StepsOfLink * meant.Count);
        var isSecure = evaluation.Secrets.HoldsSecretSetting(text);
        var address = isSecure ? UrlPath().Replace(WithHosts(text, owner), "$1/" + UnknownWord) : WithHosts(text, owner);
        var setting = SettingFactory.Create(
            key,
            address,
            [],
            isSecret: value.Text != written.Text,
            isPartial: isSecure || Symbols.HasMark(text)
        );
        var isOpen = Symbols.HasMark(text) && setting.Endpoints.All(e => e.Host.Contains(UnknownWord, StringComparison.Ordinal));
        var settings =
            meant.Count > 0
            && !setting.Endpoints.Any(e => _declared.Contains(e.Host))
            && (isOpen || setting.Endpoints.IsEmpty || text.Contains('\n'))
                ? meant.Select(component => new Setting
                {
                    Key = key,
                    Endpoints = [new(hosts[component])],
                    Display = hosts[component],
                })
                : [isOpen ? SettingFactory.Missing(key, _symbols.In(text).First().Reason, []) : setting];
        SourcePosition[] places =
        [
            .. new[] { written.At ?? variable.At ?? owner.Resource.At, value.At }.OfType<SourcePosition>().Distinct(),
        ];
        return settings.Select(s =>
            s with
            {
                Evidence = [.. places.Select(at => new Evidence(EvidenceLayer.Manifest, at, $"{key} = {s.Display}"))],
            }
        );
    }

    /// <summary>Clients of these are told a name, and no address.</summary>
    private IEnumerable<KnownResource> StoresNamed(string name) =>
        new[] { "DynamoDB", "S3", "SQS", "Storage account", "Key Vault", "Cloud Storage", "Pub/Sub" }.SelectMany(service =>
            index.Named(service, name)
        );

    /// <summary>Of several behind one address, as the databases of a server are, that which the text names; else the weakest.</summary>
    private KnownResource? ComponentOf(KnownResource? resource, string? text) =>
        resource
            ?.Components()
            .Where(hosts.ContainsKey)
            .MaxBy(c =>
                (
                    (evaluation.Secrets.Reveal(text) ?? "")
                        .Split(';', '=')
                        .Contains(evaluation.Secrets.Reveal(c["name"].Text), StringComparer.OrdinalIgnoreCase),
                    c["spread"].Data is not true
                )
            );

    private string WithHosts(string text, KnownResource? owner, string suffix = "")
    {
        var withoutPorts = Port()
            .Replace(text, port =>
                _symbols.In(port.Value).First().Label.EndsWith("port", StringComparison.OrdinalIgnoreCase) ? "" : port.Value
            );
        return ResourceIndex
            .HostLike()
            .Replace(withoutPorts, word =>
                (word.Value.Contains('.') || Symbols.HasMark(word.Value))
                && (index.WithHost(word.Value) ?? index.WithKey(_symbols.Only(word.Value)?.Resource, owner)) is { } named
                && ComponentOf(named, text) is { } component
                    ? hosts.GetValueOrDefault(named, hosts[component]) + suffix
                    : _symbols.Replace(word.Value, _ => UnknownWord)
            );
    }

    /// <summary>The value of the secret that a text names; of one in JSON, that of the key which the text names too.</summary>
    private Value WithSecrets(Value value, KnownResource owner, bool isName, int left)
    {
        if (value.Text is not { } text || left == 0)
        {
            return value;
        }

        var real = evaluation.Secrets.Reveal(text);
        isName |=
            real.StartsWith("@Microsoft.KeyVault", StringComparison.OrdinalIgnoreCase)
            || real.StartsWith("{\"uri\"", StringComparison.Ordinal);
        if (!isName && _symbols.Only(value) is null)
        {
            return value with
            {
                Data = DynamicReference()
                    .Replace(text, name =>
                        evaluation.Budget.Walk(WithSecrets(name.Groups[1].Value, owner, isName: true, left)).Text ?? ""
                    ),
            };
        }

        var name = SecretName().Match(real) is { Success: true } match ? match.Groups[1].Value : real.Split(':')[0];
        var mentioned = index.MentionedIn(text, owner).ToList();
        if (
            mentioned
                .Concat(index.Named(Secret, name))
                .Concat(index.Named(Secret, name.Split('/')[0]))
                .FirstOrDefault(r => r.Row.Service == Secret)
                ?["value"]
            is not { IsNull: false } content
        )
        {
            return !isName || mentioned.Exists(r => r.Kind == ComponentKind.Database)
                ? value
                : _symbols.Unknown(Secret, "it is a secret whose value is not in the scanned files");
        }

        var fields =
            evaluation.Secrets.Reveal(content.Text)?.TrimStart().StartsWith('{') == true
                ? evaluation.Attempt(() => evaluation.Decode(content, isResource: true))
                : null;
        return WithSecrets(
            real.Split(':').Skip(1).Select(step => fields?.Map?.GetValueOrDefault(step)).LastOrDefault(field => field is not null)
                ?? content,
            owner,
            isName: false,
            left - 1
        );
    }
}

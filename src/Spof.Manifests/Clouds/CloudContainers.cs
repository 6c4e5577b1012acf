using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Creates the containers and settings of cloud resources. Resolves secrets and replaces resource references with host names.
/// </summary>
/// <param name="index">The resources of the target.</param>
/// <param name="hosts">The synthetic host name of each component, and of each cluster member with its own address.</param>
/// <param name="evaluation">The evaluation of the target.</param>
internal sealed partial class CloudContainers(
    ResourceIndex index,
    IReadOnlyDictionary<KnownResource, string> hosts,
    Evaluation evaluation
)
{
    /// <summary>The suffix of the host name by which Kubernetes pods address a cloud component.</summary>
    public const string ClusterSuffix = ".cloud.svc";

    private const string Secret = "secret";
    private const string UnknownWord = "not-shown";
    private const int MostSecretsInRow = 3;
    private const int StepsOfLink = 300;

    private readonly Symbols _symbols = evaluation.Symbols;
    private readonly HashSet<string> _declared = [.. hosts.Values];

    /// <summary>Creates a resource's containers. A workload whose containers are unknown gets one without an image.</summary>
    public ImmutableArray<ContainerDeclaration> ContainersOf(KnownResource owner) =>
        owner["containers"].IsNull
            ? []
            : [.. owner.ListOf("containers").DefaultIfEmpty(Value.Null).Select(container => Declare(owner, container))];

    /// <summary>
    /// Resolves the resource references in a scalar of a Kubernetes object. A value that names a component is treated as known.
    /// </summary>
    public Value ForCluster(Value scalar)
    {
        if (!Symbols.HasMark(scalar.Text))
        {
            return scalar;
        }

        var text = WithHosts(scalar.String, null, ClusterSuffix);
        return text.Contains(ClusterSuffix, StringComparison.Ordinal)
            ? scalar with
            {
                Data = text,
                Unknown = null,
            }
            : scalar with
            {
                Data = text.Replace(UnknownWord, Doubt.StandIn, StringComparison.Ordinal),
            };
    }

    [GeneratedRegex(@"\{\{resolve:[\w-]+:([^}]*)\}\}")]
    private static partial Regex DynamicReference();

    [GeneratedRegex(@"(?:SecretName=|secrets/|:secret:|:parameter)([^;:)""]+)", RegexOptions.IgnoreCase)]
    private static partial Regex SecretName();

    [GeneratedRegex($@"(?:[:,]|;\s*Port=)({Symbols.MarkPattern})", RegexOptions.IgnoreCase)]
    private static partial Regex Port();

    [GeneratedRegex(@"(://[^/\s;,]*)/[^\s;,?]+")]
    private static partial Regex UrlPath();

    private static Evidence CreateEvidence(KnownResource owner, Value value, string text) =>
        new(EvidenceLayer.Manifest, value.At ?? owner.Resource.At, text);

    private ContainerDeclaration Declare(KnownResource owner, Value container)
    {
        var image = owner.Member(container, "image");
        var probe = owner.Member(container, "liveness");
        var variables = owner.All(owner.Member(container, "env"));
        var imageName = ImageReference.WithoutUser(_symbols.Shown(image.Text).TrimStart('/'));
        var name = _symbols.Shown(owner.Member(container, "name").Text);
        var displayName = name.Length > 0 ? name : owner.Label;
        var imageEvidence = imageName == "" ? null : CreateEvidence(owner, image, "image: " + imageName);
        return new()
        {
            Name = displayName,
            Image = imageName == "" ? null : imageName,
            ImageAt = imageEvidence,
            Build = BuildOf(owner, container),
            Environment = CreateEnvironment(owner, variables),
            Probes = CreateProbes(owner, probe),
        };
    }

    /// <summary>Creates the settings from a container's variables and from the configuration stores that they refer to.</summary>
    private ImmutableArray<Setting> CreateEnvironment(KnownResource owner, Value variables)
    {
        var storedVariables = variables
            .Items.Select(variable => owner.Member(variable, "value"))
            .Where(value => !SecretName().IsMatch(value.Text ?? ""))
            .SelectMany(value => index.Addressed(value, owner).Concat(index.Named("Key Vault", value.Text ?? "")))
            .Distinct()
            .SelectMany(store => store.ListOf("settings"));
        Setting[] unknownSettings =
            variables.Unknown is { } unknown && variables.Items.TrueForAll(variable => variable.IsOpaque)
                ? [SettingFactory.Missing("its addresses", unknown.Reason, [CreateEvidence(owner, variables, owner.Label)])]
                : [];
        return
        [
            .. storedVariables.SelectMany(variable => SettingsOf(owner, variable)).Select(s => s with { IsFromList = true }),
            .. variables.Items.SelectMany(variable => SettingsOf(owner, variable)),
            .. unknownSettings,
        ];
    }

    private ImmutableArray<ProbeDeclaration> CreateProbes(KnownResource owner, Value probe)
    {
        if (probe is not { Unknown: null, Text: { } url })
        {
            return [];
        }

        var path = Spof.Text.Redaction.Path(_symbols.Shown(url).Split('?')[0]);
        return [new(IsLiveness: true, path, CreateEvidence(owner, probe, "health check " + path))];
    }

    /// <summary>Identifies the project of a serverless function by its handler or code folder, or returns null.</summary>
    private BuildDeclaration? BuildOf(KnownResource owner, Value container)
    {
        var (code, handler) = (owner.Member(container, "code"), owner.Member(container, "handler"));
        var at = code.At ?? handler.At ?? owner.Resource.At;
        var path = code is { Unknown: null, Text: { } relativePath }
            ? RootedPath.Resolve(RootedPath.Folder(at.Path), relativePath)
            : null;
        var assembly = handler.Unknown is null && !Symbols.HasMark(handler.Text) ? handler.Text?.Split("::")[0] : null;
        if (path is null && assembly is null)
        {
            return null;
        }

        string[] projects = path is null ? [] : [path, .. FindProjectFiles(path)];
        return new(
            path ?? "",
            RootedPath.Join(path ?? RootedPath.Folder(at.Path), "Dockerfile"),
            assembly,
            [.. projects],
            new(EvidenceLayer.Manifest, at, $"the code of '{owner.Label}'"),
            null
        );
    }

    private IEnumerable<string> FindProjectFiles(string folder) =>
        evaluation
            .Files.In(folder)
            .Where(file => file.EndsWith(".csproj", StringComparison.Ordinal) && RootedPath.Folder(file) == folder);

    /// <summary>Creates the settings for one environment variable, with its secrets resolved and its evidence attached.</summary>
    private IEnumerable<Setting> SettingsOf(KnownResource owner, Value variable)
    {
        var key = _symbols.Shown(owner.Member(variable, "name").Text);
        var secretReference = owner.Member(variable, Secret);
        var declaredValue = secretReference.Or(owner.Member(variable, "value"));
        var isSecretName =
            !secretReference.IsNull
            || (key.Contains(Secret, StringComparison.OrdinalIgnoreCase) && index.Named(Secret, declaredValue.Text ?? "").Any());
        var value = WithSecrets(declaredValue, owner, isSecretName, MostSecretsInRow);
        if (key == "" || value.Data is null)
        {
            return [];
        }

        var settings = ParseSettings(owner, key, value, isSecret: value.Text != declaredValue.Text);
        SourcePosition[] positions =
        [
            .. new[] { declaredValue.At ?? variable.At ?? owner.Resource.At, value.At }.OfType<SourcePosition>().Distinct(),
        ];
        return settings.Select(s =>
            s with
            {
                Evidence = [.. positions.Select(at => new Evidence(EvidenceLayer.Manifest, at, $"{key} = {s.Display}"))],
            }
        );
    }

    /// <summary>
    /// Parses a value into one setting. Text that refers to components but is not a list of addresses, such as a script, yields
    /// one setting per component.
    /// </summary>
    private IEnumerable<Setting> ParseSettings(KnownResource owner, string key, Value value, bool isSecret)
    {
        var text = value.Text ?? "";
        var referencedComponents = index
            .Addressed(value, owner)
            .Concat(StoresNamed(text))
            .Select(resource => ComponentOf(resource, value.Text))
            .OfType<KnownResource>()
            .Distinct()
            .ToList();
        evaluation.Budget.Spend(StepsOfLink * referencedComponents.Count);

        var isSensitive = evaluation.Secrets.HoldsSecretSetting(text);
        var address = WithHosts(text, owner);
        if (isSensitive)
        {
            address = UrlPath().Replace(address, "$1/" + UnknownWord);
        }

        var setting = SettingFactory.Create(
            key,
            address,
            [],
            isSecret: isSecret,
            isPartial: isSensitive || Symbols.HasMark(text)
        );
        var isUnresolved =
            Symbols.HasMark(text) && setting.Endpoints.All(e => e.Host.Contains(UnknownWord, StringComparison.Ordinal));
        if (
            referencedComponents.Count > 0
            && !setting.Endpoints.Any(e => _declared.Contains(e.Host))
            && (isUnresolved || setting.Endpoints.IsEmpty || text.Contains('\n'))
        )
        {
            return referencedComponents.Select(component => new Setting
            {
                Key = key,
                Endpoints = [new(hosts[component])],
                Display = hosts[component],
            });
        }

        return [isUnresolved ? SettingFactory.Missing(key, _symbols.In(text).First().Reason, []) : setting];
    }

    /// <summary>Finds resources of the services whose clients are configured with a name instead of an address.</summary>
    private IEnumerable<KnownResource> StoresNamed(string name) =>
        new[] { "DynamoDB", "S3", "SQS", "Storage account", "Key Vault", "Cloud Storage", "Pub/Sub" }.SelectMany(service =>
            index.Named(service, name)
        );

    /// <summary>
    /// Selects one of the components that share an address, such as the databases of a server. Prefers the one that the text
    /// names, then the least redundant one.
    /// </summary>
    private KnownResource? ComponentOf(KnownResource? resource, string? text)
    {
        return resource?.Components().Where(hosts.ContainsKey).MaxBy(c => (IsNamedInText(c), c["spread"].Data is not true));

        bool IsNamedInText(KnownResource component) =>
            (evaluation.Secrets.Reveal(text) ?? "")
                .Split(';', '=')
                .Contains(evaluation.Secrets.Reveal(component["name"].Text), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Replaces resource references with synthetic host names, and removes ports that are unknown.</summary>
    private string WithHosts(string text, KnownResource? owner, string suffix = "")
    {
        var withoutPorts = Port()
            .Replace(text, port =>
                _symbols.In(port.Value).First().Label.EndsWith("port", StringComparison.OrdinalIgnoreCase) ? "" : port.Value
            );
        return ResourceIndex.HostLike().Replace(withoutPorts, match => ResolveHost(match.Value));

        string ResolveHost(string candidate)
        {
            if (
                (candidate.Contains('.') || Symbols.HasMark(candidate))
                && (index.WithHost(candidate) ?? index.WithKey(_symbols.Only(candidate)?.Resource, owner)) is { } resource
                && ComponentOf(resource, text) is { } component
            )
            {
                return hosts.GetValueOrDefault(resource, hosts[component]) + suffix;
            }

            return _symbols.Replace(candidate, _ => UnknownWord);
        }
    }

    /// <summary>Replaces a secret reference with the secret's value, following at most the specified number of secrets.</summary>
    private Value WithSecrets(Value value, KnownResource owner, bool isSecretName, int remainingDepth)
    {
        if (value.Text is not { } text || remainingDepth == 0)
        {
            return value;
        }

        var plainText = evaluation.Secrets.Reveal(text);
        isSecretName |=
            plainText.StartsWith("@Microsoft.KeyVault", StringComparison.OrdinalIgnoreCase)
            || plainText.StartsWith("{\"uri\"", StringComparison.Ordinal);
        if (!isSecretName && _symbols.Only(value) is null)
        {
            return value with { Data = DynamicReference().Replace(text, ResolveDynamicReference) };
        }

        var name = SecretName().Match(plainText) is { Success: true } match ? match.Groups[1].Value : plainText.Split(':')[0];
        var mentioned = index.MentionedIn(text, owner).ToList();
        var secret = mentioned
            .Concat(index.Named(Secret, name))
            .Concat(index.Named(Secret, name.Split('/')[0]))
            .FirstOrDefault(r => r.Row.Service == Secret);
        if (secret?["value"] is { IsNull: false } content)
        {
            return WithSecrets(SelectJsonField(content, plainText), owner, isSecretName: false, remainingDepth - 1);
        }

        return !isSecretName || mentioned.Exists(r => r.Kind == ComponentKind.Database)
            ? value
            : _symbols.Unknown(Secret, "it is a secret whose value is not in the scanned files");

        string ResolveDynamicReference(Match reference) =>
            evaluation.Budget.Walk(WithSecrets(reference.Groups[1].Value, owner, isSecretName: true, remainingDepth)).Text ?? "";
    }

    /// <summary>Returns the field of a JSON secret that a reference names after a colon, or else the whole secret.</summary>
    private Value SelectJsonField(Value secret, string reference)
    {
        var isJson = evaluation.Secrets.Reveal(secret.Text)?.TrimStart().StartsWith('{') == true;
        var fields = isJson ? evaluation.Attempt(() => evaluation.Decode(secret, isResource: true)) : null;
        var namedFields = reference.Split(':').Skip(1).Select(segment => fields?.Map?.GetValueOrDefault(segment));
        return namedFields.LastOrDefault(candidate => candidate is not null) ?? secret;
    }
}

using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalog;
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
internal sealed partial class CloudContainerMapper(
    CloudResourceIndex index,
    IReadOnlyDictionary<CatalogResource, string> hosts,
    EvaluationContext evaluation
)
{
    /// <summary>The suffix of the host name by which Kubernetes pods address a cloud component.</summary>
    public const string ClusterHostSuffix = ".cloud.svc";

    private const string SecretKeyword = "secret";
    private const string UnknownPlaceholder = "not-shown";
    private const int MaxSecretIndirections = 3;
    private const int BudgetStepsPerReference = 300;

    private readonly SymbolicValueTable _symbols = evaluation.Symbols;
    private readonly HashSet<string> _componentHosts = [.. hosts.Values];

    /// <summary>Creates a resource's containers. A workload whose containers are unknown gets one without an image.</summary>
    public ImmutableArray<ContainerDeclaration> CreateContainers(CatalogResource owner) =>
        owner["containers"].IsNull
            ? []
            :
            [
                .. owner
                    .GetFactItems("containers")
                    .DefaultIfEmpty(Value.Null)
                    .Select(container => CreateContainer(owner, container)),
            ];

    /// <summary>
    /// Replaces the references to cloud resources in a scalar of a Kubernetes object with host names. If one of them resolves, the
    /// value loses its unknown marker, so that it is parsed as an address even if other parts of it are still unknown.
    /// </summary>
    public Value ResolveForKubernetes(Value scalar)
    {
        if (!SymbolicValueTable.ContainsPlaceholder(scalar.Text))
        {
            return scalar;
        }

        var text = ReplaceReferencesWithHosts(scalar.AsString, null, ClusterHostSuffix);
        return text.Contains(ClusterHostSuffix, StringComparison.Ordinal)
            ? scalar with
            {
                Data = text,
                Unknown = null,
            }
            : scalar with
            {
                Data = text.Replace(UnknownPlaceholder, UnknownValueInfo.PlaceholderText, StringComparison.Ordinal),
            };
    }

    [GeneratedRegex(@"\{\{resolve:[\w-]+:([^}]*)\}\}")]
    private static partial Regex GetDynamicReferenceRegex();

    [GeneratedRegex(@"(?:SecretName=|secrets/|:secret:|:parameter)([^;:)""]+)", RegexOptions.IgnoreCase)]
    private static partial Regex GetSecretNameRegex();

    [GeneratedRegex($@"(?:[:,]|;\s*Port=)({SymbolicValueTable.PlaceholderPattern})", RegexOptions.IgnoreCase)]
    private static partial Regex GetUnknownPortRegex();

    [GeneratedRegex(@"(://[^/\s;,]*)/[^\s;,?]+")]
    private static partial Regex GetUrlPathRegex();

    [GeneratedRegex(@"[45]\d\d")]
    private static partial Regex GetErrorCodeRegex();

    private static Evidence CreateEvidence(CatalogResource owner, Value value, string text) =>
        new(EvidenceLayer.Manifest, value.At ?? owner.Resource.At, text);

    private ContainerDeclaration CreateContainer(CatalogResource owner, Value container)
    {
        var image = owner.GetAttribute(container, "image");
        var probe = owner.GetAttribute(container, "liveness");
        var variables = owner.FlattenToList(owner.GetAttribute(container, "env"));
        var imageName = ImageReference.RemoveCredentials(_symbols.GetDisplayName(image.Text).TrimStart('/'));
        var name = _symbols.GetDisplayName(owner.GetAttribute(container, "name").Text);
        var displayName = name.Length > 0 ? name : owner.DisplayName;
        var imageEvidence = imageName == "" ? null : CreateEvidence(owner, image, "image: " + imageName);
        return new()
        {
            Name = displayName,
            Image = imageName == "" ? null : imageName,
            ImageAt = imageEvidence,
            Build = CreateBuild(owner, container),
            Arguments = CreateArguments(owner, container),
            Environment = CreateEnvironment(owner, variables),
            Probes = CreateProbes(owner, probe, owner.GetAttribute(container, "liveness_codes")),
        };
    }

    private ImmutableArray<string> CreateArguments(CatalogResource owner, Value container)
    {
        var words = owner.FlattenToList(owner.GetAttribute(container, "command")).Items;
        return CommandLineRedactor.RedactArguments([.. words.Select(word => _symbols.GetDisplayName(word.Text))]);
    }

    /// <summary>Creates the settings from a container's variables and from the configuration stores that they refer to.</summary>
    private ImmutableArray<Setting> CreateEnvironment(CatalogResource owner, Value variables)
    {
        var storedVariables = variables
            .Items.Select(variable => owner.GetAttribute(variable, "value"))
            .Where(value => !GetSecretNameRegex().IsMatch(value.Text ?? ""))
            .SelectMany(value => index.FindByAddress(value, owner).Concat(index.FindByName("Key Vault", value.Text ?? "")))
            .Distinct()
            .SelectMany(store => store.GetFactItems("settings"));
        Setting[] unknownSettings = [];
        if (variables.Unknown is { } unknown && variables.Items.TrueForAll(variable => variable.IsOpaque))
        {
            var evidence = CreateEvidence(owner, variables, owner.DisplayName);
            unknownSettings = [SettingFactory.CreateUnknown("its addresses", unknown.Reason, [evidence])];
        }

        var storedSettings = storedVariables
            .SelectMany(variable => CreateSettings(owner, variable))
            .Select(s => s with { IsBulkImported = true });
        var declaredSettings = variables.Items.SelectMany(variable => CreateSettings(owner, variable));
        return [.. storedSettings, .. declaredSettings, .. unknownSettings];
    }

    private ImmutableArray<ProbeDeclaration> CreateProbes(CatalogResource owner, Value probe, Value successCodes)
    {
        if (probe is not { Unknown: null, Text: { } url })
        {
            return [];
        }

        var path = Spof.Shared.Redaction.RedactPath(_symbols.GetDisplayName(url).Split('?')[0]);
        var mayAcceptClientErrors = successCodes.Unknown is not null || GetErrorCodeRegex().IsMatch(successCodes.Text ?? "");
        return
        [
            new(IsLiveness: true, path, CreateEvidence(owner, probe, "health check " + path))
            {
                MayAcceptClientErrors = mayAcceptClientErrors,
            },
        ];
    }

    /// <summary>Identifies the project of a serverless function by its handler or code folder, or returns null.</summary>
    private BuildDeclaration? CreateBuild(CatalogResource owner, Value container)
    {
        var (code, handler) = (owner.GetAttribute(container, "code"), owner.GetAttribute(container, "handler"));
        var location = code.At ?? handler.At ?? owner.Resource.At;
        var path = code is { Unknown: null, Text: { } relativePath }
            ? evaluation.Files.Resolve(RepositoryPath.GetFolder(location.Path), relativePath)
            : null;
        var assembly =
            handler.Unknown is null && !SymbolicValueTable.ContainsPlaceholder(handler.Text)
                ? handler.Text?.Split("::")[0]
                : null;
        if (path is null && assembly is null)
        {
            return null;
        }

        string[] projects = path is null ? [] : [path, .. FindProjectFiles(path)];
        return new(
            path ?? "",
            RepositoryPath.Join(path ?? RepositoryPath.GetFolder(location.Path), "Dockerfile"),
            assembly,
            [.. projects],
            new(EvidenceLayer.Manifest, location, $"the code of '{owner.DisplayName}'"),
            null
        );
    }

    private IEnumerable<string> FindProjectFiles(string folder) =>
        evaluation
            .Files.GetPathsInFolder(folder)
            .Where(file => file.EndsWith(".csproj", StringComparison.Ordinal) && RepositoryPath.GetFolder(file) == folder);

    /// <summary>Creates the settings for one environment variable, with its secrets resolved and its evidence attached.</summary>
    private IEnumerable<Setting> CreateSettings(CatalogResource owner, Value variable)
    {
        var key = _symbols.GetDisplayName(owner.GetAttribute(variable, "name").Text);
        var secretReference = owner.GetAttribute(variable, SecretKeyword);
        var declaredValue = secretReference.DefaultIfNull(owner.GetAttribute(variable, "value"));
        var isSecretName =
            !secretReference.IsNull
            || (
                key.Contains(SecretKeyword, StringComparison.OrdinalIgnoreCase)
                && index.FindByName(SecretKeyword, declaredValue.Text ?? "").Any()
            );
        var value = ResolveSecrets(declaredValue, owner, isSecretName, MaxSecretIndirections);
        if (key == "" || value.Data is null)
        {
            return [];
        }

        var settings = ParseSettings(owner, key, value, isSecret: value.Text != declaredValue.Text);
        SourcePosition[] positions =
        [
            .. new[] { declaredValue.At ?? variable.At ?? owner.Resource.At, value.At }.OfType<SourcePosition>().Distinct(),
        ];
        var basis = index.HasAssumedReference(declaredValue.Text) ? PremiseBasis.Guessed : owner.Basis;
        return settings.Select(s =>
            s with
            {
                Evidence = [.. positions.Select(at => new Evidence(EvidenceLayer.Manifest, at, $"{key} = {s.Display}", basis))],
            }
        );
    }

    /// <summary>
    /// Parses a value into one setting. Text that refers to components but is not a list of addresses, such as a script, yields
    /// one setting per component.
    /// </summary>
    private IEnumerable<Setting> ParseSettings(CatalogResource owner, string key, Value value, bool isSecret)
    {
        var text = value.Text ?? "";
        var referencedComponents = index
            .FindByAddress(value, owner)
            .Concat(FindStoresByName(text))
            .Select(resource => SelectComponent(resource, value.Text))
            .OfType<CatalogResource>()
            .Distinct()
            .ToList();
        evaluation.Budget.Spend(BudgetStepsPerReference * referencedComponents.Count);

        var isSensitive = evaluation.Secrets.ContainsSecretSetting(text);
        var address = ReplaceReferencesWithHosts(text, owner);
        if (isSensitive)
        {
            address = GetUrlPathRegex().Replace(address, "$1/" + UnknownPlaceholder);
        }

        var setting = SettingFactory.Create(
            key,
            address,
            [],
            isSecret: isSecret,
            isPartial: isSensitive || SymbolicValueTable.ContainsPlaceholder(text)
        );
        var isUnresolved =
            SymbolicValueTable.ContainsPlaceholder(text)
            && setting.Endpoints.All(e => e.Host.Contains(UnknownPlaceholder, StringComparison.Ordinal));
        var hasComponentHost = setting.Endpoints.Any(e => _componentHosts.Contains(e.Host));
        var isNotAddressList = isUnresolved || setting.Endpoints.IsEmpty || text.Contains('\n');
        if (referencedComponents.Count > 0 && !hasComponentHost && isNotAddressList)
        {
            return referencedComponents.Select(component => new Setting
            {
                Key = key,
                Endpoints = [new(hosts[component])],
                Display = hosts[component],
            });
        }

        return [isUnresolved ? SettingFactory.CreateUnknown(key, _symbols.FindSymbols(text).First().Reason, []) : setting];
    }

    /// <summary>Finds resources of the services whose clients are configured with a name instead of an address.</summary>
    private IEnumerable<CatalogResource> FindStoresByName(string name) =>
        new[] { "DynamoDB", "S3", "SQS", "Storage account", "Key Vault", "Cloud Storage", "Pub/Sub" }.SelectMany(service =>
            index.FindByName(service, name)
        );

    /// <summary>
    /// Selects one of the components that share an address, such as the databases of a server. Prefers the one that the text
    /// names, then the least redundant one.
    /// </summary>
    private CatalogResource? SelectComponent(CatalogResource? resource, string? text)
    {
        return resource?.GetComponents().Where(hosts.ContainsKey).MaxBy(c => (IsNamedInText(c), c["spread"].Data is not true));

        bool IsNamedInText(CatalogResource component) =>
            (evaluation.Secrets.Unmask(text) ?? "")
                .Split(';', '=')
                .Contains(evaluation.Secrets.Unmask(component["name"].Text), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Replaces resource references with synthetic host names, and removes ports that are unknown.</summary>
    private string ReplaceReferencesWithHosts(string text, CatalogResource? owner, string suffix = "")
    {
        var withoutPorts = GetUnknownPortRegex().Replace(text, match => IsPortPlaceholder(match.Value) ? "" : match.Value);
        return CloudResourceIndex.GetHostCandidateRegex().Replace(withoutPorts, match => ResolveHost(match.Value));

        bool IsPortPlaceholder(string candidate) =>
            _symbols.FindSymbols(candidate).First().Label.EndsWith("port", StringComparison.OrdinalIgnoreCase);

        string ResolveHost(string candidate)
        {
            if (FindResource(candidate) is { } resource && SelectComponent(resource, text) is { } component)
            {
                return hosts.GetValueOrDefault(resource, hosts[component]) + suffix;
            }

            return _symbols.ReplacePlaceholders(candidate, _ => UnknownPlaceholder);
        }

        CatalogResource? FindResource(string candidate)
        {
            if (!candidate.Contains('.') && !SymbolicValueTable.ContainsPlaceholder(candidate))
            {
                return null;
            }

            return index.FindByHost(candidate) ?? index.FindByKey(_symbols.GetSingleSymbol(candidate)?.ResourceKey, owner);
        }
    }

    /// <summary>Replaces a secret reference with the secret's value, following at most the specified number of secrets.</summary>
    private Value ResolveSecrets(Value value, CatalogResource owner, bool isSecretName, int remainingDepth)
    {
        if (value.Text is not { } text || remainingDepth == 0)
        {
            return value;
        }

        var plainText = evaluation.Secrets.Unmask(text);
        isSecretName |=
            plainText.StartsWith("@Microsoft.KeyVault", StringComparison.OrdinalIgnoreCase)
            || plainText.StartsWith("{\"uri\"", StringComparison.Ordinal);
        if (!isSecretName && _symbols.GetSingleSymbol(value) is null)
        {
            return value with { Data = GetDynamicReferenceRegex().Replace(text, ResolveDynamicReference) };
        }

        var name = GetSecretNameRegex().Match(plainText) is { Success: true } match
            ? match.Groups[1].Value
            : plainText.Split(':')[0];
        var referencedResources = index.FindReferencedInText(text, owner).ToList();
        var secret = referencedResources
            .Concat(index.FindByName(SecretKeyword, name))
            .Concat(index.FindByName(SecretKeyword, name.Split('/')[0]))
            .FirstOrDefault(r => r.CatalogEntry.Service == SecretKeyword);
        if (secret?["value"] is { IsNull: false } content)
        {
            return ResolveSecrets(SelectJsonField(content, plainText), owner, isSecretName: false, remainingDepth - 1);
        }

        return !isSecretName || referencedResources.Exists(r => r.Kind == ComponentKind.Database)
            ? value
            : _symbols.GetOrCreateUnknown(SecretKeyword, "it is a secret whose value is not in the scanned files");

        string ResolveDynamicReference(Match reference) =>
            evaluation
                .Budget.SpendOnTraversal(ResolveSecrets(reference.Groups[1].Value, owner, isSecretName: true, remainingDepth))
                .Text
            ?? "";
    }

    /// <summary>Returns the field of a JSON secret that a reference names after a colon, or else the whole secret.</summary>
    private Value SelectJsonField(Value secret, string reference)
    {
        var isJson = evaluation.Secrets.Unmask(secret.Text)?.TrimStart().StartsWith('{') == true;
        var fields = isJson ? evaluation.EvaluateOrNull(() => evaluation.Decode(secret, isResource: true)) : null;
        var namedFields = reference.Split(':').Skip(1).Select(segment => fields?.Map?.GetValueOrDefault(segment));
        return namedFields.LastOrDefault(candidate => candidate is not null) ?? secret;
    }
}

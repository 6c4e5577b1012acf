using Spof.Manifests.Containers;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Identifies deployment formats that the analysis does not read, by file name if that is unambiguous and otherwise by content.
/// A file is opened only if its name is plausible, and parsed only if its text contains the keys of a format.
/// </summary>
internal static class FormatRecognition
{
    private static readonly string[] TemplateEndings =
    [
        ".j2",
        ".jinja2",
        ".tpl",
        ".tmpl",
        ".tftpl",
        ".template",
        ".gotmpl",
        ".erb",
        ".mustache",
    ];

    public static UnreadFormat? RecognizeFormat(string path, FileSet files)
    {
        var name = path.AsSpan(path.LastIndexOf('/') + 1);
        return OfName(path, name) ?? (MayTell(name) && files.Open(path) is { } file ? OfContent(file, files) : null);
    }

    private static UnreadFormat? OfName(string path, ReadOnlySpan<char> name)
    {
        if (name is "terragrunt.hcl" or "terragrunt.stack.hcl")
        {
            return UnreadFormat.Terragrunt;
        }

        if (name is "fly.toml")
        {
            return UnreadFormat.Fly;
        }

        if (
            name is "Dockerrun.aws.json"
            || (Ends(name, ".config") && RootedPath.Folder(path).EndsWith(".ebextensions", StringComparison.Ordinal))
        )
        {
            return UnreadFormat.Beanstalk;
        }

        return name is "apphost.ts" or "apphost.mts" or "apphost.py" ? UnreadFormat.AspireHost : null;
    }

    private static bool MayTell(ReadOnlySpan<char> name) =>
        FileNames.IsYaml(name)
        || FileNames.IsJson(name)
        || TemplateOf(name) is not null
        || ProjectPrograms.IsCandidate(name)
        || name is "Procfile" or "railway.toml" or "ApplicationManifest.xml" or "ServiceManifest.xml"
        || Ends(name, ".template")
        || Ends(name, ".hcl")
        || Ends(name, ".nomad")
        || Ends(name, ".container")
        || Ends(name, ".kube")
        || Ends(name, ".service")
        || Ends(name, ".pubxml");

    private static UnreadFormat? OfContent(ManifestFile file, FileSet files)
    {
        if (ProjectPrograms.IsCandidate(file.Name))
        {
            return ProjectPrograms.RecognizeProgram(file, files);
        }

        if (FileNames.IsYaml(file.Name))
        {
            return OfYaml(file);
        }

        if (TemplateOf(file.Name) is { } renderedName)
        {
            return OfMarkup(file, renderedName);
        }

        return FileNames.IsJson(file.Name) || Ends(file.Name, ".template") ? OfJson(file) : OfOther(file);
    }

    private static UnreadFormat? OfJson(ManifestFile file)
    {
        if (TemplateMarkup.IsUnrendered(file))
        {
            return UnreadFormat.HelmTemplate;
        }

        return file.Name switch
        {
            "cdk.json" when Has(file, "\"app\"") => UnreadFormat.Cdk,
            "railway.json" => UnreadFormat.Railway,
            "docker-bake.json" => UnreadFormat.Bake,
            _ => Has(file, "\"containerDefinitions\"") && Has(file, "\"image\"") ? UnreadFormat.EcsTask : null,
        };
    }

    private static UnreadFormat? OfYaml(ManifestFile file)
    {
        if (TemplateMarkup.IsUnrendered(file))
        {
            return UnreadFormat.HelmTemplate;
        }

        if (Has(file, "static_resources:") && Has(file, "clusters:"))
        {
            return UnreadFormat.Envoy;
        }

        return OfPlatform(file) ?? OfServices(file) ?? OfItems(file);
    }

    /// <summary>Recognizes formats by their top-level keys, which avoids parsing most files.</summary>
    private static UnreadFormat? OfPlatform(ManifestFile file)
    {
        if (HasKey(file, "runtime"))
        {
            return RecognizeFormatWithRuntimeKey(file);
        }

        if (HasKey(file, "service") && HasKey(file, "provider") && HasKey(file, "functions"))
        {
            return UnreadFormat.Serverless;
        }

        if (HasKey(file, "properties") && HasKey(file, "type") && !HasKey(file, "$schema"))
        {
            if (Has(file, "Microsoft.App/containerApps"))
            {
                return UnreadFormat.AzureContainers;
            }

            return Has(file, "Microsoft.ContainerInstance/containerGroups") ? UnreadFormat.AzureContainerGroup : null;
        }

        if (HasKey(file, "apps") && Has(file, "appDirPath"))
        {
            return UnreadFormat.DaprRun;
        }

        if (file.Name == "heroku.yml" && (HasKey(file, "build") || HasKey(file, "run")))
        {
            return UnreadFormat.Heroku;
        }

        return HasKey(file, "type") && HasKey(file, "name") && IsCopilotType(file) ? UnreadFormat.Copilot : null;
    }

    private static UnreadFormat? RecognizeFormatWithRuntimeKey(ManifestFile file)
    {
        if (file.Name is "Pulumi.yaml" or "Pulumi.yml")
        {
            return UnreadFormat.Pulumi;
        }

        if (HasKey(file, "run") && HasKey(file, "build"))
        {
            return UnreadFormat.AppRunner;
        }

        var hasAppEngineKey =
            HasKey(file, "env")
            || HasKey(file, "instance_class")
            || HasKey(file, "handlers")
            || HasKey(file, "runtime_config")
            || HasKey(file, "automatic_scaling")
            || HasKey(file, "manual_scaling")
            || HasKey(file, "basic_scaling");
        return hasAppEngineKey ? UnreadFormat.AppEngine : null;
    }

    private static bool IsCopilotType(ManifestFile file) =>
        (Has(file, " Service") || Has(file, " Job"))
        && file.Yaml.Documents.FirstOrDefault()?["type"]?.Text
            is "Load Balanced Web Service"
                or "Backend Service"
                or "Worker Service"
                or "Request-Driven Web Service"
                or "Scheduled Job";

    /// <summary>Recognizes formats that, like Compose, have a top-level <c>services</c> key.</summary>
    private static UnreadFormat? OfServices(ManifestFile file)
    {
        if (!HasKey(file, "services"))
        {
            return null;
        }

        var root = file.Yaml.Documents.FirstOrDefault();
        if (root?["services"] is not YamlSequence services)
        {
            return null;
        }

        if (services.Items.Any(s => s["type"]?.Text is "web" or "worker" or "pserv" or "cron" or "keyvalue" or "redis"))
        {
            return UnreadFormat.Render;
        }

        if (HasKey(file, "region") && services.Items.Any(s => HasAny(s, "github", "gitlab", "git", "image")))
        {
            return UnreadFormat.DigitalOcean;
        }

        var hasTyeService = services.Items.Any(s =>
            s["name"] is not null
            && HasAny(s, "project", "image", "executable", "dockerFile", "azureFunction", "include", "repository")
        );
        return hasTyeService ? UnreadFormat.Tye : null;
    }

    /// <summary>Recognizes formats that list applications, releases or tasks.</summary>
    private static UnreadFormat? OfItems(ManifestFile file)
    {
        if (
            HasKey(file, "applications")
            && Items(file, "applications")
                .Any(a =>
                    a["name"] is not null
                    && HasAny(a, "memory", "instances", "path", "buildpack", "buildpacks", "docker", "routes", "command", "stack")
                )
        )
        {
            return UnreadFormat.CloudFoundry;
        }

        if (HasKey(file, "releases") && Has(file, "chart") && Items(file, "releases").Any(r => r["chart"] is not null))
        {
            return UnreadFormat.Helmfile;
        }

        return AnsiblePlays.Runs(file) ? UnreadFormat.Ansible : null;
    }

    /// <summary>Recognizes a manifest that a template engine must render first, such as "deployment.yaml.j2".</summary>
    private static UnreadFormat? OfMarkup(ManifestFile file, string inner)
    {
        if (HasKey(file, "apiVersion") && HasKey(file, "kind"))
        {
            return UnreadFormat.KubernetesTemplate;
        }

        if (HasKey(file, "services") && (Has(file, "image:") || Has(file, "build:")))
        {
            return UnreadFormat.ComposeTemplate;
        }

        return inner.StartsWith("helmfile", StringComparison.OrdinalIgnoreCase) && Has(file, "releases:")
            ? UnreadFormat.Helmfile
            : null;
    }

    private static UnreadFormat? OfOther(ManifestFile file)
    {
        var name = file.Name;
        if (Ends(name, ".hcl") || Ends(name, ".nomad"))
        {
            if (HasLine(file, "job \"") && Has(file, "group \""))
            {
                return UnreadFormat.Nomad;
            }

            return name.StartsWith("docker-bake", StringComparison.Ordinal) ? UnreadFormat.Bake : null;
        }

        if (Ends(name, ".xml"))
        {
            return Has(file, "schemas.microsoft.com/2011/01/fabric") ? UnreadFormat.ServiceFabric : null;
        }

        if (Ends(name, ".pubxml"))
        {
            return Has(file, "azurewebsites.net") ? UnreadFormat.AppServiceProfile : null;
        }

        if (Ends(name, ".container") || Ends(name, ".kube"))
        {
            return HasLine(file, "[Container]") || HasLine(file, "[Kube]") ? UnreadFormat.Quadlet : null;
        }

        if (Ends(name, ".service"))
        {
            return SystemdUnits.Runs(file) ? UnreadFormat.Systemd : null;
        }

        if (name == "railway.toml")
        {
            return UnreadFormat.Railway;
        }

        return name == "Procfile" && (HasKey(file, "web") || HasKey(file, "worker")) ? UnreadFormat.Heroku : null;
    }

    /// <summary>Returns a YAML template's name without its template extension, or null if the file is not one.</summary>
    private static string? TemplateOf(ReadOnlySpan<char> name)
    {
        foreach (var ending in TemplateEndings)
        {
            if (Ends(name, ending))
            {
                return FileNames.IsYaml(name[..^ending.Length]) ? name[..^ending.Length].ToString() : null;
            }
        }

        return null;
    }

    private static IReadOnlyList<YamlNode> Items(ManifestFile file, string key) =>
        file.Yaml.Documents.FirstOrDefault()?[key]?.Items ?? [];

    private static bool HasAny(YamlNode node, params string[] keys) => Array.Exists(keys, k => node[k] is not null);

    private static bool Has(ManifestFile file, string word) => file.Text.Contains(word, StringComparison.Ordinal);

    private static bool HasKey(ManifestFile file, string key) => TextLines.HasKey(file.Text, key);

    private static bool HasLine(ManifestFile file, string start) => TextLines.HasStart(file.Text, start);

    private static bool Ends(ReadOnlySpan<char> name, string ending) => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase);
}

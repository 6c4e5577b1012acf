namespace Spof.Manifests.Compose;

/// <summary>Represents the role of a Compose file, as derived from its name.</summary>
/// <param name="Variant">The suffix of the name, such as "prod", or null for the files that Compose loads by default.</param>
/// <param name="IsOverride">Whether the file overrides the file of the same variant.</param>
/// <param name="Rank">The precedence among base files. Compose uses the file with the lowest rank.</param>
internal readonly record struct ComposeFileName(string? Variant, bool IsOverride, int Rank)
{
    private const string OverrideSuffix = "override";

    /// <summary>Parses the name of a file that was recognized by content. The name without extension is the variant.</summary>
    public static ComposeFileName ParseNonstandardName(string fileName)
    {
        var stem = fileName[..fileName.LastIndexOf('.')];
        return stem.EndsWith("." + OverrideSuffix, StringComparison.OrdinalIgnoreCase)
            ? new ComposeFileName(stem[..^(OverrideSuffix.Length + 1)], IsOverride: true, Rank: 0)
            : new ComposeFileName(stem, IsOverride: false, Rank: 0);
    }

    /// <summary>Parses a file name. Returns null if it does not follow the Compose naming convention.</summary>
    public static ComposeFileName? Parse(string fileName)
    {
        var name = fileName.AsSpan();
        int extensionLength;
        if (name.EndsWith(".yaml", StringComparison.OrdinalIgnoreCase))
        {
            extensionLength = ".yaml".Length;
        }
        else if (name.EndsWith(".yml", StringComparison.OrdinalIgnoreCase))
        {
            extensionLength = ".yml".Length;
        }
        else
        {
            return null;
        }

        var stem = name[..^extensionLength];
        int prefixLength;
        if (stem.StartsWith("docker-compose", StringComparison.OrdinalIgnoreCase))
        {
            prefixLength = "docker-compose".Length;
        }
        else if (stem.StartsWith("compose", StringComparison.OrdinalIgnoreCase))
        {
            prefixLength = "compose".Length;
        }
        else
        {
            return null;
        }

        // Compose looks for files in this order: compose.yaml, compose.yml, docker-compose.yml, docker-compose.yaml.
        var hasShortPrefix = prefixLength == "compose".Length;
        var hasYamlExtension = extensionLength == ".yaml".Length;
        var rank = (hasShortPrefix, hasYamlExtension) switch
        {
            (true, true) => 0,
            (true, false) => 1,
            (false, false) => 2,
            (false, true) => 3,
        };
        var rest = stem[prefixLength..];
        if (rest.IsEmpty)
        {
            return new ComposeFileName(Variant: null, IsOverride: false, rank);
        }

        if (rest[0] is not ('.' or '-' or '_'))
        {
            return null;
        }

        var variant = rest[1..];
        if (variant.Equals(OverrideSuffix, StringComparison.OrdinalIgnoreCase))
        {
            return new ComposeFileName(Variant: null, IsOverride: true, rank);
        }

        if (variant.EndsWith("." + OverrideSuffix, StringComparison.OrdinalIgnoreCase))
        {
            return new ComposeFileName(variant[..^(OverrideSuffix.Length + 1)].ToString(), IsOverride: true, rank);
        }

        return variant.IsEmpty ? null : new ComposeFileName(variant.ToString(), IsOverride: false, rank);
    }
}

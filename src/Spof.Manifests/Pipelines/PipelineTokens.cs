using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Manifests.Pipelines;

/// <summary>
/// Writes and finds the tokens that stand for unknown values, such as <c>${secrets.NAME}</c> or <c>${Build.BuildId}</c>. The
/// output of <c>terraform output -raw host</c> is <c>${terraform.output.host}</c>.
/// </summary>
internal static partial class PipelineTokens
{
    /// <summary>The token for the folder into which the repository is checked out.</summary>
    public const string Root = "${repository.root}";

    private const int MaxNameLength = 120;
    private const int MinSecretLength = 4;

    /// <summary>Creates a token that is named after the words of a variable, expression or command.</summary>
    public static string Create(string expression)
    {
        var name = string.Join('.', GetWordRegex().Matches(expression).Select(word => word.Value).Where(word => word[0] != '-'));
        return $"${{{(name.Length is 0 or > MaxNameLength ? "unknown" : name)}}}";
    }

    /// <summary>Returns the value of a variable, or a token if the variable holds a password, token or key.</summary>
    public static string HideSecret(string name, string value)
    {
        var isSecret =
            GetSecretNameRegex().IsMatch(name)
            && Redaction.IsSecretKey(name)
            && Replace(value, "").Length >= MinSecretLength
            && !bool.TryParse(value, out _);
        return isSecret ? Create(name) : value;
    }

    public static bool IsKnown(string text) => !text.Contains("${", StringComparison.Ordinal);

    /// <summary>Returns true if the whole text comes from a secret of the pipeline.</summary>
    public static bool IsSecret(string text) =>
        text.StartsWith("${secrets.", StringComparison.Ordinal) && Replace(text, "").Length == 0;

    public static IEnumerable<string> GetNames(string text) => GetTokenRegex().Matches(text).Select(m => m.Groups[1].Value);

    public static string Replace(string text, string replacement) => GetTokenRegex().Replace(text, _ => replacement);

    /// <summary>Matches the name of a secret itself. A name such as <c>AUTH_IMAGE</c> or <c>SECRETS_FILE</c> does not match.</summary>
    [GeneratedRegex("passw|(pwd|pass|secret|token|key|credentials?)$", RegexOptions.IgnoreCase)]
    private static partial Regex GetSecretNameRegex();

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex GetWordRegex();

    [GeneratedRegex(@"\$\{([\w.-]+)\}")]
    private static partial Regex GetTokenRegex();
}

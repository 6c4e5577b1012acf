using System.CommandLine;
using Spof.Tool.Baselines;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Defines the scan options that select a baseline, whose findings do not fail the quality gate.</summary>
internal sealed class BaselineOptions(ScanOptions scan)
{
    private readonly Option<string?> _baseline = new("--baseline")
    {
        HelpName = "file|ref",
        Description =
            "Fail only on findings that are new or worse than in this baseline, result or commit. git:REF is always a commit.",
    };
    private readonly Option<string?> _since = new("--since")
    {
        HelpName = "ref",
        Description = "Show and fail only on changes since this branch diverged from the Git ref.",
    };
    private readonly Option<bool> _ignore = new("--ignore-baseline")
    {
        Description = "Do not use a baseline, even if spof.yml names one.",
    };

    public Option[] All => [_baseline, _since, _ignore];

    /// <summary>
    /// Returns true if --baseline or --since is set, so that the result may depend on more than the scanned files.
    /// </summary>
    public bool HasExplicitBaseline(ParseResult parsed) => (parsed.GetValue(_baseline) ?? parsed.GetValue(_since)) is not null;

    /// <summary>Returns true if the text report shows only what changed.</summary>
    public bool ShouldShowNewOnly(ParseResult parsed) => !parsed.GetValue(_ignore) && parsed.GetValue(_since) is not null;

    /// <summary>Loads the baseline that the options or settings select. Returns null if none is requested.</summary>
    /// <exception cref="UserError">The options conflict, or the baseline cannot be loaded.</exception>
    public async Task<BaselineVersion?> LoadAsync(ParseResult parsed, ScanRequest request, CancellationToken cancellationToken)
    {
        var baselineLoader = scan.CreateBaselineLoader(parsed, request, cancellationToken);
        if (parsed.GetValue(_ignore))
        {
            return null;
        }

        return (parsed.GetValue(_baseline), parsed.GetValue(_since)) switch
        {
            (not null, not null) => throw new UserError("Use either --baseline or --since, not both."),
            ({ } named, _) => await baselineLoader.LoadFileOrCommitAsync(named),
            (_, { } since) => await baselineLoader.LoadCommitAsync(since, fromMergeBase: true),
            _ => request.Settings.BaselinePath is not null ? new(BaselineLoader.LoadFile(request.BaselineFile)) : null,
        };
    }
}

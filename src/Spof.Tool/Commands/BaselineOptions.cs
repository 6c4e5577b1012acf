using System.CommandLine;
using Spof.Tool.Baselines;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Defines the scan options that select a baseline, whose findings do not fail the quality gate.</summary>
internal sealed class BaselineOptions(ScanOptions scan)
{
    private readonly Option<string?> _baseline = new("--since", "--baseline")
    {
        HelpName = "ref|file",
        Description =
            "Fail only on what is new or worse than in a baseline file, where this branch left a Git ref, or exactly at git:REF.",
    };
    private readonly Option<bool> _ignore = new("--ignore-baseline")
    {
        Description = "Do not use a baseline, even if spof.yml names one.",
    };

    public Option[] All => [_baseline, _ignore];

    /// <summary>Returns true if the options or settings select a baseline, so that a commit may be scanned too.</summary>
    public bool IsUsed(ParseResult parsed, ScanRequest request) =>
        !parsed.GetValue(_ignore) && (parsed.GetValue(_baseline) ?? request.Settings.BaselinePath) is not null;

    /// <summary>Returns true if the text report shows only what changed.</summary>
    public bool ShouldShowNewOnly(ParseResult parsed) =>
        !parsed.GetValue(_ignore) && parsed.GetValue(_baseline) is { } name && BaselineLoader.IsPlainRef(name);

    /// <summary>Loads the baseline that the options or settings select. Returns null if none is requested.</summary>
    /// <exception cref="UserError">The options conflict, or the baseline cannot be loaded.</exception>
    public async Task<BaselineVersion?> LoadAsync(ParseResult parsed, ScanRequest request, CancellationToken cancellationToken)
    {
        var baselineLoader = scan.CreateBaselineLoader(parsed, request, cancellationToken);
        if (parsed.GetValue(_ignore))
        {
            return null;
        }

        if (parsed.GetValue(_baseline) is { } name)
        {
            return await baselineLoader.LoadForGateAsync(name);
        }

        return request.Settings.BaselinePath is not null
            ? await baselineLoader.LoadForGateAsync(Path.GetFullPath(request.BaselineFile))
            : null;
    }
}

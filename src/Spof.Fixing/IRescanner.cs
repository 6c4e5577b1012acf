using Spof.Code;
using Spof.Files;
using Spof.Fixing.Manifests;
using Spof.Manifests.Scanning;

namespace Spof.Fixing;

/// <summary>The result of a scan, with the inputs that are needed to propose and check edits.</summary>
internal sealed record EditableScan(Assessment Assessment, CodeModel Code, ManifestEditor Manifests, ParsedYamlCache ParsedYaml)
{
    public FindingIndex Findings => field ??= new(Assessment);

    public EditSelector Selector => field ??= new(Assessment);
}

/// <summary>Repeats a scan with the same options, to confirm an edit.</summary>
internal interface IRescanner
{
    ScanRoot Root { get; }

    /// <inheritdoc cref="Model.IgnoredFiles"/>
    IgnoredFiles IgnoredFiles { get; }

    CodeReaderOptions CreateCodeReaderOptions();

    /// <summary>Scans the files, including the current <see cref="UnsavedFiles"/>.</summary>
    /// <param name="code">The code model to reuse; null to read the code again.</param>
    /// <param name="includesAdvice">True to compute the advice, which orders and words the fixes but confirms none.</param>
    /// <param name="cancellationToken">Cancels the scan.</param>
    Task<EditableScan> ScanAsync(CodeModel? code, bool includesAdvice, CancellationToken cancellationToken);
}

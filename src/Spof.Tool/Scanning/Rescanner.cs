using Spof.Code;
using Spof.Files;
using Spof.Fixing;
using Spof.Tool.Output;

namespace Spof.Tool.Scanning;

/// <inheritdoc/>
internal sealed class Rescanner(ScanRequest original, EditableScan scan, ProgressLine? progress = null) : IRescanner
{
    // Edited text must not enter the cache on disk, or evict what the unedited files need from the one in memory.
    private readonly ScanRequest _request = original with
    {
        CacheFolder = null,
        ShouldRestorePackages = false,
        Compilations = original.Compilations.CreateChild(),
        ParsedYaml = scan.ParsedYaml,
    };

    private int _scanCount;

    public ScanRoot Root { get; } = new(original.Root, original.Folder);

    public IgnoredFiles IgnoredFiles => original.WorkingTree.Ignored;

    public CodeReaderOptions CreateCodeReaderOptions() =>
        ScanPipeline.CreateCodeReaderOptions(_request, new(_request.LimitFactor));

    public Task<EditableScan> ScanAsync(CodeModel? code, bool includesAdvice, CancellationToken cancellationToken)
    {
        progress?.Show($"Confirming edits: scan {++_scanCount}");
        return ScanPipeline.RunEditableAsync(
            _request with
            {
                Code = code,
                IncludesAdvice = includesAdvice,
            },
            new(_request.LimitFactor),
            progress: null,
            cancellationToken
        );
    }
}

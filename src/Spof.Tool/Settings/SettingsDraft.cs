using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Settings;

/// <summary>
/// Holds the text of <c>spof.yml</c> while <c>spof init</c> adds to it, and scans the repository with that text.
/// </summary>
internal sealed class SettingsDraft
{
    private readonly string _originalText;
    private ScanRequest _request;
    private string _text;

    /// <param name="request">The scan. Its settings are replaced, because the pipeline will have only those in the file.</param>
    /// <param name="path">The full path of the file, which may not exist yet.</param>
    /// <param name="overwrites">True to start with a new text although the file exists.</param>
    public SettingsDraft(ScanRequest request, string path, bool overwrites)
    {
        FilePath = path;
        _request = request;
        ReplacesFile = overwrites && File.Exists(path);
        _originalText = overwrites ? "" : RepositoryFile.Read(request.Root, path);
        _text = _originalText.Length > 0 ? _originalText : SettingsEditor.InitialText;
        if (request.Target is { } target && Settings.Targets.IsEmpty)
        {
            _text = SettingsEditor.Add(_text, new("targets", SettingEntry.Quote(target)));
        }
    }

    public string FilePath { get; }

    /// <summary>True if saving discards the text of an existing file.</summary>
    public bool ReplacesFile { get; }

    public SpofSettings Settings => SettingsReader.Read(SettingsFile.GetDisplayPath(FilePath, _request.Folder), _text);

    /// <summary>Scans with the current text. Only the first scan reads the code.</summary>
    public async Task<Assessment> ScanAsync(ProgressLine? progress, CancellationToken cancellationToken)
    {
        var scan = await ScanPipeline.RunEditableAsync(
            _request with
            {
                Settings = Settings,
            },
            _request.CreateBudget(),
            progress,
            cancellationToken
        );
        _request = _request with { Code = scan.Code };
        return scan.Assessment;
    }

    /// <summary>Adds settings and scans again. They are saved at once, unless that would replace the user's file.</summary>
    public async Task<Assessment> AddAsync(List<SettingEntry> settings, CancellationToken cancellationToken)
    {
        _text = settings.Aggregate(_text, SettingsEditor.Add);
        var assessment = await ScanAsync(progress: null, cancellationToken);
        if (!ReplacesFile && _text != _originalText)
        {
            RepositoryFile.Write(_request.Root, FilePath, _text);
        }

        return assessment;
    }

    /// <summary>Adds the file to those that will be written, if its text has changed.</summary>
    public SetupStep Save(PendingFiles files)
    {
        var name = RepositoryFile.GetDisplayPath(FilePath);
        if (_text == _originalText)
        {
            return new(SetupAction.Kept, name, RepositorySetup.AlreadyExistsMessage);
        }

        files.Set(FilePath, _text);
        return new(SetupAction.Wrote, name, "It holds your answers and the settings of the gate.");
    }
}

using Spof.Model;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Samples;

/// <summary>Scans each folder once and shares the result among all tests.</summary>
internal static class Scanned
{
    private static readonly Dictionary<string, Lazy<Task<Assessment>>> Scans = new(StringComparer.Ordinal);

    public static Task<Assessment> ScanSampleAsync(string name) => ScanFolderAsync(Checkout.GetSamplePath(name));

    /// <summary>Scans all samples as one repository.</summary>
    public static Task<Assessment> ScanAllSamplesAsync() => ScanFolderAsync(Checkout.GetPath("samples"));

    public static Task<Assessment> ScanFolderAsync(string folder)
    {
        lock (Scans)
        {
            if (!Scans.TryGetValue(folder, out var scan))
            {
                scan = new Lazy<Task<Assessment>>(() =>
                    ScanPipeline.RunAsync(
                        new ScanRequest
                        {
                            Folder = folder,
                            Root = folder,
                            Settings = SettingsFile.Load(null, folder, folder),
                        },
                        null,
                        CancellationToken.None
                    )
                );
                Scans.Add(folder, scan);
            }

            return scan.Value;
        }
    }
}

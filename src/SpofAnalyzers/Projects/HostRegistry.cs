using System.Security.Cryptography;
using System.Text;

namespace SpofAnalyzers.Projects;

/// <summary>Records the hosts of one project in its <c>obj/spof</c> folder.</summary>
/// <remarks>
/// A build has several processes, so facts about the running build are lock files. A lock ends with its process, and a killed
/// build therefore cannot affect the next one.
/// </remarks>
/// <param name="folder">The full path of the folder.</param>
internal sealed class HostRegistry(string folder)
{
    /// <summary>The file that an editor watches. It changes whenever a host is compiled.</summary>
    public const string StampFileName = "spof.stamp";

    private const string LinkExtension = ".host";
    private const string BuildingExtension = ".building";
    private const string ClaimExtension = ".reported";
    private const int HashBytes = 10;

    private string ClaimsLockPath => Path.Combine(folder, "reported.lock");

    private string PendingPath => Path.Combine(folder, "report.pending");

    /// <summary>True if the project left its findings to a host, and no host has reported them without an error.</summary>
    public bool IsReportPending => File.Exists(PendingPath);

    public void SetPendingReport() => BuildFiles.WriteIfChanged(PendingPath, "");

    public void ClearPendingReport() => BuildFiles.Try(() => File.Delete(PendingPath));

    /// <summary>Marks a host as part of the running build until the result is disposed. Returns null if that fails.</summary>
    public IDisposable? AddBuildingHost(string hostProjectPath) => TryLock(GetPath(hostProjectPath, BuildingExtension));

    /// <summary>Returns the number of hosts that are part of a running build.</summary>
    public int CountBuildingHosts() => BuildFiles.FindFiles(folder, "*" + BuildingExtension).Count(IsLocked);

    /// <summary>Records a compiled host for editors, and for later builds that do not include it.</summary>
    public void AddCompiledHost(ProjectManifest host)
    {
        BuildFiles.WriteIfChanged(GetPath(host.ProjectPath, LinkExtension), host.ManifestPath);
        BuildFiles.WriteIfChanged(Path.Combine(folder, StampFileName), Guid.NewGuid().ToString());
    }

    /// <summary>Returns the manifest paths of the compiled hosts that still exist. A host may no longer use the project.</summary>
    public IEnumerable<string> GetCompiledHosts() =>
        BuildFiles.FindFiles(folder, "*" + LinkExtension).Select(BuildFiles.ReadText).OfType<string>().Where(File.Exists);

    /// <summary>Enables <see cref="TryClaim"/> until the result is disposed. Returns null if that fails.</summary>
    public IDisposable? StartClaims()
    {
        if (TryLock(ClaimsLockPath) is not { } fileLock)
        {
            return null;
        }

        DeleteClaims();
        return new ClaimScope(this, fileLock);
    }

    /// <summary>Records that a finding is reported. Returns false if the running build has already reported it.</summary>
    /// <param name="finding">A text that identifies the finding. Only its hash is stored.</param>
    public bool TryClaim(string finding)
    {
        var path = GetPath(finding, ClaimExtension);
        return !IsLocked(ClaimsLockPath)
            || BuildFiles.Try(() => File.Open(path, FileMode.CreateNew).Dispose())
            || !File.Exists(path);
    }

    private static bool IsLocked(string path)
    {
        var canOpen = BuildFiles.Try(() => File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite).Dispose());
        return !canOpen && File.Exists(path);
    }

    private FileStream? TryLock(string path) =>
        BuildFiles.Try(() =>
        {
            Directory.CreateDirectory(folder);
            return new FileStream(
                path,
                FileMode.OpenOrCreate,
                FileAccess.Write,
                FileShare.None,
                bufferSize: 1,
                FileOptions.DeleteOnClose
            );
        });

    private void DeleteClaims()
    {
        foreach (var path in BuildFiles.FindFiles(folder, "*" + ClaimExtension))
        {
            BuildFiles.Try(() => File.Delete(path));
        }
    }

    private string GetPath(string key, string extension)
    {
        using var algorithm = SHA256.Create();
        var hash = algorithm.ComputeHash(Encoding.UTF8.GetBytes(key));
        return Path.Combine(folder, BitConverter.ToString(hash, 0, HashBytes).Replace("-", "") + extension);
    }

    private sealed class ClaimScope(HostRegistry registry, FileStream fileLock) : IDisposable
    {
        public void Dispose()
        {
            registry.DeleteClaims();
            fileLock.Dispose();
        }
    }
}

using Microsoft.Build.Utilities;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>The base class of the package's tasks. They succeed even if a file cannot be read or written.</summary>
public abstract class SpofTask : Microsoft.Build.Utilities.Task
{
    public sealed override bool Execute()
    {
        Run();
        return !Log.HasLoggedErrors;
    }

    protected abstract void Run();

    /// <summary>Creates an item for a path, which can contain characters that MSBuild escapes.</summary>
    protected static ITaskItem CreateItem(string path) => new TaskItem(path.Replace("%", "%25").Replace(";", "%3B"));

    /// <summary>Writes a file and creates its folder. A file that already has the text keeps its timestamp.</summary>
    /// <returns>True if the file now has the text.</returns>
    protected static bool WriteIfChanged(string path, string text) =>
        BuildFiles.ReadText(path) == text
        || BuildFiles.Try(() =>
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path));
            File.WriteAllText(path, text);
        });
}

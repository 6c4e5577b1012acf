using Microsoft.Build.Utilities;

namespace SpofAnalyzers.Tasks;

/// <summary>The base class of the package's tasks. They succeed even if a file cannot be read or written.</summary>
public abstract class SpofTask : Microsoft.Build.Utilities.Task
{
    public sealed override bool Execute()
    {
        Run();
        return true;
    }

    protected abstract void Run();

    /// <summary>Creates an item for a path, which can contain characters that MSBuild escapes.</summary>
    protected static ITaskItem CreateItem(string path) => new TaskItem(path.Replace("%", "%25").Replace(";", "%3B"));

    /// <summary>Creates a value once for each build and MSBuild process. MSBuild disposes it when the build ends.</summary>
    protected T? GetOrCreateForBuild<T>(string key, Func<T?> create)
        where T : class
    {
        var taskKey = (GetType(), key);
        if (BuildEngine4.GetRegisteredTaskObject(taskKey, RegisteredTaskObjectLifetime.Build) is T existing)
        {
            return existing;
        }

        var created = create();
        if (created is not null)
        {
            BuildEngine4.RegisterTaskObject(taskKey, created, RegisteredTaskObjectLifetime.Build, allowEarlyCollection: false);
        }

        return created;
    }
}

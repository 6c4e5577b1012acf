using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Fixing;

/// <summary>A folder on which a test runs <c>spof fix</c>.</summary>
internal sealed class FixFolder : IDisposable
{
    public const string Deployment = """
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 1 # enough so far
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: web
                  image: registry.example.com/web:1

        """;

    public const string Service = """
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          type: LoadBalancer
          selector:
            app: web
          ports:
            - port: 80

        """;

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, string> _originalTexts = [];

    public FixFolder(params (string Path, string Text)[] files) => Array.ForEach(files, file => Add(file.Path, file.Text));

    public string Root => _folder.Root;

    /// <summary>Gets the paths of the files that differ from what the test wrote, in ordinal order.</summary>
    public string[] ChangedPaths =>
        [.. _originalTexts.Keys.Where(path => Read(path) != _originalTexts[path]).Order(StringComparer.Ordinal)];

    public static FixFolder CopySample(string name)
    {
        var sample = Checkout.GetSamplePath(name);
        var paths = Directory
            .EnumerateFiles(sample, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(sample, path).Replace('\\', '/'))
            .Where(path => !path.Split('/').Any(folder => folder is "bin" or "obj"));
        return new([.. paths.Select(path => (path, File.ReadAllText(Path.Join(sample, path))))]);
    }

    /// <summary>Adds the code of <see cref="Deployment"/>, in which a scan finds no obstacle to a second replica.</summary>
    public FixFolder AddStatelessProgram(string folder = "") =>
        Add(folder + "Web/Web.csproj", ShopFixture.WebProject).Add(folder + "Web/Program.cs", ShopFixture.WebProgram);

    public FixFolder Add(string path, string text)
    {
        _folder.WithFile(path, _originalTexts[path] = text);
        return this;
    }

    /// <summary>Returns the text of a file, including a byte order mark.</summary>
    public string Read(string path) => System.Text.Encoding.UTF8.GetString(File.ReadAllBytes(_folder[path]));

    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public async Task<string> RunAsync(params string[] args)
    {
        var (code, output, error) = await ShopFixture.RunAsync([.. args, "--path", Root]);
        Assert.True(code is 0 or 1, error);
        return output;
    }

    /// <summary>Writes the fixes, checks that a second run changes nothing, and returns the fixes of the first run.</summary>
    public async Task<JsonArray> WriteAsync(params string[] args)
    {
        var first = JsonNode.Parse(await RunAsync(["fix", "--write", "--format", "json", .. args]))!["fixes"]!.AsArray();
        var second = JsonNode.Parse(await RunAsync(["fix", "--format", "json", .. args]))!["fixes"]!.AsArray();
        Assert.DoesNotContain(second, fix => (string?)fix!["status"] == "fixable");
        return first;
    }

    /// <summary>Checks that nothing is written, and that a finding is blocked for a reason.</summary>
    public async Task AssertBlockedAsync(string reason, params string[] args)
    {
        var fixes = await WriteAsync(args);
        Assert.Empty(ChangedPaths);
        Assert.Contains(fixes, fix =>
            (string?)fix!["status"] == "blocked" && $"{fix["reason"]}".Contains(reason, StringComparison.Ordinal)
        );
    }

    /// <summary>Runs an external program that must succeed, and returns its output. Skips the test if it is not installed.</summary>
    public async Task<string> RunProgramAsync(params string[] command)
    {
        var (code, output, error) = await ExternalPrograms.RunAsync(Root, command);
        Assert.True(code == 0, error + output);
        return output;
    }

    /// <summary>Writes the code that a second instance needs, and returns that fix. The count must wait for its release.</summary>
    public async Task<JsonNode> PrepareAsync()
    {
        var fixes = JsonNode.Parse(await RunAsync("fix", "SPOF7001", "--unsafe", "--write", "--format", "json"))![
            "fixes"
        ]!.AsArray();
        Assert.All(ChangedPaths, path => Assert.StartsWith("Web/", path, StringComparison.Ordinal));
        Assert.Contains(fixes, fix => $"{fix!["status"]} {fix["finding"]!["name"]}" == "blocked web");
        return fixes[0]!;
    }

    public void Dispose() => _folder.Dispose();
}

namespace Spof.Tool.Tests.Commands;

/// <summary>Provides a folder with one small deployment for end-to-end tests of the command line.</summary>
internal sealed class ShopFixture : IDisposable
{
    public const string Manifest = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, namespace: shop }
        spec:
          replicas: 1
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: web
                  image: registry.example.com/web:1
                  env: [{ name: DB, value: "postgres://orders-db/orders" }]
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: web, namespace: shop }
        spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: orders-db, namespace: shop }
        spec:
          replicas: 1
          serviceName: orders-db
          selector: { matchLabels: { app: orders-db } }
          template:
            metadata: { labels: { app: orders-db } }
            spec: { containers: [{ name: db, image: "postgres:17" }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: orders-db, namespace: shop }
        spec: { selector: { app: orders-db }, ports: [{ port: 5432 }] }
        """;

    public const string WebProject = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
        </Project>
        """;

    public const string WebProgram = """
        var app = WebApplication.Create(args);
        app.MapGet("/", () => 1);
        app.Run();
        """;

    /// <summary>A name that contains markup, a link, a mention, a formula and commands for two CI systems.</summary>
    public const string HostileName = "=<img src=x> [a](http://evil.example) @all | `b` \" ${HOME} ##vso[task.debug]x ::debug::y";

    public ShopFixture() => Write("deploy/app.yaml", Manifest);

    public string Folder { get; } = Directory.CreateTempSubdirectory("spof-test-").FullName;

    public string GetPath(string relative) => System.IO.Path.Combine(Folder, relative);

    public void Write(string relative, string text)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(GetPath(relative))!);
        File.WriteAllText(GetPath(relative), text);
    }

    /// <summary>Returns the manifest with the specified number of web server replicas.</summary>
    public static string CreateManifestWithWebReplicas(int replicas) =>
        Manifest.Replace(
            "replicas: 1\n  selector: { matchLabels: { app: web }",
            $"replicas: {replicas}\n  selector: {{ matchLabels: {{ app: web }}",
            StringComparison.Ordinal
        );

    public static string CreateManifestWithHostileName() =>
        Manifest.Replace(
            "kind: StatefulSet\nmetadata: { name: orders-db,",
            $"kind: StatefulSet\nmetadata: {{ name: '{HostileName}',",
            StringComparison.Ordinal
        );

    /// <summary>Runs any command on this folder.</summary>
    public Task<(int Code, string Out, string Error)> RunOnFolderAsync(params string[] args) =>
        RunAsync([.. args, "--path", Folder]);

    public Task<(int Code, string Out, string Error)> ScanAsync(params string[] args) => RunAsync(["scan", Folder, .. args]);

    /// <summary>Scans and shows the evidence chain of each finding, unless the arguments specify another verbosity.</summary>
    public Task<(int Code, string Out, string Error)> ScanInFullAsync(params string[] args) =>
        ScanAsync([.. args, .. args.Contains("-v") ? [] : new[] { "-v", "normal" }]);

    public static async Task<(int Code, string Out, string Error)> RunAsync(params string[] args)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var code = await CommandLine.RunAsync(args, output, error, TestContext.Current.CancellationToken);
        return (code, output.ToString(), error.ToString());
    }

    public void Dispose()
    {
        // Git makes its objects read-only, which prevents their deletion on Windows.
        Array.ForEach(
            new DirectoryInfo(Folder).GetFiles(
                "*",
                new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint }
            ),
            file => file.IsReadOnly = false
        );
        Directory.Delete(Folder, recursive: true);
    }
}

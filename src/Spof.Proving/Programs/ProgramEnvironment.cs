using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Files;
using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Programs;

/// <summary>Creates the environment variables of the started programs.</summary>
internal sealed class ProgramEnvironment : IDisposable
{
    private const string GuardFileName = "Spof.Proving.Guard.dll";

    /// <summary>The only variables that a program inherits. Others may hold the credentials or addresses of real systems.</summary>
    private static readonly string[] InheritedVariables =
    [
        "PATH",
        "HOME",
        "USER",
        "LANG",
        "TZ",
        "TMPDIR",
        "LD_LIBRARY_PATH",
        "DOTNET_ROOT",
        "DOTNET_ROLL_FORWARD",
        "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT",
        "APPDATA",
        "LOCALAPPDATA",
        "ProgramData",
        "ProgramFiles",
        "SystemRoot",
        "TEMP",
        "TMP",
        "USERPROFILE",
    ];

    private readonly ScratchFolder _folder = new("spof-prove-");
    private readonly string _allowedAddresses;

    /// <summary>Writes the files that the variables refer to.</summary>
    /// <param name="stubCertificate">The public certificate of the stubs, in PEM format.</param>
    /// <param name="allowedAddresses">The addresses besides loopback that the programs may connect to.</param>
    public ProgramEnvironment(string stubCertificate, IEnumerable<IPAddress> allowedAddresses)
    {
        _allowedAddresses = string.Join(',', allowedAddresses);
        File.WriteAllText(CertificateFile, stubCertificate);
        using var guard = File.Create(GuardFile);
        typeof(ProgramEnvironment).Assembly.GetManifestResourceStream(GuardFileName)!.CopyTo(guard);
    }

    private string CertificateFile => Path.Join(_folder.Path, "stubs.pem");

    private string GuardFile => Path.Join(_folder.Path, GuardFileName);

    /// <summary>Returns all variables of a program.</summary>
    /// <param name="program">The program.</param>
    /// <param name="endPoint">The endpoint on which it listens.</param>
    /// <param name="proxy">Its HTTP proxy.</param>
    /// <param name="ownSettings">Its own variables, and then the settings that lead it to its relays.</param>
    public Dictionary<string, string> CreateVariables(
        PlannedProgram program,
        IPEndPoint endPoint,
        IPEndPoint proxy,
        IEnumerable<(string Key, string Value)> ownSettings
    )
    {
        var inherited = InheritedVariables.Select(name => (Key: name, Value: Environment.GetEnvironmentVariable(name)!));
        (string Key, string Value)[] settings =
        [
            .. inherited.Where(variable => variable.Value is not null),
            .. ownSettings,
            .. CreateListenerSettings(program.Configuration, endPoint),
            ("ASPNETCORE_ENVIRONMENT", program.Configuration.Environment),
            ("DOTNET_ENVIRONMENT", program.Configuration.Environment),
            ("HTTP_PROXY", $"http://{proxy}"),
            ("HTTPS_PROXY", $"http://{proxy}"),
            ("NO_PROXY", "localhost,127.0.0.1,::1"),
            ("SSL_CERT_FILE", CertificateFile),
            ("DOTNET_STARTUP_HOOKS", GuardFile),
            (GuardProtocol.ParentVariable, $"{Environment.ProcessId}"),
            (GuardProtocol.AllowedAddressesVariable, _allowedAddresses),
        ];
        return ToVariables(settings);
    }

    /// <summary>Returns variables with the same settings, for an environment that has no code or file of its own.</summary>
    public static Dictionary<string, string> LeaveDevelopment(
        Dictionary<string, string> variables,
        LocalConfiguration configuration
    )
    {
        const string Name = "SpofProve";

        var settings = configuration.Values.Concat(variables).Select(setting => (setting.Key, setting.Value));
        return ToVariables([.. settings, ("ASPNETCORE_ENVIRONMENT", Name), ("DOTNET_ENVIRONMENT", Name)]);
    }

    /// <summary>
    /// Returns the command that starts an assembly with the guard. A project that is prepared for trimming turns off the runtime
    /// features that the guard needs, so the command uses a copy of the runtime configuration that turns them on.
    /// </summary>
    /// <exception cref="ProofException">The runtime configuration of the assembly is missing or invalid.</exception>
    public string[] CreateCommand(string dotnet, string assembly)
    {
        var original = Path.ChangeExtension(assembly, ".runtimeconfig.json");
        if (ReadJson(original) is not JsonObject configuration || configuration["runtimeOptions"] is not JsonObject options)
        {
            throw new ProofException($"{Path.GetFileName(original)} is missing or invalid. Build the program again.");
        }

        // A program runs on a newer runtime only if its own is not installed.
        options["rollForward"] ??= "Major";
        var properties = options["configProperties"] ??= new JsonObject();
        properties["System.StartupHookProvider.IsSupported"] = true;
        properties["System.Diagnostics.Tracing.EventSource.IsSupported"] = true;
        var copy = Path.Join(_folder.Path, $"{Guid.NewGuid():N}.runtimeconfig.json");
        File.WriteAllText(copy, configuration.ToJsonString());
        return [dotnet, "exec", "--runtimeconfig", copy, assembly];
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Of two spellings of one key, only the later one remains.</summary>
    private static Dictionary<string, string> ToVariables(IEnumerable<(string Key, string Value)> settings) =>
        settings
            .Reverse()
            .DistinctBy(setting => ConfigurationKey.Normalize(setting.Key), StringComparer.OrdinalIgnoreCase)
            .ToDictionary(setting => setting.Key.Replace(":", "__", StringComparison.Ordinal), setting => setting.Value);

    private static JsonNode? ReadJson(string path)
    {
        try
        {
            return JsonNode.Parse(RegularFile.ReadText(path));
        }
        catch (Exception error) when (error is JsonException or IOException)
        {
            return null;
        }
    }

    /// <summary>Moves all listeners to loopback. Endpoints in the Kestrel section take precedence over the URLs.</summary>
    private static IEnumerable<(string, string)> CreateListenerSettings(LocalConfiguration configuration, IPEndPoint endPoint)
    {
        var url = $"http://{endPoint}";
        var kestrelKeys = configuration.Values.Keys.Where(key =>
            key.StartsWith("Kestrel:Endpoints:", StringComparison.OrdinalIgnoreCase)
            && key.EndsWith(":Url", StringComparison.OrdinalIgnoreCase)
        );
        var kestrelUrls = kestrelKeys.Select((key, index) => (key, index == 0 ? url : "http://127.0.0.1:0"));
        return [("ASPNETCORE_URLS", url), ("Urls", url), .. kestrelUrls];
    }
}

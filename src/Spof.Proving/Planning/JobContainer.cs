using System.Net;
using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>A server that a CI job starts for <c>spof prove</c>. It contains no login of the repository.</summary>
/// <param name="Dependency">The name of the dependency.</param>
/// <param name="Alias">Its name in the job, which is a valid host name.</param>
/// <param name="Image">The image.</param>
/// <param name="Port">The port in the container.</param>
/// <param name="Variables">The environment variables of the container.</param>
internal sealed partial record JobContainer(
    string Dependency,
    string Alias,
    string Image,
    int Port,
    ImmutableArray<(string Name, string Value)> Variables
)
{
    /// <summary>Matches a text that means the same in a quoted string of YAML, of a shell and of each CI system.</summary>
    [GeneratedRegex(@"^[\w .:/@()-]+\z")]
    private static partial Regex PlainText { get; }

    /// <summary>Returns the servers of a plan, each with its container; null for one that the user must add.</summary>
    public static List<(string Dependency, JobContainer? Container)> FindAll(ProofPlan plan) =>
        [
            .. plan
                .Dependencies.Where(dependency => dependency is { NeedsServer: true, Technology.IsWeb: false })
                .Where(dependency => !plan.Settings.IsTurnedOff(dependency.Name))
                .Select((dependency, index) => (dependency.Name, Create(plan, dependency, index + 1))),
        ];

    private static JobContainer? Create(ProofPlan plan, PlannedDependency dependency, int number)
    {
        if (
            ServerImage.Find(dependency.Technology) is not { Name: { } officialImage } image
            || !PlainText.IsMatch(dependency.Name)
        )
        {
            return null;
        }

        // The developers' image may have extensions that the programs need.
        var images = plan.Programs.Select(program => program.Configuration.Development.FindServer(image.Server)?.Image);
        (string? Name, string? Value)[] variables =
        [
            (image.PasswordVariable, image.JobLogin.Password),
            (image.DatabaseVariable, FindPlainText(FindDatabases(plan, dependency))),
        ];
        return new(
            dependency.Name,
            $"{image.Server.Name.ToLowerInvariant()}{number}",
            FindPlainText(images) ?? officialImage,
            image.Port,
            [
                .. variables
                    .Where(variable => variable is (not null, not null))
                    .Select(variable => (variable.Name!, variable.Value!)),
            ]
        );
    }

    private static string? FindPlainText(IEnumerable<string?> texts) =>
        texts.FirstOrDefault(text => PlainText.IsMatch(text ?? ""));

    private static IEnumerable<string?> FindDatabases(ProofPlan plan, PlannedDependency dependency) =>
        from program in plan.Programs
        from connection in program.Connections
        where connection.Dependency == dependency
        from setting in connection.CreateSettings(new(IPAddress.Loopback, 1024))
        from endpoint in EndpointParser.Parse(setting.Value, dependency.Technology.ConnectionStringFormat).Endpoints
        select endpoint.Database;
}

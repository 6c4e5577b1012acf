using System.Globalization;
using System.Text;

namespace Spof.Benchmarks.Generation;

/// <summary>
/// Writes the repositories of a company as manifests, each with ten workloads and fifty dependencies. Twenty repositories form a
/// business area, in which each calls its parent in a tree. All areas call ten platform repositories. Every second repository has
/// an ingress, and some workloads have a single instance.
/// </summary>
internal static class CompanyGenerator
{
    public const int Workloads = 10;
    private const int Area = 20;
    private const int Platform = 10;

    /// <returns>The folder names of the repositories.</returns>
    public static string[] Write(string folder, int repositories)
    {
        var random = new Random(1);
        return
        [
            .. Enumerable
                .Range(0, repositories)
                .Select(number =>
                {
                    Directory.CreateDirectory(Path.Join(folder, GetRepositoryName(number)));
                    File.WriteAllText(
                        Path.Join(folder, GetRepositoryName(number), "CODEOWNERS"),
                        $"* @company/area-{number / Area}\n"
                    );
                    File.WriteAllText(
                        Path.Join(folder, GetRepositoryName(number), "deploy.yaml"),
                        CreateManifests(number, random)
                    );
                    return GetRepositoryName(number);
                }),
        ];
    }

    private static string GetRepositoryName(int repository) => string.Create(CultureInfo.InvariantCulture, $"r{repository:0000}");

    /// <summary>Workloads 0 to 7 are services, 8 and 9 their stores.</summary>
    private static string CreateManifests(int number, Random random)
    {
        var (text, space) = (new StringBuilder(), GetRepositoryName(number));
        var above =
            number < Platform ? -1
            : number % Area == 0 ? random.Next(Platform)
            : number - (number % Area) + (((number % Area) - 1) / 2);
        for (var i = 0; i < Workloads; i++)
        {
            var isStore = i >= Workloads - 2;
            var variables = isStore
                ? []
                : CreateVariables(i, above, number >= Platform, random).Select(v => $"{{ name: {v.Name}, value: '{v.Value}' }}");
            text.Append(
                CultureInfo.InvariantCulture,
                $$"""
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: w{{i}}, namespace: {{space}} }
                spec:
                  replicas: {{(isStore || random.Next(10) == 0 ? 1 : random.Next(2, 4))}}
                  selector: { matchLabels: { app: w{{i}} } }
                  template:
                    metadata: { labels: { app: w{{i}} } }
                    spec:
                      containers:
                      - name: main
                        image: {{(
                    !isStore ? $"company/{space}-w{i}:1"
                    : i % 2 == 0 ? "postgres:17"
                    : "redis:7"
                )}}
                        env: [{{string.Join(", ", variables)}}]
                ---
                apiVersion: v1
                kind: Service
                metadata: { name: w{{i}}, namespace: {{space}} }
                spec: { selector: { app: w{{i}} }, ports: [{ port: 80 }] }
                ---

                """
            );
        }

        return number % 2 == 0
            ? text.ToString()
            : text.Append(
                    CultureInfo.InvariantCulture,
                    $$"""
                    apiVersion: networking.k8s.io/v1
                    kind: Ingress
                    metadata: { name: web, namespace: {{space}} }
                    spec: { rules: [{ host: {{space}}.company.com, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: w0, port: { number: 80 } } } }] } }] }
                    """
                )
                .ToString();
    }

    /// <summary>
    /// Returns six or seven address variables. Both stores, the next service and a service of the parent repository are required.
    /// The others serve only telemetry or health checks.
    /// </summary>
    private static IEnumerable<(string Name, string Value)> CreateVariables(
        int service,
        int above,
        bool usesPlatform,
        Random random
    )
    {
        yield return ("DATABASE_URL", "postgres://w8/main");
        yield return ("CACHE_URL", "redis://w9");
        yield return (
            "NEXT_URL",
            service < Workloads - 3 ? $"http://w{service + 1}"
            : above < 0 ? "https://api.stripe.com"
            : $"http://w{(above % 2 == 0 ? 0 : random.Next(Workloads - 2))}.{GetRepositoryName(above)}.svc.cluster.local"
        );
        for (var i = 0; i < (service < 2 ? 4 : 3); i++)
        {
            yield return (
                $"PEER{i}_HEALTH_URL",
                usesPlatform
                    ? $"http://w{(2 * i) + random.Next(2)}.{GetRepositoryName(random.Next(Platform))}.svc.cluster.local/health"
                    : $"http://w{(service + i + 2) % (Workloads - 2)}/health"
            );
        }
    }
}

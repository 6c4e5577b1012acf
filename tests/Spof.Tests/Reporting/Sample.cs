using Spof.Model;

namespace Spof.Reporting.Tests;

/// <summary>A small assessment with two redundant services. One of them, checkout, requires a database that runs one instance.</summary>
internal static class Sample
{
    public const string Checkout = "k8s:shop/Deployment/checkout";
    private const string Catalogue = "k8s:shop/Deployment/catalogue";

    public static Component CreateWorkload(string name) =>
        new()
        {
            Id = "k8s:shop/Deployment/" + name,
            Name = name,
            Kind = ComponentKind.Workload,
            Instances = Count.FromExact(3),
            Required = Count.FromExact(1),
        };

    public static Evidence CreateEvidence(
        EvidenceLayer layer,
        string file,
        int line,
        string text,
        PremiseBasis basis = PremiseBasis.Read
    ) => new(layer, new SourcePosition(file, line, 5), text, basis);

    public static Finding CreateFinding(
        string rule = "SPOF7001",
        FindingLevel level = FindingLevel.Error,
        string name = "orders-db",
        string? message = null
    ) =>
        new()
        {
            RuleId = rule,
            Level = level,
            Message = message ?? $"'{name}' runs 1 instance. If it fails, checkout is down.",
            NodeId = "k8s:shop/StatefulSet/orders-db",
            NodeName = name,
            TargetId = "k8s",
            Class = FailureClass.Instance,
            Modes = [OperationMode.Read, OperationMode.Write],
            Stops = ["k8s:shop/Ingress/web#/checkout"],
            Services = [new ServiceImpact { ServiceId = Checkout, Name = "checkout" }],
            Survives = ["k8s:shop/Ingress/web#/catalogue"],
            Chain =
            [
                CreateEvidence(EvidenceLayer.Code, "src/Orders/Program.cs", 21, "AddNpgsqlDataSource(\"orders\")"),
                CreateEvidence(EvidenceLayer.Config, "deploy/orders.yaml", 7, "ConnectionStrings__Orders", PremiseBasis.Read),
                CreateEvidence(EvidenceLayer.Manifest, "deploy/orders-db.yaml", 12, "replicas: 1"),
            ],
            Basis = PremiseBasis.Read,
            Verdict = OutageCertainty.Certain,
            Fix = "Run a standby with automatic failover.",
            Fingerprint = "0123456789abcdef",
            Rank = 90.5,
        };

    public static Assessment CreateAssessment(params Finding[] findings) =>
        new()
        {
            System = new SystemModel
            {
                Name = "shop",
                Environment = "Production",
                Inputs =
                [
                    new InputFile("deploy/orders-db.yaml", "kubernetes"),
                    new InputFile("src/Orders/Orders.csproj", "C# project"),
                ],
                Gaps = [new Gap(new SourcePosition("deploy/broken.yaml", 3), "The document is broken", GapKind.Error)],
                Assumptions = [new(PremiseKind.Redundancy, "An outside host counts as one.", PremiseBasis.Unknown)],
                Targets =
                [
                    new DeploymentTarget
                    {
                        Id = "k8s",
                        Name = "kubernetes",
                        Kind = TargetKind.Kubernetes,
                        Components =
                        [
                            new Component
                            {
                                Id = "k8s:shop/StatefulSet/orders-db",
                                Name = "orders-db",
                                Kind = ComponentKind.Database,
                                Technology = "PostgreSQL",
                                Instances = Count.FromExact(1),
                                Required = Count.FromExact(1),
                            },
                            CreateWorkload("checkout"),
                            CreateWorkload("catalogue"),
                        ],
                        Dependencies =
                        [
                            new Dependency
                            {
                                From = Checkout,
                                Targets = ["k8s:shop/StatefulSet/orders-db"],
                                Strength = DependencyStrength.Hard,
                            },
                        ],
                        EntryPoints =
                        [
                            new EntryPoint
                            {
                                Id = "k8s:shop/Ingress/web#/checkout",
                                Name = "checkout",
                                Kind = EntryPointKind.Ingress,
                                ComponentId = Checkout,
                            },
                            new EntryPoint
                            {
                                Id = "k8s:shop/Ingress/web#/catalogue",
                                Name = "catalogue",
                                Kind = EntryPointKind.Ingress,
                                ComponentId = Catalogue,
                            },
                        ],
                        Unlinked =
                        [
                            new UnlinkedEndpoint(
                                "ordrs-db",
                                "nothing answers to the name",
                                "code:Orders",
                                ["k8s:shop/StatefulSet/orders-db"],
                                []
                            ),
                        ],
                        Coverage = new Coverage(9, 10, 1, 1),
                    },
                ],
            },
            Findings = [.. findings.Length > 0 ? findings : [CreateFinding()]],
            Targets =
            [
                new TargetAssessment
                {
                    TargetId = "k8s",
                    EntryPoints =
                    [
                        .. CreateEntryPointAssessments(
                            "checkout",
                            new FailureEvent(FailureClass.Instance, "k8s:shop/StatefulSet/orders-db")
                        ),
                        .. CreateEntryPointAssessments("catalogue"),
                    ],
                },
            ],
        };

    private static IEnumerable<EntryPointAssessment> CreateEntryPointAssessments(string path, params FailureEvent[] losses) =>
        new[] { OperationMode.Read, OperationMode.Write }.Select(mode => new EntryPointAssessment
        {
            EntryPointId = "k8s:shop/Ingress/web#/" + path,
            Mode = mode,
            CutSets = [.. losses.Select(l => new CutSet([l], OutageCertainty.Certain, [l.NodeId], []))],
        });

    /// <summary>Creates an assessment with two projects, one of which was loaded by the SDK.</summary>
    public static Assessment CreateAssessmentWithProjects()
    {
        var assessment = CreateAssessment();
        return assessment with
        {
            System = assessment.System with
            {
                Projects =
                [
                    Project(
                        "Orders",
                        new LoadQuality
                        {
                            LoaderReason = "the SDK cannot evaluate the project",
                            Files = 12,
                            Candidates = 6,
                            Bound = 4,
                            MatchedByName = 1,
                            PackagesMissing = ["Acme.Clients"],
                            PackagesStubbed = ["Npgsql"],
                        }
                    ),
                    Project(
                        "Billing",
                        new LoadQuality
                        {
                            Loader = "exact",
                            Files = 8,
                            Candidates = 3,
                            Bound = 3,
                            PackagesMissing = ["acme.clients"],
                        }
                    ),
                ],
            },
        };

        static CodeProject Project(string name, LoadQuality load) =>
            new()
            {
                Id = "code:" + name,
                AssemblyName = name,
                RootNamespace = name,
                Path = $"src/{name}/{name}.csproj",
                Load = load,
            };
    }
}

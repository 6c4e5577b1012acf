using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Analysis.Tests.Json;

/// <summary>Creates an assessment in which every member has a value.</summary>
internal static class FullAssessment
{
    public static Assessment Create()
    {
        var at = new SourcePosition("deploy/orders-db.yaml", 12, 3);
        var evidence = new Evidence(EvidenceLayer.Manifest, at, "replicas: 1", PremiseBasis.Read);
        var unknown = new UnknownFact("replicas", "variable 'n' has no default", at);
        var component = new Component
        {
            Id = "k8s:shop/StatefulSet/orders-db",
            Aliases = ["k8s:shop/Service/orders-db"],
            Name = "orders-db",
            Kind = ComponentKind.Database,
            Technology = "PostgreSQL",
            BackingStore = ComponentKind.Database,
            Instances = Count.FromRange(1, 3, "autoscaled"),
            Required = Count.FromExact(1),
            Replication = ReplicationStyle.PrimaryReplica,
            Failover = new Failover(FailoverKind.Automatic, 30.5),
            Placements =
            [
                new Placement
                {
                    Kind = FailureDomainKind.Zone,
                    Shares = [new DomainShare("domain:zone/a", 1)],
                    Evidence = [evidence],
                },
                new Placement { Kind = FailureDomainKind.Host, Together = Count.CreateUnknown("not constrained") },
            ],
            Resources = new InstanceResources
            {
                CpuRequest = 0.25m,
                CpuLimit = 1.5m,
                MemoryRequest = 134_217_728,
                MemoryLimit = 268_435_456,
                Evidence = [evidence],
            },
            Capacity = new Capacity
            {
                Source = LoadSource.Autoscaler,
                Unit = "cores",
                Load = 0.15m,
                Assured = 0.25m,
                Most = 1.5m,
                MaxUtilisation = 0.8m,
                Evidence = [evidence],
            },
            Update = UpdateStyle.Rolling,
            Availability = new StatedAvailability(99.95, true, true, 240, at),
            Projects = ["code:Orders"],
            Evidence = [evidence],
            Unknowns = [unknown],
        };
        var dependency = new Dependency
        {
            From = "k8s:shop/Deployment/web",
            Targets = [component.Id, "host:api.example.com"],
            Needed = 1,
            Strength = DependencyStrength.Hard,
            Access = AccessModes.Read,
            Phase = UsagePhases.Startup | UsagePhases.Request,
            Reaches = AccessModes.Write,
            Client = new Resilience
            {
                HasRetry = true,
                Retries = 3,
                TimeoutSeconds = 1.5,
                TotalSeconds = 6,
                DefaultLimit = "HttpClient.Timeout",
                Evidence = [evidence],
            },
            Evidence = [evidence],
            Unknowns = [unknown],
        };
        var target = new DeploymentTarget
        {
            Id = "k8s",
            Name = "Kubernetes",
            Kind = TargetKind.Kubernetes,
            Components =
            [
                component,
                component with
                {
                    Id = "k8s:shop/Deployment/web",
                },
                component with
                {
                    Id = "host:api.example.com",
                },
            ],
            Dependencies = [dependency],
            Domains =
            [
                new FailureDomain("domain:zone/a", FailureDomainKind.Zone, "a", "domain:region/eu", [evidence]),
                new FailureDomain("domain:region/eu", FailureDomainKind.Region, "eu", null, [evidence]),
            ],
            EntryPoints =
            [
                new EntryPoint
                {
                    Id = "k8s:shop/Ingress/web#/checkout",
                    Name = "checkout",
                    Kind = EntryPointKind.Ingress,
                    ComponentId = "k8s:shop/Deployment/web",
                    Tier = 0,
                    Owner = "team-checkout",
                    Target = 99.95,
                    ReadTarget = 99.99,
                    WriteTarget = 99.9,
                    Evidence = [evidence],
                },
            ],
            Unlinked = [new UnlinkedEndpoint("mail", "no such service", "code:Orders", ["host:mail"], [evidence])],
            Unknowns = [unknown],
            Coverage = new Coverage(3, 4, 4, 6),
        };
        var cutSet = new CutSet(
            [new FailureEvent(FailureClass.ThirdParty, "host:api.example.com", 2, "primary")],
            OutageCertainty.Possible,
            ["host:api.example.com", "k8s:shop/Deployment/web"],
            [unknown]
        );
        return new Assessment
        {
            System = new SystemModel
            {
                Name = "shop",
                Environment = "Production",
                Targets =
                [
                    target,
                    new DeploymentTarget
                    {
                        Id = "compose:shop",
                        Name = "shop",
                        Kind = TargetKind.Compose,
                        Role = TargetRole.Development,
                        Coverage = new Coverage(0, 5, 0, 5),
                    },
                ],
                Inputs = [new InputFile("deploy/orders-db.yaml", "kubernetes")],
                Gaps = [new Gap(at, "The file is no YAML.", GapKind.Error)],
                Remarks =
                [
                    new SettingRemark(new SourcePosition("spof.yml", 4, 5), "'nodes' match 'x' matches nothing", IsError: true),
                ],
                Assumptions = [new(PremiseKind.Redundancy, "The ingress controller is redundant.", PremiseBasis.Unknown)],
                Projects =
                [
                    new CodeProject
                    {
                        Id = "code:Orders",
                        AssemblyName = "Orders",
                        RootNamespace = "Shop.Orders",
                        Path = "src/Orders/Orders.csproj",
                        Kind = ProjectKind.Web,
                        References = ["src/Shared/Shared.csproj"],
                        Dependencies =
                        [
                            new CodeDependency
                            {
                                Id = "code:Orders/OrdersContext",
                                Technology = TechnologyIds.PostgreSql,
                                Name = "OrdersContext",
                                Address = new CodeAddress
                                {
                                    Origin = AddressOrigin.ConfigurationKey,
                                    Key = "ConnectionStrings:orders",
                                    Endpoints = [new EndpointAddress("orders-db", 5432, "postgres", "/x", "orders")],
                                    UnknownReason = "set elsewhere",
                                    Evidence = [evidence],
                                },
                                Strength = DependencyStrength.Soft,
                                Evidence = [evidence],
                            },
                        ],
                        State =
                        [
                            new StateHolder("code:Orders/Carts", "Carts._all", "Dictionary<string, Cart>", true, [evidence])
                            {
                                RegisteredBy = ["Orders"],
                            },
                        ],
                        Configuration =
                        [
                            new ConfigurationFile(
                                "src/Orders/appsettings.json",
                                "Production",
                                [
                                    new Setting
                                    {
                                        Key = "Db",
                                        Display = "orders-db",
                                        Options = ["abortConnect=false"],
                                        CommandSeconds = 4,
                                        Evidence = [evidence],
                                    },
                                ],
                                true
                            ),
                        ],
                        Load = new LoadQuality
                        {
                            Files = 3,
                            PackagesMissing = ["Npgsql"],
                            Candidates = 5,
                            Bound = 4,
                        },
                    },
                ],
                CodeFindings =
                [
                    new CodeFinding(
                        "SPOF3001",
                        FindingLevel.Warning,
                        "No fallback.",
                        "Add a fallback.",
                        "host:api.example.com",
                        "code:Orders",
                        [evidence],
                        ImmutableSortedDictionary<string, string>.Empty.Add("host", "api.example.com")
                    ),
                ],
            },
            Targets =
            [
                new TargetAssessment
                {
                    TargetId = "k8s",
                    EntryPoints =
                    [
                        new EntryPointAssessment
                        {
                            EntryPointId = "k8s:shop/Ingress/web#/checkout",
                            Mode = OperationMode.Write,
                            CutSets = [cutSet],
                        },
                    ],
                    HigherOrders =
                    [
                        new HigherOrderCutSets
                        {
                            EntryPointId = "k8s:shop/Ingress/web#/checkout",
                            Mode = OperationMode.Read,
                            Counts = [new CutSetCount(1, ulong.MaxValue)],
                            CutSets = [cutSet],
                            NotComputedReason = "too large",
                        },
                    ],
                    Capacity = new CapacityAssessment
                    {
                        LoadFactor = 0.8m,
                        Groups =
                        [
                            new ComponentLoad
                            {
                                ComponentId = component.Id,
                                Instances = 2,
                                Load = 120,
                                Unit = "rps",
                                Utilisation = 0.6m,
                                Needed = 2,
                                Losses =
                                [
                                    new SurvivorLoad(
                                        FailureClass.Zone,
                                        1,
                                        1.2m,
                                        -0.1667m,
                                        LoadOutcome.Unknown,
                                        "nothing keeps them apart"
                                    ),
                                ],
                                Verdict = LoadOutcome.Overloaded,
                                Margin = -0.1667m,
                            },
                            new ComponentLoad
                            {
                                ComponentId = "k8s:shop/Deployment/web",
                                Instances = 3,
                                UnknownReason = "no load is declared",
                            },
                        ],
                        Cascades =
                        [
                            new CascadingFailure(
                                new FailureEvent(FailureClass.Instance, component.Id),
                                OutageCertainty.Certain,
                                [new Overload(1, component.Id, 1, 120, 100, ["host:api.example.com"])],
                                ["checkout"],
                                ["checkout"],
                                [OperationMode.Read],
                                [component.Id]
                            ),
                        ],
                    },
                    Availability = new AvailabilityAssessment
                    {
                        EntryPoints =
                        [
                            new EntryPointAvailability
                            {
                                EntryPointId = "k8s:shop/Ingress/web#/checkout",
                                Mode = OperationMode.Write,
                                Percent = 99.5,
                                LowestPercent = 99.1,
                                HighestPercent = 99.9,
                                AtMostPercent = 99.95,
                                InexactReason = "the diagram grew too large",
                                Shares =
                                [
                                    new AvailabilityShare(FailureClass.Instance, component.Id, 2628, 0.9, 0.8, 0.7, 200, 5),
                                ],
                            },
                        ],
                        Figures =
                        [
                            new AvailabilityFigure(
                                "one instance",
                                99.5,
                                99.5,
                                99.9,
                                FigureGrade.Secondary,
                                "a data set",
                                [component.Id]
                            ),
                        ],
                    },
                    Requests =
                    [
                        new RequestAssessment
                        {
                            EntryPointId = "k8s:shop/Ingress/web#/checkout",
                            Most = new RetryAmplification("orders-db", 12, 9, [new CallHop("orders", "orders-db", 9)]),
                            Late = [new TimeoutInversion("orders", "shop", 5, "orders-db", 12.5)],
                            Unlimited = [new CallHop("orders", "ledger", 1)],
                            Hops = 4,
                            HopsWithTimeout = 3,
                            HopsWithRetry = 2,
                            HopsWithCircuitBreaker = 1,
                        },
                    ],
                    CommonCauseFailures =
                    [
                        new CommonCauseFailure
                        {
                            Cause = CommonFailureCause.BadDeployment,
                            NodeId = "image:shop/orders:1",
                            Name = "shop/orders:1",
                            TakesDown = ["code:Orders.Api"],
                            Stops = ["checkout"],
                            MayStop = ["admin"],
                            Degrades = ["home"],
                            OnlyWrites = true,
                        },
                    ],
                    SkippedAnalyses =
                    [
                        new SkippedAnalysis(
                            AnalysisSection.Availability,
                            "The availability of 1 entry point is not estimated: a cycle is too large."
                        ),
                    ],
                    Advice =
                    [
                        new Advice
                        {
                            Id = "standby:orders-db",
                            Kind = FixKind.Standby,
                            NodeId = component.Id,
                            Text = "Add a standby.",
                            Caution = "Not on the same host.",
                            Effect = new ChangeEffect
                            {
                                Removes = [component.Id],
                                RemainingDoubleFailures =
                                [
                                    ["orders-db", "orders-db"],
                                ],
                                Gains =
                                [
                                    new AvailabilityGain("k8s:shop/Ingress/web#/checkout", OperationMode.Write, 99.5, 99.95),
                                ],
                                Worth = 2365.2,
                                Cost = 3,
                            },
                        },
                    ],
                },
            ],
            Findings =
            [
                new Finding
                {
                    RuleId = "SPOF7001",
                    Level = FindingLevel.Error,
                    LevelReasons = ["it certainly stops an entry point of tier 0"],
                    Message = "Losing 'orders-db' stops checkout → admin.",
                    NodeId = component.Id,
                    NodeName = "orders-db",
                    TargetId = "k8s",
                    TargetRole = TargetRole.Development,
                    Class = FailureClass.Host,
                    Modes = [OperationMode.Read, OperationMode.Start],
                    Nodes = ["a", "b"],
                    Stops = ["checkout"],
                    Survives = ["admin"],
                    SurvivesCount = 7,
                    Chain = [evidence],
                    Witness = ["a", "b"],
                    Basis = PremiseBasis.Read,
                    Verdict = OutageCertainty.Possible,
                    Fix = "Add a standby.",
                    Advice = "standby:orders-db",
                    Unknowns = [unknown],
                    Fingerprint = "0123456789abcdef",
                    Acceptance = new Acceptance(
                        AcceptanceState.Grace,
                        "team",
                        "planned",
                        new DateOnly(2027, 3, 31),
                        "OPS-1",
                        new SourcePosition(".spof/risks.yml", 2, 3)
                    ),
                    Rank = 87.5,
                    Properties = ImmutableSortedDictionary<string, string>.Empty.Add("technology", "PostgreSQL"),
                },
            ],
        };
    }
}

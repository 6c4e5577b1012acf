using System.Collections.Immutable;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

public sealed class CodeJoinTests
{
    private static readonly Evidence CallSite = new(
        EvidenceLayer.Code,
        new SourcePosition("src/Payments/Client.cs", 40, 9),
        "AddHttpClient<PaymentClient>()"
    );

    private static readonly ImmutableSortedDictionary<string, string> ThirdPartyProperties = ImmutableSortedDictionary<
        string,
        string
    >.Empty.Add("isThirdParty", "true");

    [Fact]
    public void A_client_without_resilience_is_merged_into_the_finding_of_its_third_party()
    {
        var system = CreatePaymentSystem();
        system.CodeFindings.Add(CreateCodeFinding("SPOF3001", "host:pay.example.com", "pay.example.com"));
        var finding = Assert.Single(system.Analyze().Findings);
        Assert.Equal("SPOF7001", finding.RuleId);
        Assert.Equal(CallSite, finding.Chain.Where(e => e.Layer == EvidenceLayer.Code).ElementAt(1));
    }

    [Fact]
    public void A_code_finding_stays_separate_if_no_entry_point_depends_on_its_host()
    {
        var system = CreatePaymentSystem();
        system.CodeFindings.Add(CreateCodeFinding("SPOF3001", "code:Mail/MailClient", "mail.example.com"));
        var finding = system.Analyze().Findings.Single(f => f.RuleId == "SPOF3001");
        Assert.Null(finding.TargetId);
        Assert.Null(finding.Class);
        Assert.Empty(finding.Modes);
        Assert.Equal([CallSite], finding.Chain);
        Assert.Equal(FindingLevel.Warning, finding.Level);
    }

    [Fact]
    public void A_development_target_does_not_hide_a_code_finding()
    {
        var system = CreatePaymentSystem();
        system.Role = TargetRole.Development;
        system.CodeFindings.Add(CreateCodeFinding("SPOF3001", "host:pay.example.com", null));
        Assert.Equal(["SPOF3001", "SPOF7001"], system.Analyze().Findings.Select(f => f.RuleId).Order());
    }

    [Fact]
    public void Other_code_findings_stay_separate_even_if_they_name_the_same_host()
    {
        var system = CreatePaymentSystem();
        system.CodeFindings.Add(CreateCodeFinding("SPOF1001", "host:pay.example.com", null));
        Assert.Equal(2, system.Analyze().Findings.Length);
    }

    [Fact]
    public void Two_findings_about_one_node_have_two_fingerprints()
    {
        var system = CreatePaymentSystem();
        system.CodeFindings.Add(CreateCodeFinding("SPOF1001", "code:Payments/PaymentClient", null));
        system.CodeFindings.Add(
            CreateCodeFinding("SPOF1001", "code:Payments/PaymentClient", null) with
            {
                Message = "Another one.",
            }
        );
        Assert.Equal(3, system.Analyze().Findings.Select(f => f.Fingerprint).Distinct().Count());
    }

    [Fact]
    public void A_single_instance_and_its_in_process_state_are_one_finding_with_ordered_fixes()
    {
        var system = CreateStatefulSystem(1, true);
        system.CodeFindings.Add(CreateStateFinding());
        var finding = Assert.Single(system.Analyze().Findings);
        Assert.Equal(("SPOF7001", FindingLevel.Error), (finding.RuleId, finding.Level));
        Assert.Equal(["entry:web"], finding.Stops);
        Assert.StartsWith("'cart' runs 1 instance and keeps state in memory.", finding.Message, StringComparison.Ordinal);
        Assert.StartsWith(
            "Move CartStore._carts to a shared store, then run two instances",
            finding.Fix,
            StringComparison.Ordinal
        );
        Assert.Equal("src/CartStore.cs", finding.Chain[0].At.Path);
    }

    [Fact]
    public void A_code_finding_about_a_field_is_merged_into_the_system_finding()
    {
        var system = CreateStatefulSystem(3, true);
        system.CodeFindings.Add(CreateStateFinding());
        Assert.Equal("SPOF7060", Assert.Single(system.Analyze().Findings).RuleId);
    }

    [Fact]
    public void State_that_is_accepted_in_code_stays_a_separate_finding()
    {
        var system = CreateStatefulSystem(3, true);
        system.CodeFindings.Add(
            CreateStateFinding() with
            {
                Stated = new DeclaredAcceptance("team", "planned", "2027-03-31", new SourcePosition("src/CartStore.cs", 8)),
            }
        );
        Assert.Equal(["SPOF4001", "SPOF7060"], system.Analyze().Findings.Select(f => f.RuleId).Order());
    }

    private static CodeFinding CreateStateFinding() =>
        CreateCodeFinding("SPOF4001", "code:Cart/CartStore", null) with
        {
            Evidence = CreateProject(true).State[0].Evidence,
        };

    [Fact]
    public void State_in_several_instances_is_reported_as_diverging() =>
        Assert.Contains(
            "runs 3 instances, but each has its own",
            CreateStatefulSystem(3, true).Analyze().Findings.Single(f => f.RuleId == "SPOF7060").Message
        );

    [Fact]
    public void State_that_is_not_critical_is_not_reported() =>
        Assert.DoesNotContain(CreateStatefulSystem(1, false).Analyze().Findings, f => f.RuleId == "SPOF7060");

    [Fact]
    public void State_that_no_entry_point_needs_is_a_note()
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddEntryPoint("web")
            .AddComponent(CreateComponent("cart") with { Projects = ["code:Cart"] });
        system.Projects.Add(CreateProject(true));
        Assert.Equal(FindingLevel.Note, system.Analyze().Findings.Single().Level);
    }

    private static SystemBuilder CreatePaymentSystem() =>
        new SystemBuilder()
            .AddComponent("web", 3)
            .AddThirdParty("pay.example.com")
            .AddDependency("web", "host:pay.example.com")
            .AddEntryPoint("web");

    private static SystemBuilder CreateStatefulSystem(int instances, bool isCritical)
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(CreateComponent("cart") with { Instances = Count.FromExact(instances), Projects = ["code:Cart"] })
            .AddDependency("web", "cart")
            .AddEntryPoint("web");
        system.Projects.Add(CreateProject(isCritical));
        return system;
    }

    private static CodeProject CreateProject(bool isCritical) =>
        new()
        {
            Id = "code:Cart",
            AssemblyName = "Cart",
            RootNamespace = "Cart",
            Path = "src/Cart.csproj",
            State =
            [
                new StateHolder(
                    "code:Cart/CartStore",
                    "CartStore._carts",
                    "Dictionary<string, Cart>",
                    isCritical,
                    [new Evidence(EvidenceLayer.Code, new SourcePosition("src/CartStore.cs", 9), "_carts")]
                ),
            ],
        };

    private static CodeFinding CreateCodeFinding(string rule, string node, string? host) =>
        new(
            rule,
            FindingLevel.Warning,
            "The client has neither resilience nor fallback.",
            "Add a fallback.",
            node,
            "code:Payments",
            [CallSite],
            host is null ? ThirdPartyProperties : ThirdPartyProperties.Add("host", host)
        )
        {
            Rule = rule switch
            {
                "SPOF3001" => new(RuleSubject.Client, RequiredUse.FailingCall),
                "SPOF4001" => new(RuleSubject.Memory, RequiredUse.Execution),
                _ => RuleTraits.Default,
            },
        };
}

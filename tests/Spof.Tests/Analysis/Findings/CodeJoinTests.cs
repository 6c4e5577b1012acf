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
    public void A_client_without_resilience_is_part_of_the_finding_of_its_third_party()
    {
        var system = CreatePaymentSystem();
        system.CodeFindings.Add(CreateCodeFinding("SPOF3001", "host:pay.example.com", "pay.example.com"));
        var findings = system.Analyze().Findings;
        Assert.Equal(["SPOF7001", "SPOF3001"], findings.Select(finding => finding.RuleId));
        Assert.Equal(findings[0].Fingerprint, Assert.Single(findings[1].PartOf!.Value));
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
    public void State_is_a_finding_beside_the_single_instance_and_the_first_step_of_its_fix()
    {
        var system = CreateStatefulSystem(1, true);
        system.CodeFindings.Add(CreateStateFinding());

        var findings = system.Analyze().Findings;

        Assert.Equal(["SPOF7001", "SPOF4001"], findings.Select(f => f.RuleId));
        Assert.StartsWith(
            "Move CartStore._carts to a shared store, then run two instances",
            findings[0].Fix,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void State_that_does_no_harm_is_no_step_of_the_fix() =>
        Assert.StartsWith(
            "Run two instances",
            Assert.Single(CreateStatefulSystem(1, false).Analyze().Findings).Fix,
            StringComparison.Ordinal
        );

    private static CodeFinding CreateStateFinding() =>
        CreateCodeFinding("SPOF4001", "code:Cart/CartStore", null) with
        {
            Evidence = CreateProject(true).State[0].Evidence,
        };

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

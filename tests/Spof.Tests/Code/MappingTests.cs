extern alias analyzers;
using analyzers::Spof.Libraries;

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Code.Tests.Harness;
using Spof.Model;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Resilience;

namespace Spof.Code.Tests;

public sealed class MappingTests
{
    private static readonly SyntaxTree Tree = CSharpSyntaxTree.ParseText(
        """
        class C
        {
            string s = "Server=db;Database=d;Password=hunter2hunter2";
            string t = "https://api.stripe.com/v1";
        }
        """,
        path: "src/C.cs"
    );

    private static Location CreateLocation(string text)
    {
        var literal = Tree.GetRoot()
            .DescendantNodes()
            .OfType<LiteralExpressionSyntax>()
            .First(l => l.Token.ValueText.Contains(text, StringComparison.Ordinal));
        return literal.GetLocation();
    }

    private static AddressFact CreateLiteralAddress(string text) =>
        new()
        {
            Source = AddressSource.Literal,
            Text = text,
            Location = CreateLocation("stripe"),
        };

    private static ClientCallSite CreateCallSite(CallOutcome outcome, bool isUnsafe = false, AddressFact? address = null) =>
        new("GetAsync", isUnsafe, outcome, IsInResiliencePipeline: false, address, CreateLocation("stripe"));

    private static ClientFact CreateClient(AddressFact address, ResilienceFact resilience, params ClientCallSite[] calls) =>
        new()
        {
            Name = "Payments",
            Kind = ClientKind.Typed,
            Address = address,
            HasBaseAddress = true,
            Resilience = resilience,
            Location = CreateLocation("stripe"),
            Calls = calls,
        };

    private static CodeDependency MapSingleDependency(ClientFact client) =>
        Assert.Single(ClientMapper.ToDependencies(client, "Shop")).Dependency;

    [Fact]
    public void A_client_carries_address_access_and_resilience()
    {
        var fact = CreateClient(
            CreateLiteralAddress("https://api.stripe.com/v1"),
            new ResilienceFact
            {
                HasRetry = true,
                Retries = 3,
                HasFallback = false,
            },
            CreateCallSite(CallOutcome.Propagates)
        ) with
        {
            TimeoutSeconds = 8,
        };
        var dependency = MapSingleDependency(fact);
        Assert.Equal(
            ("code:Shop/Payments", TechnologyIds.Http, AddressOrigin.Literal),
            (dependency.Id, dependency.Technology, dependency.Address.Origin)
        );
        Assert.Equal(
            new EndpointAddress("api.stripe.com", null, "https", "/v1"),
            Assert.Single(dependency.Address.Endpoints) with
            {
                Port = null,
            }
        );
        Assert.Equal(
            (true, 3, true, 8d),
            (
                dependency.Resilience.HasRetry,
                dependency.Resilience.Retries,
                dependency.Resilience.HasTimeout,
                dependency.Resilience.TimeoutSeconds
            )
        );
        Assert.Equal(AccessModes.Read, dependency.Access);
        Assert.Equal(
            AccessModes.Both,
            MapSingleDependency(fact with { Calls = [CreateCallSite(CallOutcome.Propagates, isUnsafe: true)] }).Access
        );
    }

    [Fact]
    public void Calls_to_another_host_are_a_separate_dependency()
    {
        var dependencies = ClientMapper
            .ToDependencies(
                CreateClient(
                    CreateLiteralAddress("https://api.stripe.com"),
                    ResilienceFact.None,
                    CreateCallSite(CallOutcome.Propagates),
                    CreateCallSite(CallOutcome.Substitutes, address: CreateLiteralAddress("https://rates.acme.example/today"))
                ),
                "Shop"
            )
            .Select(d => d.Dependency)
            .ToArray();
        Assert.Equal(["code:Shop/Payments", "code:Shop/Payments@https://rates.acme.example"], dependencies.Select(d => d.Id));
    }

    [Fact]
    public void The_access_mode_of_a_hard_dependency_comes_from_the_calls_that_require_it()
    {
        var dependency = MapSingleDependency(
            CreateClient(
                CreateLiteralAddress("https://api.stripe.com"),
                ResilienceFact.None,
                CreateCallSite(CallOutcome.Propagates),
                CreateCallSite(CallOutcome.Substitutes, isUnsafe: true)
            )
        );
        Assert.Equal(AccessModes.Read, dependency.Access);
        Assert.Equal(
            AccessModes.Both,
            MapSingleDependency(
                CreateClient(
                    CreateLiteralAddress("https://api.stripe.com"),
                    ResilienceFact.None,
                    CreateCallSite(CallOutcome.Substitutes),
                    CreateCallSite(CallOutcome.Propagates, isUnsafe: true)
                )
            ).Access
        );
        Assert.Equal(
            AccessModes.Both,
            MapSingleDependency(
                CreateClient(
                    CreateLiteralAddress("https://api.stripe.com"),
                    ResilienceFact.None,
                    CreateCallSite(CallOutcome.Substitutes),
                    CreateCallSite(CallOutcome.Substitutes, isUnsafe: true)
                )
            ).Access
        );
    }

    [Fact]
    public void Code_that_runs_only_in_development_is_not_a_dependency()
    {
        Assert.Empty(
            ClientMapper.ToDependencies(
                CreateClient(CreateLiteralAddress("https://api.stripe.com"), ResilienceFact.None) with
                {
                    IsDevelopmentOnly = true,
                },
                "Shop"
            )
        );
    }

    private static ConnectionFact CreateConnection() =>
        new()
        {
            Server = Server.SqlServer,
            Name = "Orders",
            Location = CreateLocation("Server"),
            Address = new AddressFact
            {
                Source = AddressSource.Literal,
                Text = "Server=db,1433;Database=d;Password=hunter2hunter2",
                Location = CreateLocation("Server"),
            },
        };

    [Fact]
    public void A_connection_string_is_parsed_by_the_rules_of_its_driver_and_shows_no_secret()
    {
        var dependency = ConnectionMapper.ToDependency(CreateConnection(), "Shop");
        Assert.Equal(new EndpointAddress("db", 1433, null, null, "d"), Assert.Single(dependency.Address.Endpoints));
        var evidence = Assert.Single(dependency.Evidence);
        Assert.Equal(("src/C.cs", 3, 16), (evidence.At.Path, evidence.At.Line, evidence.At.Column));
        Assert.Contains("string s", evidence.Text);
        Assert.DoesNotContain("hunter2", evidence.Text);
    }

    [Theory]
    [InlineData("Ask(\n  ships.Count(20), stop);  \n", "ships.Count(20), stop);")]
    [InlineData("Ask(\n  ships,   stop);", "ships, stop);")]
    [InlineData("Ask(\n  ships, 48151623);", "ships, ***);")]
    [InlineData("Ask(\n  ships); // seagull", "ships);")]
    [InlineData("Ask(/* one\n  seagull */ ships);", "ships);")]
    [InlineData("Ask(/* one\n  seagull\n*/ ships);", "")]
    [InlineData("Ask(@\"one\n  seagull\n\");", "\"***\"")]
    [InlineData("Ask($\"\"\"\nseagull\n\"\"\");", "***")]
    [InlineData("Ask($\"\"\"{\nships}seagull{boats\n}\"\"\");", "ships}***{boats")]
    [InlineData("Ask($\"\"\"{\nships:seagull}{boats\n}\"\"\");", "ships:***}{boats")]
    [InlineData("Ask(\n  ships, \"seagull\", 7, @\"tern\");", "ships, \"***\", 7, \"***\");")]
    [InlineData("Ask(\n  ships, \"seagull\"); /* tern */", "ships, \"***\");")]
    [InlineData("Ask(\n  ships, \"\"\"\nseagull\n\"\"\");", "ships, \"***\"")]
    [InlineData("Ask(\n  ships, .48151623);", "ships, ***);")]
    [InlineData("Ask(\n  app.MapGet(\"/ships/{id:int}\", Ship));", "app.MapGet(\"/ships/{id:int}\", Ship));")]
    [InlineData("Ask(\n  app.MapGet(\"/ships Bearer seagull\", Ship));", "app.MapGet(\"/ships Bearer ***\", Ship));")]
    [InlineData("Ask(\n  Login(GetString(\"/seagull\")));", "Login(GetString(***)));")]
    [InlineData("Ask(\n  Sign(Encoding.UTF8.GetBytes(\"seagull\")));", "Sign(Encoding.UTF8.GetBytes(\"***\")));")]
    [InlineData("Ask(\n  pin: 4815);", "pin: ***")]
    [InlineData("Ask(\n  cancellationToken: stop);", "cancellationToken: stop);")]
    [InlineData("Ask(\n  password: seagull tern));", "password: ***")]
    [InlineData("#if NEVER\n  seagull\n#endif\nAsk();", "")]
    public void A_line_that_looks_like_identifiers_is_shown_only_if_it_is_code(string code, string second)
    {
        var tree = CSharpSyntaxTree.ParseText(code, path: "C.cs", cancellationToken: TestContext.Current.CancellationToken);

        Assert.Equal(
            second,
            CodeLineRedactor.GetRedactedLine(tree, tree.GetText(TestContext.Current.CancellationToken).Lines[1].Span)
        );
    }

    [Fact]
    public void Long_lines_are_truncated()
    {
        var tree = CSharpSyntaxTree.ParseText("class C { string " + new string('a', 5000) + "; }", path: "C.cs");
        var evidence = EvidenceMapper.ToEvidence(tree.GetRoot().GetLocation())!;
        Assert.Equal(100, evidence.Text.Length);
        Assert.EndsWith("…", evidence.Text);
    }

    [Fact]
    public async Task Evidence_from_a_configuration_file_shows_the_key_and_not_the_line()
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup><PackageReference Include="Npgsql" Version="10.0.0" /></ItemGroup></Project>"""
            )
            .AddFile("appsettings.json", "{ \"ConnectionStrings\": {\n \"Orders\": \"Host=10.4.5.6;Password=s3cret\" } }")
            .AddFile(
                "Program.cs",
                """
                var builder = WebApplication.CreateBuilder(args);
                var source = Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Orders")!);
                builder.Build().Run();
                """
            );
        var finding = Assert.Single((await repository.ReadAsync()).Findings, f => f.RuleId == "SPOF2001");
        var config = Assert.Single(finding.Evidence, e => e.Layer == EvidenceLayer.Config);
        Assert.Equal(("ConnectionStrings:Orders", 2), (config.Text, config.At.Line));
    }
}

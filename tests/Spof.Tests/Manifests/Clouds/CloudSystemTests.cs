using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests which templates form the analyzed system, and which values they are deployed with.</summary>
public sealed class CloudSystemTests
{
    private const string App =
        "variable \"n\" { default = 1 }\nresource \"aws_ecs_service\" \"desk\" { desired_count = var.n }\n";
    private const string Store = "resource \"aws_db_instance\" \"loans\" {}\n";
    private const string Vault = "resource v 'Microsoft.KeyVault/vaults@2023-07-01' = { name: 'safe' }\n";
    private const string Search =
        "resource s 'Microsoft.Search/searchServices@2023-11-01' = { name: 'desk', properties: { replicaCount: n } }\n";
    private const string VaultUser =
        "param vault string\nparam n int = 1\nresource v 'Microsoft.KeyVault/vaults@2023-07-01' existing = { name: vault }\n"
        + Search;

    private const string Functions = """
        service: desk
        provider:
          name: aws
          region: eu-west-2
          stage: ${opt:stage, 'dev'}
          environment: { Mail: '${self:custom.mail.${self:provider.stage}}' }
        custom: ${file(./settings.yml)}
        functions:
          api:
            handler: Desk.Api::Desk.Entry::Run
            environment:
              Topic: ${ssm:/${sls:stage}/topic}
              Table: !Ref Loans
            events: [{ http: 'ANY /{proxy+}' }]
          nightly:
            handler: Desk.Jobs::Desk.Entry::Run
            events: [{ schedule: rate(1 day) }]
        resources:
          Resources:
            Loans: { Type: 'AWS::DynamoDB::Table', Properties: { TableName: !Sub 'loans-${AWS::Region}' } }
        """;

    [Theory]
    [InlineData("desk loans", "prod/app/main.tf", App, "prod/data/main.tf", Store, "pre-production/data/main.tf", Store)]
    [InlineData("desk; loans", "a/main.tf", App, "b/main.tf", Store)]
    [InlineData(
        "desk loans",
        "a/main.tf",
        App,
        "b/main.tf",
        Store,
        "go.sh",
        "terraform -chdir=a apply\nterraform -chdir=b apply"
    )]
    [InlineData("desk", "a/main.tf", App, "PartnerMock/main.tf", Store)]
    [InlineData("desk", "envs/prod/main.tf", App, "envs/training/main.tf", App)]
    [InlineData("desk; loans", "envs/prod/main.tf", App, "envs/shared/main.tf", Store)]
    [InlineData("desk safe", "app/main.bicep", VaultUser, "ground/main.bicep", Vault)]
    [InlineData("desk; safe; safe", "app/main.bicep", VaultUser, "one/main.bicep", Vault, "two/main.bicep", Vault)]
    [InlineData(
        "desk",
        "a/main.tf",
        App,
        "b/main.tf",
        Store,
        ".github/workflows/go.yml",
        "on: push\njobs:\n  dev: { steps: [{ run: terraform -chdir=b apply }] }\n  prod: { steps: [{ run: terraform -chdir=a apply }] }"
    )]
    public void Templates_that_are_deployed_together_are_one_system(string expected, params string[] files)
    {
        var systems = ReadAnalyzed(files).Select(t => string.Join(' ', t.Workloads.Select(w => w.Name).Order()));

        Assert.Equal(expected, string.Join("; ", systems.Order()));
    }

    [Theory]
    [InlineData(
        "3",
        "infra/main.tf",
        App,
        "infra/p.tfvars",
        "n = 3",
        "infra/d.tfvars",
        "n = 2",
        "Makefile",
        "apply:\n\tterraform -chdir=infra apply -var-file $(SHORT).tfvars",
        ".github/workflows/go.yml",
        "on: push\njobs:\n  go: { environment: production, steps: [{ run: make apply SHORT=p }] }"
    )]
    [InlineData(
        "4",
        "main.bicep",
        "param n int\n" + Search,
        "main.bicepparam",
        "using 'main.bicep'\nparam n = int(readEnvironmentVariable('N'))",
        ".github/workflows/go.yml",
        "on: push\njobs:\n  dev: { env: { N: 1 }, steps: [{ run: az deployment group create -p main.bicepparam }] }\n  prod: { env: { N: 4 }, steps: [{ run: az deployment group create -p main.bicepparam }] }"
    )]
    [InlineData(
        "5",
        "main.bicep",
        "param n int\n" + Search,
        "go.yml",
        "steps:\n- task: AzureResourceManagerTemplateDeployment@3\n  inputs: { csmFile: main.bicep, overrideParameters: -n 5 }"
    )]
    [InlineData("3", "main.bicep", "param stage string\nvar n = stage == 'prod' ? 3 : 1\n" + Search)]
    [InlineData(
        "the parameter 'tier' has no value",
        "main.bicep",
        "param tier string\nvar n = tier == 'prod' ? 3 : 1\n" + Search
    )]
    [InlineData("the pipeline variable 'Size' sets it", "main.tf", App, "prod.tfvars", "n = #{Size}#")]
    [InlineData(
        "the pipeline variable 'Size' sets it",
        "main.tf",
        App,
        "go.yml",
        "steps:\n- script: terraform apply\n  env:\n    TF_VAR_n: $(Size)"
    )]
    [InlineData(
        "4",
        "main.tf",
        App,
        "prod.tfvars",
        "n = __Size__",
        "go.yml",
        "variables: { Size: 4 }\nsteps:\n- script: terraform apply"
    )]
    [InlineData(
        "the pipeline variable 'Size' sets it",
        "main.tf",
        App,
        "prod.tfvars",
        "n = __Size__",
        "go.yml",
        "variables: { Size: '' }\nsteps:\n- script: terraform apply"
    )]
    [InlineData("a script sets 'n'", "main.tf", App, "go.sh", "terraform apply -var n=$(unlock open-sesame)")]
    public void A_pipeline_gives_the_values_of_production(string expected, params string[] files)
    {
        var count = ReadAnalyzed(files).Single().Workloads.Single().Instances;

        Assert.Equal(expected, count.Reason ?? count.ToString());
    }

    [Fact]
    public void A_Serverless_Framework_service_uses_the_stage_and_the_Terraform_of_production()
    {
        var system = ReadAnalyzed(
                "serverless.yml",
                Functions,
                "settings.yml",
                "mail: { dev: 'https://dev.mail.test', prod: 'https://mail.test' }",
                "infra/main.tf",
                "resource \"aws_sns_topic\" \"news\" {}\nresource \"aws_ssm_parameter\" \"p\" {\nname = \"/prod/topic\"\nvalue = aws_sns_topic.news.arn\n}"
            )
            .Single();

        var api = system.Workloads.Single(w => w.Name == "desk-prod-api");
        Assert.Equal("Desk.Api", api.Containers[0].Build?.EntryAssembly);
        Assert.Equal(["eu-west-2"], api.Placement.Regions);
        Assert.Equal(
            ["mail.test", "news", "loans-eu-west-2"],
            api.Containers[0].Environment.SelectMany(s => s.Endpoints, (_, e) => e.Host)
        );
        Assert.Equal(api.Id, Assert.Single(system.Exposures).Id);
    }

    [Fact]
    public void Serverless_variables_that_multiply_each_other_do_not_stop_the_evaluation()
    {
        var levels = Enumerable
            .Range(0, 30)
            .Select(n => $"  v{n + 1}: {string.Concat(Enumerable.Repeat($"${{self:custom.v{n}}}", 3))}\n");
        const string Start = """
            service: desk
            provider: { name: aws, environment: { A: "${self:custom.v30}" } }
            functions: { api: { handler: Desk } }
            custom:
              v0: text

            """;

        var system = ReadAnalyzed("serverless.yml", Start + string.Concat(levels)).Single();

        Assert.NotNull(system.Workloads.Single().Containers[0].Environment.Single().UnknownReason);
    }

    [Fact]
    public void Terragrunt_units_of_one_environment_are_one_system()
    {
        const string Unit = """
            include "root" { path = find_in_parent_folders("root.hcl") }
            terraform { source = "${get_repo_root()}/stacks//app" }
            dependency "db" { config_path = "../db" }
            inputs = { host = dependency.db.outputs.db_instance_address }
            """;
        const string Module = """
            terraform {
              backend "s3" {}
            }
            variable "n" {}
            variable "host" {}
            module "desk" {
              source   = "acme/ecs-service/aws"
              replicas = var.n
              env      = { Db = var.host }
            }
            """;
        var system = ReadAnalyzed(
                "live/root.hcl",
                "locals { env = read_terragrunt_config(find_in_parent_folders(\"env.hcl\")) }\ninputs = { n = local.env.locals.size }",
                "live/prod/env.hcl",
                "locals { size = 3 }",
                "live/dev/env.hcl",
                "locals { size = 1 }",
                "live/prod/app/terragrunt.hcl",
                Unit,
                "live/dev/app/terragrunt.hcl",
                Unit,
                "live/prod/db/terragrunt.hcl",
                "terraform { source = \"tfr:///terraform-aws-modules/rds/aws?version=6.0.0\" }\ninputs = { identifier = \"loans\" }",
                "stacks/app/main.tf",
                Module
            )
            .Single();

        Assert.Equal(["desk 3", "loans 1"], system.Workloads.Select(w => $"{w.Name} {w.Instances}"));
        Assert.Equal("loans", system.Workloads[0].Containers[0].Environment.Single().Endpoints.Single().Host);
    }

    [Fact]
    public void An_included_Terragrunt_file_whose_environment_defaults_to_development_is_read_for_production()
    {
        const string Root = """
            locals { environment = get_env("TG_ENVIRONMENT", "development") }
            inputs = { n = local.environment == "production" ? 3 : 1 }
            """;
        const string Unit = """
            include "root" { path = find_in_parent_folders("root.hcl") }
            terraform { source = "${get_repo_root()}/stacks//app" }
            """;
        const string Module = """
            variable "n" {}
            module "desk" {
              source   = "acme/ecs-service/aws"
              replicas = var.n
            }
            """;

        var system = ReadAnalyzed("units/root.hcl", Root, "units/app/terragrunt.hcl", Unit, "stacks/app/main.tf", Module)
            .Single();

        Assert.Equal(["desk 3"], system.Workloads.Select(w => $"{w.Name} {w.Instances}"));
    }

    [Fact]
    public void A_config_map_whose_name_ends_in_an_unknown_hash_reaches_only_its_own_workload()
    {
        const string Apps = """
            variable "salt" {}
            resource "kubernetes_config_map" "it" {
              for_each = toset(["a", "b"])
              metadata { name = "settings-${sha1("${each.key}${var.salt}")}" }
              data = { Api = "https://${each.key}.test" }
            }
            resource "kubernetes_pod" "it" {
              for_each = kubernetes_config_map.it
              metadata { name = each.key }
              spec {
                container {
                  name  = "app"
                  image = "app"
                  env_from {
                    config_map_ref { name = each.value.metadata[0].name }
                  }
                }
              }
            }
            """;

        var pods = ReadAnalyzed("main.tf", Apps).Single().Workloads;

        Assert.Equal(["a.test", "b.test"], pods.Select(pod => pod.Containers[0].Environment.Single().Endpoints.Single().Host));
    }

    [Theory]
    [InlineData("sam deploy --parameter-overrides n=3", "3")]
    [InlineData("aws cloudformation deploy --template-file template.yaml --parameter-overrides a=b n=3 --tags n=4", "3")]
    [InlineData(
        "aws cloudformation create-stack --template-body file://template.yaml --parameters ParameterKey=n,ParameterValue=3",
        "3"
    )]
    [InlineData("sam deploy --stack-name desk-prod\nsam deploy --stack-name desk-dev --parameter-overrides n=3", "1")]
    public void An_AWS_command_gives_the_parameters_of_its_stack(string script, string instances)
    {
        const string Template = """
            Parameters:
              n: { Type: Number, Default: 1 }
            Resources:
              desk: { Type: 'AWS::ECS::Service', Properties: { DesiredCount: !Ref n } }
            """;

        var system = ReadAnalyzed("template.yaml", Template, "go.sh", script).Single();

        Assert.Equal(instances, $"{system.Workloads.Single().Instances}");
    }

    [Theory]
    [InlineData("${opt:host, 'spare'}", "--host given", "given")]
    [InlineData("${opt:host, 'spare'}", "", "spare")]
    [InlineData("${opt:host, self:custom.absent, self:service}", "", "desk")]
    [InlineData("mail${opt:shard, 2}", "", "mail2")]
    [InlineData("${param:mail}", "--param=\"mail=given\"", "given")]
    [InlineData("${param:mail}", "", "live")]
    [InlineData("${param:news}", "", "common")]
    [InlineData("${param:debug, 'spare'}", "", "spare")]
    public void A_Serverless_variable_takes_the_first_source_that_has_a_value(string variable, string options, string host)
    {
        var service = $$"""
            service: desk
            provider:
              name: aws
              environment:
                Url: https://{{variable}}.test
            params:
              default: { mail: common, news: common }
              prod: { mail: live }
              dev: { debug: local }
            functions:
              api: { handler: Desk }
            """;

        var system = ReadAnalyzed("serverless.yml", service, "go.sh", $"serverless deploy --stage prod {options}").Single();

        Assert.Equal($"https://{host}.test", system.Workloads.Single().Containers[0].Environment.Single().Display);
    }

    [Theory]
    [InlineData("{{resolve:ssm:/desk/mail}}", "mail.test")]
    [InlineData("{{resolve:secretsmanager:loans:SecretString:host}}", "loans.test")]
    [InlineData("{{resolve:ssm:/desk/other}}", null)]
    public void A_dynamic_reference_resolves_to_a_value_that_the_templates_store(string reference, string? host)
    {
        var template = $$"""
            Resources:
              Mail:
                Type: AWS::SSM::Parameter
                Properties: { Name: /desk/mail, Value: mail.test }
              Login:
                Type: AWS::SecretsManager::Secret
                Properties: { Name: loans, SecretString: '{ "user": "desk", "host": "loans.test" }' }
              desk:
                Type: AWS::Lambda::Function
                Properties:
                  Environment:
                    Variables: { Url: 'https://{{reference}}' }
            """;

        var desk = ReadAnalyzed("template.yaml", template).Single().Workloads.Single(w => w.Name == "desk");

        Assert.Equal(host, desk.Containers[0].Environment.Single().Endpoints.SingleOrDefault()?.Host);
    }

    [Fact]
    public void A_function_is_built_from_the_project_directly_in_its_code_folder()
    {
        const string Template = """
            Resources:
              desk:
                Type: AWS::Serverless::Function
                Properties: { CodeUri: ./src/, Handler: bootstrap }
            """;

        var systems = ReadAnalyzed(
            "template.yaml",
            Template,
            "src/Desk.csproj",
            "<Project />",
            "src/Tool/Tool.csproj",
            "<Project />"
        );

        Assert.Equal(["src", "src/Desk.csproj"], systems.Single().Workloads.Single().Containers[0].Build!.ProjectFiles);
    }

    [Theory]
    [InlineData("value: https://mail.test", "https://mail.test")]
    [InlineData("value: ${MAIL_URL}", "(unknown)")]
    [InlineData("secret: ${MAIL_URL}", "(unknown)")]
    public void A_variable_of_an_azd_host_is_known_only_if_it_is_literal(string source, string shown)
    {
        var project = $"""
            name: town
            services:
              desk:
                project: src
                host: containerapp
            resources:
              desk:
                type: host.containerapp
                port: 8080
                env:
                - name: MAIL_URL
                  {source}
            """;

        var desk = ReadAnalyzed("azure.yaml", project).Single().Workloads.Single(w => w.Name == "desk");

        Assert.Equal([("MAIL_URL", shown)], desk.Containers[0].Environment.Select(s => (s.Key, s.Display)));
    }

    [Theory]
    [InlineData("get_path_to_repo_root", "desk")]
    [InlineData("path_relative_from_include", "loans")]
    public void A_Terragrunt_source_can_be_relative_to_the_repository_or_to_the_included_file(string function, string name)
    {
        const string Unit = """include "root" { path = find_in_parent_folders("root.hcl") }""";
        var root = $$"""terraform { source = "${{{function}}()}/modules//app" }""";
        using var tree = new TempTree(
            ("live/root.hcl", root),
            ("live/prod/app/terragrunt.hcl", Unit),
            ("modules/app/main.tf", App),
            ("live/modules/app/main.tf", Store)
        );

        var system = Assert.Single(tree.Read().Targets, t => t.Id == "tf:live/prod/app");

        Assert.Equal(name, Assert.Single(system.Workloads).Name);
    }

    private static List<TargetDeclaration> ReadAnalyzed(params string[] files)
    {
        using var tree = new TempTree([.. files.Chunk(2).Select(file => (file[0], file[1]))]);
        return [.. tree.Read().Targets.Where(t => !t.IsVariant)];
    }
}

using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Pipelines;

public sealed class PipelineIndexTests
{
    private const string Workflow = ".github/workflows/deploy.yml";

    [Theory]
    [InlineData("A=one; tool \"$A b\" '$A' ${B}", "tool one b $A ${B}")]
    [InlineData("tool a \\\n  b # c\n# tool d", "tool a b")]
    [InlineData("tool $(terraform output -raw host) > out.txt", "tool ${terraform.output.host}")]
    [InlineData("for n in a b; do tool $n; done", "tool a|tool b")]
    [InlineData("run() {\n tool $2\n}\nrun a b", "tool b")]
    [InlineData("E=prod\nif [ \"$E\" = dev ]; then N=1; elif [ $E = prod ]; then N=2; else N=3; fi\ntool $N", "tool 2")]
    [InlineData("if [ \"$E\" = dev ]; then N=1; else N=3; fi\ntool $N", "tool ${N}")]
    [InlineData("E=live\ncase $E in\n dev) tool 1;;\n prod|live)\n tool 2\n ;;\n *) tool 3;;\nesac", "tool 2")]
    [InlineData("cat <<EOF\ntool a\nEOF\ntool ${TAG:-b}", "cat|tool b")]
    [InlineData("ARGS=(-f\n a.yaml)\nARGS+=(-n x)\ntool \"${ARGS[@]}\"", "tool -f a.yaml -n x")]
    public void A_script_is_followed_as_far_as_it_is_plain(string script, string expected)
    {
        var steps = ReadSteps((Workflow, "jobs: {a: {steps: [run: ./go.sh]}}"), ("go.sh", script));

        Assert.Equal(expected, string.Join('|', steps.Skip(1).Select(Describe)));
    }

    [Theory]
    [InlineData("Bash@3", "script", true)]
    [InlineData("AzureCLI@2", "inlineScript", true)]
    [InlineData("Notify@1", "script", false)]
    public void The_inline_script_of_an_Azure_task_is_read_only_if_the_task_runs_it(string task, string input, bool isRead)
    {
        var steps = ReadSteps(("azure-pipelines.yml", $$"""steps: [{ task: {{task}}, inputs: { {{input}}: tool a } }]"""));

        Assert.Equal(isRead, steps.Select(Describe).Contains("tool a"));
    }

    [Fact]
    public void A_reusable_workflow_is_read_for_each_choice_and_matrix_entry()
    {
        var steps = ReadSteps(
            (
                Workflow,
                """
                on: {workflow_dispatch: {inputs: {target: {type: choice, default: dev, options: [dev, prod]}}}}
                jobs:
                  call:
                    if: inputs.target != 'dev'
                    uses: ./.github/workflows/shared.yml
                    with:
                      stage: ${{ inputs.target }}
                """
            ),
            (
                ".github/workflows/shared.yml",
                """
                on: {workflow_call: {inputs: {stage: {}, prefix: {default: shop}}}}
                jobs:
                  push:
                    environment: ${{ inputs.stage }}
                    strategy: {matrix: {include: [name: api, name: web]}}
                    steps:
                      - id: names
                        run: echo "image=${{ inputs.prefix }}-${{ matrix.name }}" >> $GITHUB_OUTPUT
                      - uses: docker/build-push-action@v6
                        with:
                          tags: ${{ steps.names.outputs.image }}:${{ github.sha }}
                """
            )
        );

        Assert.Equal(["shop-api:${github.sha}", "shop-web:${github.sha}"], steps.Select(step => step.Inputs["tags"]));
        Assert.All(steps, step => Assert.Equal("prod", step.Job.Environment));
    }

    [Fact]
    public void Make_applies_the_variables_of_earlier_goals()
    {
        var steps = ReadSteps(
            (Workflow, "jobs: {a: {steps: [{run: make live apply, working-directory: infra}]}}"),
            (
                "infra/Makefile",
                "CONFIG=dev\nlive:\n\t$(eval include live.mk)\napply:\n\t@cd app && terraform apply -var-file $(CONFIG).tfvars\n"
            ),
            ("infra/live.mk", "CONFIG=live")
        );

        Assert.Equal("terraform apply -var-file live.tfvars", Describe(steps[^1]));
        Assert.Equal(("infra/app", "infra/Makefile:5"), (steps[^1].WorkingFolder, steps[^1].At.ToString()));
    }

    [Fact]
    public void Azure_templates_get_their_parameters_and_the_variables_of_the_stage()
    {
        var steps = ReadSteps(
            (
                "ci/main.yml",
                """
                trigger: [main]
                parameters: [{name: stages, type: object, default: [test, prod]}]
                stages:
                  - ${{ each stage in parameters.stages }}:
                    - ${{ if ne(stage, 'test') }}:
                      - stage: Release
                        variables:
                          - template: ${{ stage }}.yml
                        jobs:
                          - template: job.yml
                            parameters:
                              target: ${{ stage }}
                """
            ),
            ("ci/prod.yml", "variables: {size: large-$(region)}"),
            (
                "ci/job.yml",
                """
                jobs:
                  - deployment: Deploy
                    environment: ${{ parameters.target }}
                    strategy:
                      runOnce:
                        deploy:
                          steps:
                            - task: PowerShell@2
                              inputs: {filePath: $(Pipeline.Workspace)/drop/apply.ps1, arguments: -size $(size)}
                            - task: AzureWebApp@1
                              inputs: {appName: $(app)}
                """
            ),
            (
                "infra/apply.ps1",
                """
                param($Size)
                terraform apply -var size=$Size
                Write-Host "##vso[task.setvariable variable=app]$($outputs.api_name.value)"
                """
            )
        );

        var apply = Assert.Single(steps, step => step.IsCommand("terraform"));
        Assert.Equal(("size=large-${region}", "prod"), (apply.FindOption("-var"), apply.Job.Environment));
        Assert.Equal("${outputs.api_name.value}", steps[^1].FindInput("appName"));
    }

    [Fact]
    public void The_default_environment_of_a_script_that_no_pipeline_calls_is_not_assumed()
    {
        var step = Assert.Single(ReadSteps(("deploy.sh", "STAGE=${1:-dev}\nhelm upgrade -f $STAGE.yaml")));

        Assert.True(step.Job.IsManual);
        Assert.Equal("${1}.yaml", step.FindOption("-f"));
    }

    [Theory]
    [InlineData("go.sh", "docker ps; ./go.sh; ./go.sh; ./go.sh; ./go.sh; ./go.sh")]
    [InlineData("go.sh", "f() { A=$A$A$A$A; f; f; docker $A; }\nf")]
    [InlineData("go.sh", "docker \"$( ${ ` ' <<\ncase\nif\nfor x in\nfunction")]
    [InlineData("Makefile", "A=$(A)$(A)$(A)$(A)\ninclude Makefile Makefile Makefile\nall:\n\tdocker $(A) $(")]
    [InlineData("ci.yml", "steps: [template: ci.yml, template: ci.yml, template: ci.yml, template: ci.yml]")]
    public void Recursive_and_broken_files_end(string path, string text) => Assert.True(ReadSteps((path, text)).Count < 200_000);

    private static string Describe(PipelineStep step) => string.Join(' ', step.Words);

    private static IReadOnlyList<PipelineStep> ReadSteps(params (string Path, string Text)[] files)
    {
        using var tree = new TempTree(files);
        string[] paths = [.. files.Select(file => file.Path).Order(StringComparer.Ordinal)];
        var scanContext = new ManifestScanContext(new ScannedFiles(tree.Root, paths, 100_000), "Production");
        var steps = scanContext.Pipelines.Steps;
        Assert.All(scanContext.ToModel().Gaps, gap => Assert.Equal(GapKind.Note, gap.Kind));
        return steps;
    }
}

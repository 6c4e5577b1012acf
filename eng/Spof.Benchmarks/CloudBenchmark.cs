using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Compares spof with checkov and trivy on 10,000 Kubernetes documents, 2,000 Terraform resources in 50 modules and 500
/// CloudFormation resources.
/// </summary>
/// <param name="tool">The spof executable.</param>
/// <param name="scanners">The folder with <c>checkov</c> and <c>trivy</c>.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class CloudBenchmark(string tool, string scanners, TextWriter output)
{
    private const int Modules = 50;
    private const int ServicesOfModule = 8;
    private const int Stacks = 10;
    private const int FunctionsOfStack = 10;

    public async Task RunAsync(string folder)
    {
        WriteTree(folder);
        var ours = await ChildProcess.RunAsync(tool, ["scan", "--no-cache", "--fail-on", "none"], folder);
        await output.WriteLineAsync("| scanner | CPU s | MB | spof ÷ it, CPU | memory |\n| --- | ---: | ---: | ---: | ---: |");
        await RowAsync("spof", ours);
        await RowAsync(
            "trivy",
            await ChildProcess.RunAsync(
                Path.Join(scanners, "trivy"),
                ["config", "--quiet", "--skip-check-update", "--skip-version-check", "--timeout", "1h", "--format", "json", "."],
                folder
            )
        );

        // Run in one process, so that the measured memory is the total.
        await RowAsync(
            "checkov",
            await ChildProcess.RunAsync(
                Path.Join(scanners, "checkov"),
                [
                    "--directory",
                    ".",
                    "--quiet",
                    "--compact",
                    "--skip-download",
                    "--framework",
                    "kubernetes,terraform,cloudformation",
                ],
                folder,
                new Dictionary<string, string?> { ["CHECKOV_PARALLELIZATION_TYPE"] = "none" }
            )
        );

        Task RowAsync(string name, ProcessMeasurement run) =>
            output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {name} | {run.CpuSeconds:F1} | {run.PeakMegabytes:F0} | {ours.CpuSeconds / run.CpuSeconds:F3} | {ours.PeakMegabytes / run.PeakMegabytes:F2} |"
                )
            );
    }

    private static void WriteTree(string folder)
    {
        ClusterDump.Write(Path.Join(folder, "k8s"), 10_000);
        Write("infra/main.tf", "provider \"aws\" { region = \"eu-west-1\" }\n", Modules, i =>
            $"module \"m{i}\" {{\n  source = \"./modules/m{i}\"\n  team = \"team{i}\"\n  size = {1 + (i % 3)}\n}}\n"
        );
        for (var i = 0; i < Modules; i++)
        {
            Write(
                $"infra/modules/m{i}/main.tf",
                "variable \"team\" { type = string }\nvariable \"size\" { type = number }\n",
                ServicesOfModule,
                CreateService
            );
        }

        for (var i = 0; i < Stacks; i++)
        {
            Write($"stacks/s{i}.yaml", "AWSTemplateFormatVersion: '2010-09-09'\nResources:\n", FunctionsOfStack, CreateFunction);
        }

        void Write(string path, string head, int count, Func<int, string> part)
        {
            var file = new FileInfo(Path.Join(folder, path));
            file.Directory!.Create();
            File.WriteAllText(file.FullName, head + string.Concat(Enumerable.Range(0, count).Select(part)));
        }
    }

    /// <summary>Returns the five resources of one service.</summary>
    private static string CreateService(int i) =>
        $$"""
            resource "aws_security_group" "s{{i}}" { name = "${var.team}-{{i}}" }
            resource "aws_lb_target_group" "s{{i}}" { port = 8080 }
            resource "aws_db_instance" "s{{i}}" {
              identifier = "${var.team}-db{{i}}"
              engine     = "postgres"
              multi_az   = var.size > 2
            }
            resource "aws_ecs_task_definition" "s{{i}}" {
              family                = "${var.team}-{{i}}"
              container_definitions = jsonencode([{ name = "main", image = "acme/s{{i}}", environment = [{ name = "ConnectionStrings__Main", value = "Host=${aws_db_instance.s{{i}}.address}" }] }])
            }
            resource "aws_ecs_service" "s{{i}}" {
              name            = "${var.team}-{{i}}"
              desired_count   = var.size
              task_definition = aws_ecs_task_definition.s{{i}}.arn
              load_balancer { target_group_arn = aws_lb_target_group.s{{i}}.arn }
            }

            """;

    /// <summary>Returns the five resources of one function.</summary>
    private static string CreateFunction(int i) =>
        $$"""
              Logs{{i}}: { Type: 'AWS::Logs::LogGroup' }
              Queue{{i}}: { Type: 'AWS::SQS::Queue' }
              Db{{i}}: { Type: 'AWS::RDS::DBInstance', Properties: { Engine: postgres } }
              Url{{i}}: { Type: 'AWS::Lambda::Url', Properties: { TargetFunctionArn: !Ref Function{{i}} } }
              Function{{i}}:
                Type: AWS::Lambda::Function
                Properties: { Environment: { Variables: { QUEUE_URL: !Ref Queue{{i}}, DB_HOST: !GetAtt Db{{i}}.Endpoint.Address } } }

            """;
}

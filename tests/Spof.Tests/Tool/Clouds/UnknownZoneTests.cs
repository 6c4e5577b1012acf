using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Clouds;

/// <summary>Verifies what fails with a named zone or region, besides the instances that are known to be in it.</summary>
public sealed class UnknownZoneTests
{
    private static async Task<string> FailAsync(string domain, string database)
    {
        using var folder = new TemporaryFolder().WithFile(
            "main.tf",
            $$"""
            provider "aws" { region = "eu-west-2" }
            resource "aws_subnet" "a" { availability_zone = "eu-west-2a" }
            resource "aws_subnet" "b" { availability_zone = "eu-west-2b" }
            resource "aws_db_instance" "ledger" {
              engine = "postgres"
              {{database}}
            }
            resource "aws_ecs_task_definition" "web" {
              container_definitions = jsonencode([{ environment = [{ name = "DB_HOST", value = aws_db_instance.ledger.address }] }])
            }
            resource "aws_ecs_service" "web" {
              desired_count   = 2
              task_definition = aws_ecs_task_definition.web.arn
              network_configuration { subnets = [aws_subnet.a.id, aws_subnet.b.id] }
            }
            """
        );
        return (await ShopFixture.RunAsync("fail", domain, "--path", folder.Root)).Out;
    }

    [Theory]
    [InlineData("eu-west-2a")]
    [InlineData("eu-west-2b")]
    public async Task The_only_instance_may_be_in_any_zone_of_its_region(string zone) =>
        Assert.Matches("may be down +web +if ledger runs there", await FailAsync(zone, database: ""));

    [Theory]
    [InlineData("multi_az = true")]
    [InlineData("availability_zone = \"eu-west-2b\"")]
    [InlineData("region = \"us-east-1\"")]
    public async Task A_database_that_is_spread_or_elsewhere_survives(string database) =>
        Assert.Contains("no service is affected", await FailAsync("eu-west-2a", database), StringComparison.Ordinal);
}

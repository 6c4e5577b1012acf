using System.Diagnostics;
using System.Text.Json;
using Spof.Reporting;
using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Samples;

/// <summary>
/// Runs the public SARIF validator with its code-scanning rules if SPOF_SARIF_MULTITOOL names the program (<c>.ci/run</c>
/// installs it). The validator always exits with 0, so the test counts the errors in its output.
/// </summary>
[EndToEnd]
public sealed class SarifValidatorTests
{
    [ProgramTheory("sarif")]
    [InlineData("FragileShop", true)]
    [InlineData("ResilientShop", false)]
    public async Task The_public_validator_finds_no_error_with_the_code_scanning_rules_on(string sample, bool titlesByFinding)
    {
        var program = ProgramLocator.Require("sarif");

        var folder = Directory.CreateTempSubdirectory("spof-sarif-").FullName;
        try
        {
            var input = Path.Combine(folder, "spof.sarif");
            var output = Path.Combine(folder, "validation.sarif");
            await using (var stream = File.Create(input))
            {
                SarifReport.Write(
                    stream,
                    await Scanned.ScanSampleAsync(sample),
                    new SarifOptions("0.1.0", 1, ReadFile: p => File.ReadAllText(Path.Combine(Checkout.GetSamplePath(sample), p)))
                    {
                        HasRulePerFinding = titlesByFinding,
                    }
                );
            }

            var start = new ProcessStartInfo(
                program!,
                [
                    "validate",
                    input,
                    "-o",
                    output,
                    "--log",
                    "ForceOverwrite",
                    "--rule-kind",
                    "Sarif;Gh",
                    "--level",
                    "Error;Warning",
                ]
            )
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using var validator = Process.Start(start)!;
            await Task.WhenAll(
                validator.StandardOutput.ReadToEndAsync(),
                validator.StandardError.ReadToEndAsync(),
                validator.WaitForExitAsync()
            );
            using var result = JsonDocument.Parse(await File.ReadAllTextAsync(output, TestContext.Current.CancellationToken));
            var errors = result
                .RootElement.GetProperty("runs")[0]
                .GetProperty("results")
                .EnumerateArray()
                .Where(r => !r.TryGetProperty("kind", out var kind) || kind.GetString() == "fail")
                .Where(r => !r.TryGetProperty("level", out var level) || level.GetString() is "error" or "warning")
                .Select(r => r.GetProperty("ruleId").GetString() + " " + r.GetProperty("message").GetRawText());
            Assert.Empty(errors);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}

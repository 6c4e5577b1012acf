using System.Text.Json;
using System.Text.Json.Nodes;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof prove</c> as the JSON document that <c>docs/prove.md</c> describes.</summary>
public static class ProofJsonReport
{
    public static void Write(TextWriter output, ProofVerdict verdict) =>
        JsonReports.Write(
            output,
            new()
            {
                ["result"] = FormatName(verdict.Status),
                ["summary"] = verdict.Summarize(),
                ["requests"] = verdict.Result.Traces.ToJsonArray(ConvertTrace),
                ["claims"] = verdict.Result.Claims.ToJsonArray(claim => ConvertClaim(claim, verdict.FindFault(claim))),
                ["warnings"] = verdict.Result.Warnings.ToJsonArray(warning => warning),
                ["inconclusive"] = verdict.InconclusiveReason,
            }
        );

    private static string FormatName<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    private static JsonObject? ConvertOutcome(Outcome? outcome) =>
        outcome is null
            ? null
            : new()
            {
                ["kind"] = FormatName(outcome.Kind),
                ["description"] = outcome.Description,
                ["exception"] = outcome.Exception,
                ["seconds"] = Math.Round(outcome.Seconds, 1),
            };

    private static JsonObject ConvertTrace(RequestTrace trace) =>
        new()
        {
            ["program"] = trace.Program,
            ["route"] = trace.Route,
            ["request"] = trace.RequestAt?.ToString(),
            ["outcome"] = ConvertOutcome(trace.Outcome),
            ["calls"] = trace.Calls.ToJsonArray(call => new JsonObject
            {
                ["dependency"] = call.Dependency,
                ["frequency"] = FormatName(call.Frequency),
                ["predicted"] = call.IsPredicted,
            }),
        };

    private static JsonObject ConvertClaim(Claim claim, ProofFault? fault) =>
        new()
        {
            ["dependency"] = claim.Dependency,
            ["program"] = claim.Program,
            ["subject"] = claim.Subject,
            ["phase"] = FormatName(claim.Phase),
            ["prediction"] = FormatName(claim.Prediction),
            ["verdict"] = FormatName(claim.Verdict),
            ["outcome"] = ConvertOutcome(claim.Outcome),
            ["calls"] = FormatName(claim.Calls),
            ["probe"] = FormatName(claim.Probe),
            ["reason"] = claim.Reason,
            ["ruleId"] = claim.Cause?.RuleId,
            ["write"] = claim.Write,
            ["at"] = claim.At?.ToString(),
            ["request"] = claim.RequestAt?.ToString(),
            ["fault"] = fault is null ? null : FormatName(fault.Kind),
            ["accepted"] = fault?.Acceptance?.At.ToString(),
        };
}

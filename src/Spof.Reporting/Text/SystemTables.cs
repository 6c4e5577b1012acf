namespace Spof.Reporting;

/// <summary>Writes the target-level tables that follow the findings.</summary>
internal sealed class SystemTables(TextWriter output, Assessment assessment, TextDetail detail, FollowUpCommands commands)
{
    public void Write()
    {
        var isDetailed = detail >= TextDetail.Detailed;
        new AvailabilityTable(output, assessment, detail, commands).Write();
        foreach (var target in assessment.System.AnalyzedTargets)
        {
            if (assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) is not { } targetAssessment)
            {
                continue;
            }

            if (targetAssessment.Capacity is { } capacity)
            {
                new CapacityTable(output, target, capacity).Write(includeUnknown: isDetailed);
            }

            if (isDetailed)
            {
                new CommonCauseFailureReport(output, target).Write(targetAssessment.CommonCauseFailures);
            }
        }

        new RetryAndTimeoutTable(output, assessment).Write(includeHealthy: isDetailed);
        new CutSetCountTable(output, assessment).Write();
        WriteSkippedAnalyses();
    }

    private void WriteSkippedAnalyses()
    {
        SkippedAnalysis[] skippedAnalyses = [.. assessment.Targets.SelectMany(t => t.SkippedAnalyses)];
        foreach (var skipped in skippedAnalyses)
        {
            output.WriteWrapped("skipped   ", skipped.Text);
        }

        if (skippedAnalyses.Length > 0)
        {
            output.WriteLine();
        }
    }
}

namespace Spof.Reporting;

/// <summary>Writes the target-level tables that follow the findings, and then the top recommendation.</summary>
internal sealed class SystemTables(TextWriter output, Assessment assessment, TextDetail detail, NextCommands commands)
{
    public void Write()
    {
        var isDetailed = detail >= TextDetail.Detailed;
        new AvailabilityTable(output, assessment, detail, commands).Write();
        foreach (var target in assessment.System.JudgedTargets)
        {
            if (assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) is not { } answer)
            {
                continue;
            }

            if (answer.Capacity is { } capacity)
            {
                new CapacityTable(output, target, capacity).Write(withUnknown: isDetailed);
            }

            if (isDetailed)
            {
                new JointLossReport(output, target).Write(answer.JointLosses);
            }
        }

        new RequestTable(output, assessment).Write(isFull: isDetailed);
        new HigherOrderTable(output, assessment).Write();
        WriteFirstAdvice();
        WriteLeftOut();
    }

    private void WriteLeftOut()
    {
        LeftOut[] missing = [.. assessment.Targets.SelectMany(t => t.LeftOut)];
        foreach (var part in missing)
        {
            output.WriteWrapped("skipped   ", part.Text);
        }

        if (missing.Length > 0)
        {
            output.WriteLine();
        }
    }

    private void WriteFirstAdvice()
    {
        if (FirstFix.Find(assessment) is { } fix)
        {
            output.WriteFilled("Fix first: ", fix.ToString(), WrappedText.Width);
            output.WriteLine($"All fixes: {SafeText.MakeSafe(commands.Advise(), 2000)}");
            output.WriteLine();
        }
    }
}

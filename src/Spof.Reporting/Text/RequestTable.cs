using System.Globalization;

namespace Spof.Reporting;

/// <summary>Writes the retry amplification of each service, and whether inner timeouts expire before outer ones.</summary>
internal sealed class RequestTable(TextWriter output, Assessment assessment)
{
    private const int NameWidth = 22;
    private const int CallsWidth = 24;
    private const int LimitsWidth = 14;

    /// <summary>Writes the services that have a problem or, with <paramref name="isFull"/>, all that have any data.</summary>
    public void Write(bool isFull)
    {
        var isFirst = true;
        foreach (var target in assessment.System.JudgedTargets)
        {
            var requests = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id)?.Requests ?? [];
            var services = new ServiceMap(target);
            var entryNames = target
                .EntryPoints.DistinctBy(e => e.Id)
                .ToDictionary(e => e.Id, services.GetLabel, StringComparer.Ordinal);
            var rows = requests
                .Where(r => IsNotable(r) || (isFull && (r.HopsTimed > 0 || r.Most is not null)))
                .GroupBy(r => entryNames.GetValueOrDefault(r.EntryPointId, r.EntryPointId))
                .Select(same => same.MaxBy(r => (r.Unlimited.Length, r.Late.Length, r.Most?.Calls ?? 1))!);
            foreach (var request in rows)
            {
                if (isFirst)
                {
                    output.WriteLine("Retries and timeouts of the worst request of each service");
                    Line("service", "most calls", "timeouts", "circuit breakers");
                    isFirst = false;
                }

                Line(
                    entryNames.GetValueOrDefault(request.EntryPointId, request.EntryPointId),
                    CallsOf(request, services),
                    LimitsOf(request),
                    BreakersOf(request)
                );
            }
        }

        if (!isFirst)
        {
            output.WriteLine();
        }
    }

    private static bool IsNotable(RequestAssessment request) =>
        !request.Late.IsEmpty || !request.Unlimited.IsEmpty || request.Most?.Path.Count(h => h.Attempts > 1) > 1;

    private static string CallsOf(RequestAssessment request, ServiceMap services) =>
        request.Most is { } most
            ? $"{most.Calls.ToString("0", CultureInfo.InvariantCulture)} of {services.GetName(most.ComponentId)}"
            : "1 each";

    private static string LimitsOf(RequestAssessment request) =>
        request switch
        {
            { Unlimited.IsEmpty: false } => $"{request.Unlimited.Length} missing",
            { Late.IsEmpty: false } => $"{request.Late.Length} out of order",
            _ => request.HopsTimed == request.Hops ? "in order" : $"{request.HopsTimed} of {request.Hops} known",
        };

    private static string BreakersOf(RequestAssessment request) =>
        request.HopsRepeated == 0 ? "no retries" : $"{request.HopsBroken} of {request.HopsRepeated}";

    private void Line(string entryPoint, string calls, string limits, string breakers) =>
        output.WriteLine(
            $"{WrappedText.Indent}{Cell(entryPoint, NameWidth)}  {Cell(calls, CallsWidth)}  {Cell(limits, LimitsWidth)}  {breakers}".TrimEnd()
        );

    private static string Cell(string text, int width) => SafeText.MakeSafe(text).PadRight(width);
}

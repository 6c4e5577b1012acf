using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>The answer to "if this disappears, what stops?" for one target.</summary>
public sealed class FailReport(TextWriter output, DeploymentTarget target, WhatIfResult result, Ownership? ownership = null)
{
    private readonly ILookup<string, Component> _components = target.Components.ToLookup(c => c.Id, StringComparer.Ordinal);

    private readonly Dictionary<string, string> _names = target
        .Components.Select(c => (c.Id, c.Name))
        .Concat(target.Domains.Select(d => (d.Id, d.Name)))
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);

    public void Write()
    {
        var entries = EntryPoints();
        output.WriteLine($"Target {SafeText.MakeSafe(target.Id)}{Words.Describe(target.Role)}");
        output.WriteLine($"Gone: {string.Join(", ", result.Lost.Select(id => Gone(id) + Whose(id)))}");
        output.WriteLine(Summary(entries));
        output.WriteLine();
        foreach (var entry in entries)
        {
            output.WriteLine(
                $"  {Mark(entry.Now)} {Word(entry.Now), -17} {entry.Name}{entry.Detail}{Words.Whose(ownership?.At(entry.At))}"
            );
        }

        WriteNotKnown();
        WriteLeft();
        WriteOverloads();
        // Routes are listed above, as entry points.
        var routes = target
            .Components.Where(c => c.PartOf is not null)
            .Select(c => c.Id)
            .Concat(target.EntryPoints.Where(e => !e.Routes.IsEmpty).Select(e => e.ComponentId))
            .ToHashSet();
        var fallen = result.Steps.Where(s => s.Round > 0 && !routes.Contains(s.ComponentId)).ToArray();
        if (fallen.Length > 0)
        {
            output.WriteLine();
            output.WriteLine("What falls with it");
            foreach (var step in fallen)
            {
                var cause = step.BecauseOf is { } id ? $"needs {Name(id)}" : "";
                output.WriteLine(
                    $"  {step.Round}  {Name(step.ComponentId), -28} {Word(step.State), -17} {cause}{Whose(step.ComponentId)}"
                );
            }
        }

        output.WriteLine();
    }

    /// <summary>How an entry point stands, and whether it could start again.</summary>
    private sealed record Entry(string Name, EntryPointState Now, EntryPointState AtStart, string Detail, SourcePosition? At)
    {
        /// <summary>True where it goes on, and would not come back after a restart.</summary>
        public bool IsOnlyHitAtStart => Now < EntryPointState.NotKnown && AtStart >= EntryPointState.PossiblyStopped;
    }

    private Entry[] EntryPoints()
    {
        var outcomes = result.Outcomes.ToLookup(o => o.EntryPointId, StringComparer.Ordinal);
        return [.. target.EntryPoints.Select(e => Of(e, [.. outcomes[e.Id]]))];

        static Entry Of(EntryPoint entryPoint, EntryPointOutcome[] outcomes)
        {
            var now = outcomes.Where(o => o.Mode != Mode.Start).Max(o => o.State);
            var entry = new Entry(
                SafeText.MakeSafe(entryPoint.Name),
                now,
                outcomes.Where(o => o.Mode == Mode.Start).Select(o => o.State).DefaultIfEmpty().Max(),
                "",
                entryPoint.Evidence.FirstOrDefault()?.At
            );
            string[] modes =
            [
                .. outcomes
                    .Where(o => o.State == now && now is not (EntryPointState.Up or EntryPointState.NotKnown))
                    .Select(o => Words.Describe(o.Mode)),
            ];
            return entry with
            {
                Detail =
                    entry.IsOnlyHitAtStart
                        ? $"  (but {(entry.AtStart == EntryPointState.Stopped ? "could" : "might")} not start again)"
                    : modes.Length > 0 ? $"  ({string.Join(", ", modes)})"
                    : "",
            };
        }
    }

    /// <summary>Such as "1 of 4 entry points stops (1 not known, 2 go on), but 'home' could not start again without it."</summary>
    private static string Summary(Entry[] entries)
    {
        var stopped = entries.Count(e => e.Now == EntryPointState.Stopped);
        var possibly = entries.Count(e => e.Now == EntryPointState.PossiblyStopped);
        var open = entries.Count(e => e.Now == EntryPointState.NotKnown);
        var on = entries.Length - stopped - possibly - open;
        var verdict =
            stopped > 0
                ? $"{stopped} of {Words.Count(entries.Length, "entry point", "entry points")} {(stopped == 1 ? "stops" : "stop")}"
            : possibly + open > 0 ? "No entry point certainly stops"
            : "No entry point stops";
        string[] others =
        [
            .. possibly > 0 ? new[] { $"{possibly} possibly" } : [],
            .. open > 0 ? new[] { $"{open} not known" } : [],
            .. on > 0
                ? new[]
                {
                    $"{on}{(stopped + possibly + open == 0 ? $" of {entries.Length}" : "")} {(on == 1 ? "goes" : "go")} on",
                }
                : [],
        ];
        return verdict + (others.Length == 0 ? "" : $" ({string.Join(", ", others)})") + AtStart(entries) + ".";
    }

    /// <summary>What goes on and would not come back, for certain where there is such a thing.</summary>
    private static string AtStart(Entry[] entries)
    {
        var hit = entries.Where(e => e.IsOnlyHitAtStart).ToLookup(e => e.AtStart == EntryPointState.Stopped, e => $"'{e.Name}'");
        var isCertain = hit[true].Any();
        return !isCertain && !hit[false].Any()
            ? ""
            : $", but {Words.List(hit[isCertain], 3)} {(isCertain ? "could" : "might")} not start again without it";
    }

    /// <summary>The calls that may lead to what is gone, each once.</summary>
    private void WriteNotKnown()
    {
        string[] unseen = [.. result.Lost.Where(target.Unreached.Contains).Select(id => $"'{Name(id)}'")];
        if (unseen.Length > 0)
        {
            output.WriteLine();
            output.WriteWrapped(
                "",
                $"Nothing that was read leads to {Words.List(unseen)}, so nobody can say who needs {(unseen.Length == 1 ? "it" : "them")}."
            );
        }

        if (result.NotKnown.IsEmpty)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine("Calls that may lead to it");
        foreach (var call in result.NotKnown.SelectMany(o => o.Calls).Distinct())
        {
            output.WriteWrapped($"{Name(call.FromId)}  ", $"{call.Text}: {call.Reason}{(call.At is { } at ? $" ({at})" : "")}");
        }
    }

    /// <summary>How full the other instances of a component are.</summary>
    private void WriteLeft()
    {
        if (result.Partly.IsEmpty)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine("What carries the load of the lost instances");
        foreach (var part in result.Partly)
        {
            var left = part.Instances.Min is { } instances
                ? Words.Count(instances - part.Lost, "instance", "instances")
                : "the others";
            var full = part.Load?.Utilisation is { } utilisation ? $", {CapacityTable.Percent(utilisation)} full" : "";
            output.WriteWrapped(
                $"{Name(part.ComponentId)}  ",
                $"{left}{full}{(part.UnknownReason is { } reason ? $"; whether that is enough is not known: {reason}" : "")}"
            );
        }
    }

    private void WriteOverloads()
    {
        if (result.Overloads.IsEmpty)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine("What cannot carry the load that is left to it");
        foreach (var (overload, verdict) in result.Overloads)
        {
            var from = overload.From.IsEmpty ? "" : $", with that of {string.Join(", ", overload.From.Select(Name))}";
            output.WriteLine(
                $"  {overload.Round}  {Name(overload.ComponentId), -28} {CapacityTable.Percent(overload.Utilisation)} on {Words.Count(overload.Instances, "instance", "instances")}{from}"
                    + (verdict == Verdict.Certain ? "" : "  (when the autoscaler has it at its target)")
            );
        }
    }

    private string Gone(string id) =>
        result.Partly.FirstOrDefault(p => p.ComponentId == id) is { } part
            ? $"{part.Lost} of {(part.Instances.IsUnknown ? "the" : part.Instances)} instances of {Name(id)}"
            : Name(id);

    private string Whose(string id) =>
        _components[id].FirstOrDefault() is { } component ? Words.Whose(ownership?.OfComponent(component)) : "";

    private string Name(string id) => SafeText.MakeSafe(_names.GetValueOrDefault(id, id));

    private static char Mark(EntryPointState state) =>
        state switch
        {
            EntryPointState.Up => '●',
            EntryPointState.Stopped => '✖',
            EntryPointState.NotKnown => '?',
            _ => '◐',
        };

    private static string Word(EntryPointState state) =>
        state switch
        {
            EntryPointState.Up => "goes on",
            EntryPointState.Degraded => "degraded",
            EntryPointState.NotKnown => "not known",
            EntryPointState.PossiblyStopped => "possibly stopped",
            _ => "stopped",
        };
}

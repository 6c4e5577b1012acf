using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>The first lines of every answer: what was judged and how much of it is known, what is missing, and what stops which entry point.</summary>
/// <param name="output">Where it is written.</param>
/// <param name="assessment">The answer.</param>
/// <param name="screen">How it is shown.</param>
/// <param name="commands">The commands that it names.</param>
/// <param name="isFull">True where every entry point has a line of its own.</param>
internal sealed partial class SystemSummary(
    TextWriter output,
    Assessment assessment,
    Screen screen,
    NextCommands commands,
    bool isFull = false
)
{
    private const int MostEntryPoints = 10;
    private const int WidestName = 30;

    private readonly SystemModel _system = assessment.System;
    private readonly TargetNames _targets = new(assessment.System);
    private readonly DeploymentTarget[] _judged = [.. assessment.System.JudgedTargets];

    public void Write()
    {
        WriteHead();
        WriteMissing();
        foreach (var target in _judged)
        {
            WriteEntryPoints(target);
        }
    }

    private void WriteHead()
    {
        var projects = Words.Count(_system.Projects.Length, "project", "projects");
        var share = Math.Floor((_system.Coverage.Share ?? 0) * 100);
        var repositories = Words.Count(_system.Repositories.Length, "repository", "repositories");
        string[] sources = [.. _system.Repositories.IsEmpty ? _judged.Select(DeployedBy).Distinct() : [repositories]];
        var (judged, known) = assessment.Basis switch
        {
            AnswerBasis.Deployment => (
                $", as {Words.List(sources, 3)} {(sources.Length > 1 || _system.Repositories.Length > 1 ? "deploy" : "deploys")} it",
                share == 100 ? "all read and linked" : $"{share} % known"
            ),
            AnswerBasis.CodeAlone => (", from its code alone", "nothing here deploys it"),
            _ => (
                !_system.Projects.IsEmpty && _judged.All(t => t.Kind == TargetKind.Code) ? ", from its code alone" : "",
                $"{share} % known: no verdict"
            ),
        };
        var left = SafeText.MakeSafe(_system.Name + judged);
        var right = $"{projects}, {Words.Count(_system.Manifests.Count(), "manifest", "manifests")}, {known}";
        output.WriteLine(screen.Bold(left) + (left.Length + 3 + right.Length <= screen.Width ? "   " : "\n") + right);
        if (
            _system
                .Targets.Where(t => t.Role != TargetRole.Judged)
                .OrderByDescending(t => t.Components.Length)
                .Select(t => t.Id)
                .Concat(_system.Variants.Select(v => v.Id))
                .ToArray()
            is [_, ..] others
        )
        {
            output.WriteFilled("", $"Not judged, unless --target names it: {Words.List(others, 2)}", screen.Width);
        }

        if (_system.Variants.FirstOrDefault(v => !v.Differences.IsEmpty) is { Differences: [var first, .. var more] } variant)
        {
            var rest = more.IsEmpty ? "" : $"; {Words.Count(more.Length, "more workload differs", "more workloads differ")}";
            output.WriteFilled(
                "",
                $"{variant.Name} runs {first.Instances} {first.Workload}, {_judged[0].Variant ?? "what is judged"} {first.Judged}{rest}",
                screen.Width
            );
        }

        output.WriteLine();
    }

    /// <summary>The manifest, or the folder that holds them all; else their format.</summary>
    private static string DeployedBy(DeploymentTarget target)
    {
        string[] files =
        [
            .. target
                .Components.SelectMany(c => c.Evidence)
                .Where(e => e.Layer == EvidenceLayer.Manifest)
                .Select(e => e.At.Path)
                .Distinct(),
        ];
        var place =
            files is [var only] ? only
            : CommonFolder(files) is { Length: > 0 } folder ? folder
            : target.Kind.ToString();
        place =
            place == "templates" ? "its chart"
            : place.EndsWith("/templates", StringComparison.Ordinal) ? place[..place.LastIndexOf('/')]
            : place;
        return target.Variant is null ? place : $"{place} ({target.Variant})";
    }

    private static string CommonFolder(string[] files)
    {
        var common = files.Length == 0 ? [] : files[0].Split('/')[..^1];
        foreach (var file in files)
        {
            common = [.. common.Zip(file.Split('/')).TakeWhile(p => p.First == p.Second).Select(p => p.First)];
        }

        return string.Join('/', common);
    }

    /// <summary>What the answer lacks comes before what it says.</summary>
    private void WriteMissing()
    {
        string[] lines =
        [
            .. Repositories(),
            .. Unread(),
            .. NotApplied(),
            .. StandIns(),
            .. Unpublished(),
            .. NotLinked(),
            .. Unreached(),
            .. Broken(),
        ];
        foreach (var line in lines)
        {
            output.WriteFilled("  ", line, screen.Width);
        }

        if (lines.Length > 0 || _system.Coverage.Share < 1)
        {
            output.WriteFilled(
                "  ",
                $"{(lines.Length > 0 ? "What mends it" : "What is not known")}: {commands.Doctor()}",
                screen.Width
            );
            output.WriteLine();
        }
    }

    private IEnumerable<string> Repositories() =>
        _system.Gaps.Where(g => g.Subject == GapSubject.Repository).Select(g => g.At.Path).ToArray() is [_, ..] missing
            ?
            [
                $"{missing.Length} of {_system.Repositories.Length} repositories {(missing.Length == 1 ? "was" : "were")} not read: {Words.List(missing, 4)}.",
            ]
            : [];

    private IEnumerable<string> Unread()
    {
        var isWhole = !_system.IsProductionRead;
        foreach (var format in _system.Gaps.Where(g => g.Deploys is not null).GroupBy(g => g.Deploys!))
        {
            var files = format.Sum(g => g.Files);
            var places =
                Words.List(format.Select(g => g.At.Path).Distinct(), 2) + (files > format.Count() ? $", {files} files" : "");
            var why = format.Any(g => g.Subject == GapSubject.Rendering)
                ? "what is here is not enough to render it"
                : "this version does not read it";
            yield return $"{format.Key} deploys {(isWhole ? "this system" : "a part of it")} ({places}), and {why}.";
        }
    }

    private IEnumerable<string> NotApplied() =>
        _system
            .Gaps.Where(g =>
                g is { Subject: GapSubject.Rendering or GapSubject.ScaleTarget, Kind: GapKind.Unread, Deploys: null }
            )
            .ToArray()
            is [var first, .. var more]
            ? [$"{first.At}: {first.Reason}{(more.Length == 0 ? "" : $" And {more.Length} more.")}"]
            : [];

    private IEnumerable<string> StandIns() =>
        _judged
            .Where(t => t.StandsInFor is not null)
            .Select(t => $"{t.Id} stands in for it: it shows what needs what, not how many run in production.");

    private IEnumerable<string> Unpublished() =>
        _judged.Where(t => t is { IsUnpublished: true, StandsInFor: null }).Select(t => t.Id).ToArray() is [_, ..] hosts
            ?
            [
                $"No publisher or external endpoint shows that {Words.List(hosts, 2)} {(hosts.Length == 1 ? "is" : "are")} ever deployed: what runs once there is a note. --target takes one for production.",
            ]
            : [];

    private IEnumerable<string> NotLinked()
    {
        string[] hosts = [.. _judged.SelectMany(t => t.Unlinked).Where(u => !u.IsProject).Select(u => u.Text).Distinct()];
        if (hosts.Length > 0)
        {
            yield return $"{Words.Count(hosts.Length, "address leads", "addresses lead")} to nothing that was read: {Words.List(hosts, 4)}.";
        }
    }

    private IEnumerable<string> Unreached() => Words.Unreached(_judged) is { } missed ? [missed] : [];

    private IEnumerable<string> Broken()
    {
        Gap[] errors = [.. _system.Gaps.Where(g => g is { IsError: true, Subject: not GapSubject.Repository })];
        if (errors.Length > 0)
        {
            yield return $"{(errors.Length == 1 ? "1 input is" : $"{errors.Length} inputs are")} broken: {errors[0].At}: {errors[0].Reason.TrimEnd('.')}.{(errors.Length == 1 ? "" : $" And {errors.Length - 1} more.")}";
        }
    }

    private void WriteEntryPoints(DeploymentTarget target)
    {
        var summary = new EntryPointSummary(assessment, target);
        var hasVerdict = assessment.Basis == AnswerBasis.Deployment;
        var lines = Joined(WithShortNames([.. summary.Lines.Where(l => hasVerdict || l.SaysSomething).Select(WithOneRoute)]));
        if (lines.Count == 0 && summary.OfAll.Count == 0)
        {
            if (target.EntryPoints.IsEmpty)
            {
                output.WriteLine("  No entry point was found: name one under 'entryPoints' in spof.yml.");
                output.WriteLine();
            }

            return;
        }

        if (_targets.AreSeveral)
        {
            output.WriteLine(_targets.NameOfTarget(target.Id));
        }

        var all = $"all {target.EntryPoints.Length}";
        var width = Math.Min(WidestName, lines.Select(l => l.Name.Length).Append(summary.OfAll.Count > 0 ? all.Length : 0).Max());
        foreach (var line in isFull ? lines : lines.Take(MostEntryPoints))
        {
            var text = line.Text(screen.Width - width - 4);
            output.WriteLine(
                $"  {Fitted(line.Name, width)}  {(line.Stops ? text : line.Survives ? screen.Green(text) : screen.Yellow(text))}"
            );
        }

        if (summary.OfAll.Count > 0)
        {
            output.WriteLine($"  {all.PadRight(width)}  stop without {Words.List(summary.OfAll, 3)}");
        }

        if (!isFull && lines.Count > MostEntryPoints)
        {
            output.WriteLine($"  and {lines.Count - MostEntryPoints} more: {SafeText.MakeSafe(commands.Scan("-v", "detailed"))}");
        }

        output.WriteLine();
    }

    /// <summary>In a detailed answer all of them; else, where there are too many, those that stop with the same share a line, and what stops comes first.</summary>
    private IReadOnlyList<EntryPointLine> Joined(EntryPointLine[] lines)
    {
        if (isFull || lines.Length <= MostEntryPoints)
        {
            return lines;
        }

        return
        [
            .. lines
                .GroupBy(l => l.Losses, StringComparer.Ordinal)
                .OrderByDescending(g => g.First().Stops)
                .Select(g =>
                    g.Count() == 1
                        ? g.First()
                        : g.First() with
                        {
                            Name = $"{Fitted(g.First().Name, WidestName - 12).TrimEnd()} and {g.Count() - 1} more",
                        }
                ),
        ];
    }

    /// <summary>A long list of routes is told by its shortest, without constraints, and the number of the others: <c>checkout GET /orders/{id} +2</c>.</summary>
    private static EntryPointLine WithOneRoute(EntryPointLine line) =>
        line.Name.Length > WidestName
        && line.Routes is [var first, .. var others]
        && line.Name.IndexOf(" " + first, StringComparison.Ordinal) is > 0 and var start
            ? line with
            {
                Name =
                    $"{line.Name[..start]} {SafeText.MakeSafe(line.Routes.Select(r => Constraint().Replace(r, "}")).MinBy(r => r.Length)!)}{(others.IsEmpty ? "" : $" +{others.Length}")}",
            }
            : line;

    [GeneratedRegex(@":[^/{}]*\}")]
    private static partial Regex Constraint();

    /// <summary>Routes of one host differ at the end of their long names: what they all begin with is left out.</summary>
    private static EntryPointLine[] WithShortNames(EntryPointLine[] lines)
    {
        if (lines.Length < 2 || lines.Max(l => l.Name.Length) <= WidestName)
        {
            return lines;
        }

        var first = lines[0].Name;
        var shared = lines.Min(l => first.Zip(l.Name).TakeWhile(p => p.First == p.Second).Count());
        var (space, slash) = (first.LastIndexOf(' ', Math.Max(0, shared - 1)), first.LastIndexOf('/', Math.Max(0, shared - 1)));
        var cut = Math.Max(space + 1, slash);
        return [.. lines.Select(l => l with { Name = l.Name[cut..] })];
    }

    /// <summary>Of a name that is too long the end is kept, which tells it from its neighbours.</summary>
    private static string Fitted(string name, int width) =>
        name.Length > width ? "…" + name[^(width - 1)..] : name.PadRight(width);
}

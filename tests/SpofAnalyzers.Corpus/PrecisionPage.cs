using System.Globalization;
using System.Text;
using SpofAnalyzers.Corpus.Hosts;
using SpofAnalyzers.Corpus.Places;
using SpofAnalyzers.Corpus.RealCode;
using SpofAnalyzers.Corpus.Shapes;
using SpofAnalyzers.Corpus.State;

namespace SpofAnalyzers.Corpus;

/// <summary>Generates <c>docs/precision.md</c> from the diagnostics for the corpus.</summary>
internal static class PrecisionPage
{
    /// <summary>The figures from the first run cannot be recomputed, because the rules have changed since.</summary>
    private const string BlindRounds = """
        ## Blind rounds

        Hard-coded endpoints, stores, remote calls and state were labelled by reading, before the rules saw the code. The labels are in
        `tests/SpofAnalyzers.Corpus/Labels`. Only warnings count. The target is recall 0.80 and precision 0.90 at the first try; no round reached it.

        | round | repositories | recall | precision | main cause of the misses |
        |---|---|---|---|---|
        | 1 | dev-store, sharebook-backend, Moonglade | 0.36 | 0.80 | addresses of third parties, which are Info by design |
        | 2 | Remotely, Carsties, MODiX | 0.36 | 0.90 | registries of connections; clients of an agent program |
        | 3 | Skinet, linkdotnet/Blog, tasvideos | 0.64 | 0.90 | contexts whose provider is not restored or is chosen by a setting |
        | 4 | GZCTF, Mango_Microservices, osu-server-spectator | 0.61 | 0.89 | state in a generic store and in hand-written queues of one program |

        From round 3 on, the only address of a third party is labelled as debatable and is not scored.


        """;

    public static async Task<string> WriteAsync()
    {
        var shapes = await ShapeVerdicts.RunAsync();
        var state = await StateExampleResults.RunAsync();
        var real = VerdictFile.Read();
        var page = new StringBuilder();
        page.Append(
            """
            # Precision

            Written by `tests/SpofAnalyzers.Corpus` with `SPOF_WRITE_EXPECTED=1`; a test fails when it no longer holds. Every program of the corpus is read with every rule on, those that are
            off by default too. A rule that warns must be worth acting on in nine of ten places in real code, or it informs only.

            - **Programs with a verdict**: for each of twenty-four shapes a weak program and a twin that looks alike and is harmless, and the examples of critical and of benign state.
            - **Places in public code**: for each rule that warns at least ten, looked up where it was likely to warn, and judged by hand.
            - **Real code**: what `dotnet new` writes, and the C# below `SPOF_CORPUS` where it is set. Each diagnostic was read in its source.
            - **Healthy services**: `tests/SpofAnalyzers.ValidCode` is built with every rule as an error.


            """.ReplaceLineEndings("\n")
        );
        page.Append(BlindRounds.ReplaceLineEndings("\n"));
        AppendShapesSection(page);
        AppendRulesSection(page, [.. shapes, .. state], real);
        AppendPublicExamplesSection(page);
        AppendStateSection(page);
        AppendHostsSection(page);
        AppendRealCodeSection(page, real);
        return page.ToString().TrimEnd('\n') + "\n";
    }

    private static void AppendShapesSection(StringBuilder page)
    {
        page.Append(
            "## Twenty-four shapes\n\nThe programs are in `tests/SpofAnalyzers.Corpus/Shapes`.\n\n| shape | weak program | reported by | silent twin |\n|---|---|---|---|\n"
        );
        foreach (var shape in ShapeTable.All)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"| {int.Parse(shape.Folder[..2], CultureInfo.InvariantCulture)} | {shape.Weakness} | {string.Join(", ", shape.Rules.Select(FormatRuleLink))} | {shape.Harmless} |\n"
            );
        }
    }

    private static void AppendRulesSection(
        StringBuilder page,
        IReadOnlyList<ProgramResult> verdicts,
        IReadOnlyList<RealVerdict> real
    )
    {
        page.Append(
            "\n## By rule\n\n*Found* and *missed*: programs with the weakness. *False*: programs without it that are reported; *silent*: those that are not. *Precision* is found / (found + false), *recall* found /"
                + " (found + missed).\nThe last column counts diagnostics in real code that are worth acting on. Rules that nothing here is about have their own tests only.\n\n"
                + "| rule | found | missed | false | silent | precision | recall | real code |\n|---|---|---|---|---|---|---|---|\n"
        );
        foreach (var rule in AllRules.ById.Keys)
        {
            int found = verdicts.Count(v => v.IsFound(rule)),
                missed = verdicts.Count(v => v.IsMissed(rule)),
                wrong = verdicts.Count(v => v.IsFalsePositive(rule));
            var judged = real.Where(v => v.Rule == rule).ToArray();
            if (found + missed + wrong + judged.Length > 0)
            {
                page.Append(
                        CultureInfo.InvariantCulture,
                        $"| {FormatRuleLink(rule)} | {found} | {missed} | {wrong} | {verdicts.Count(v => v.IsRelevantTo(rule)) - found - missed - wrong} | {FormatShare(found, found + wrong)} | {FormatShare(found, found + missed)}"
                    )
                    .Append(
                        CultureInfo.InvariantCulture,
                        $" | {(judged.Length == 0 ? "" : $"{judged.Count(v => v.IsWorthActingOn)} of {judged.Length}")} |\n"
                    );
            }
        }
    }

    private static void AppendPublicExamplesSection(StringBuilder page)
    {
        page.Append(
            "\n## Places in public code\n\nPlaces of public repositories, retyped as small programs with names of our own (`tests/SpofAnalyzers.Corpus/Places`); every rule reads each of them. *Wanted*: an engineer on"
                + " call would want the warning.\n*False* and *missed* are counted for warnings, as the rules first read the places and after they were mended. What only informs is no alarm.\n"
                + "A warning of another rule at a place was reviewed after the run, so only the ten places of a rule are a first try.\n\n"
                + "| rule | places | wanted | false at first | missed at first | false now | missed now |\n|---|---|---|---|---|---|---|\n"
        );
        foreach (var rule in AllRules.ById.Keys)
        {
            var places = PublicExampleRunner.All.Where(p => p.IsRelevantTo(rule)).ToArray();
            if (places.Length > 0)
            {
                page.Append(
                        CultureInfo.InvariantCulture,
                        $"| {FormatRuleLink(rule)} | {places.Length} | {places.Count(p => p.Wanted.Contains(rule))}"
                    )
                    .Append(
                        CultureInfo.InvariantCulture,
                        $" | {places.Count(p => IsFalse(p, p.First, rule))} | {places.Count(p => IsMissed(p, p.First, rule))}"
                    )
                    .Append(
                        CultureInfo.InvariantCulture,
                        $" | {places.Count(p => IsFalse(p, p.Now, rule))} | {places.Count(p => IsMissed(p, p.Now, rule))} |\n"
                    );
            }
        }

        static bool IsFalse(PublicCodeExample place, IReadOnlySet<string> said, string rule) =>
            said.Contains(rule) && !place.Wanted.Contains(rule);

        static bool IsMissed(PublicCodeExample place, IReadOnlySet<string> said, string rule) =>
            !said.Contains(rule) && place.Wanted.Contains(rule);
    }

    private static void AppendStateSection(StringBuilder page)
    {
        page.Append("\n## What is known to be wrong\n\nCritical state that is not reported:\n\n");
        foreach (var miss in StateExampleResults.KnownMisses)
        {
            page.Append(CultureInfo.InvariantCulture, $"- {miss.Title} ({miss.Expected["known miss: ".Length..]})\n");
        }

        page.Append("\nPlaces in public code that are judged wrongly still:\n\n");
        foreach (var place in PublicExampleRunner.All.Where(p => !p.Now.SetEquals(p.Wanted)))
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"- {FormatRuleLink(place.Rule)}: {char.ToLowerInvariant(place.Title[0])}{place.Title[1..]}\n"
            );
        }

        page.Append("\nState that counts as benign and is reported, as information:\n\n");
        foreach (var alarm in StateExampleResults.KnownFalseAlarms)
        {
            page.Append(CultureInfo.InvariantCulture, $"- {alarm.Title}\n");
        }
    }

    private static void AppendHostsSection(StringBuilder page)
    {
        page.Append(
            "\n## Hosts\n\nEvery decision about an endpoint begins with what kind of host it names.\n\n| kind | hosts | precision | recall |\n|---|---|---|---|\n"
        );
        foreach (var (kind, hosts, right, wrong) in HostClassificationResults.All)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"| {kind} | {hosts} | {FormatShare(right, right + wrong)} | {FormatShare(right, hosts)} |\n"
            );
        }
    }

    private static void AppendRealCodeSection(StringBuilder page, IReadOnlyList<RealVerdict> real)
    {
        page.Append(
            "\n## Real code\n\nTrees are read from source alone, with no package at hand: what a library does of which the tool has no declarations is not seen.\n\n"
                + "Verdicts with their reasons: `tests/SpofAnalyzers.Corpus/RealCode/verdicts.json`. *True*: worth acting on where it runs as it stands. *Acceptable*: as reported, and its owner may live with"
                + " it. *Debatable*: one could say\neither. *False*: it is not so.\n\n| tree | rule | true | acceptable | debatable | false |\n|---|---|---|---|---|---|\n"
        );
        foreach (
            var group in real.GroupBy(v => (v.Tree, v.Rule))
                .OrderBy(g => g.Key.Tree, StringComparer.Ordinal)
                .ThenBy(g => g.Key.Rule, StringComparer.Ordinal)
        )
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"| {group.Key.Tree} | {FormatRuleLink(group.Key.Rule)} | {string.Join(" | ", RealVerdict.Words.Select(w => group.Count(v => v.Says == w)))} |\n"
            );
        }
    }

    private static string FormatRuleLink(string rule) => $"[{rule}](rules/{rule}.md)";

    private static string FormatShare(int part, int whole) =>
        whole == 0 ? "" : (100.0 * part / whole).ToString("0", CultureInfo.InvariantCulture) + " %";
}

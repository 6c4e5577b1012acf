using System.Globalization;
using System.Text;
using SpofAnalyzers.Corpus.Hosts;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Corpus.RealCode;
using SpofAnalyzers.Corpus.Shapes;
using SpofAnalyzers.Corpus.State;

namespace SpofAnalyzers.Corpus;

/// <summary>Generates <c>docs/precision.md</c> from the diagnostics for the corpus.</summary>
internal static class PrecisionPage
{
    /// <summary>The figures from the first run cannot be recomputed, because the rules have changed since.</summary>
    private const string BlindRounds = """
        ## Production repositories

        These figures are for whole scans of systems that run in production, without options. The expectations of an SRE were recorded before each round, and a reviewer rated every
        warning. Causes were fixed between the rounds, so only first tries are shown. The target is 80% of the expectations, 70% of the warnings worth acting on, and no false pass.
        **No round has reached it.** The expectations are in `eng/data/rounds/production`, and the ratings in `eng/checks/ecosystem/ratings.csv`.

        | Round | Repositories | Expectations met | Warnings worth acting on | False passes | Main cause of the errors |
        |---|---|---|---|---|---|
        | 1 | altinn-authorization-tmp, fhir-server, get-into-teaching-api, signalco | 29 of 37 (78%) | 5 of 25 (20%) | 0 | Compose files for tests; resilience in a package that was not restored |
        | 2 | embc-ess-mod, OpenMU, prepare-academy-conversions, serval | 26 of 40 (65%) | 7 of 9 (78%) | 0 | the scan of OpenMU was stopped after ten CPU minutes, and counts as 0 of 10 |
        | 3 | fusion-bmt, jasper, notifo, TheCombine | 26 of 39 (67%) | 3 of 12 (25%) | 1 | an API without a known way in; a Compose file for tests; generated chart files |
        | 4 | Insights, MVP-Site, PSP, vh-bookings-api | 28 of 39 (72%) | 4 of 9 (44%) | 0 | OpenShift templates; an admin site rated as the primary service |
        | 5 | FoxIDs, GCGS-Central-Digital-Platform, OpenShock, Universalis | 34 of 39 (87%) | 26 of 62 (42%) | 0 | Terragrunt read with development values; operator tools behind a load balancer |
        | 6 | FilterLists, KISS-frontend, PlatformPlatform | 20 of 28 (71%) | 7 of 12 (58%) | 0 | an Aspire AppHost for developers taken for production; a registered client that is never used |
        | 7 | alvtime, ECC-ECER, sara, stamp, Techinterview | not scored | 3 of 20 (15%); 2 false | not scored | sign-in and captcha calls that a user can repeat; a Compose file for developers |
        | 8 | altinn-events, das-learning, GPITBuyingCatalogue, vh-user-api, wowthing-again | not scored | 4 of 15 (27%); 4 false | not scored | jobs that run again; retries of a message bus; a Compose file for developers |
        | 9 | babylon-gateway, ef-app_backend, hutch-relay, winget-cli-restsource, witsml-explorer | 33 of 45 (73%) | 1 of 13 (8%); 6 false | 0 | an instance count in an unusual property; a pre-production environment; keys that protect no sign-in |

        ## The first screen

        The three greatest risks of each repository were recorded before its scan, and a reviewer rated the first try. The targets are 11 risks, 4 first rows, 70% of the warnings and no false pass.
        **No round has reached the target for warnings.** The risks and verdicts are in `eng/data/rounds/top-risks`.

        | Round | Risks among the first five rows | First row is a top risk | Warnings worth acting on | False passes | Main cause of the other warnings |
        |---|---|---|---|---|---|
        | 7 | 9 of 15 | 4 of 5 | 5 of 21 (24%) | 0 | one `DbContext` reported in ten programs |
        | 8 | 11 of 15 | 4 of 5 | 12 of 28 (43%) | 0 | state that belongs to a WebSocket connection; retries in the caller |
        | 9 | 11 of 15 | 4 of 5 | 2 of 9 (22%) | 0 | a program matched to a Node.js site; a cache and a counter taken for state |

        In rounds 11 to 13, a reader of the source marked every statement of the first screen. These are first tries, and **none reached the targets**.

        | Round | Screens without a false statement | Usable `Fix first` | Top risks on the screen | False passes | Main causes |
        |---|---|---|---|---|---|
        | Target | 4 of 5 | 4 of 5 | 14 of 15 | 0 | |
        | 11 | 1 of 5 | 3 of the 4 shown | 11 of 15 | 0 | WebAssembly pages as routes of their host; a program that a script selects; an unused provider |
        | 12 | 0 of 4 | 0 of the 2 shown | 6 of 12 | 1 | APIs that only jobs call; unrelated machines as entry points; a minor client without retries |
        | 13 | 1 of 5 | 1 of the 2 shown | 12 of 15 | 1 | browser code taken for server code; a function app without its program; routes and a database lost in a branch |

        The fifth repository of round 12 is not counted, because its checkout was incomplete.

        ## Setup and real commits

        These are first tries. The commits are listed in `eng/data/rounds/history`, and were selected by their message and diff.

        | Check | Result | Target | Main causes of the misses |
        |---|---|---|---|
        | Top risks among the first five rows after `spof init` | 12 of 15 | 14 | dependencies that the analysis did not find |
        | Fixes by the owners that resolve a warning | 18 of 36 | 85% | findings that are notes; formats that are not read |
        | Harmful commits that fail the gate | 4 of 11 | 90% | lost retries and lost shared state were only warnings, and now fail |
        | Protection that is removed from real code and gives a new warning | 14 of 40; 26 of 40 in a second set | 36 | a store in another branch or an unused helper; caches without sessions; calls whose failure is handled |
        | Ordinary commits that pass | 189 of 200 | | 10 change the deployment or add a server; 1 only moves code |

        ## Outage reports

        Public outage reports were rebuilt as a small system and its corrected twin, before the tool saw them. A pair counts if a finding names the cause in the first system only.
        The target is 7 of 10 at the first try. **No round has reached it.** The systems were last in commit 4c1880e9.

        | Round | First try | After fixes | Main causes of the misses |
        |---|---|---|---|
        | 1 | 3 of 10 | 9 of 10 | a required synchronous standby; a proxy that resolves a name once; an image that a registry deletes |
        | 2 | 3 of 10 | 10 of 10 | settings that keep a lost instance from being replaced; a timeout that ends a background loop |
        | 3 | 1 of 10 | not attempted | exhausted sockets, threads, memory and disks; poison messages; a missing readiness probe |

        In rounds 2 and 3, one more finding each was right, but its words did not match the recorded pattern. The analysis does not model the exhaustion of resources.

        ## Claims tested on running systems

        [`spof prove`](prove.md) tested the scan on five public systems. Only Skinet had been scanned before, in the ecosystem check. These are first tries. Package versions were updated so that they build.

        | System | Confirmed | Refuted | Observed | Not tested | Cause of the refuted claims |
        |---|---|---|---|---|---|
        | evolutionary-architecture-by-example, chapter 2 | 13 | 0 | 0 | 0 | |
        | dotnet-aspire-workshop, lesson 13, with `--start` | 49 | 6 | 3 | 8 | 4: a route that evicts from the output cache, corrected since; 2: a migration that runs only in Development |
        | Skinet (PostgreSQL, Redis) | 153 | 0 | 1 | 7 | |
        | Skinet, Redis with `--start` | 68 | 8 | 0 | 0 | a singleton that connects on first use; such a startup is now predicted as unknown |
        | Play-Economy, two services (MongoDB, RabbitMQ) | 6 | 0 | 2 | 10 | |
        | url-shortener-app (PostgreSQL, Redis) | 7 | 0 | 1 | 4 | |

        In the last four runs, 14, 7, 20 and 2 further claims got no answer within the default patience. MongoDB.Driver fails only after 30 seconds.

        ## Blind rounds

        The weaknesses in public repositories were labeled before the rules ran on them. Only warnings count. The target is recall 0.80 and
        precision 0.90 (0.85 since round 5) at the first try. **No round reached it.** The labels are in `eng/data/rounds/code-labels`.

        | Round | Repositories | Recall | Precision | Main cause of the misses |
        |---|---|---|---|---|
        | 1 | dev-store, sharebook-backend, Moonglade | 0.36 | 0.80 | third-party addresses, which are Info by design |
        | 2 | Remotely, Carsties, MODiX | 0.36 | 0.90 | connection registries; clients in an agent program |
        | 3 | Skinet, linkdotnet/Blog, tasvideos | 0.64 | 0.90 | contexts whose provider is not restored or is chosen by a setting |
        | 4 | GZCTF, Mango_Microservices, osu-server-spectator | 0.61 | 0.89 | state in a generic store and in hand-written queues of one program |
        | 5 | aptabase, protagonist, AgileConfig, lubelog | 0.71 | 0.86 | resilience that only development enables; database clients without a model |
        | 6 | RevolutionaryWebApp, slskd, SS14.Web, w3champions | 0.73 | 0.65 | state that the events of a package fill, which was not restored; database files |

        Rounds 3 and 4 do not score the hard-coded address of a third party that has no other address. Since round 5, the rules decide by behavior instead of names and types.

        `eng/state-oracle` compares the state warnings with what generated services lose when they run. At the first try, 183 of 200 agreed. The generator has a limited set of
        forms, and the misses were fixed, so later runs only detect regressions.

        Reviewers rated the warnings that this design added in the ecosystem check. The target is 80% worth acting on. **No family reached it.**

        | Family | Rated | Worth acting on | True, but minor | False | Typical minor warning |
        |---|---|---|---|---|---|
        | Endpoints | 23 | 2 | 20 | 1 | the only address of an optional third party; a scan now shows a note |
        | Databases | 11 | 7 | 4 | 0 | a worker that repeats its query anyway |
        | HTTP | 30 | 20 | 7 | 3 | an optional feature |
        | State | 30 | 6 | 16 | 8 | short-lived data in a program that is meant to run as one instance |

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

            This page shows how often the code rules are right. *Precision* is the share of findings that are correct, and *recall* is the share of
            weaknesses that are found. For whole scans, see [Warnings on public repositories](judged-warnings.md).

            <!-- Generated by tests/SpofAnalyzers.Corpus. To update it, run PrecisionPageTests with SPOF_UPDATE=1. -->


            """.ReplaceLineEndings("\n")
        );
        page.Append(BlindRounds.ReplaceLineEndings("\n"));
        AppendPublicExamplesSection(page);
        AppendRulesSection(page, [.. shapes, .. state], real);
        AppendStateSection(page);
        AppendHostsSection(page);
        AppendRealCodeSection(page, real);
        return page.ToString().TrimEnd('\n') + "\n";
    }

    private static void AppendRulesSection(
        StringBuilder page,
        IReadOnlyList<ProgramResult> verdicts,
        IReadOnlyList<RealVerdict> real
    )
    {
        page.Append(
            "\n## Test programs\n\nWe wrote these programs ourselves, so the figures guard against regressions and do not predict results on your code.\n"
                + "They are pairs of a weak and a similar harmless program (`tests/SpofAnalyzers.Corpus/Shapes`), and examples of in-process state.\n"
                + "The last column counts the findings in [project templates](#project-templates) that are worth acting on.\n\n"
                + "| Rule | Found | Missed | False positives | True negatives | Precision | Recall | Templates |\n|---|---|---|---|---|---|---|---|\n"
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
            "\n## Cases from public code\n\nEach rule that warns has at least ten cases, taken from public code where it was likely to warn and rewritten as small programs\n"
                + "(`tests/SpofAnalyzers.Corpus/PublicExamples`). A warning is *expected* if an on-call engineer would want it. Only a rule's own ten cases are a\n"
                + "true first try; its warnings on the cases of other rules were reviewed after the run. 32 expectations were changed later, with the definitions of the four main rules.\n\n"
                + "| Rule | Cases | Expected | False at first try | Missed at first try | False now | Missed now |\n|---|---|---|---|---|---|---|\n"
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

    private static void AppendStateSection(StringBuilder page) =>
        page.Append(
            CultureInfo.InvariantCulture,
            $"\nKnown errors among the state examples: {StateExampleResults.KnownMisses.Count()} missed, and {StateExampleResults.KnownFalseAlarms.Count()} harmless but reported as Info.\n"
        );

    private static void AppendHostsSection(StringBuilder page) =>
        page.Append(
            CultureInfo.InvariantCulture,
            $"Host classification, such as loopback, private or public, is correct for {HostClassificationResults.All.Sum(h => h.Right)} of {HostClassificationResults.All.Sum(h => h.Hosts)} test hosts.\n"
        );

    private static void AppendRealCodeSection(StringBuilder page, IReadOnlyList<RealVerdict> real)
    {
        page.Append(
            "\n## Project templates\n\nThe output of `dotnet new` was analyzed without restored packages, and each finding was reviewed. *True* is worth acting on.\n"
                + "*Acceptable* is correct, but the owner may accept the risk. The reasons are in `tests/SpofAnalyzers.Corpus/RealCode/verdicts.json`.\n\n"
                + "| Source | Rule | True | Acceptable | Debatable | False |\n|---|---|---|---|---|---|\n"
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
        whole == 0 ? "" : (100.0 * part / whole).ToString("0", CultureInfo.InvariantCulture) + "%";
}

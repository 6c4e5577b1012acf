"""Prints the sections of the Markdown report. `results` and `base_results` map each Checkout to its Result."""
import collections
import csv
import dataclasses
import difflib
import io
import itertools

from .findings import compare_findings
from .tables import RATINGS

CHANGE_KINDS = ("added", "removed", "changed")


def print_summary(base_results, results):
    """Prints the number of scans, and a row for each one that failed or whose first screen breaks a rule."""
    print("# Ecosystem check\n")
    print(f"{sum(not result.failure for result in results.values())} of {len(results)} scans have a result.\n")
    failures = [
        [checkout.label, build, result.failure]
        for build, build_results in (("base", base_results), ("new", results))
        for checkout, result in build_results.items()
        if result.failure
    ]
    _print_table(["Repository", "Build", "Failure"], failures)
    if failures:
        print("To repeat these scans, add --retry. To see their output, add --screens.\n")
    violations = [[checkout.label, violation] for checkout, result in results.items() for violation in result.violations]
    _print_table(["Repository", "Broken rule of the first screen"], violations)


def print_base_comparison(base_results, results, ratings):
    """Prints how the results differ from those of the base build."""
    pairs = [(checkout.label, base_results[checkout], result) for checkout, result in results.items()]
    _print_comparison("Compared with the base build", pairs, ratings)


def print_restore_comparison(results, ratings):
    """Prints how the results of restored checkouts, if there are any, differ from those without packages."""
    pairs = [
        (checkout.repository.name, results[dataclasses.replace(checkout, is_restored=False)], result)
        for checkout, result in results.items()
        if checkout.is_restored
    ]
    if pairs:
        _print_comparison("Effect of restoring packages", pairs, ratings)


def print_ratings(rule_ids, results, ratings):
    """Prints the count and precision of each rule, and the unrated warnings. Restored checkouts are not counted again."""
    scanned = {
        checkout.repository.name: result for checkout, result in results.items() if not checkout.is_restored and not result.failure
    }
    findings = [finding for result in scanned.values() for finding in result.findings]
    found_rules = sorted({finding.rule for finding in findings})

    print("## Rules\n")
    rows = [[rule, *_count_findings([finding for finding in findings if finding.rule == rule], ratings)] for rule in found_rules]
    rows.append(["All", *_count_findings(findings, ratings)])
    _print_table(["Rule", "Repositories", "Notes", "Warnings", "Act", "Minor", "False", "Unrated", "Precision"], rows)
    silent_rules = [rule for rule in rule_ids if rule not in found_rules]
    print(f"Rules without a finding ({len(silent_rules)} of {len(rule_ids)}): {', '.join(silent_rules)}\n")
    verdicts = collections.Counter(verdict for result in scanned.values() for verdict in result.verdicts)
    _print_table(["Verdict of the call graph", "Findings about clients"], verdicts.most_common())

    messages = {finding.rating_key: finding.message for finding in findings if finding.is_warning}
    _print_csv("Unrated warnings", [[*key, "?", message] for key, message in messages.items() if key not in ratings])
    lost = [key for key, rating in ratings.items() if rating == "act" and key[0] in scanned and key not in messages]
    _print_csv("Rated as worth acting on, but not reported there as a warning", lost)


def print_fixes(counts):
    """Prints how many errors and warnings get an edit. `counts` maps each Checkout to its FixCount, or to None after a failure."""
    if not counts:
        return
    known = [count for count in counts.values() if count]
    findings, edited, safe = (sum(count[column] for count in known) for column in range(3))
    print("## Edits in production repositories\n")
    print(f"Of {findings} errors and warnings, {edited} get an edit ({_format_ratio(edited, findings)}), ", end="")
    print(f"and {safe} a safe one ({_format_ratio(safe, findings)}).\n")
    rows = [[checkout.label, *(count or ["no result", "?", "?"])] for checkout, count in counts.items()]
    _print_table(["Repository", "Errors and warnings", "With an edit", "With a safe edit"], rows)


def print_scans(base_results, results):
    """Prints the outcome and cost of each scan, with the value of the base build where that differs."""
    print("## Scans\n")
    rows = []
    for checkout, result in results.items():
        values = zip(_describe_scan(base_results.get(checkout, result)), _describe_scan(result))
        rows.append([checkout.label, *(new if old == new else f"{old} → {new}" for old, new in values), result.remarks])
    _print_table(["Repository", "Outcome", "Warnings", "Coverage", "Missing packages", "CPU s", "Peak MB", "Remarks"], rows)


def print_screens(results):
    """Prints the first screen of each scan."""
    print("## First screens\n")
    for checkout, result in results.items():
        print(f"### {checkout.label}\n")
        _print_block("text", (result.screen or result.failure).splitlines())


def print_trials(title, trials):
    """Prints how many trials follow a law, and the first violation of each kind for the others."""
    failed = [trial for trial in trials if trial.violations]
    all_clears = sum(any(violation.is_all_clear for violation in trial.violations) for trial in failed)
    print(f"# {title}\n")
    print(f"{len(trials) - len(failed)} of {len(trials)} trials follow the law. Trials with a false all-clear: {all_clears}.\n")
    counts, failures = (collections.Counter(trial.change.kind for trial in group) for group in (trials, failed))
    _print_table(["Change", "Trials", "Failed"], [[kind, count, failures[kind]] for kind, count in sorted(counts.items())])
    rows = []
    for trial in failed:
        for kind, violations in itertools.groupby(trial.violations, lambda violation: violation.kind):
            subjects = [violation.subject for violation in violations]
            rows.append([trial.system, f"{trial.change.kind} {trial.change.name}", kind, len(subjects), subjects[0]])
    _print_table(["System", "Change", "Claim", "Count", "Example"], sorted(rows))


def _print_comparison(title, all_pairs, ratings):
    print(f"## {title}\n")
    pairs = [(label, old, new) for label, old, new in all_pairs if not old.failure and not new.failure]
    print(f"{len(pairs)} of {len(all_pairs)} pairs of scans could be compared.\n")
    if not pairs:
        return

    changes = {label: compare_findings(old.warnings, new.warnings) for label, old, new in pairs}
    _print_totals(pairs, [change for repository_changes in changes.values() for change in repository_changes])
    for label, old, new in pairs:
        if changes[label] or old.screen != new.screen:
            print(f"### {label}\n")
            _print_block("diff", [line for change in changes[label] for line in _describe_change(change, ratings)])
        if old.screen != new.screen:
            lines = difflib.ndiff(old.screen.splitlines(), new.screen.splitlines())
            _print_block("diff", [line for line in lines if not line.startswith("?")])


def _print_totals(pairs, changes):
    totals = collections.Counter(change.kind for change in changes)
    warning_count = sum(len(old.warnings) for _, old, _ in pairs)
    print(f"- Warnings: {', '.join(f'{totals[kind]} {kind}' for kind in CHANGE_KINDS)}, of {warning_count} before")
    print(f"- Changed first screens: {sum(old.screen != new.screen for _, old, new in pairs)}")
    print(f"- Changed outcomes: {sum(old.outcome != new.outcome for _, old, new in pairs)}")
    different = [label for label, old, new in pairs if old.document_hash != new.document_hash]
    print(f"- JSON results with any difference: {', '.join(different) or 'none'}")
    for title, field in (("CPU seconds", "cpu_seconds"), ("Sum of peak memory in MB", "peak_megabytes")):
        before = sum(getattr(old, field) for _, old, _ in pairs)
        after = sum(getattr(new, field) for _, _, new in pairs)
        print(f"- {title}: {before:.0f} → {after:.0f} (ratio {_format_ratio(after, before)})")
    print()
    counts = collections.Counter((change.rule, change.kind) for change in changes)
    rules = sorted({change.rule for change in changes})
    _print_table(["Rule", "Added", "Removed", "Changed"], [[rule, *(counts[rule, kind] for kind in CHANGE_KINDS)] for rule in rules])


def _describe_change(change, ratings):
    is_fix_changed = change.kind == "changed" and change.before.fix != change.after.fix
    for sign, finding in (("-", change.before), ("+", change.after)):
        if finding:
            rating = ratings.get(finding.rating_key, "unrated")
            fix = f" Fix: {finding.fix}" if is_fix_changed else ""
            yield f"{sign} {finding.level} {finding.rule} {finding.location} {finding.component} [{rating}]: {finding.message}{fix}"


def _describe_scan(result):
    if result.failure:
        return ["no result", "?", "?", "?", "?", "?"]
    return [
        result.outcome,
        len(result.warnings),
        "-" if result.coverage is None else f"{result.coverage:.1%}",
        result.missing_packages,
        f"{result.cpu_seconds:.1f}",
        f"{result.peak_megabytes:.0f}",
    ]


def _count_findings(findings, ratings):
    warnings = [finding for finding in findings if finding.is_warning]
    counts = collections.Counter(ratings.get(warning.rating_key) for warning in warnings)
    return [
        len({finding.repository for finding in findings}),
        len(findings) - len(warnings),
        len(warnings),
        *(counts[rating] for rating in RATINGS),
        counts[None],
        _format_ratio(counts["act"], len(warnings) - counts[None]),
    ]


def _format_ratio(part, whole):
    return f"{part / whole:.2f}" if whole else "-"


def _print_table(header, rows):
    if rows:
        for row in [header, ["---"] * len(header), *rows]:
            print("| " + " | ".join(str(cell).replace("|", "\\|") for cell in row) + " |")
        print()


def _print_csv(title, rows):
    if rows:
        print(f"## {title} ({len(rows)})\n")
        text = io.StringIO()
        csv.writer(text).writerows(rows)
        _print_block("csv", text.getvalue().splitlines())


def _print_block(language, lines):
    if lines:
        print("\n".join([f"````{language}", *lines, "````\n"]))

using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.Json.Nodes;
using Spof.Analysis;
using Spof.Analysis.Acceptances;
using Spof.Files;
using Spof.Tool.Output;
using Spof.Tool.Risks;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof risk</c> command, which accepts, lists, renews and prunes accepted risks.</summary>
internal static class RiskCommand
{
    /// <summary>A placeholder position for values that come from the command line instead of a file.</summary>
    private static readonly SourcePosition NoPosition = new(Path: "", Line: 1);

    public static Command Create(TextWriter stdout, TextWriter stderr) =>
        new("risk", "Accept a risk until an expiry date, and manage accepted risks")
        {
            CreateAcceptCommand(stdout, stderr),
            CreateListCommand(stdout, stderr),
            CreateRenewCommand(stdout, stderr),
            CreatePruneCommand(stdout, stderr),
        };

    private static Argument<string> CreateFindingArgument() =>
        new("finding") { Description = "A component name such as orders-db, or 8 or more characters of a fingerprint." };

    private static Option<string> CreateUntilOption() =>
        new("--until")
        {
            HelpName = "date",
            Required = true,
            Description = "The expiry date, such as 2027-03-31, or a period from today, such as 90d or 6w. At most 365 days.",
        };

    private static Command CreateAcceptCommand(TextWriter stdout, TextWriter stderr)
    {
        var (source, id, until) = (new AssessmentSource(), CreateFindingArgument(), CreateUntilOption());
        var owner = new Option<string>("--owner") { Required = true, Description = "The person or team that owns the risk." };
        var reason = new Option<string>("--reason") { Required = true, Description = "Why the risk is accepted." };
        var ticket = new Option<string?>("--ticket") { Description = "The ticket that tracks the fix." };
        var entryPoints = new Option<string[]>("--entry-point")
        {
            HelpName = "name",
            Description = "Accept the risk only while it affects no other entry points than these. Repeatable.",
        };
        var where = new Option<string>("--where")
        {
            Description = "Write the acceptance to .spof/risks.yml (file) or as a comment in the manifest (inline).",
            DefaultValueFactory = _ => "file",
        }.AcceptOnlyFromAmong("file", "inline");
        var dryRun = new Option<bool>("--dry-run", "-n") { Description = "Show the change without writing it." };
        var since = new Option<string?>("--since")
        {
            HelpName = "ref|file",
            Description = "Also find the findings about the change since this base, as in 'spof scan'.",
        };
        var command = new Command("accept", "Accept the risk of one finding")
        {
            id,
            owner,
            reason,
            until,
            ticket,
            entryPoints,
            where,
            dryRun,
            since,
        };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = parsed.GetValue(dryRun)
                ? null
                : await source.Scan.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = source.CreateScanRequest(parsed);
            var isInline = parsed.GetValue(where) == "inline";
            var scope = parsed.GetValue(entryPoints) ?? [];
            var expiryDate = ParseExpiryDate(parsed.GetValue(until)!, request);
            var assessment = parsed.GetValue(since) is { } baseName
                ? await source.CompareAsync(parsed, baseName, stderr, cancellationToken)
                : await source.LoadAsync(parsed, stderr, cancellationToken);
            var findings = SelectFindings(assessment, parsed.GetValue(id)!, source.GetFollowUpCommands(parsed));
            var finding = findings[0];
            var isMerged = !assessment.System.Repositories.IsEmpty;
            if (isMerged && isInline)
            {
                throw new UserError("An inline comment applies to one repository, not to a merged system. Omit --where.");
            }

            if (finding.Acceptance is { } earlier)
            {
                throw new UserError(
                    $"{earlier.Owner} has already accepted this risk until {earlier.Until:O} ({earlier.At}). Run 'spof risk renew' to change the expiry date."
                );
            }

            var acceptance = new DeclaredAcceptance(
                GetRequiredText(owner),
                GetRequiredText(reason),
                Until: $"{expiryDate:O}",
                NoPosition
            )
            {
                Ticket = parsed.GetValue(ticket),
            };
            if (isInline && finding.Rule.Subject == RuleSubject.Change)
            {
                throw new UserError("A finding about a change is accepted in .spof/risks.yml. Omit --where.");
            }

            if (isInline && scope.Length > 0)
            {
                throw new UserError(
                    "An inline comment accepts the risk for all entry points. Omit --where to use --entry-point."
                );
            }

            var entries = findings.ConvertAll(each => RiskEdits.FormatRisksFileEntry(each, acceptance, scope));
            var addedText = isInline ? RiskEdits.FormatInlineComment(finding, acceptance) : string.Concat(entries);
            var searchRoot = isMerged ? request.Folder : request.Root;
            var file = isInline
                ? Path.GetFullPath(finding.PrimaryEvidence!.At.Path, request.Folder)
                : RisksFile.Locate(parsed.GetValue(source.Scan.ConfigOption), request.Folder, searchRoot);
            if (!parsed.GetValue(dryRun))
            {
                var failureReason =
                    scope.Length > 0
                        ? "The finding also affects entry points that --entry-point does not name."
                        : "A scan would not match the acceptance to this finding.";
                await EditFileWithRollbackAsync(
                    request.Root,
                    file,
                    text =>
                        isInline
                            ? LineEdits.Insert(text, finding.PrimaryEvidence!.At.Line, addedText)
                            : entries.Aggregate(text, RiskEdits.AddEntry),
                    async () => (await ReassessAsync()).Findings.Any(f => f.Fingerprint == finding.Fingerprint && f.IsAccepted),
                    failureReason
                );
            }

            var (displayPath, isWritten) = (RepositoryFile.GetDisplayPath(file), !parsed.GetValue(dryRun));
            if (source.Output.IsJson(parsed))
            {
                JsonReports.Write(
                    stdout,
                    new()
                    {
                        ["fingerprint"] = finding.Fingerprint,
                        ["until"] = $"{expiryDate:O}",
                        ["file"] = displayPath,
                        ["text"] = addedText,
                        ["isWritten"] = isWritten,
                    }
                );
            }
            else
            {
                var verb = isWritten ? "Added" : "Would add";
                stdout.WriteLine($"{verb} to {displayPath}:\n{addedText.TrimEnd()}");
            }

            return (int)ExitCode.Passed;

            async Task<Assessment> ReassessAsync()
            {
                if (isMerged)
                {
                    var risks = RisksFile.Load(
                        parsed.GetValue(source.Scan.ConfigOption),
                        request.Folder,
                        request.Folder,
                        request.Today
                    );
                    return SystemAnalyzer.ApplyRepositorySettings(assessment, [], risks, request.Today);
                }

                // Findings about a change exist only in the stored comparison, so a new scan would not report them.
                var updatedRequest = source.CreateScanRequest(parsed);
                return finding.Rule.Subject == RuleSubject.Change
                    ? SystemAnalyzer.ApplySettings(
                        assessment,
                        updatedRequest.Settings,
                        updatedRequest.Risks,
                        updatedRequest.Today
                    )
                    : await ScanPipeline.RunAsync(updatedRequest, null, cancellationToken);
            }

            string GetRequiredText(Option<string> option) =>
                parsed.GetValue(option)!.Trim() is { Length: > 0 } text
                    ? text
                    : throw new UserError($"{option.Name} must not be empty.");
        });
        return command;
    }

    private static Command CreateListCommand(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource(new FormatOptions(FormatOptions.Text, FormatOptions.Json, "md", "csv"));
        var expiring = new Option<int?>("--expiring")
        {
            HelpName = "days",
            Description = "List only acceptances that have expired or expire within this period, such as 30 or 30d.",
            CustomParser = ParseDays,
        };
        var owner = new Option<string?>("--owner") { Description = "List only the risks of this owner." };
        var command = new Command("list", "List the accepted risks by expiry date") { expiring, owner };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var today = source.Scan.GetScanDate(parsed);
            var findings = (await source.LoadAsync(parsed, stderr, cancellationToken))
                .Findings.Where(f => parsed.GetValue(owner) is not { } name || f.Acceptance?.Owner == name)
                .Where(f => parsed.GetValue(expiring) is not { } days || f.Acceptance?.Until.DayNumber - today.DayNumber <= days);
            switch (source.Output.GetFormat(parsed))
            {
                case FormatOptions.Json:
                    FindingJson.WriteRisks(stdout, findings);
                    break;
                case "md":
                    new AcceptedRiskList(findings).WriteMarkdown(stdout);
                    break;
                case "csv":
                    new AcceptedRiskList(findings).WriteCsv(stdout);
                    break;
                default:
                    new AcceptedRiskList(findings).WriteText(stdout);
                    break;
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }

    private static Command CreateRenewCommand(TextWriter stdout, TextWriter stderr)
    {
        var (source, id, until) = (new AssessmentSource(), CreateFindingArgument(), CreateUntilOption());
        var command = new Command("renew", "Change the expiry date of an accepted risk") { id, until };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = await source.Scan.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = source.CreateScanRequest(parsed);
            var expiryDate = ParseExpiryDate(parsed.GetValue(until)!, request);
            var found = FindingSearch.Find(
                await source.LoadAsync(parsed, stderr, cancellationToken),
                parsed.GetValue(id)!,
                source.GetFollowUpCommands(parsed)
            );
            var acceptedFindings = Array.FindAll(found, f => f.Acceptance is not null);
            if (acceptedFindings.Length == 0)
            {
                throw new UserError("This risk is not accepted. Run 'spof risk accept' first.");
            }

            var acceptance = SelectSingleFinding(acceptedFindings, parsed.GetValue(id)!).Acceptance!;
            var file = Path.GetFullPath(acceptance.At.Path, request.Folder);
            RepositoryFile.Write(
                request.Root,
                file,
                RiskEdits.ReplaceExpiryDate(RepositoryFile.Read(request.Root, file), acceptance, expiryDate)
            );
            var displayPath = RepositoryFile.GetDisplayPath(file);
            if (source.Output.IsJson(parsed))
            {
                JsonReports.Write(
                    stdout,
                    new()
                    {
                        ["file"] = displayPath,
                        ["line"] = acceptance.At.Line,
                        ["until"] = $"{expiryDate:O}",
                    }
                );
            }
            else
            {
                stdout.WriteLine($"{displayPath}:{acceptance.At.Line}: expires on {expiryDate:O}");
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }

    private static Command CreatePruneCommand(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var command = new Command("prune", "Remove the acceptances of resolved findings");
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = await source.Scan.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = source.CreateScanRequest(parsed);
            var config = parsed.GetValue(source.Scan.ConfigOption);
            var risksFile = RisksFile.Locate(config, request.Folder, request.Root);
            var scopeFile = File.Exists(risksFile) ? risksFile : SettingsFile.Locate(config, request.Folder, request.Root);
            var assessment = await source.LoadCompleteAsync(parsed, request, scopeFile, stderr, cancellationToken);

            // Remove the entries from the bottom up, so that the line numbers of the remaining ones stay valid.
            var unmatched = await source
                .CreateScope(parsed, request)
                .FindStaleAcceptancesAsync(assessment.System, cancellationToken);
            SettingRemark[] stale = [.. unmatched.OrderByDescending(r => r.At)];
            if (
                stale.Length > 0
                && assessment.System.Gaps.Any(gap => gap is { Subject: GapSubject.Packages, Kind: not GapKind.Note })
            )
            {
                throw new UserError("Nothing was removed, because missing packages can hide findings. Run: dotnet restore");
            }

            var files = new PendingFiles(request.Root);
            var edits = new List<(string File, int Line, bool IsRemoved)>();
            foreach (var position in stale.Select(remark => remark.At))
            {
                var file = Path.GetFullPath(position.Path, request.Folder);
                var remainingText = RiskEdits.RemoveAcceptance(files.Read(file), position.Line, file == risksFile);
                if (remainingText is not null)
                {
                    files.Set(file, remainingText);
                }

                edits.Add((RepositoryFile.GetDisplayPath(file), position.Line, remainingText is not null));
            }

            files.Write();
            if (source.Output.IsJson(parsed))
            {
                var rows = edits.ToJsonArray(edit => new JsonObject
                {
                    ["file"] = edit.File,
                    ["line"] = edit.Line,
                    ["isRemoved"] = edit.IsRemoved,
                });
                JsonReports.Write(stdout, new() { ["stale"] = rows });
                return (int)ExitCode.Passed;
            }

            foreach (var (file, line, isRemoved) in edits)
            {
                var outcome = isRemoved ? "removed" : "stale, but it shares its line with other text. Remove it by hand.";
                stdout.WriteLine($"{file}:{line}: {outcome}");
            }

            stdout.Write(stale.Length == 0 ? "No acceptance is stale." + stdout.NewLine : "");
            return (int)ExitCode.Passed;
        });
        return command;
    }

    private static int? ParseDays(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        var days = DateArgumentParser.ParseDays(text) ?? DateArgumentParser.ParseDays(text + "d");
        if (days is null)
        {
            result.AddError("--expiring must be a number of days, such as 30 or 30d.");
        }

        return days;
    }

    private static DateOnly ParseExpiryDate(string text, ScanRequest request)
    {
        var day = DateArgumentParser.Parse("--until", text, request.Today);
        if (day < request.Today)
        {
            throw new UserError($"--until: {day:O} is in the past.");
        }

        try
        {
            return RiskEntry.ParseExpiryDate($"{day:O}", NoPosition, request.Today);
        }
        catch (SettingsException problem)
        {
            throw new UserError($"The expiry date {day:O} is invalid: {problem.Problem}.");
        }
    }

    /// <summary>Selects the one finding that a name refers to, or throws if the name is ambiguous.</summary>
    /// <remarks>
    /// Findings about a component of that name are preferred to findings that affect an entry point of that name. Warnings and
    /// errors are preferred to notes.
    /// </remarks>
    /// <summary>Returns the finding that a name selects. The ID of their rule selects all that make a change inconclusive.</summary>
    private static List<Finding> SelectFindings(Assessment assessment, string name, FollowUpCommands commands) =>
        assessment.UnacceptedFindings.Where(f => f.RuleId == Shared.RuleIds.ChangeAddsUnknown && f.RuleId == name).ToList()
            is [_, ..] all
            ? all
            : [SelectSingleFinding(FindingSearch.Find(assessment, name, commands), name)];

    private static Finding SelectSingleFinding(Finding[] found, string name)
    {
        // The acceptance of a finding covers its parts.
        var wholes = found.Where(f => !found.Any(other => f.PartOf?.Contains(other.Fingerprint) == true));
        var findingsByPreference = wholes.GroupBy(f => (f.NodeName == name, f.Level >= FindingLevel.Warning));
        var preferred = findingsByPreference.MaxBy(group => group.Key)!.ToArray();
        if (preferred is [var only])
        {
            return only;
        }

        var choices = preferred.Take(8).Select(f => $"{f.Fingerprint[..8]} ({f.RuleId} {f.NodeName})");
        throw new UserError(
            $"'{name}' matches {preferred.Length} findings. Use one of these fingerprints: {string.Join(", ", choices)}"
        );
    }

    /// <summary>Edits a file and restores its previous content unless <paramref name="verifyAsync"/> returns true.</summary>
    private static async Task EditFileWithRollbackAsync(
        string root,
        string file,
        Func<string, string> edit,
        Func<Task<bool>> verifyAsync,
        string failureReason
    )
    {
        var existed = File.Exists(file);
        var before = RepositoryFile.Read(root, file);
        var isKept = false;
        var editedText = edit(before);
        using var undo = new ExitCleanup(Undo);
        RepositoryFile.Write(root, file, editedText);
        if (!await verifyAsync())
        {
            throw new UserError($"Nothing was written. {failureReason}");
        }

        isKept = true;

        // Does not restore a file that an editor has saved in the meantime.
        void Undo()
        {
            if (isKept || RepositoryFile.Read(root, file) != editedText)
            {
                return;
            }

            if (existed)
            {
                RepositoryFile.Write(root, file, before);
            }
            else
            {
                File.Delete(file);
            }
        }
    }
}

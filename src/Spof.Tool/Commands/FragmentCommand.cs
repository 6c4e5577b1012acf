using System.CommandLine;
using Spof.Model.Json;
using Spof.Tool.Fleets;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof fragment</c>, which scans one repository for a later <c>spof merge</c>.</summary>
internal static class FragmentCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var options = new ScanOptions();
        var output = new Option<string?>("--output", "-o")
        {
            HelpName = "file",
            Description = $"The file to write. Default: NAME{FragmentFile.Extension}.",
        };
        var name = new Option<string?>("--name")
        {
            HelpName = "name",
            Description = "The name of the repository in the merged system. Default: the name of the scanned folder.",
        };
        var command = new Command("fragment", "Write what one repository provides and requires, for 'spof merge'")
        {
            output,
            name,
        };
        options.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var request = options.CreateRequest(parsed);
                var repository = parsed.GetValue(name) ?? Path.GetFileName(request.Folder);
                if (!FragmentHeader.IsValidRepositoryName(repository))
                {
                    throw new UserError(
                        $"'{repository}' is not a valid repository name. Set --name to a name with only letters, digits, '.', '-', '_' and '/'."
                    );
                }

                var resultAffectingOptions = options
                    .CreateFollowUpCommands(parsed, null)
                    .Options.Where(o => o.Name != options.RootOption.Name)
                    .SelectMany(o => new[] { o.Name, o.Value ?? "" });
                StoredFragment fragment;
                using (var progress = new ProgressLine(stderr, enabled: !options.IsSilent(parsed)).Start())
                {
                    fragment = await TimeoutRunner.RunAsync(
                        parsed.GetValue(options.TimeoutOption),
                        timeoutToken =>
                            FragmentScan.RunAsync(request, repository, resultAffectingOptions, progress, timeoutToken),
                        cancellationToken
                    );
                }

                var file = parsed.GetValue(output) ?? repository.Replace('/', '-') + FragmentFile.Extension;
                if (file == OutputTarget.Stdout)
                {
                    throw new UserError("A fragment is binary and cannot go to stdout. Give a file name.");
                }

                OutputFile.Write(CommandLinePath.Validate(file, request.Root), stream => FragmentFile.Write(stream, [fragment]));
                if (options.Output.IsJson(parsed))
                {
                    JsonReports.Write(
                        stdout,
                        new()
                        {
                            ["repository"] = repository,
                            ["file"] = file,
                            ["provides"] = fragment.Head.Provides.Length,
                            ["needs"] = fragment.Head.Needs.Length,
                        }
                    );
                }
                else if (!options.IsSilent(parsed))
                {
                    await stderr.WriteLineAsync(
                        $"spof: {repository} provides {FormatNameCount(fragment.Head.Provides)} and requires {FormatNameCount(fragment.Head.Needs)}: {SafeText.MakeSafe(file)}"
                    );
                }
            }
        );
        return command;

        static string FormatNameCount(IReadOnlyCollection<SharedNameKey> names) =>
            names.Count == 1 ? "1 name" : $"{names.Count} names";
    }
}

using System.CommandLine;
using Spof.Linking;

namespace Spof.Tool.Commands;

/// <summary><c>spof routes</c>: what starts work in the programs, and what each of it needs.</summary>
internal static class RoutesCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var program = new Argument<string?>("program")
        {
            Description = "Show only this program.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var source = new AssessmentSource(new FormatOptions(FormatOptions.Text, FormatOptions.Json, "csv"), program);
        var command = new Command("routes", "List the dependencies of each route, consumer and job") { program };
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var projects = ConfiguredPrograms.DecideByFiles(
                (await source.LoadAsync(parsed, stderr, cancellationToken)).System.Projects,
                environment: null
            );
            var wanted = source.Scan.Input.GetNames(parsed).FirstOrDefault();
            var rows = EntryRow.RowsOf(projects, wanted);
            if (rows.IsEmpty)
            {
                var known = projects.Where(p => !p.Entries.IsEmpty).Select(p => p.AssemblyName).ToArray();
                var problem =
                    known.Length == 0
                        ? "No program with routes, consumers or jobs was found."
                        : $"No program named '{wanted}' has routes, consumers or jobs. Programs that do: {string.Join(", ", known)}.";
                throw new UserError(problem + PathOptions.SuggestFolder(source.Scan.Input.GetNames(parsed)));
            }

            switch (source.Output.GetFormat(parsed))
            {
                case "csv":
                    EntryCsv.Write(stdout, rows);
                    break;
                case FormatOptions.Json:
                    stdout.WriteLine(EntryJson.Text(rows));
                    break;
                default:
                    EntryTable.Write(stdout, rows);
                    break;
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}

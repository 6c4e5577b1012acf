using System.CommandLine;
using Spof.Linking;

namespace Spof.Tool.Commands;

/// <summary><c>spof routes</c>: what starts work in the programs, and what each of it needs.</summary>
internal static class RoutesCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var program = new Argument<string?>("program")
        {
            Description = "Name of the only program to show.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var format = new Option<string>("--format")
        {
            Description = "What stdout carries: text (default), csv or json.",
            DefaultValueFactory = _ => "text",
        };
        format.AcceptOnlyFromAmong("text", "csv", "json");
        var command = new Command("routes", "Which route, consumer or job needs what") { program, format };
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var projects = ConfiguredPrograms.DecideByFiles(
                (await source.LoadAsync(parsed, stderr, cancellationToken)).System.Projects,
                environment: null
            );
            var wanted = parsed.GetValue(program);
            var rows = EntryRow.RowsOf(projects, wanted);
            if (rows.IsEmpty)
            {
                var known = projects.Where(p => !p.Entries.IsEmpty).Select(p => p.AssemblyName).ToArray();
                throw new UserError(
                    known.Length == 0
                        ? "no program was found that has routes, consumers or jobs"
                        : $"no program '{wanted}' has routes, consumers or jobs; there are {string.Join(", ", known)}"
                );
            }

            switch (parsed.GetValue(format))
            {
                case "csv":
                    EntryCsv.Write(stdout, rows);
                    break;
                case "json":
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

using System.CommandLine;
using Spof.Linking;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof routes</c> command, which lists the dependencies of each route, consumer and job.</summary>
internal static class RoutesCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var serviceArgument = new Argument<string?>("service")
        {
            Description = "Show only this service or program.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var source = new AssessmentSource(new FormatOptions(FormatOptions.Text, FormatOptions.Json, "csv"), serviceArgument);
        var command = new Command("routes", "List the dependencies of each route, consumer and job") { serviceArgument };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var system = (await source.LoadAsync(parsed, stderr, cancellationToken)).System;
            var projects = ConfiguredPrograms.GetAll(system);
            var requestedName = source.Scan.Input.GetNames(parsed).FirstOrDefault();
            var report = new RoutesReport(system, EntryDependencyRow.FromProjects(projects), requestedName);
            RoutesReport.WriteWarnings(stderr, system);
            if (report.IsEmpty)
            {
                var services = system
                    .AnalyzedTargets.SelectMany(target => new ServiceMap(target).Services)
                    .Select(service => service.Name);
                var programs = projects.Where(p => !p.Entries.IsEmpty).Select(p => p.AssemblyName);
                string[] availableNames = [.. services.Union(programs)];
                var problem =
                    availableNames.Length == 0
                        ? "No program with routes, consumers or jobs was found."
                        : $"No service or program is named '{requestedName}'. The names are {Phrases.FormatList(availableNames, maxShown: 20)}.";
                throw new UserError(problem + PathOptions.SuggestFolder(source.Scan.Input.GetNames(parsed)));
            }

            switch (source.Output.GetFormat(parsed))
            {
                case "csv":
                    EntryDependencyCsv.Write(stdout, report.Calls);
                    break;
                case FormatOptions.Json:
                    report.WriteJson(stdout);
                    break;
                default:
                    report.WriteText(stdout, source.Output.GetTerminalStyle(parsed));
                    break;
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}

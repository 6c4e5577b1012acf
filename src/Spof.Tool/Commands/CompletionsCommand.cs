using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof completions</c>, which prints a tab completion script for a shell.</summary>
internal static class CompletionsCommand
{
    public static Command Create(TextWriter stdout)
    {
        var shell = new Argument<string>("shell") { Description = "Your shell." }.AcceptOnlyFromAmong(
            "bash",
            "zsh",
            "fish",
            "pwsh"
        );
        var command = new Command("completions", "Print a shell completion script") { shell };
        command.SetAction(parsed =>
        {
            var shellName = parsed.GetValue(shell);
            var extension = shellName == "pwsh" ? "ps1" : shellName;
            stdout.Write(Templates.Read("completions/spof." + extension));
        });
        return command;
    }
}

using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary><c>spof completions</c>: a script by which a shell asks the command line what may follow.</summary>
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
            stdout.Write(Templates.Read("completions/spof." + (parsed.GetValue(shell) is var name and not "pwsh" ? name : "ps1")))
        );
        return command;
    }
}

using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof rules</c> command, which lists all rules.</summary>
internal static class RulesCommand
{
    public static Command Create(TextWriter stdout)
    {
        var format = new FormatOptions();
        var command = new Command("rules", "List the rules");
        Array.ForEach(format.All, command.Options.Add);
        command.SetAction(parsed =>
        {
            if (format.IsJson(parsed))
            {
                RuleJson.WriteList(stdout, RuleBook.All);
            }
            else
            {
                RuleList.Write(stdout, RuleBook.All, format.GetTerminalStyle(parsed));
            }
        });
        return command;
    }
}

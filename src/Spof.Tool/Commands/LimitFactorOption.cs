using System.CommandLine;
using System.Globalization;

namespace Spof.Tool.Commands;

/// <summary>
/// Defines the option <c>--limit-factor</c>. It has no counterpart in <c>spof.yml</c>, because scanned files must not raise their
/// own limits.
/// </summary>
internal static class LimitFactorOption
{
    private const string NoLimitValue = "none";

    public static Option<string?> Create()
    {
        var option = new Option<string?>("--limit-factor")
        {
            HelpName = "factor",
            Description =
                $"Multiply the scan's limits on steps, CPU time and memory by this factor. '{NoLimitValue}' removes them.",
        };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [var written] && Parse(written.Value) is null)
            {
                result.AddError($"{option.Name} must be a positive number or '{NoLimitValue}'.");
            }
        });
        return option;
    }

    /// <summary>Returns the factor that the command line sets, or 1.</summary>
    public static double GetFactor(ParseResult parsed, Option<string?> option) => Parse(parsed.GetValue(option)) ?? 1;

    private static double? Parse(string? text)
    {
        if (text == NoLimitValue)
        {
            return double.PositiveInfinity;
        }

        var isNumber = double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var factor);
        return isNumber && factor > 0 ? factor : null;
    }
}

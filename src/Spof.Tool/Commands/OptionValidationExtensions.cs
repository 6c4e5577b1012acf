using System.CommandLine;
using System.Globalization;

namespace Spof.Tool.Commands;

/// <summary>Adds range validation to numeric options.</summary>
internal static class OptionValidationExtensions
{
    /// <summary>Reports a command-line error unless the value is a number of at least <paramref name="minimum"/>.</summary>
    public static void RequireAtLeast<T>(this Option<T> option, int minimum) =>
        option.Validators.Add(result =>
        {
            if (result.Tokens is not [var token])
            {
                return;
            }

            var isNumber = double.TryParse(
                token.Value,
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var number
            );
            var isValid = isNumber && number >= minimum;
            if (!isValid)
            {
                result.AddError($"{option.Name} must be a number of at least {minimum}.");
            }
        });
}

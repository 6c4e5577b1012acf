using System.CommandLine;
using System.Globalization;

namespace Spof.Tool.Commands;

/// <summary>Least values of options.</summary>
internal static class OptionBounds
{
    /// <summary>Makes anything but a number from <paramref name="least"/> on an error of the command line.</summary>
    public static void AtLeast<T>(this Option<T> option, int least) =>
        option.Validators.Add(result =>
        {
            if (
                result.Tokens is [var written]
                && !(
                    double.TryParse(written.Value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
                    && number >= least
                )
            )
            {
                result.AddError($"{option.Name} must be a number of at least {least}.");
            }
        });
}

using System.Globalization;

namespace Spof.Reporting;

/// <summary>A sentence about the outcome of tests.</summary>
/// <param name="Text">The text.</param>
/// <param name="Fault">The fault that it states; null if it states none.</param>
internal sealed record ProofSentence(string Text, ProofFault? Fault = null)
{
    /// <summary>True if it states something that fails the run.</summary>
    public bool IsFailure => Fault is { Acceptance: null };

    /// <summary>Returns the text, with the acceptance of its fault.</summary>
    public string Format() =>
        Fault?.Acceptance is { } acceptance
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{Text}  Accepted until {acceptance.Until:yyyy-MM-dd} ({acceptance.At})."
            )
            : Text;
}

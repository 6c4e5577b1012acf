namespace Spof.Analysis.Availability;

/// <summary>The fraction of time that something is unavailable, from 0 to 1, with its range of uncertainty.</summary>
/// <param name="Expected">The expected value.</param>
/// <param name="Best">The optimistic lower bound.</param>
/// <param name="Worst">The pessimistic upper bound.</param>
/// <param name="Measured">The value if the user measured it; 0 for SLAs and defaults, which are not evidence.</param>
internal readonly record struct UnavailabilityRange(double Expected, double Best, double Worst, double Measured)
{
    public static UnavailabilityRange Zero { get; }

    /// <summary>
    /// The largest of the four values. This is not always <see cref="Worst"/>, because domain failures are subtracted from the
    /// unavailability of an instance.
    /// </summary>
    public double MaxValue => Math.Max(Math.Max(Expected, Best), Math.Max(Worst, Measured));

    /// <summary>Creates a range from availabilities in percent that were not measured.</summary>
    public static UnavailabilityRange FromAvailabilityPercent(double availability, double lowest, double highest) =>
        new(ToUnavailability(availability), ToUnavailability(highest), ToUnavailability(lowest), 0);

    public static UnavailabilityRange FromMeasuredAvailability(double availability) =>
        FromAvailabilityPercent(availability, availability, availability) with
        {
            Measured = ToUnavailability(availability),
        };

    /// <summary>Combines two ranges by applying a function to each pair of corresponding values.</summary>
    public static UnavailabilityRange Combine(UnavailabilityRange a, UnavailabilityRange b, Func<double, double, double> rule) =>
        new(rule(a.Expected, b.Expected), rule(a.Best, b.Best), rule(a.Worst, b.Worst), rule(a.Measured, b.Measured));

    /// <summary>Returns the probability that at least one of two independent events occurs.</summary>
    public static UnavailabilityRange CombineIndependentCauses(UnavailabilityRange a, UnavailabilityRange b) =>
        Combine(a, b, (one, other) => one + other - (one * other));

    public UnavailabilityRange Select(Func<double, double> change) =>
        new(change(Expected), change(Best), change(Worst), change(Measured));

    private static double ToUnavailability(double percent) => (100 - percent) / 100;
}

namespace Spof.Analysis.Availability;

/// <summary>The fraction of time that something is unavailable, from 0 to 1, with its range of uncertainty.</summary>
/// <param name="Expected">The expected value.</param>
/// <param name="Best">The optimistic lower bound.</param>
/// <param name="Worst">The pessimistic upper bound.</param>
/// <param name="Measured">The value if the user measured it; 0 for SLAs and defaults, which are not evidence.</param>
internal readonly record struct Figure(double Expected, double Best, double Worst, double Measured)
{
    public static Figure Zero { get; }

    /// <summary>
    /// The largest of the four values. This is not always <see cref="Worst"/>, because domain failures are subtracted from the
    /// unavailability of an instance.
    /// </summary>
    public double Most => Math.Max(Math.Max(Expected, Best), Math.Max(Worst, Measured));

    /// <summary>Creates a range from availabilities in percent that were not measured.</summary>
    public static Figure OfPercent(double availability, double lowest, double highest) =>
        new(Unavailability(availability), Unavailability(highest), Unavailability(lowest), 0);

    public static Figure OfMeasured(double availability) =>
        OfPercent(availability, availability, availability) with
        {
            Measured = Unavailability(availability),
        };

    /// <summary>Combines two ranges by applying a function to each pair of corresponding values.</summary>
    public static Figure Combine(Figure a, Figure b, Func<double, double, double> rule) =>
        new(rule(a.Expected, b.Expected), rule(a.Best, b.Best), rule(a.Worst, b.Worst), rule(a.Measured, b.Measured));

    /// <summary>Returns the probability that at least one of two independent events occurs.</summary>
    public static Figure Any(Figure a, Figure b) => Combine(a, b, (one, other) => one + other - (one * other));

    public Figure Select(Func<double, double> change) => new(change(Expected), change(Best), change(Worst), change(Measured));

    private static double Unavailability(double percent) => (100 - percent) / 100;
}

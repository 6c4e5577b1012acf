namespace Spof.Analysis.Availability;

/// <summary>Share of time for which something is unavailable, from 0 to 1, with the range that it may lie in.</summary>
/// <param name="Expected">The figure.</param>
/// <param name="Best">Lower end: what is hoped for.</param>
/// <param name="Worst">Upper end: what is feared.</param>
/// <param name="Measured">The figure where the user says that it is one; 0 for promises and defaults, which prove nothing.</param>
internal readonly record struct Figure(double Expected, double Best, double Worst, double Measured)
{
    public static Figure Zero { get; }

    /// <summary>The greatest of them. What domains do is taken off the figure of an instance, so that need not be the worst one.</summary>
    public double Most => Math.Max(Math.Max(Expected, Best), Math.Max(Worst, Measured));

    /// <summary>From availabilities in percent, without anybody who has measured them.</summary>
    public static Figure OfPercent(double availability, double lowest, double highest) =>
        new(Unavailability(availability), Unavailability(highest), Unavailability(lowest), 0);

    public static Figure OfMeasured(double availability) =>
        OfPercent(availability, availability, availability) with
        {
            Measured = Unavailability(availability),
        };

    /// <summary>Each member by itself.</summary>
    public static Figure Combine(Figure a, Figure b, Func<double, double, double> rule) =>
        new(rule(a.Expected, b.Expected), rule(a.Best, b.Best), rule(a.Worst, b.Worst), rule(a.Measured, b.Measured));

    /// <summary>One of two independent things happens.</summary>
    public static Figure Any(Figure a, Figure b) => Combine(a, b, (one, other) => one + other - (one * other));

    public Figure Select(Func<double, double> change) => new(change(Expected), change(Best), change(Worst), change(Measured));

    private static double Unavailability(double percent) => (100 - percent) / 100;
}

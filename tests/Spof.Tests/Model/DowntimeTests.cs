namespace Spof.Model.Tests;

public sealed class DowntimeTests
{
    [Theory]
    [InlineData(0, "less than a minute")]
    [InlineData(0.94, "less than a minute")]
    [InlineData(0.96, "about 1 minute")]
    [InlineData(9.54, "about 10 minutes")]
    [InlineData(44, "about 40 minutes")]
    [InlineData(58, "about 1 hour")]
    [InlineData(95, "about 2 hours")]
    [InlineData(525.6, "about 9 hours")]
    [InlineData(2628, "about 40 hours")]
    [InlineData(2800, "about 2 days")]
    [InlineData(8300, "about 6 days")]
    public void An_estimated_downtime_has_one_significant_digit(double minutes, string text) =>
        Assert.Equal(text, DowntimeFormatter.Format(minutes, isUserSpecified: false));

    [Theory]
    [InlineData(0.5, "30 seconds")]
    [InlineData(1, "1 minute")]
    [InlineData(9.54, "9.5 minutes")]
    [InlineData(60, "1 hour")]
    [InlineData(262.8, "4.4 hours")]
    [InlineData(7884, "131 hours")]
    public void A_downtime_from_configured_figures_has_two_significant_digits(double minutes, string text) =>
        Assert.Equal(text, DowntimeFormatter.Format(minutes, isUserSpecified: true));
}

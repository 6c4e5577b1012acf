namespace Spof.Analysis.Availability;

/// <summary>Computes probabilities of the binomial distribution.</summary>
internal static class BinomialDistribution
{
    private const double NegligibleTermRatio = 1e-17;

    /// <summary>Returns the probability that exactly k of n independent events, each with probability q, occur.</summary>
    public static double GetProbabilityOfExactly(int k, int n, double q)
    {
        if (k < 0 || k > n)
        {
            return 0;
        }

        if (q is <= 0 or >= 1)
        {
            var certainCount = q <= 0 ? 0 : n;
            return k == certainCount ? 1 : 0;
        }

        // Use logarithms, because for a large n the factors exceed the range of a double.
        var log = (k * Math.Log(q)) + ((n - k) * double.LogP1(-q));
        for (var i = 1; i <= Math.Min(k, n - k); i++)
        {
            log += Math.Log((double)(n - i + 1) / i);
        }

        return Math.Exp(log);
    }

    /// <summary>
    /// Returns the probability that at least k of n independent events, each with probability q, occur. The smaller tail is
    /// summed to preserve the precision of small probabilities.
    /// </summary>
    public static double GetProbabilityOfAtLeast(int k, int n, double q)
    {
        if (k <= 0)
        {
            return 1;
        }

        if (k > n || q is <= 0 or >= 1)
        {
            return k > n || q <= 0 ? 0 : 1;
        }

        if (k < n * q)
        {
            return 1 - GetProbabilityOfAtLeast(n - k + 1, n, 1 - q);
        }

        var (sum, term) = (0.0, GetProbabilityOfExactly(k, n, q));
        for (var i = k; i <= n && term > sum * NegligibleTermRatio; i++)
        {
            sum += term;
            term *= (n - i) / (i + 1.0) * (q / (1 - q));
        }

        return Math.Min(1, sum);
    }
}

namespace Spof.Shared;

/// <summary>Recognizes host names that identify one machine, such as <c>db01</c>, <c>sql-2</c> or <c>kafka-0.kafka</c>.</summary>
internal static class InstanceHostNames
{
    /// <summary>Technical terms that end in digits which are not an instance number.</summary>
    private static readonly HashSet<string> TermsEndingInDigits = new(StringComparer.Ordinal)
    {
        "oauth2",
        "auth0",
        "s3",
        "ec2",
        "h2",
        "http2",
        "http3",
        "ipv4",
        "ipv6",
        "x509",
        "route53",
        "sha1",
        "sha256",
        "md5",
        "base64",
        "utf8",
        "mp3",
        "mp4",
        "log4",
        "k3",
        "d365",
        "o365",
        "office365",
        "dynamics365",
        "mod10",
        "l2",
        "l7",
    };

    /// <summary>Products whose host name often includes the version, as in <c>postgres16</c> or <c>redis7</c>.</summary>
    private static readonly HashSet<string> VersionedProductNames = new(StringComparer.Ordinal)
    {
        "postgres",
        "postgresql",
        "pgsql",
        "mysql",
        "mariadb",
        "mssql",
        "sqlserver",
        "oracle",
        "redis",
        "valkey",
        "mongo",
        "mongodb",
        "rabbitmq",
        "elastic",
        "elasticsearch",
        "opensearch",
    };

    /// <summary>Returns true for a private or own-domain host whose first label ends with an instance number.</summary>
    /// <param name="host">The normalized host.</param>
    /// <param name="options">The host classification options.</param>
    public static bool IsInstanceName(string host, HostClassifierOptions options) =>
        HostClassifier.Classify(host, options).Class
            is HostClass.SingleLabel
                or HostClass.KubernetesService
                or HostClass.Consul
                or HostClass.Internal
                or HostClass.PrivateName
                or HostClass.Own
        && FirstLabelEndsWithInstanceNumber(host)
        && HostClassifier.HasInstanceNumber(host);

    private static bool FirstLabelEndsWithInstanceNumber(string host)
    {
        var dot = host.IndexOf('.');
        var end = dot < 0 ? host.Length : dot;
        var numberStart = end;
        while (numberStart > 0 && host[numberStart - 1] is >= '0' and <= '9')
        {
            numberStart--;
        }

        var wordStart = numberStart;
        while (wordStart > 0 && char.IsLetter(host[wordStart - 1]))
        {
            wordStart--;
        }

        var name = host.Substring(wordStart, numberStart - wordStart);
        var number = host.Substring(numberStart, end - numberStart);
        return number.Length > 0
            && !TermsEndingInDigits.Contains(name + number)
            && !IsYear(number)
            && !(VersionedProductNames.Contains(name) && IsVersion(number));
    }

    private static bool IsYear(string number) => number.Length == 4 && number.StartsWith("20", StringComparison.Ordinal);

    /// <summary>
    /// Returns true if the number is more likely a version than an instance: 4 or greater, without a leading zero. <c>redis7</c>
    /// and <c>postgres16</c> have versions, but <c>redis2</c> and <c>redis07</c> do not.
    /// </summary>
    private static bool IsVersion(string number) => number[0] is >= '4' and <= '9' || (number.Length > 1 && number[0] != '0');
}

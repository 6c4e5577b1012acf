using System.Net;
using System.Text.RegularExpressions;
using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Programs;

/// <summary>Reads the output of one process. It keeps only the lines that tell where it listens and connects, and why it ended or failed.</summary>
internal sealed partial class ProgramOutput(LocalConfiguration configuration)
{
    private const string UnhandledExceptionPrefix = "Unhandled exception. ";
    private const string InnerExceptionPrefix = " ---> ";
    private const int MaxMessageLength = 300;

    private readonly Lock _lock = new();
    private ImmutableHashSet<IPEndPoint> _destinations = [];
    private string? _refusedAddress;
    private string? _unhandledException;
    private string? _innerException;
    private string? _lastException;
    private string? _requestException;
    private string? _firstError;
    private int? _firstPort;
    private bool _isServerReady;

    /// <summary>Gets the first port on which the program listens; null until its web server has started.</summary>
    public int? Port
    {
        get
        {
            lock (_lock)
            {
                return _isServerReady ? _firstPort : null;
            }
        }
    }

    /// <summary>Gets the endpoints to which the program has connected.</summary>
    public ImmutableHashSet<IPEndPoint> Destinations => Volatile.Read(ref _destinations);

    [GeneratedRegex(@"\b\w+(\.\w+)*Exception( \([^)]*\))?: .*", RegexOptions.NonBacktracking)]
    private static partial Regex ExceptionLine { get; }

    /// <summary>Reads a line of standard output or standard error.</summary>
    public void Read(string line, bool isError)
    {
        lock (_lock)
        {
            if (isError && line.StartsWith(GuardProtocol.StoppedPrefix, StringComparison.Ordinal))
            {
                _refusedAddress = line[GuardProtocol.StoppedPrefix.Length..];
            }
            else if (isError && line.StartsWith(GuardProtocol.ListeningPrefix, StringComparison.Ordinal))
            {
                _firstPort ??= ushort.TryParse(line[GuardProtocol.ListeningPrefix.Length..], out var port) ? port : null;
            }
            else if (isError && line.StartsWith(GuardProtocol.ConnectingPrefix, StringComparison.Ordinal))
            {
                var isValid = IPEndPoint.TryParse(line[GuardProtocol.ConnectingPrefix.Length..], out var destination);
                _destinations = isValid ? _destinations.Add(destination!) : _destinations;
            }
            else if (isError && line.StartsWith(GuardProtocol.ExceptionPrefix, StringComparison.Ordinal))
            {
                _requestException = line[GuardProtocol.ExceptionPrefix.Length..];
            }
            else if (isError && line == GuardProtocol.ServerReady)
            {
                _isServerReady = true;
            }
            else if (isError && line.StartsWith(UnhandledExceptionPrefix, StringComparison.Ordinal))
            {
                _unhandledException ??= line[UnhandledExceptionPrefix.Length..];
            }
            else if (
                isError
                && _unhandledException is not null
                && line.StartsWith(InnerExceptionPrefix, StringComparison.Ordinal)
            )
            {
                _innerException ??= line[InnerExceptionPrefix.Length..];
            }
            else if (ExceptionLine.Match(line) is { Success: true } exception)
            {
                _lastException = exception.Value;
            }
            else if (isError && !string.IsNullOrWhiteSpace(line))
            {
                _firstError ??= line;
            }
        }
    }

    /// <summary>Returns the last exception of a request since the previous call, without secrets; null if there is none.</summary>
    /// <param name="secrets">Further texts to mask, such as the values of headers.</param>
    public string? TakeRequestException(IEnumerable<string> secrets)
    {
        lock (_lock)
        {
            (var exception, _requestException) = (_requestException, null);
            return exception is null
                ? null
                : Format(
                    secrets.Aggregate(exception, (text, secret) => text.Replace(secret, Redaction.Mask, StringComparison.Ordinal))
                );
        }
    }

    /// <summary>Describes the end of the process without secrets.</summary>
    /// <param name="exitCode">The exit code.</param>
    /// <param name="hasStarted">True to leave out the message of the exception, because it may contain the data of a request.</param>
    public string DescribeExit(int exitCode, bool hasStarted)
    {
        lock (_lock)
        {
            if (_refusedAddress is not null)
            {
                return $"was stopped before it connected to {TextRedactor.Redact(_refusedAddress)}, which is not loopback";
            }

            if (hasStarted)
            {
                return _unhandledException is null
                    ? $"exited with code {exitCode}"
                    : $"crashed with {_unhandledException.Split(':', ' ')[0]}";
            }

            if (_unhandledException is not null)
            {
                var cause = _innerException is null ? "" : $" because of {Format(_innerException)}";
                return $"crashed with {Format(_unhandledException)}{cause}";
            }

            var reason = _lastException ?? _firstError;
            return reason is null ? $"exited with code {exitCode}" : $"exited with code {exitCode} after {Format(reason)}";
        }
    }

    private string Format(string message) => $"\"{SafeText.MakeSafe(configuration.Redact(message.Trim()), MaxMessageLength)}\"";
}

namespace Spof.Proving.Programs;

/// <summary>The names that the tool shares with the startup hook in <c>Spof.Proving.Guard</c>.</summary>
internal static class GuardProtocol
{
    /// <summary>The variable with the ID of the process whose end also ends the program.</summary>
    public const string ParentVariable = "SPOF_GUARD_PARENT";

    /// <summary>The variable with the comma-separated IP addresses that the program may connect to, besides loopback.</summary>
    public const string AllowedAddressesVariable = "SPOF_GUARD_ALLOWED";

    /// <summary>The start of the line on standard error that names the address for which the program was stopped.</summary>
    public const string StoppedPrefix = "spof stopped the program before it connected to ";

    /// <summary>The start of the line on standard error that names a port on which the program accepts connections.</summary>
    public const string ListeningPrefix = "spof found a listener on port ";

    /// <summary>The start of the line on standard error that names an endpoint to which the program connects.</summary>
    public const string ConnectingPrefix = "spof found a connection to ";

    /// <summary>The start of the line on standard error that has the type and message of an exception in a request.</summary>
    public const string ExceptionPrefix = "spof found an exception in a request: ";

    /// <summary>The line on standard error that follows the start of the web server.</summary>
    public const string ServerReady = "spof found the web server ready";
}

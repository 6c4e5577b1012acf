namespace SpofAnalyzers.Rules;

/// <summary>Analyzes the reads from a TCP connection in the method that opens it.</summary>
internal static class TcpReads
{
    /// <summary>Returns true if the method reads from the connection and has no timeout or cancellation.</summary>
    public static bool HasReadWithoutTimeout(IObjectCreationOperation connection)
    {
        if (
            connection.GetParentSkippingConversions()
            is not IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } }
        )
        {
            return false;
        }

        var hasRead = false;
        var getsStream = false;
        foreach (var operation in connection.GetRootOperation().Descendants())
        {
            switch (operation)
            {
                case IInvocationOperation { TargetMethod.Name: "GetStream", Instance: { } owner }
                    when owner.UnwrapConversionsAndAwaits() is ILocalReferenceOperation receiverReference
                        && SymbolEqualityComparer.Default.Equals(receiverReference.Local, local):
                    getsStream = true;
                    break;
                case IInvocationOperation { TargetMethod.Name: "CancelAfter" or "WaitAsync" or "WhenAny" or "Poll" }:
                case IPropertyReferenceOperation { Property.Name: "ReceiveTimeout" or "ReadTimeout" or "DataAvailable" }:
                case IObjectCreationOperation { Type.Name: "CancellationTokenSource", Arguments.Length: > 0 }:
                    return false;
                case IInvocationOperation read when IsStreamRead(read):
                    var passesCancellationToken = read.Arguments.Any(a =>
                        a is { ArgumentKind: ArgumentKind.Explicit, Parameter.Type.Name: "CancellationToken" }
                    );
                    if (passesCancellationToken)
                    {
                        return false;
                    }

                    hasRead = true;
                    break;
            }
        }

        return getsStream && hasRead;
    }

    private static bool IsStreamRead(IInvocationOperation call) =>
        call.TargetMethod.Name
            is "Read"
                or "ReadAsync"
                or "ReadExactly"
                or "ReadExactlyAsync"
                or "ReadByte"
                or "ReadLine"
                or "ReadLineAsync"
                or "ReadToEnd"
                or "ReadToEndAsync"
        && call.Instance?.Type?.Name is "NetworkStream" or "Stream" or "SslStream" or "StreamReader" or "BinaryReader";
}

namespace Spof.Libraries;

/// <summary>Lists the interfaces by which message buses identify consumer classes.</summary>
internal static class MessageConsumers
{
    /// <summary>The consumer interfaces of MassTransit, NServiceBus and Rebus. Their type argument is the message.</summary>
    public static string[] Interfaces { get; } = ["IConsumer", "IHandleMessages"];
}

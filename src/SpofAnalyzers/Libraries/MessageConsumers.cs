namespace Spof.Libraries;

/// <summary>How message buses identify the classes that consume a message.</summary>
internal static class MessageConsumers
{
    /// <summary>The consumer interfaces of MassTransit, NServiceBus and Rebus. Their type argument is the message.</summary>
    public static string[] Interfaces { get; } = ["IConsumer", "IHandleMessages"];
}

using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Models the default <c>IEmailSender&lt;TUser&gt;</c> of ASP.NET Core Identity, which forwards to the application's
/// <c>IEmailSender</c>.
/// </summary>
internal sealed class IdentityEmailIntrinsics(CallGraph graph) : IIntrinsic
{
    private const string SenderName = "IEmailSender";

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (
            call.ReceiverType is not { Name: SenderName, IsSource: false, Arguments.Length: 1 }
            || graph.Services.GetServiceTypes(SenderName).FindAll(type => !type.IsSource)
                is not [{ Arguments.IsEmpty: true } sender]
        )
        {
            return null;
        }

        HandlerInvoker.CallWithInjection(graph.Services.Resolve(sender, scope), scope, "SendEmailAsync");
        return Value.Unknown;
    }
}

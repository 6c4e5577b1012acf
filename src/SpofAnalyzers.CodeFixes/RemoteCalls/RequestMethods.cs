using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the HTTP methods of the requests that a call sends.</summary>
internal static class RequestMethods
{
    /// <summary>Returns true for a request other than a GET that has no content, which is never safe to retry.</summary>
    public static bool IsWriteWithoutBody(IInvocationOperation call, FixContext context) =>
        call.TargetMethod.Name switch
        {
            "DeleteAsync" => true,
            "PostAsync" or "PatchAsync" or "PutAsync" => call.Arguments.FindArgument("content")
                is { ConstantValue: { HasValue: true, Value: null } },
            "Send" or "SendAsync" => !MayRead(call, context)
                && !call.GetEnclosingFunction()
                    .Descendants()
                    .Any(value =>
                        value
                            is IPropertyReferenceOperation
                                {
                                    Property: { Name: "Content", ContainingType.Name: "HttpRequestMessage" }
                                }
                                or IInvocationOperation { Type.Name: "HttpRequestMessage" }
                    ),
            _ => IsRefitWriteWithoutBody(call.TargetMethod),
        };

    /// <summary>Refit sends a parameter as the body if it has the attribute, or if it is of a class other than string.</summary>
    private static bool IsRefitWriteWithoutBody(IMethodSymbol method) =>
        method.GetAttributes()
            is [{ AttributeClass.Name: "PostAttribute" or "PatchAttribute" or "PutAttribute" or "DeleteAttribute" }]
        && method.Parameters.All(parameter =>
            parameter.GetAttributes().IsEmpty
            && parameter.Type is { IsValueType: true } or { SpecialType: SpecialType.System_String }
        );

    /// <summary>Returns false for a request message whose function names only methods that write.</summary>
    private static bool MayRead(IInvocationOperation call, FixContext context) =>
        GetHttpMethods(call, context).Any(name => name is "Get" or "Head");

    /// <summary>Returns the HTTP methods in the code that builds the request of a call, or else the default of a request message.</summary>
    private static IEnumerable<string> GetHttpMethods(IInvocationOperation call, FixContext context) =>
        Callees
            .Get(context.Application)
            .Search(
                [call.GetEnclosingFunction()],
                body => Callees.GetCalls(body).Where(factory => factory.Type?.Name == "HttpRequestMessage"),
                context.CancellationToken
            )
            .GetNodes()
            .SelectMany(body => body.Descendants())
            .OfType<IPropertyReferenceOperation>()
            .Where(method => method.Property is { IsStatic: true, ContainingType.Name: "HttpMethod" })
            .Select(method => method.Property.Name)
            .DefaultIfEmpty("Get");
}

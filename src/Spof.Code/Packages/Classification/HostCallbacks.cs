using Mono.Cecil;
using Spof.Libraries;

namespace Spof.Code.Packages;

/// <summary>Specifies when the host calls the code of a package.</summary>
internal enum HostPhase
{
    Startup,
    Request,
}

/// <summary>Finds the methods of packages that the host calls: middleware, filters, hosted services and configuration providers.</summary>
internal sealed class HostCallbacks(PackageSet packages, PackageCallGraph graph)
{
    /// <summary>Returns the callbacks of a class, including inherited ones.</summary>
    public IEnumerable<MethodDefinition> FindInClass(TypeDefinition? type, HostPhase phase) =>
        packages
            .GetSelfAndBaseClasses(type)
            .SelectMany(owner => owner.Methods)
            .Where(method => method.HasBody && IsCallback(method, phase));

    /// <summary>Returns the callbacks that a setup method may register.</summary>
    public IEnumerable<MethodDefinition> FindRegisteredBy(MethodDefinition setup, HostPhase phase)
    {
        if (phase == HostPhase.Startup && setup.Parameters.FirstOrDefault()?.ParameterType.Name == "IConfigurationBuilder")
        {
            var assembly = packages.Find(setup.DeclaringType.GetAssemblyName())!;
            return assembly
                .TypesByBaseType["Microsoft.Extensions.Configuration.ConfigurationProvider"]
                .SelectMany(type => type.Methods)
                .Where(method => method.Name == "Load");
        }

        return GraphSearch
            .Traverse([setup], GetSetupCallees)
            .SelectMany(method => FindRegisteredDirectly(method, phase))
            .Distinct();
    }

    private static bool IsCallback(MethodDefinition method, HostPhase phase) =>
        (phase, MemberGroup.RemoveQualifier(method.Name), method.Parameters.FirstOrDefault()?.ParameterType) switch
        {
            (HostPhase.Startup, "StartingAsync" or "StartAsync" or "StartedAsync", _) => method.IsVirtual,
            (HostPhase.Request, "Invoke" or "InvokeAsync", { Name: "HttpContext" or "EndpointFilterInvocationContext" }) => true,
            (HostPhase.Request, _, { Namespace: "Microsoft.AspNetCore.Mvc.Filters", Name: not "ExceptionContext" }) =>
                method.IsVirtual,
            _ => false,
        };

    /// <summary>Returns true for an operand with which a method adds callbacks.</summary>
    private static bool IsRegistration(MemberReference operand, HostPhase phase) =>
        (phase, operand) switch
        {
            (HostPhase.Request, { Name: "UseMiddleware" or "Use" or "get_Filters" }) => true,
            (HostPhase.Startup, { Name: "AddHostedService" or "IHostedService" }) => true,
            (HostPhase.Startup, MethodReference method) => method.GetTypeArguments().Any(type => type.Name == "IHostedService"),
            _ => false,
        };

    private IEnumerable<MethodDefinition> FindRegisteredDirectly(MethodDefinition method, HostPhase phase)
    {
        var operands = method.GetInstructions().Select(instruction => instruction.Operand).OfType<MemberReference>().ToList();
        if (!operands.Exists(operand => IsRegistration(operand, phase)))
        {
            return [];
        }

        var inClasses = TypeClosure.GetUsedTypes(method).SelectMany(type => FindInClass(packages.Resolve(type), phase));
        var inlineMiddleware = operands
            .OfType<MethodDefinition>()
            .Where(lambda =>
                phase == HostPhase.Request
                && lambda.Parameters.Any(parameter => parameter.ParameterType.Name is "HttpContext" or "RequestDelegate")
            );
        return inClasses.Concat(inlineMiddleware);
    }

    private IEnumerable<MethodDefinition> GetSetupCallees(MethodDefinition caller) =>
        from call in graph.GetMethod(caller).Calls
        from target in call.Targets
        where !target.IsAsynchronous() && (target.IsStatic || MethodFlow.CreatesDelegate(call.Instruction))
        select target;
}

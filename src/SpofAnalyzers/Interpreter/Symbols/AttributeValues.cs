namespace SpofAnalyzers.Interpreter;

/// <summary>Reads attributes as abstract values, including those whose class is missing.</summary>
internal static class AttributeValues
{
    private const string Suffix = nameof(Attribute);

    /// <summary>Returns the simple name of an attribute class without the suffix.</summary>
    public static string GetName(this AttributeData attribute) => RemoveSuffix(attribute.AttributeClass?.Name ?? "");

    /// <summary>Returns true if the attribute class or a base class has the given simple name. The suffix is optional.</summary>
    public static bool IsOrDerivesFrom(this AttributeData attribute, string name)
    {
        for (var type = attribute.AttributeClass; type is not null; type = type.BaseType)
        {
            if (RemoveSuffix(type.Name) == RemoveSuffix(name))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the application of an attribute as a constructor call. A property assignment, such as <c>Name = "x"</c>, becomes a
    /// named argument with the position -1.
    /// </summary>
    public static EvaluatedCall ToCall(this AttributeData attribute, CallGraph graph)
    {
        var syntax = (AttributeSyntax)
            CodeAccessLog.ReadSyntax(attribute.ApplicationSyntaxReference!, graph.Program.CancellationToken);
        var model = graph.Program.GetModel(syntax.SyntaxTree);
        var type = graph.Types.Close(attribute.AttributeClass, null);
        var arguments = (syntax.ArgumentList?.Arguments ?? default).Select(
            (argument, position) =>
                new EvaluatedArgument(Evaluate(argument.Expression, model, graph), argument.NameEquals is null ? position : -1)
                {
                    Name = (argument.NameEquals?.Name ?? argument.NameColon?.Name)?.Identifier.ValueText,
                }
        );
        return new(CallKind.Construction, attribute.GetName(), syntax)
        {
            Method = attribute.AttributeConstructor,
            DeclaringType = type,
            ResultType = type,
            TypeArguments = type?.Arguments ?? [],
            Arguments = [.. arguments],
        };
    }

    /// <summary>Creates the object of an attribute that is declared in source.</summary>
    public static Value Instantiate(AttributeData attribute, CallScope scope)
    {
        if (
            attribute.ApplicationSyntaxReference is null
            || attribute.ToCall(scope.Graph) is not { DeclaringType: { IsSource: true } type } call
        )
        {
            return Value.Unknown;
        }

        var instance = scope.Graph.Dispatcher.ConstructInstance(call, type, scope);
        foreach (var property in call.Arguments.Where(argument => argument.Position < 0))
        {
            instance.Members[property.Name!] = property.Value;
        }

        return instance;
    }

    private static string RemoveSuffix(string name) =>
        name.Length > Suffix.Length && name.EndsWith(Suffix, StringComparison.Ordinal)
            ? name.Substring(0, name.Length - Suffix.Length)
            : name;

    private static Value Evaluate(ExpressionSyntax expression, SemanticModel model, CallGraph graph)
    {
        if (expression is LiteralExpressionSyntax literal)
        {
            return ValueOperators.CreateConstant(literal.Token.Value, null);
        }

        if (expression is TypeOfExpressionSyntax typeOf)
        {
            return graph.Types.Close(model.GetTypeInfo(typeOf.Type).Type, null) is { } type ? new TypeValue(type) : Value.Unknown;
        }

        var constant = model.GetConstantValue(expression, graph.Program.CancellationToken);
        if (constant.HasValue)
        {
            return ValueOperators.CreateConstant(constant.Value, model.GetTypeInfo(expression).Type);
        }

        // The constant belongs to a missing package.
        return expression is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax owner }
            ? new EnumMember(owner.Identifier.ValueText)
            : Value.Unknown;
    }
}

using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4004: Reports a signing key that each process generates. Replicas reject each other's tokens.</summary>
internal sealed class GeneratedSigningKeyRule() : OperationRule(LocalDataProtectionKeysRule.Rule)
{
    private const string CryptographyNamespace = "System.Security.Cryptography";
    private const string FixText = "Read the signing key from a secret that all replicas share.";
    private const string Message =
        "gets a random signing key in each process.\nRestarts and other replicas reject its tokens.\nRead the key from a shared secret";

    /// <summary>The members with which a program validates its own tokens, or publishes their keys.</summary>
    private static readonly string[] ValidationMembers =
    [
        "IssuerSigningKey",
        "IssuerSigningKeys",
        "IssuerSigningKeyResolver",
        "AddSigningCredential",
        "AddSigningKey",
        "AddEncryptionKey",
    ];

    public override IReadOnlyList<string> CreatedTypeNames =>
        ["SymmetricSecurityKey", "RsaSecurityKey", "ECDsaSecurityKey", "HMACSHA256", "HMACSHA384", "HMACSHA512"];

    public override IReadOnlyList<string> CalledMethodNames => ["HashData"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var typeName = ((operation as IInvocationOperation)?.TargetMethod.ContainingType ?? operation.Type)?.Name ?? "";
        if (
            !CreatedTypeNames.Contains(typeName)
            || GetOperands(operation).FirstOrDefault() is not { } key
            || Callers.Get(context).IsReachedOnlyInDevelopment(operation, cancellationToken)
        )
        {
            return null;
        }

        var search = new FlowSearch<IOperation>([key], value =>
            IsRandom(value) ? [] : GetSources(value, context, cancellationToken)
        );
        var origins = search.GetLeaves().Where(origin => !origin.ConstantValue.HasValue).ToList();
        var isHash = typeName.StartsWith("HMAC", StringComparison.Ordinal);
        var isInFile = search.GetNodes().SelectMany(FindCallsWithValue).Any(IsFileWrite);
        if (
            origins.Find(IsRandom) is not { } random
            || DevelopmentOnlyCode.IsDevelopmentOnly(random)
            || (!isInFile && (search.GetNodes().Any(MayBeLoadedOrSaved) || IsExportedToStore(operation)))
            || (isHash && !search.GetNodes().Any(IsLongLived))
        )
        {
            return null;
        }

        var isValidated =
            isHash || ValidationMembers.Any(name => CallSearch.FindMentions(name, context, cancellationToken).Any());
        var finding = CreateFinding(operation.GetNameLocation(), FixText, typeName, Message)
            .WithProperty(FindingKeys.DependencyKind, "inProcessState")
            .WithProperty(FindingKeys.LostContent, "random signing key")
            .WithCaveat("its file may be on a shared volume", isInFile)
            .WithCaveat("the hash may be used only within the process", isHash)
            .WithHostCaveat("no code is known to validate tokens with it", !isValidated)
            .WithCaveat(
                "production may configure a key instead",
                !origins.TrueForAll(IsRandom)
                    || RegistrationConditions.IsConditional(operation.Syntax)
                    || IsConditionalSetting(search.GetNodes())
            );
        return finding.Caveat is null ? finding.WithMultiReplicaImpact("they reject each other's tokens") : finding;
    }

    private static bool IsConditionalSetting(IEnumerable<IOperation> values) =>
        values.Any(value =>
            value.GetParentSkippingConversions()
                is ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property.IsIndexer: true } }
            && RegistrationConditions.IsConditional(value.Syntax)
        );

    private static IEnumerable<IOperation> GetOperands(IOperation operation) =>
        operation.ChildOperations.Select(child => ((child as IArgumentOperation)?.Value ?? child).UnwrapConversionsAndAwaits());

    /// <summary>Follows variables, and the conversions of .NET between text and bytes.</summary>
    private static IEnumerable<IOperation> GetSources(
        IOperation value,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        value switch
        {
            IBinaryOperation or IInterpolatedStringOperation or IInterpolationOperation => GetOperands(value),
            IInvocationOperation { TargetMethod.ContainingType: var type }
                when type.Name is "Encoding" or "Convert" or "Guid" or "String" || type.IsInNamespace(CryptographyNamespace) =>
                GetOperands(value).Where(operand => operand.Type?.Name != "Encoding"),
            IParameterReferenceOperation { Parameter: { ContainingSymbol: IMethodSymbol method } parameter } => Callers
                .Get(context)
                .FindKnownCalls(method, cancellationToken)
                .Select(call => Callers.GetArgument(call, parameter)?.UnwrapConversions())
                .OfType<IOperation>(),
            _ => FindSettingWrites(value, context, cancellationToken) is [_, ..] written
                ? written
                : ValueFlow.GetSources(value, context, cancellationToken),
        };

    /// <summary>Returns the values that the program itself assigns to the setting that an expression reads.</summary>
    private static List<IOperation> FindSettingWrites(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        if (
            value is not (IPropertyReferenceOperation or IInvocationOperation)
            || ValueFlow.ResolveAddress(value, context, cancellationToken).Key is not { } key
        )
        {
            return [];
        }

        var values =
            from tree in context.Trees.Where(context.IsNonGenerated)
            where
                FileWordFilter.Get(tree, cancellationToken).MayMention("RandomNumberGenerator")
                || FileWordFilter.Get(tree, cancellationToken).MayMention("NewGuid")
            from assignment in CodeAccessLog
                .MarkAsRead(tree.GetRoot(cancellationToken))
                .DescendantNodes()
                .OfType<AssignmentExpressionSyntax>()
            where assignment.Left is ElementAccessExpressionSyntax or ImplicitElementAccessSyntax
            let write = SourceOperations.Get(context).GetOperation(assignment, cancellationToken) as ISimpleAssignmentOperation
            where
                write?.Target is IPropertyReferenceOperation { Arguments: [var name] }
                && key.Equals(name.Value.ConstantValue.Value as string, StringComparison.OrdinalIgnoreCase)
            select write.Value.UnwrapConversionsAndAwaits();
        return [.. values];
    }

    private static bool IsRandom(IOperation value) =>
        value switch
        {
            IInvocationOperation { TargetMethod: { Name: "Create", ContainingType.Name: "RSA" or "ECDsa" } method } =>
                method.Parameters.All(parameter => parameter.Name != "parameters"),
            IInvocationOperation { TargetMethod: var method } => method
                is { ContainingType.Name: "RandomNumberGenerator" }
                    or { Name: "NewGuid" },
            ILocalReferenceOperation { Type: IArrayTypeSymbol } buffer => ValueFlow
                .FindReads(buffer.Local, buffer)
                .Any(read => read.GetParentSkippingConversions()?.Parent is IInvocationOperation fill && IsRandom(fill)),
            _ => false,
        };

    /// <summary>Returns true for a variable into which a key is imported, or whose value is written to a store or file.</summary>
    private static bool MayBeLoadedOrSaved(IOperation value)
    {
        if (value is IMemberReferenceOperation { Type.Name: "RSA" or "ECDsa" } field)
        {
            return field
                .Member.ContainingType.DeclaringSyntaxReferences.SelectMany(type =>
                    CodeAccessLog.ReadSyntax(type, CancellationToken.None).DescendantNodes()
                )
                .OfType<InvocationExpressionSyntax>()
                .Any(IsImport);
        }

        return FindCallsWithValue(value)
            .Any(call =>
                (call.Syntax is InvocationExpressionSyntax syntax && IsImport(syntax))
                || (StoreWrites.IsPersistenceCall(call) && !call.TargetMethod.IsExtensionOn("IServiceCollection"))
            );

        static bool IsImport(InvocationExpressionSyntax call) =>
            MethodNameVerbs.StartsWithWord(SyntaxNameIndex.GetSimpleName(call) ?? "", ["Import", "FromXmlString"]);
    }

    private static IEnumerable<IInvocationOperation> FindCallsWithValue(IOperation value) =>
        value is ILocalReferenceOperation local
            ? ValueFlow.FindReads(local.Local, local).SelectMany(read => read.GetAncestors()).OfType<IInvocationOperation>()
            : [];

    /// <summary>Returns true if the function that creates a key also exports a private key and writes to a store.</summary>
    private static bool IsExportedToStore(IOperation key)
    {
        var calls = key.GetEnclosingFunction().Descendants().OfType<IInvocationOperation>().ToList();
        return calls.Exists(call =>
                call is { TargetMethod.Name: "ExportParameters", Arguments: [{ Value.ConstantValue.Value: true }] }
            ) && calls.Exists(call => StoreWrites.IsPersistenceCall(call) && !IsFileWrite(call));
    }

    private static bool IsFileWrite(IInvocationOperation call) =>
        call.TargetMethod.ContainingType.Name == "File" && StoreWrites.IsPersistenceCall(call);

    /// <summary>A key in a local variable or a property is usually a salt that is stored with its hash.</summary>
    private static bool IsLongLived(IOperation value) =>
        value is IFieldReferenceOperation { Field: { IsStatic: true } or { IsReadOnly: true } };
}

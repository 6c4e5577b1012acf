using System.Collections.Concurrent;

namespace SpofAnalyzers.State;

/// <summary>
/// Distinguishes domain data from infrastructure. A domain type is a class or struct that the application declares and that is
/// not disposable and does not hold a stream, socket, service or other infrastructure object.
/// </summary>
internal sealed class DomainTypeClassifier(FactContext context)
{
    /// <summary>The types that tie their owner to the current process. Such an owner cannot be stored elsewhere.</summary>
    private static readonly HashSet<string> InfrastructureTypeNames = new(StringComparer.Ordinal)
    {
        "Stream",
        "PipeReader",
        "PipeWriter",
        "TextReader",
        "TextWriter",
        "StreamReader",
        "StreamWriter",
        "WebSocket",
        "HttpResponse",
        "HttpContext",
        "HttpRequest",
        "Channel",
        "ChannelReader",
        "ChannelWriter",
        "Process",
        "Socket",
        "TcpClient",
        "UdpClient",
        "Timer",
        "PeriodicTimer",
        "CancellationTokenSource",
        "CancellationTokenRegistration",
        "SemaphoreSlim",
        "Semaphore",
        "Mutex",
        "ReaderWriterLockSlim",
        "ManualResetEventSlim",
        "ManualResetEvent",
        "AutoResetEvent",
        "TaskCompletionSource",
        "Task",
        "ValueTask",
        "Lazy",
        "Thread",
        "Type",
        "Assembly",
        "Module",
        "MemberInfo",
        "MethodInfo",
        "PropertyInfo",
        "FieldInfo",
        "ConstructorInfo",
        "ParameterInfo",
        "Regex",
        "CultureInfo",
        "NumberFormatInfo",
        "DateTimeFormatInfo",
        "JsonSerializerOptions",
        "JsonTypeInfo",
        "Encoding",
        "HttpClient",
        "HttpMessageHandler",
        "FileSystemWatcher",
        "ActivitySource",
        "Meter",
        "WeakReference",
        "AsyncLocal",
        "ThreadLocal",
        "Stopwatch",
        "TimeProvider",
        "Random",
        "ObjectPool",
        "ArrayPool",
        "ConditionalWeakTable",
        "RateLimiter",
    };

    private readonly ConcurrentDictionary<IAssemblySymbol, bool> _isApplicationAssembly = new(SymbolEqualityComparer.Default);

    /// <summary>Returns the first domain type among the type and its nested element types, or null if there is none.</summary>
    public INamedTypeSymbol? FindDomainType(ITypeSymbol type) =>
        new FlowSearch<ITypeSymbol>([UnwrapNullable(type)], t => GetElementTypes(t).Select(UnwrapNullable))
            .GetNodes()
            .OfType<INamedTypeSymbol>()
            .FirstOrDefault(t => !t.IsTupleType && IsApplicationType(t) && IsPlainDataType(t));

    /// <summary>Returns true for types that hold no data, such as delegates, reflection types, locks and streams.</summary>
    public static bool IsInfrastructureType(ITypeSymbol type) =>
        type.TypeKind is TypeKind.Delegate or TypeKind.Pointer or TypeKind.FunctionPointer
        || type.SpecialType == SpecialType.System_Object
        || (!IsCollectionInterface(type) && type.TypeKind == TypeKind.Interface)
        || InheritsFromInfrastructureType(type);

    /// <summary>Returns true if the type can carry caller data. Numbers, times, flags, enums and infrastructure cannot.</summary>
    public static bool CanCarryCallerData(ITypeSymbol type)
    {
        type = UnwrapNullable(type);
        return !IsNumericType(type)
            && type.SpecialType is not (SpecialType.System_Boolean or SpecialType.System_DateTime)
            && type.TypeKind != TypeKind.Enum
            && type.Name is not ("TimeSpan" or "DateTimeOffset" or "DateOnly" or "TimeOnly" or "CancellationToken")
            && !IsInfrastructureType(type);
    }

    public static bool IsNumericType(ITypeSymbol type) =>
        type.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_Double;

    /// <summary>Returns <c>T</c> for <c>Nullable&lt;T&gt;</c>, and any other type unchanged.</summary>
    public static ITypeSymbol UnwrapNullable(ITypeSymbol type) =>
        type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable
            ? nullable.TypeArguments[0]
            : type;

    /// <summary>
    /// Returns true if the type is declared in source or in another project of the application. The compiler sees other projects
    /// as metadata, so checking only source would miss the domain projects.
    /// </summary>
    public bool IsApplicationType(ITypeSymbol type) =>
        type.ContainingAssembly is { } assembly
        && (
            SymbolEqualityComparer.Default.Equals(assembly, context.Compilation.Assembly)
            || _isApplicationAssembly.GetOrAdd(assembly, IsProjectOutput)
        );

    /// <summary>
    /// Returns true for a compilation reference, a file under <c>obj</c> or <c>bin</c>, or an assembly whose name has the same
    /// first segment as this one. Returns false for framework assemblies.
    /// </summary>
    private bool IsProjectOutput(IAssemblySymbol assembly)
    {
        var firstSegment = GetFirstSegment(assembly.Name);
        if (firstSegment is "System" or "Microsoft" or "mscorlib" or "netstandard")
        {
            return false;
        }

        return firstSegment == GetFirstSegment(context.Compilation.Assembly.Name)
            || context.Compilation.GetMetadataReference(assembly) switch
            {
                CompilationReference => true,
                PortableExecutableReference { FilePath: { } path } => ContainsFolder(path, "obj") || ContainsFolder(path, "bin"),
                _ => false,
            };
    }

    private static bool ContainsFolder(string path, string name)
    {
        for (
            var start = path.IndexOf(name, StringComparison.OrdinalIgnoreCase);
            start > 0;
            start = path.IndexOf(name, start + 1, StringComparison.OrdinalIgnoreCase)
        )
        {
            var end = start + name.Length;
            if (path[start - 1] is '/' or '\\' && end < path.Length && path[end] is '/' or '\\')
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<ITypeSymbol> GetElementTypes(ITypeSymbol type) =>
        type switch
        {
            IArrayTypeSymbol array => [array.ElementType],
            INamedTypeSymbol { IsTupleType: true, TupleElements: var elements }
                when ContainsNoInfrastructure(elements.Select(e => e.Type)) => elements.Select(e => e.Type),
            INamedTypeSymbol { IsTupleType: true } => [],
            INamedTypeSymbol named when !IsApplicationType(named) && IsContainer(named) => named.TypeArguments,
            _ => [],
        };

    private static bool IsContainer(INamedTypeSymbol type) =>
        StateContainer.FromType(type) is not null
        || IsCollectionInterface(type)
        || IsImmutableCollection(type)
        || type.Name is "KeyValuePair" or "LinkedListNode";

    /// <summary>Returns true if no type is infrastructure. A tuple with a lock, timer or delegate is not domain data.</summary>
    private static bool ContainsNoInfrastructure(IEnumerable<ITypeSymbol> types) => types.All(t => !IsInfrastructureType(t));

    /// <summary>Returns true for a class or struct that is not disposable and has no infrastructure in its fields.</summary>
    public static bool IsPlainDataType(ITypeSymbol type)
    {
        if (
            type.TypeKind is not (TypeKind.Class or TypeKind.Struct)
            || type.IsStatic
            || IsDisposable(type)
            || IsInfrastructureType(type)
        )
        {
            return false;
        }

        for (
            ITypeSymbol? currentType = type;
            currentType is { SpecialType: SpecialType.None };
            currentType = currentType.BaseType
        )
        {
            foreach (var member in currentType.GetMembers())
            {
                if (
                    member is IFieldSymbol { IsStatic: false, AssociatedSymbol: not IEventSymbol } field
                    && IsInfrastructureMemberType(UnwrapNullable(field.Type))
                )
                {
                    return false;
                }
            }

            // The private fields of a metadata type may not be visible, so check its properties instead.
            var isMetadataType = !currentType.Locations.Any(l => l.IsInSource);
            if (isMetadataType && HasInfrastructureProperty(currentType))
            {
                return false;
            }
        }

        return true;
    }

    private static bool HasInfrastructureProperty(ITypeSymbol type) =>
        type.GetMembers().OfType<IPropertySymbol>().Any(p => !p.IsStatic && IsInfrastructureMemberType(UnwrapNullable(p.Type)));

    /// <summary>Returns true for any infrastructure type except <c>object</c>, which can be either a payload or a lock.</summary>
    private static bool IsInfrastructureMemberType(ITypeSymbol type) =>
        type.SpecialType != SpecialType.System_Object && IsInfrastructureType(type);

    private static bool IsDisposable(ITypeSymbol type) =>
        type.AllInterfaces.Any(i => i is { Name: "IDisposable" or "IAsyncDisposable", ContainingNamespace.Name: "System" });

    private static bool InheritsFromInfrastructureType(ITypeSymbol type)
    {
        for (var currentType = type; currentType is { SpecialType: SpecialType.None }; currentType = currentType.BaseType)
        {
            if (InfrastructureTypeNames.Contains(currentType.Name) && !currentType.Locations.Any(l => l.IsInSource))
            {
                return true;
            }

            // Types that derive from these base classes represent behavior rather than data.
            if (currentType.Name is "DbContext" or "Exception" or "Attribute" or "ControllerBase" or "BackgroundService")
            {
                return true;
            }
        }

        return false;
    }

    public static bool IsCollectionInterface(ITypeSymbol type) =>
        type is INamedTypeSymbol { TypeKind: TypeKind.Interface }
        && ContainerOperations.IsBaseClassLibraryType(type)
        && type.Name
            is "IEnumerable"
                or "IAsyncEnumerable"
                or "IList"
                or "ICollection"
                or "IReadOnlyList"
                or "IReadOnlyCollection"
                or "ISet"
                or "IReadOnlySet"
                or "IDictionary"
                or "IReadOnlyDictionary"
                or "IGrouping"
                or "IQueryable"
                or "IOrderedEnumerable";

    private static bool IsImmutableCollection(ITypeSymbol type) =>
        type.ContainingNamespace is { Name: "Immutable" or "Frozen" or "ObjectModel", ContainingNamespace.Name: "Collections" };

    private static string GetFirstSegment(string name) => name.IndexOf('.') is var dot and > 0 ? name.Substring(0, dot) : name;
}

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Defines the limits that make the interpreter terminate. Exceeding a limit loses precision or yields an unknown result. It
/// must not drop a call; docs/code-analysis.md lists a known exception.
/// To "widen" a value is to replace it with a less precise one, so that more calls share a calling context.
/// </summary>
internal static class InterpreterLimits
{
    /// <summary>The maximum number of interpreter steps for one program if no scan budget sets a limit.</summary>
    public const long DefaultMaxSteps = 10_000_000;

    /// <summary>The maximum call depth. A deeper callee is evaluated later, and its result is unknown to the caller.</summary>
    public const int MaxCallDepth = 100;

    /// <summary>The number of recursive calls to a method before its arguments are widened to their types.</summary>
    public const int MaxRecursionDepth = 3;

    /// <summary>The maximum number of type names in a type argument of a recursive call.</summary>
    public const int MaxRecursiveTypeSize = 8;

    /// <summary>The maximum number of type names in any constructed type.</summary>
    public const int MaxTypeSize = 200;

    /// <summary>The number of calling contexts of a method before numbers and plain objects are widened.</summary>
    public const int MaxExactContexts = 6;

    /// <summary>The number of calling contexts of a method before objects that only hold services are widened.</summary>
    public const int MaxContextsWithServices = 12;

    /// <summary>The number of calling contexts of a method before strings and enum members are widened.</summary>
    public const int MaxContextsWithStrings = 48;

    /// <summary>The number of calling contexts of a method before all arguments are widened.</summary>
    public const int MaxContexts = 10_000;

    /// <summary>The number of alternatives among the inputs of one calling context before all of them are widened.</summary>
    public const int MaxContextSize = 128;

    /// <summary>
    /// The number of steps in all calling contexts of a method before its arguments are widened and its loops are no longer
    /// unrolled. Each element of a collection that it queries counts as a step.
    /// </summary>
    public const int MaxExactMethodSteps = 500_000;

    /// <summary>The number of such steps before each call to the method in a new context is an unresolved call.</summary>
    public const int MaxMethodSteps = 4 * MaxExactMethodSteps;

    /// <summary>The number of times that one call in startup code can register the same service. Further calls are unresolved.</summary>
    public const int MaxRepeatedRegistrations = 32;

    /// <summary>The same number for other code, which can only fill further containers.</summary>
    public const int MaxRepeatedRegistrationsAfterStartup = 4;

    /// <summary>The number of methods that startup code may call by one name before they count as called under any condition.</summary>
    public const int MaxConditionalCandidates = 20;

    /// <summary>The maximum number of times that one pass evaluates a basic block.</summary>
    public const int MaxBlockVisits = 32;

    /// <summary>The depth to which nested objects are searched for a client, a setting or an error.</summary>
    public const int MaxObjectDepth = 3;

    /// <summary>The number of values in nested objects that such a search visits, nearest first.</summary>
    public const int MaxSearchedValues = 64;

    /// <summary>The number of alternatives that a value can have before its constants and plain objects are widened.</summary>
    public const int MaxUnionSize = 32;

    /// <summary>The number of conditional assignments to a member in startup code before its value becomes unknown.</summary>
    public const int MaxConditionalAssignments = 32;

    /// <summary>The maximum number of characters in a computed string.</summary>
    public const int MaxStringLength = 2_000;

    /// <summary>The maximum number of parts in a computed string.</summary>
    public const int MaxStringParts = 40;

    /// <summary>The maximum number of nodes in a path condition.</summary>
    public const int MaxConditionSize = 400;

    /// <summary>The number of nodes in the condition of a startup call or assignment before its branches are merged.</summary>
    public const int MaxStartupConditionSize = 64;
}

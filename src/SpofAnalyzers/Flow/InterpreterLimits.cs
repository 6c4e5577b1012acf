namespace SpofAnalyzers.Flow;

/// <summary>
/// Defines the limits that make the interpreter terminate. Exceeding a limit loses precision or yields an unknown result, but
/// never drops a call.
/// </summary>
internal static class InterpreterLimits
{
    /// <summary>The maximum number of interpreter steps for one program if no scan budget sets a limit.</summary>
    public const long DefaultSteps = 10_000_000;

    /// <summary>The maximum call depth. A deeper callee is evaluated later, and its result is unknown to the caller.</summary>
    public const int CallDepth = 100;

    /// <summary>The number of recursive calls to a method before its arguments are widened to their types.</summary>
    public const int Recursion = 3;

    /// <summary>The maximum number of type names in a type argument of a recursive call.</summary>
    public const int RecursiveTypeSize = 8;

    /// <summary>The maximum number of type names in any constructed type.</summary>
    public const int TypeSize = 200;

    /// <summary>The number of calling contexts of a method before numbers and plain objects are widened.</summary>
    public const int ExactContexts = 6;

    /// <summary>The number of calling contexts of a method before objects that only hold services are widened.</summary>
    public const int ServiceContexts = 12;

    /// <summary>The number of calling contexts of a method before strings and enum members are widened.</summary>
    public const int StringContexts = 48;

    /// <summary>The number of calling contexts of a method before all arguments are widened.</summary>
    public const int Contexts = 10_000;

    /// <summary>The maximum number of times that one pass evaluates a basic block.</summary>
    public const int BlockVisits = 32;

    /// <summary>The depth to which nested objects are searched for a client, a setting or an error.</summary>
    public const int ObjectDepth = 3;

    /// <summary>The number of alternatives that a value can have before its constants are widened.</summary>
    public const int UnionSize = 32;

    /// <summary>The maximum number of characters in a computed string.</summary>
    public const int TextLength = 2_000;

    /// <summary>The maximum number of parts in a computed string.</summary>
    public const int TextParts = 40;

    /// <summary>The maximum number of nodes in a path condition.</summary>
    public const int ConditionSize = 400;
}

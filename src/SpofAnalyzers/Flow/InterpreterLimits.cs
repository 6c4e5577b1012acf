namespace SpofAnalyzers.Flow;

/// <summary>The limits that make the interpreter terminate. Exceeding one loses precision or yields an unknown, never a missing call.</summary>
internal static class InterpreterLimits
{
    /// <summary>The steps for one program where no scan budget sets a limit.</summary>
    public const long DefaultSteps = 10_000_000;

    /// <summary>Nested calls. A deeper callee is evaluated later, and its result is unknown to the caller.</summary>
    public const int CallDepth = 100;

    /// <summary>Activations of one body on the stack before its arguments are widened to their types.</summary>
    public const int Recursion = 3;

    /// <summary>Type names in a type argument of a recursive call.</summary>
    public const int RecursiveTypeSize = 8;

    /// <summary>Type names in any type.</summary>
    public const int TypeSize = 200;

    /// <summary>Contexts of one body before numbers and plain objects are widened.</summary>
    public const int ExactContexts = 6;

    /// <summary>Contexts of one body before objects are widened that only hold services.</summary>
    public const int ServiceContexts = 12;

    /// <summary>Contexts of one body before strings and enumeration members are widened.</summary>
    public const int StringContexts = 48;

    /// <summary>Contexts of one body before all arguments are widened.</summary>
    public const int Contexts = 10_000;

    /// <summary>Evaluations of one basic block in one pass.</summary>
    public const int BlockVisits = 32;

    /// <summary>Nested objects that are searched for a client, a setting or an error.</summary>
    public const int ObjectDepth = 3;

    /// <summary>Alternatives of a value before its constants are widened.</summary>
    public const int UnionSize = 32;

    /// <summary>Characters of a computed string.</summary>
    public const int TextLength = 2_000;

    /// <summary>Parts of a computed string.</summary>
    public const int TextParts = 40;

    /// <summary>Nodes of a path condition.</summary>
    public const int ConditionSize = 400;
}

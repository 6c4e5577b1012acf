namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Adds <c>IsEmpty</c> to arrays. Arrays are used because the <c>ImmutableArray</c> of Roslyn 4.8 does not support collection
/// expressions.
/// </summary>
internal static class ArrayExtensions
{
    extension<T>(T[] array)
    {
        public bool IsEmpty => array.Length == 0;
    }
}

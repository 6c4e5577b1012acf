namespace SpofAnalyzers.Flow;

/// <summary>Members that arrays lack. The <c>ImmutableArray</c> of Roslyn 4.8 has them, but supports no collection expressions.</summary>
internal static class ArrayExtensions
{
    extension<T>(T[] array)
    {
        public bool IsEmpty => array.Length == 0;
    }
}

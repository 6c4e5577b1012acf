namespace SpofAnalyzers.Code;

/// <summary>Specifies when code runs or a dependency is used.</summary>
[Flags]
internal enum UsePhase
{
    Startup = 1,
    Request = 2,
    Background = 4,
}

namespace Spof.Model;

/// <summary>
/// Represents the id of something that belongs to another object, such as a route of an Ingress or a queue of a broker.
/// Results and baselines store it as <c>parent#name</c>.
/// </summary>
/// <param name="Parent">The id of the owning object.</param>
/// <param name="Name">The name within that object; null if the id denotes the object itself.</param>
public readonly record struct ChildId(string Parent, string? Name)
{
    private const char Separator = '#';

    /// <summary>Splits an id at its outermost owner: <c>a#b#c</c> has the parent <c>a</c>.</summary>
    public static ChildId ParseOutermost(string id) => Split(id, id.IndexOf(Separator, StringComparison.Ordinal));

    /// <summary>Splits an id at its direct owner: <c>a#b#c</c> has the parent <c>a#b</c>.</summary>
    public static ChildId ParseInnermost(string id) => Split(id, id.LastIndexOf(Separator));

    /// <summary>Returns the stored form of a child's id.</summary>
    public static string Format(string parent, string name) => parent + Separator + name;

    /// <summary>Returns the stored form of the id.</summary>
    public override string ToString() => Name is null ? Parent : Format(Parent, Name);

    private static ChildId Split(string id, int index) => index < 0 ? new(id, null) : new(id[..index], id[(index + 1)..]);
}

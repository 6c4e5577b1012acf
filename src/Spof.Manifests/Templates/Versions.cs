using System.Text.RegularExpressions;
using NuGet.Versioning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>The functions of semantic versions, with constraints as Helm writes them.</summary>
internal static partial class Versions
{
    /// <summary>Null for another function.</summary>
    /// <exception cref="ArgumentException">A version is none.</exception>
    public static Value? Compute(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("semver", [var text]) => ToObject(Parse(text.AsText()), text),
            ("semverCompare", [var constraint, var text]) => constraint
                .AsText()
                .Split("||")
                .Any(all => Satisfies(Parse(text.AsText()), all)),
            _ => default(Value),
        };

    private static NuGetVersion Parse(string text) => NuGetVersion.Parse(text.TrimStart('v'));

    private static ValueMap ToObject(NuGetVersion version, Value original) =>
        new()
        {
            ["Major"] = (long)version.Major,
            ["Minor"] = (long)version.Minor,
            ["Patch"] = (long)version.Patch,
            ["Prerelease"] = version.Release,
            ["Metadata"] = version.Metadata ?? "",
            ["Original"] = original,
            Methods = (name, arguments) =>
                (name, arguments) switch
                {
                    ("String", []) => version.ToFullString(),
                    ("LessThan" or "Equal" or "GreaterThan", [var other]) => Math.Sign(
                        version.CompareTo(Parse(other["Original"].Text ?? ""))
                    )
                        == name[0] switch
                        {
                            'L' => -1,
                            'E' => 0,
                            _ => 1,
                        },
                    ("Compare", [var other]) => (long)Math.Sign(version.CompareTo(Parse(other["Original"].Text ?? ""))),
                    _ => default(Value),
                },
        };

    /// <summary>A prerelease satisfies only constraints that name one.</summary>
    private static bool Satisfies(NuGetVersion version, string constraints)
    {
        var terms = Term().Matches(constraints.Split(" - ") is [var least, var most] ? $">={least} <={most}" : constraints);
        return (!version.IsPrerelease || terms.Any(t => t.Groups[3].Success)) && terms.All(term => Satisfies(version, term));
    }

    private static bool Satisfies(NuGetVersion version, Match term)
    {
        int[] stated = [.. term.Groups[2].Value.Split('.').TakeWhile(part => part.Any(char.IsAsciiDigit)).Select(int.Parse)];
        var order = version.CompareTo(Parse(string.Join('.', stated.DefaultIfEmpty()) + term.Groups[3].Value));
        var isEqual = stated.Length < 3 ? Shares(stated.Length) : order == 0;
        return term.Groups[1].Value switch
        {
            ">=" or "=>" => order >= 0,
            ">" => order > 0 && !isEqual,
            "<" => order < 0,
            "<=" or "=<" => order < 0 || isEqual,
            "!=" => !isEqual,
            "~" or "~>" => order >= 0 && Shares(2),
            "^" => order >= 0 && Shares(stated.TakeWhile(part => part == 0).Count() + 1),
            _ => isEqual,
        };

        bool Shares(int parts) =>
            stated.Take(parts).Zip([version.Major, version.Minor, version.Patch]).All(p => p.First == p.Second);
    }

    [GeneratedRegex(@"([<>=!~^]{0,2}) {0,9}v?([0-9xX*][0-9xX*.]*)(-[0-9A-Za-z.-]+)?")]
    private static partial Regex Term();
}

using System.Text.RegularExpressions;
using NuGet.Versioning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements the <c>semver</c> and <c>semverCompare</c> template functions, with Helm's constraint syntax.</summary>
internal static partial class SemverFunctions
{
    /// <summary>Calls a semantic version function. Returns null if none matches.</summary>
    /// <exception cref="ArgumentException">An argument is not a valid version.</exception>
    public static Value? TryCall(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("semver", [var text]) => CreateVersionObject(Parse(text.AsText()), text),
            ("semverCompare", [var constraint, var text]) => constraint
                .AsText()
                .Split("||")
                .Any(alternative => IsAllowedBy(Parse(text.AsText()), alternative)),
            _ => default(Value),
        };

    private static NuGetVersion Parse(string text) => NuGetVersion.Parse(text.TrimStart('v'));

    private static ValueMap CreateVersionObject(NuGetVersion version, Value original) =>
        new()
        {
            ["Major"] = (long)version.Major,
            ["Minor"] = (long)version.Minor,
            ["Patch"] = (long)version.Patch,
            ["Prerelease"] = version.Release,
            ["Metadata"] = version.Metadata ?? "",
            ["Original"] = original,
            MethodInvoker = (name, arguments) =>
                (name, arguments) switch
                {
                    ("String", []) => version.ToFullString(),
                    ("LessThan", [var other]) => CompareVersions(version, other) < 0,
                    ("Equal", [var other]) => CompareVersions(version, other) == 0,
                    ("GreaterThan", [var other]) => CompareVersions(version, other) > 0,
                    ("Compare", [var other]) => (long)CompareVersions(version, other),
                    _ => default(Value),
                },
        };

    private static int CompareVersions(NuGetVersion version, Value other) =>
        Math.Sign(version.CompareTo(Parse(other["Original"].Text ?? "")));

    /// <summary>
    /// Returns whether a version meets all constraints. A prerelease needs a constraint that names a prerelease.
    /// </summary>
    private static bool IsAllowedBy(NuGetVersion version, string constraints)
    {
        var terms = GetConstraintTermRegex()
            .Matches(constraints.Split(" - ") is [var minimum, var maximum] ? $">={minimum} <={maximum}" : constraints);
        return (!version.IsPrerelease || terms.Any(t => t.Groups[3].Success)) && terms.All(term => IsAllowedBy(version, term));
    }

    private static bool IsAllowedBy(NuGetVersion version, Match term)
    {
        int[] specifiedParts =
        [
            .. term.Groups[2].Value.Split('.').TakeWhile(part => part.Any(char.IsAsciiDigit)).Select(int.Parse),
        ];
        var comparison = version.CompareTo(Parse(string.Join('.', specifiedParts.DefaultIfEmpty()) + term.Groups[3].Value));
        var isEqual = specifiedParts.Length < 3 ? HasSameLeadingParts(specifiedParts.Length) : comparison == 0;
        return term.Groups[1].Value switch
        {
            ">=" or "=>" => comparison >= 0,
            ">" => comparison > 0 && !isEqual,
            "<" => comparison < 0,
            "<=" or "=<" => comparison < 0 || isEqual,
            "!=" => !isEqual,
            "~" or "~>" => comparison >= 0 && HasSameLeadingParts(2),
            "^" => comparison >= 0 && HasSameLeadingParts(specifiedParts.TakeWhile(part => part == 0).Count() + 1),
            _ => isEqual,
        };

        bool HasSameLeadingParts(int parts) =>
            specifiedParts.Take(parts).Zip([version.Major, version.Minor, version.Patch]).All(p => p.First == p.Second);
    }

    /// <summary>Matches one constraint, such as <c>~1.2.x</c>. The groups are 1: operator, 2: version, 3: prerelease.</summary>
    [GeneratedRegex(@"([<>=!~^]{0,2}) {0,9}v?([0-9xX*][0-9xX*.]*)(-[0-9A-Za-z.-]+)?")]
    private static partial Regex GetConstraintTermRegex();
}

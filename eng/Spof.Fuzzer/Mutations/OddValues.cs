namespace Spof.Fuzzer.Mutations;

/// <summary>Values at the edges of what readers expect.</summary>
internal static class OddValues
{
    public static readonly string[] Numbers =
    [
        "0",
        "-1",
        "1",
        "2",
        "3",
        "-7",
        "0.5",
        "100",
        "65536",
        "2147483647",
        "-2147483648",
        "2147483648",
        "9223372036854775807",
        "-9223372036854775808",
        "79228162514264337593543950335",
        "1e308",
        "1e999",
        "1e-30",
    ];

    public static readonly string[] Texts =
    [
        "",
        " ",
        ".",
        "..",
        "/",
        "*",
        ":",
        "=",
        ",",
        "-",
        "#",
        "@",
        "%",
        "$",
        "${",
        "{",
        "}",
        "[",
        "(",
        "\\",
        "'",
        "\n",
        "NaN",
        "Infinity",
        "-50%",
        "a:b:c",
        "a=b;c",
        "http://",
        "http://[::1",
        "[::1]:80",
        "db:99999",
        "x://u:p@:/",
        "\u00e9\u0130",
        "\U0001F600",
        "\u0663",
        "\ue000",
    ];

    /// <summary>One value of each type and shape. JSON is also valid YAML.</summary>
    public static readonly string[] Json =
    [
        "null",
        "true",
        "false",
        "[]",
        "{}",
        "[null]",
        "[[]]",
        "[{}]",
        "[1]",
        "\"x\"",
        "{\"x\":null}",
    ];

    /// <summary>Returns a text that resembles the original: a part of it, or the whole with an odd text or number in it.</summary>
    public static string Distort(string text, Random random)
    {
        var cut = random.Next(text.Length + 1);
        if (cut < text.Length && char.IsLowSurrogate(text[cut]))
        {
            cut--;
        }

        var digit = text.AsSpan().IndexOfAnyInRange('0', '9');
        return random.Next(7) switch
        {
            0 => text[..cut],
            1 => text[cut..],
            2 => text.Insert(cut, random.Pick(Texts)),
            3 => text.ToUpperInvariant(),
            4 or 5 when digit >= 0 => text[..digit] + random.Pick(Numbers) + text[digit..].TrimStart([.. "0123456789"]),
            _ => random.Pick(Texts),
        };
    }
}

namespace Spof.Model.Tests;

public sealed class SafeTextTests
{
    [Theory]
    [InlineData("a\u200Bb", "a·b")]
    [InlineData("\uFEFFshop", "·shop")]
    [InlineData("a\u202Eb\u2066c\u200Fd", "a·b·c·d")]
    [InlineData("a\u00ADb\u2060c\u180Ed", "a·b·c·d")]
    [InlineData("a\u001B[31m\nb\u0085c\u2028d", "a·[31m·b·c·d")]
    [InlineData("a\u3164b\u115Fc\uFE0Fd", "a·b·c·d")]
    [InlineData("a\U000E0041b\U000E0101c", "a·b·c")]
    public void An_invisible_character_is_shown_as_a_dot(string text, string shown) =>
        Assert.Equal(shown, SafeText.MakeSafe(text));

    [Fact]
    public void An_unpaired_surrogate_is_shown_as_a_replacement_character() =>
        Assert.Equal("a\uFFFDb", SafeText.MakeSafe(string.Concat("a", (char)0xD800, "b")));

    [Theory]
    [InlineData("Überweisung → 支払い (50 %)")]
    [InlineData("заказы")]
    [InlineData("shop 🛒")]
    public void Letters_of_any_script_and_emoji_are_preserved(string text) => Assert.Equal(text, SafeText.MakeSafe(text));

    [Theory]
    [InlineData("abcdef", "abcd…")]
    [InlineData("abcde", "abcde")]
    [InlineData("abc🛒f", "abc…")]
    public void Long_text_is_truncated_at_a_character_boundary(string text, string shown) =>
        Assert.Equal(shown, SafeText.MakeSafe(text, 5));
}

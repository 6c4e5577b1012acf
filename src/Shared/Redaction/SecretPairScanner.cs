namespace Spof.Shared;

/// <summary>Finds key-value pairs that hold a secret or a user name in code, configuration and command lines.</summary>
internal static class SecretPairScanner
{
    /// <summary>Returns true if the text contains a key that names a secret and has a value.</summary>
    public static bool ContainsSecretPair(string text)
    {
        if (text.IndexOf('=') < 0 && text.IndexOf(':') < 0)
        {
            return false;
        }

        for (var i = 0; i < text.Length; i++)
        {
            if (FindSensitiveValue(text, i, isConnectionString: true, includeUserNames: false) is not null)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the value of a connection string keyword without the credentials that follow it if a semicolon is missing, as in
    /// <c>Database=orders Password=x</c>.
    /// </summary>
    public static string RemoveTrailingCredentials(string value)
    {
        for (var i = value.IndexOf('=') < 0 ? value.Length : 1; i < value.Length; i++)
        {
            var followsSeparator = char.IsWhiteSpace(value[i - 1]) || value[i - 1] is ',' or ':' or '&';
            if (followsSeparator && FindSensitiveValue(value, i, isConnectionString: true) is not null)
            {
                return value.Substring(0, i - 1).TrimEnd().TrimEnd(',');
            }
        }

        return value;
    }

    /// <summary>Returns the range of the value if a sensitive key starts at the given index. Otherwise, returns null.</summary>
    /// <param name="text">The text to scan.</param>
    /// <param name="keyStart">The index at which the key may start.</param>
    /// <param name="isConnectionString">True if values extend to the next semicolon.</param>
    /// <param name="includeUserNames">True to match user names as well as secrets.</param>
    public static (int Start, int End)? FindSensitiveValue(
        string text,
        int keyStart,
        bool isConnectionString,
        bool includeUserNames = true
    )
    {
        if (!IsKeyStart(text, keyStart))
        {
            return null;
        }

        var keyEnd = FindKeyEnd(text, keyStart);
        var separator = SkipToSeparator(text, keyEnd);

        // A connection string key may have two words, as in "User ID = x".
        if (includeUserNames && FindSecondKeyWord(text, keyEnd, separator) is { } secondWord)
        {
            (keyEnd, separator) = secondWord;
        }

        if (separator >= text.Length)
        {
            return null;
        }

        var isFlag = keyStart >= 2 && text[keyStart - 1] == '-' && text[keyStart - 2] == '-';
        var isQuotedKey = keyStart > 0 && keyEnd < text.Length && text[keyEnd] == '"' && text[keyStart - 1] == '"';
        var isPair = text[separator] is '=' or ':';
        var isValueNextArgument = isQuotedKey && text[separator] == ',';
        if (!isPair && !isFlag && !isValueNextArgument)
        {
            return null;
        }

        var key = text.Substring(keyStart, keyEnd - keyStart);
        var isSecret = Redaction.IsSecretKey(key);
        if (!isSecret && !(includeUserNames && Redaction.IsUserKey(key)))
        {
            return null;
        }

        var start = isPair || isValueNextArgument ? separator + 1 : keyEnd;
        while (start < text.Length && text[start] is ' ' or '=' or '>' or '@')
        {
            start++;
        }

        if (start >= text.Length)
        {
            return null;
        }

        var isUriScheme = start + 1 < text.Length && text[separator] == ':' && text[start] == '/' && text[start + 1] == '/';
        if (isUriScheme || (isValueNextArgument && !CodeSecretScanner.IsNonUriLiteral(text, start)))
        {
            return null;
        }

        var isAssignment = text[separator] == '=';
        var end = FindValueEnd(
            text,
            start,
            isConnectionString: isConnectionString && isAssignment,
            isCommandLineFlag: isFlag && !isPair
        );
        var followsComma = keyStart > 0 && text[keyStart - 1] == ',';
        if (followsComma && isAssignment && key.Equals("password", StringComparison.OrdinalIgnoreCase))
        {
            end = RedisConfigurationParser.FindValueEnd(text, end);
        }

        if (isSecret || text[start] is '"' or '\'')
        {
            return (start, end);
        }

        // In code such as "var user = await Find(id);", the right-hand side is not a user name.
        var containsCall = text.IndexOf('(', start, end - start) >= 0;
        return containsCall ? null : (start, end);
    }

    /// <summary>Returns the end of the second word of a key and the index of the <c>=</c> after it, or null if there is none.</summary>
    private static (int KeyEnd, int Separator)? FindSecondKeyWord(string text, int firstWordEnd, int start)
    {
        var followsSingleSpace = start == firstWordEnd + 1 && start < text.Length && text[firstWordEnd] == ' ';
        if (!followsSingleSpace || !char.IsLetter(text[start]))
        {
            return null;
        }

        var keyEnd = FindKeyEnd(text, start);
        var separator = SkipToSeparator(text, keyEnd);
        return separator < text.Length && text[separator] == '=' ? (keyEnd, separator) : null;
    }

    private static int FindKeyEnd(string text, int position)
    {
        while (position < text.Length && (char.IsLetterOrDigit(text[position]) || text[position] is '_' or '-' or '.'))
        {
            position++;
        }

        return position;
    }

    private static int SkipToSeparator(string text, int position)
    {
        while (position < text.Length && text[position] is ' ' or '"' or '\'' or ']')
        {
            position++;
        }

        return position;
    }

    private static int FindValueEnd(string text, int start, bool isConnectionString, bool isCommandLineFlag)
    {
        if (text[start] is '"' or '\'')
        {
            return CodeSecretScanner.FindLiteralEnd(text, start);
        }

        var end = start;
        while (end < text.Length && !IsValueTerminator(text[end], isConnectionString, isCommandLineFlag))
        {
            end++;
        }

        return end;
    }

    private static bool IsValueTerminator(char c, bool isConnectionString, bool isCommandLineFlag)
    {
        if (isConnectionString)
        {
            return c is ';' or '"' or '\n';
        }

        return isCommandLineFlag ? c is ' ' or '\n' : c is ',' or '&' or '\n' or '"' or '}' or ']';
    }

    private static bool IsKeyStart(string text, int index) =>
        char.IsLetter(text[index]) && (index == 0 || !(char.IsLetterOrDigit(text[index - 1]) || text[index - 1] is '_' or '.'));
}

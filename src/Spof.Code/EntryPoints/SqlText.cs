using System.Text.RegularExpressions;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Decides whether the text of a database command is known to only read.</summary>
internal static partial class SqlText
{
    /// <summary>Stands for a part of the text that is not known.</summary>
    private const string Hole = "\0";

    /// <summary>The keywords, types and built-in functions that can precede a parenthesis. Any other function may write.</summary>
    private static readonly HashSet<string> PureWords = new(
        """
        all and any apply array as between by case distinct else except exists filter first from group having in intersect join
        lateral like limit materialized next not offset on or over row select some table then top union using values when where with
        bigint char decimal numeric nvarchar timestamp varchar cast convert try_cast try_convert
        avg count count_big max min sum array_agg group_concat string_agg json_agg jsonb_agg bool_and bool_or
        dense_rank first_value lag last_value lead ntile rank row_number
        choose coalesce greatest if ifnull iif isnull least nullif nvl
        abs ceil ceiling floor mod power rand random round sqrt trunc
        char_length charindex concat concat_ws format left len length lower ltrim position replace right rtrim split_part
        string_split substr substring trim upper
        age date date_part date_trunc dateadd datediff datepart datetime day extract getdate getutcdate month now strftime
        sysdatetime sysutcdatetime to_char to_date to_timestamp year
        json_build_object json_extract json_value jsonb_build_object openjson row_to_json to_json to_jsonb
        generate_series plainto_tsquery to_tsquery to_tsvector ts_rank unnest
        current_database db_name gen_random_uuid newid pg_is_in_recovery pg_sleep sleep version
        """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Gets comments, strings, unknown values, and a lock clause, none of which say what a statement does.</summary>
    [GeneratedRegex(
        @"--[^\n\0]*|/\*[^\0]*?\*/|'[^']*'|([=<>]|\b(LIKE|LIMIT|OFFSET|TOP|IN))[\s(]*\0(?!\s*\()\)?|\bFOR\s+(NO\s+KEY\s+)?UPDATE\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Inert { get; }

    [GeneratedRegex(@"\A[\s(]*(SELECT|WITH|SHOW|TABLE|VALUES)\b", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex QueryStart { get; }

    /// <summary>Gets what can make a statement write although it starts as a query. T-SQL needs no semicolon before it.</summary>
    [GeneratedRegex(
        @"\0|\b(INSERT|UPDATE|DELETE|MERGE|INTO|EXEC|EXECUTE|CALL|CREATE|ALTER|DROP|TRUNCATE|NEXTVAL|NEXT\s+VALUE)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Change { get; }

    [GeneratedRegex("""(?<![\w."`\]])[\w."`\]]+(?=\s*\()""")]
    private static partial Regex Function { get; }

    /// <summary>Returns true if each possible text consists of queries that call only built-in functions without effects.</summary>
    public static bool OnlyReads(Value value) =>
        value switch
        {
            Constant { Content: string text } => OnlyReads(text),
            TextValue text => OnlyReads(string.Concat(text.Parts.Select(part => (part as Constant)?.Content ?? Hole))),
            Union union => union.Alternatives.All(option => OnlyReads(option.Value)),
            _ => false,
        };

    private static bool OnlyReads(string text)
    {
        var code = Inert.Replace(text, " ");
        return code.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).All(QueryStart.IsMatch)
            && !Change.IsMatch(code)
            && Function.Matches(code).All(function => PureWords.Contains(function.Value));
    }
}

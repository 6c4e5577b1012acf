namespace Spof.Model;

/// <summary>Measures how different two strings are, for "did you mean" suggestions and for matching similar names.</summary>
public static class EditDistance
{
    /// <summary>Returns the Levenshtein distance: the minimum number of inserted, deleted and replaced characters.</summary>
    public static int Compute(string a, string b)
    {
        var row = b.Length < 128 ? stackalloc int[b.Length + 1] : new int[b.Length + 1];
        for (var j = 0; j <= b.Length; j++)
        {
            row[j] = j;
        }

        for (var i = 1; i <= a.Length; i++)
        {
            var diagonal = row[0];
            row[0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var replaced = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.Min(Math.Min(row[j], row[j - 1]) + 1, replaced);
            }
        }

        return row[b.Length];
    }
}

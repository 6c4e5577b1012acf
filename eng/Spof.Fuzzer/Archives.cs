using System.Formats.Tar;
using System.IO.Compression;
using System.Text;

namespace Spof.Fuzzer;

/// <summary>Turns a mutated tree into the bytes that its reader expects.</summary>
internal static class Archives
{
    private const int TarBlock = 512;

    private static readonly Range TarChecksum = 148..156;

    /// <summary>Encodes each file as UTF-8.</summary>
    public static Dictionary<string, byte[]> EncodeFiles(FileTree tree) =>
        tree.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value));

    /// <summary>Packs a chart as the subchart of an empty chart, and often damages the archive.</summary>
    public static Dictionary<string, byte[]> PackChart(FileTree chart, Random random)
    {
        using var tar = new MemoryStream();
        var headers = new List<int>();
        using (var writer = new TarWriter(tar, leaveOpen: true))
        {
            foreach (var (path, content) in EncodeFiles(chart))
            {
                headers.Add((int)tar.Position);
                writer.WriteEntry(
                    new UstarTarEntry(TarEntryType.RegularFile, "part/" + path)
                    {
                        DataStream = new MemoryStream(content),
                        ModificationTime = DateTimeOffset.UnixEpoch,
                    }
                );
            }
        }

        var bytes = tar.ToArray();
        if (headers.Count > 0 && random.RollChance(50))
        {
            DamageHeader(bytes.AsSpan(random.Pick(headers), TarBlock), random);
        }

        return new()
        {
            ["Chart.yaml"] = "apiVersion: v2\nname: parent\nversion: 1.0.0\n"u8.ToArray(),
            ["charts/part-1.0.0.tgz"] = Compress(bytes, random),
        };
    }

    /// <summary>Packs the files <c>name/0.json</c> (head) and <c>name/1.json</c> (body) of each repository into its fragment file.</summary>
    public static Dictionary<string, byte[]> PackFragments(FileTree lines, Random random) =>
        lines
            .GroupBy(file => file.Key.Split('/')[0], file => file.Value + "\n")
            .ToDictionary(
                repository => repository.Key + Model.Json.FragmentFile.Extension,
                repository => Compress(Encoding.UTF8.GetBytes(string.Concat(repository)), random)
            );

    private static void DamageHeader(Span<byte> header, Random random)
    {
        // Name, mode, owner, size, time, entry type and format.
        var start = random.Pick([0, 100, 108, 124, 136, 156, 257]);
        var values = "\0 /-01234579xgLKS"u8;
        foreach (ref var value in header.Slice(start, random.Next(1, 13)))
        {
            value = random.RollChance(20) ? (byte)random.Next(256) : values[random.Next(values.Length)];
        }

        header[TarChecksum].Fill((byte)' ');
        var sum = header.ToArray().Sum(value => value);
        Encoding.ASCII.GetBytes(Convert.ToString(sum, 8).PadLeft(6, '0') + '\0', header[TarChecksum]);
    }

    private static byte[] Compress(byte[] content, Random random)
    {
        using var packed = new MemoryStream();
        using (var zip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            zip.Write(content);
        }

        var bytes = packed.ToArray();
        if (bytes.Length > 0 && random.RollChance(2))
        {
            bytes[random.Next(bytes.Length)] ^= 0x55;
        }

        return random.RollChance(2) ? bytes[..random.Next(bytes.Length + 1)] : bytes;
    }
}

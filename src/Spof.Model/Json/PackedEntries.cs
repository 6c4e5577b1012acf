using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Model.Json;

/// <summary>
/// Serializes the entries of a program as one Base64 value for the cache. Their evidence chains repeat the same locations and
/// made up nine tenths of the cache as plain JSON. Each string or evidence step is written once and then referenced by number.
/// Only the build that wrote the data can read it.
/// </summary>
internal sealed class PackedEntries : JsonConverter<ImmutableArray<ProgramEntry>>
{
    private const int Missing = 0;
    private const int New = 1;

    /// <summary>The reference number of the first value. Lower numbers are markers.</summary>
    private const int Known = 2;

    /// <summary>The typical packed size of one entry, used for the initial buffer capacity.</summary>
    private const int UsualBytes = 400;

    /// <summary>Caches packed entries, because they are written both with their program and with the whole model.</summary>
    private readonly ConditionalWeakTable<ProgramEntry[], MemoryStream> _packed = [];

    public override void Write(Utf8JsonWriter writer, ImmutableArray<ProgramEntry> value, JsonSerializerOptions options)
    {
        var bytes = _packed.GetValue(ImmutableCollectionsMarshal.AsArray(value)!, Pack);
        writer.WriteBase64StringValue(bytes.GetBuffer().AsSpan(0, (int)bytes.Length));
    }

    private static MemoryStream Pack(ProgramEntry[] entries)
    {
        var bytes = new MemoryStream(entries.Length * UsualBytes);
        using var packer = new Packer(bytes);
        packer.Pack(ImmutableCollectionsMarshal.AsImmutableArray(entries), packer.Pack);
        return bytes;
    }

    public override ImmutableArray<ProgramEntry> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        using var unpacker = new Unpacker(new MemoryStream(reader.GetBytesFromBase64()));
        return unpacker.Many(unpacker.Entry);
    }

    private sealed class Packer(Stream output) : BinaryWriter(output, Encoding.UTF8, leaveOpen: true)
    {
        private readonly Dictionary<object, int> _numbers = new(ReferenceEqualityComparer.Instance);

        public void Pack<T>(ImmutableArray<T> values, Action<T> pack)
        {
            Write7BitEncodedInt(values.Length);
            foreach (var value in values)
            {
                pack(value);
            }
        }

        public void Pack(ProgramEntry entry)
        {
            Write((byte)entry.Kind);
            Write(entry.Name);
            Pack(entry.Needs, Pack);
            Pack(entry.At);
            Pack(entry.Unknowns, Pack);
            Pack(entry.When, Pack);
        }

        private void Pack(SettingCondition? condition)
        {
            Pack(condition?.Key);
            if (condition is not null)
            {
                Pack(condition.Values, Pack);
                Write(condition.IsOneOf);
                Pack(condition.And);
            }
        }

        private void Pack(EntryNeed need)
        {
            Pack(need.Dependency);
            Write((byte)need.Level);
            Write((byte)need.Access);
            Pack(need.Reason);
            Pack(need.Chain, Pack);
            Pack(need.When);

            Pack(need.Route);
            Write(need.IsOfIntegration);
            Write(need.IsFallback);
        }

        private void Pack(Unknown unknown)
        {
            Pack(unknown.What);
            Pack(unknown.Reason);
            Pack(unknown.At);
        }

        private void Pack(Evidence? hop)
        {
            if (IsNew(hop))
            {
                Write((byte)hop.Layer);
                Pack(hop.At);
                Write(hop.Text);
                Write((byte)hop.How);
            }
        }

        private void Pack(SourcePosition? at)
        {
            Pack(at?.Path);
            if (at is not null)
            {
                Write7BitEncodedInt(at.Line);
                Write7BitEncodedInt(at.Column);
            }
        }

        private void Pack(string? name)
        {
            if (IsNew(name))
            {
                Write(name);
            }
        }

        /// <summary>Writes a marker or a reference number. Returns true if the value is new and must be written next.</summary>
        private bool IsNew([NotNullWhen(true)] object? value)
        {
            var number = Missing;
            if (value is not null)
            {
                number = _numbers.TryAdd(value, Known + _numbers.Count) ? New : _numbers[value];
            }
            Write7BitEncodedInt(number);
            return number == New;
        }
    }

    private sealed class Unpacker(Stream input) : BinaryReader(input)
    {
        private readonly List<object?> _values = [];

        public ImmutableArray<T> Many<T>(Func<T> one)
        {
            var values = ImmutableArray.CreateBuilder<T>(Read7BitEncodedInt());
            while (values.Count < values.Capacity)
            {
                values.Add(one());
            }

            return values.MoveToImmutable();
        }

        public ProgramEntry Entry() =>
            new((EntryKind)ReadByte(), ReadString(), Many(Need), Hop(), Many(() => new Unknown(Name()!, Name()!, Position())))
            {
                When = Many(() => ReadCondition()!),
            };

        private SettingCondition? ReadCondition() =>
            Name() is { } key ? new(key, Many(() => Name()!), ReadBoolean()) { And = ReadCondition() } : null;

        private EntryNeed Need() =>
            new(Name()!, (NeedLevel)ReadByte(), (Access)ReadByte(), Name(), Many(() => Hop()!))
            {
                When = ReadCondition(),
                Route = Name(),
                IsOfIntegration = ReadBoolean(),
                IsFallback = ReadBoolean(),
            };

        private Evidence? Hop() =>
            Numbered(() => new Evidence((EvidenceLayer)ReadByte(), Position()!, ReadString(), (Certainty)ReadByte()));

        private SourcePosition? Position() => Name() is { } path ? new(path, Read7BitEncodedInt(), Read7BitEncodedInt()) : null;

        private string? Name() => Numbered(ReadString);

        private T? Numbered<T>(Func<T> read)
            where T : class
        {
            var number = Read7BitEncodedInt();
            if (number != New)
            {
                return number == Missing ? null : (T?)_values[number - Known];
            }

            // Reserve the slot first, because nested values have higher reference numbers.
            var place = _values.Count;
            _values.Add(null);
            var value = read();
            _values[place] = value;
            return value;
        }
    }
}
